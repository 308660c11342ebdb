package io.vertikv.server.shell;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.vertikv.store.os.SystemError;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Libraries log a warning or an error with a stack trace when this node or another one stops in the middle of their work. That is
 * part of every restart, so such an event becomes one line at INFO, unless its logger is set to DEBUG.
 */
final class StopNoise {
  private static final List<String> LIBRARIES = List.of("com.hazelcast.", "io.vertx.", "io.netty.");
  /**
   * By name, so that a single node loads no class of Hazelcast. Hazelcast may repeat a call twice after its member has left, and
   * then reports the second answer, which it drops.
   */
  private static final Set<String> CAUSES = Set.of("java.lang.InterruptedException", "java.net.ConnectException",
      "java.util.concurrent.RejectedExecutionException", "com.hazelcast.core.HazelcastInstanceNotActiveException",
      "com.hazelcast.core.MemberLeftException", "com.hazelcast.spi.exception.TargetNotMemberException",
      "com.hazelcast.spi.exception.ResponseAlreadySentException");

  /** It reports the failure of a socket without a handler, as those of the event bus are, by the exception's message alone. */
  private static final String SOCKET_LOGGER = "io.vertx.core.net.impl.ConnectionBase";
  /** Vert.x removes a server's event loops before it closes the port, so a connection in between finds none. */
  private static final String ACCEPTED_LATE = "Failed to register an accepted channel";

  private StopNoise() {}

  /** The event to write in the place of this one. Empty: its logger shows no INFO. */
  static Optional<ILoggingEvent> shorten(ILoggingEvent event, LoggerContext logging) {
    String line = shortText(event);
    if (line == null) return Optional.of(event);
    Logger logger = logging.getLogger(event.getLoggerName());
    if (logger.isDebugEnabled()) return Optional.of(event);
    if (!logger.isInfoEnabled()) return Optional.empty();
    return Optional.of(new LoggingEvent(Logger.FQCN, logger, Level.INFO, line, null, null));
  }

  /** Null: a stop has not caused the event. */
  private static String shortText(ILoggingEvent event) {
    if (LIBRARIES.stream().noneMatch(event.getLoggerName()::startsWith)) return null;
    String message = String.valueOf(event.getFormattedMessage());
    if (event.getLoggerName().equals(SOCKET_LOGGER)
        && (SystemError.CONNECTION_RESET.isIn(message) || SystemError.BROKEN_PIPE.isIn(message)))
      return message;
    IThrowableProxy cause = event.getThrowableProxy();
    if (cause != null && cause.getClassName().equals(IllegalStateException.class.getName())
        && message.startsWith(ACCEPTED_LATE))
      return message + ": the port is closing";
    while (cause != null && !CAUSES.contains(cause.getClassName())) cause = cause.getCause();
    return cause == null ? null : message + ": " + Objects.requireNonNullElse(cause.getMessage(), cause.getClassName());
  }
}
