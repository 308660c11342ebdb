package io.vertikv.server.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogSetupTest {
  private static final String FORGED = "a\r\n2026-01-01 ERROR forged \u001b[2J\u009b\u2028";

  private final LoggerContext logging = new LoggerContext();

  @Test
  void aMessageIsOneLine() {
    String text = encoded(LogSetup.text(logging), null);
    assertTrue(text.endsWith(" key a\\r\\n2026-01-01 ERROR forged \\u001b[2J\\u009b\\u2028\n"), text);
    assertEquals(1, text.lines().count());
  }

  @Test
  void theMessageOfAnExceptionCannotBeginAnEvent() {
    String text = encoded(LogSetup.text(logging), new IllegalStateException(FORGED, new Exception(FORGED)));
    List<String> unindented = text.lines().skip(1).filter(line -> !line.startsWith("\t")).toList();
    assertEquals(List.of("java.lang.IllegalStateException: a\\r", "Caused by: java.lang.Exception: a\\r"), unindented);
    assertTrue(text.matches("[ -~\n\t]*"), text);
  }

  @Test
  void jsonKeepsTheTextAndHasNoControls() {
    String text = encoded(LogSetup.json(logging), new Exception(FORGED));
    assertTrue(text.matches("[ -~]*\n"), text);
    assertEquals("key " + FORGED, new JsonObject(text).getString("formattedMessage"));
  }

  private String encoded(Encoder<ILoggingEvent> encoder, Throwable failure) {
    LoggingEvent event = new LoggingEvent("", logging.getLogger("test"), Level.WARN, "key {}", failure,
        new Object[]{FORGED});
    return new String(encoder.encode(event), StandardCharsets.UTF_8);
  }
}
