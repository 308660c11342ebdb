package io.vertikv.server.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.spi.exception.ResponseAlreadySentException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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

  @Test
  void jsonIsOneValidLineWhateverTheExceptionAndTheText() {
    String text = "\"}\\ \t\0 \ud83d\ude00 {}";
    Exception failure = new Exception(text, new IllegalStateException((String) null));
    failure.addSuppressed(new Exception(text, failure));
    LoggingEvent event = new LoggingEvent("", logging.getLogger(text), Level.WARN, "{} {}", failure,
        new Object[]{text, "half a pair \ud83d"});
    event.setThreadName(text);
    String line = new String(LogSetup.json(logging).encode(event), StandardCharsets.UTF_8);
    assertEquals(1, line.lines().count());
    JsonObject json = new JsonObject(line);
    assertEquals(text + " half a pair \ud83d", json.getString("formattedMessage"));
    assertEquals(text, json.getString("threadName"));
    assertEquals(text, json.getString("loggerName"));
    assertEquals(text, json.getJsonObject("throwable").getString("message"));
  }

  @Test
  void standardErrorBecomesLinesOfLimitedLength() {
    List<String> lines = new ArrayList<>();
    String longest = "x".repeat(LoggedLines.LINE_BYTES_MAX);
    new PrintStream(new LoggedLines(lines::add), true, StandardCharsets.UTF_8).print("é\n\n" + longest + "y\n");
    assertEquals(List.of("é", longest, "y"), lines);
  }

  @Test
  void aLibraryThatAStopInterruptsLogsAStackTraceOnlyForDebugging() {
    String manager = "io.vertx.spi.cluster.hazelcast.HazelcastClusterManager";
    Exception stopped = new HazelcastException(new InterruptedException("sleep interrupted"));
    logging.getLogger("ROOT").setLevel(Level.INFO);
    logging.getLogger("com.hazelcast").setLevel(Level.ERROR);
    assertEquals("INFO failed: sleep interrupted", shown(manager, stopped));
    assertEquals("", shown("com.hazelcast.instance.impl.Node", new HazelcastInstanceNotActiveException()));
    assertEquals("", shown("com.hazelcast.map.impl.operation.GetOperation", new ResponseAlreadySentException("")));
    assertEquals("ERROR failed, with stack", shown(manager, new HazelcastException("another fault")));
    assertEquals("ERROR failed, with stack", shown("io.vertikv.server.StoreService", stopped));
    logging.getLogger(manager).setLevel(Level.DEBUG);
    assertEquals("ERROR failed, with stack", shown(manager, stopped));
  }

  @Test
  void aSocketWhosePeerHasEndedIsNoError() {
    String sockets = ConnectionBase.class.getName();
    logging.getLogger("ROOT").setLevel(Level.INFO);
    assertEquals("INFO Connection reset", shown(sockets, "Connection reset", null));
    assertEquals("INFO write(..) failed: Broken pipe", shown(sockets, "write(..) failed: Broken pipe", null));
    assertEquals("ERROR Direct buffer memory", shown(sockets, "Direct buffer memory", null));
  }

  @Test
  void aConnectionThatArrivesWhileItsPortClosesIsNoError() {
    String message = "Failed to register an accepted channel: [id: 1]";
    logging.getLogger("ROOT").setLevel(Level.INFO);
    assertEquals("INFO " + message + ": the port is closing",
        shown("io.netty.bootstrap.ServerBootstrap", message, new IllegalStateException()));
  }

  private String shown(String logger, Throwable failure) { return shown(logger, "failed", failure); }

  private String shown(String logger, String message, Throwable failure) {
    LoggingEvent event = new LoggingEvent("", logging.getLogger(logger), Level.ERROR, message, failure, null);
    return StopNoise.shorten(event, logging).map(each -> each.getLevel() + " " + each.getFormattedMessage()
        + (each.getThrowableProxy() == null ? "" : ", with stack")).orElse("");
  }

  private String encoded(Encoder<ILoggingEvent> encoder, Throwable failure) {
    LoggingEvent event = new LoggingEvent("", logging.getLogger("test"), Level.WARN, "key {}", failure,
        new Object[]{FORGED});
    return new String(encoder.encode(event), StandardCharsets.UTF_8);
  }
}
