package io.vertikv.server.support;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import io.vertikv.redis.command.Secrets;
import io.vertikv.store.bytes.Printable;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.store.os.SystemError;
import io.vertikv.store.rpc.StoreAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.helpers.MessageFormatter;

/**
 * An event of the log without anything that a client may have sent. No pattern can recognise a user's value, so a part stays only if
 * its origin is known: a constant of the program, a number, a path, a stack frame, or the text of a class that handles no data. A new
 * log statement is thus redacted without further code.
 */
final class RedactedEvent {
  private static final int FRAMES_MAX = 40;
  private static final int CAUSES_MAX = 5;
  private static final int MESSAGE_CHARS_MAX = 2_000;
  private static final Set<String> LOGGERS_WITHOUT_DATA = Set.of("BlockedThreadChecker", "ClusterClientPorts",
      "ClusterNode", "ClusterUpgrade", "DiskWatch", "Eviction", "IncomingLink", "MemberCheck", "OutgoingLink",
      "PlacementLeadership", "PlacementRepair", "SocketDialer", "TimestampClient");
  private static final List<SystemError> SYSTEM_ERRORS = List.of(SystemError.NO_SPACE, SystemError.IO,
      SystemError.TOO_MANY_FILES, SystemError.READ_ONLY, SystemError.PERMISSION_DENIED, SystemError.CONNECTION_REFUSED,
      SystemError.CONNECTION_RESET, SystemError.BROKEN_PIPE);

  private RedactedEvent() {}

  /** Ends with a line feed. */
  static String text(ILoggingEvent event) {
    String logger = event.getLoggerName().substring(event.getLoggerName().lastIndexOf('.') + 1);
    String message = LOGGERS_WITHOUT_DATA.contains(logger) ? event.getFormattedMessage() : message(event);
    String line = Instant.ofEpochMilli(event.getTimeStamp()) + " " + event.getLevel() + " " + logger + " "
        + message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX));
    StringBuilder text = new StringBuilder(Printable.line(line)).append('\n');
    IThrowableProxy cause = event.getThrowableProxy();
    for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
      text.append(depth == 0 ? "\t" : "\tCaused by: ").append(cause.getClassName()).append(": ")
          .append(shown(cause.getMessage())).append('\n');
      Stream.of(cause.getStackTraceElementProxyArray()).limit(FRAMES_MAX)
          .forEach(frame -> text.append("\t\t").append(frame).append('\n'));
    }
    return text.toString();
  }

  private static String message(ILoggingEvent event) {
    Object[] arguments = Objects.requireNonNullElse(event.getArgumentArray(), new Object[0]);
    return MessageFormatter.basicArrayFormat(shown(event.getMessage()),
        Stream.of(arguments).map(RedactedEvent::shown).toArray());
  }

  private static String shown(Object part) {
    return switch (part) {
      case null -> "null";
      case Integer _, Long _, Boolean _, Enum<?> _, Path _, Instant _, StoreAddress _ -> part.toString();
      case String text when text.isEmpty() || isConstant(text) || isCondition(text) -> text;
      case String text -> SYSTEM_ERRORS.stream().filter(error -> error.isIn(text)).findFirst()
          .map(error -> Secrets.REDACTED + " " + error.english()).orElse(Secrets.REDACTED);
      default -> Secrets.REDACTED;
    };
  }

  private static boolean isCondition(String text) {
    return Stream.of(StoreCondition.values()).anyMatch(each -> each.label().equals(text));
  }

  /** Java interns the constants of a program, and no text that is made at run time. The copy keeps this test from interning the text. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isConstant(String text) {
    return text.length() <= MESSAGE_CHARS_MAX && new String(text.toCharArray()).intern() == text;
  }
}
