package io.vertikv.server.shell;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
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
  /** By name, so that a single node loads no class of Hazelcast. */
  private static final Set<String> CAUSES = Set.of("java.lang.InterruptedException", "java.net.ConnectException",
      "java.util.concurrent.RejectedExecutionException", "com.hazelcast.core.HazelcastInstanceNotActiveException",
      "com.hazelcast.core.MemberLeftException", "com.hazelcast.spi.exception.TargetNotMemberException");

  private StopNoise() {}

  /** The event to write in the place of this one. Empty: its logger shows no INFO. */
  static Optional<ILoggingEvent> shorten(ILoggingEvent event, LoggerContext logging) {
    IThrowableProxy cause = event.getThrowableProxy();
    while (cause != null && !CAUSES.contains(cause.getClassName())) cause = cause.getCause();
    if (cause == null || LIBRARIES.stream().noneMatch(event.getLoggerName()::startsWith)) return Optional.of(event);
    Logger logger = logging.getLogger(event.getLoggerName());
    if (logger.isDebugEnabled()) return Optional.of(event);
    if (!logger.isInfoEnabled()) return Optional.empty();
    String reason = Objects.requireNonNullElse(cause.getMessage(), cause.getClassName());
    return Optional.of(new LoggingEvent(Logger.FQCN, logger, Level.INFO, event.getFormattedMessage() + ": " + reason,
        null, null));
  }
}
