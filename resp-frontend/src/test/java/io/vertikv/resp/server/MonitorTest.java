package io.vertikv.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MonitorTest {
  private static final int LOOPS = 3;

  private final TestServer server = TestServer.start(TestServer.config(), 0, LOOPS);
  private final Wire monitor = server.connect();
  private final Wire client = server.connect();

  @AfterEach
  void close() {
    monitor.close();
    client.close();
    server.close();
  }

  /** Without the time and the address. */
  private String shown() {
    String line = monitor.reply();
    assertTrue(line.matches("\\d{10,}\\.\\d{6} \\[\\d+ 127\\.0\\.0\\.1:\\d+] .*"), line);
    return line.replaceAll("^\\S+ (\\[\\d+) \\S+]", "$1]");
  }

  private void assertShown(String... lines) {
    List<String> seen = new ArrayList<>();
    for (int i = 0; i < lines.length; i++) seen.add(shown());
    assertEquals(List.of(lines), seen);
  }

  @Test
  void everyCommandIsShownThatRuns() {
    assertEquals("OK", monitor.ask("MONITOR"));
    client.ask("SELECT", "3");
    client.ask("set", "a\"\\ \t\r\n\u0007\b", "\u0000x\u00e9");
    client.ask("nonsense");
    client.ask("GET");
    client.ask("CONFIG", "GET", "timeout");
    client.ask("PING");
    assertShown("[3] \"SELECT\" \"3\"",
        "[3] \"set\" \"a\\\"\\\\ \\t\\r\\n\\a\\b\" \"\\x00x\\xe9\"", "[3] \"PING\"");
  }

  @Test
  void aBlockIsShownWhenItRuns() {
    assertEquals("OK", monitor.ask("MONITOR"));
    for (String command : List.of("MULTI", "DBSIZE", "PING", "EXEC", "MULTI", "DBSIZE", "DISCARD", "EXEC"))
      client.ask(command);
    assertShown("[0] \"MULTI\"", "[0] \"DBSIZE\"", "[0] \"PING\"", "[0] \"EXEC\"", "[0] \"MULTI\"", "[0] \"DISCARD\"",
        "[0] \"EXEC\"");
  }

  @Test
  void passwordsAreHidden() {
    assertEquals("OK", monitor.ask("MONITOR"));
    client.ask("AUTH", "secret");
    client.ask("auth", "default", "secret");
    client.ask("HELLO", "2", "auth", "default", "secret");
    assertShown("[0] \"AUTH\" \"(redacted)\"", "[0] \"auth\" \"(redacted)\" \"(redacted)\"",
        "[0] \"HELLO\" \"2\" \"auth\" \"(redacted)\" \"(redacted)\"");
  }

  @Test
  void whoWatchesDoesNothingElseUntilReset() {
    assertEquals("OK", monitor.ask("MONITOR"));
    assertEquals("(error) ERR Replica can't interact with the keyspace", monitor.ask("GET", "a"));
    assertTrue(monitor.ask("CLIENT", "LIST").contains("flags=O "));
    assertEquals("(error) ERR Replica can't interact with the keyspace",
        monitor.command("MONITOR").ask("SET", "a", "1"));
    assertEquals("RESET", monitor.ask("RESET"));
    assertEquals("(nil)", monitor.ask("GET", "a"));
    client.ask("PING");
    assertEquals("PONG", monitor.ask("PING"));
  }

  @Test
  void aBlockCannotWatch() {
    client.ask("MULTI");
    assertEquals("QUEUED", client.ask("MONITOR"));
    assertEquals("1) (error) ERR MONITOR isn't allowed for DENY BLOCKING client", client.ask("EXEC"));
  }
}
