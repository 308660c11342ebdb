package io.vertikv.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.script.EventListener;
import io.vertikv.resp.script.EventScript;
import io.vertikv.resp.script.ScriptTest;
import io.vertikv.resp.script.SessionScript;
import io.vertikv.resp.script.TcpTarget;
import io.vertikv.resp.script.WithRealRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every command tells the events that Redis tells: written down, and compared with a real one that {@code -Dredis=host:port} names. */
class KeyspaceEventsTest {
  private static final Path EVENTS = Path.of("src/test/resources/events.txt");
  private static final Path OF_JSON = Path.of("src/test/resources/events-json.txt");
  private static final Path OF_SERIES = Path.of("src/test/resources/events-series.txt");
  private static final Path OF_SCRIPTS = Path.of("src/test/resources/events-script.txt");

  /** What ends the connection, changes who hears what, or is told when it is committed. */
  private static final Set<String> LEFT_OUT = Set.of("QUIT", "RESET", "HELLO", "AUTH", "SHUTDOWN", "CONFIG", "CLIENT",
      "MONITOR", "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE", "BEGIN",
      "COMMIT", "ROLLBACK", "LOCK", "REPLICAOF", "FAILOVER");
  /** Redis looks for all weights before it finds that one of them is no number. docs/reference/redis-commands.md lists the others. */
  private static final Set<String> DIFFER = Set.of("SORT l BY d*", "XREAD COUNT 1 STREAMS s nosuch3 zero 0 0 0",
      "MIGRATE 127.0.0.1 1 nosuch 0 100",
      "MIGRATE 127.0.0.1 1  0 100 COPY REPLACE AUTH2 user password KEYS nosuch1 nosuch2");

  /** But those in which somebody waits for another one. */
  static Stream<Path> scripts() throws IOException {
    return ScriptTest.scripts().filter(script -> !script.getFileName().toString().startsWith("blocking"));
  }

  @Test
  void commandsTellWhatIsWrittenDown() throws IOException {
    for (long seed = 0; seed <= 2; seed++) {
      try (TestServer server = TestServer.start(seed); TcpTarget ours = new TcpTarget("127.0.0.1", server.port())) {
        assertEquals(List.of(), new EventScript(EVENTS).run(ours));
      }
    }
  }

  @Test
  void jsonCommandsSendAnEventForEachChange() throws IOException {
    try (TestServer server = TestServer.start(); TcpTarget ours = new TcpTarget("127.0.0.1", server.port())) {
      assertEquals(List.of(), new EventScript(OF_JSON).run(ours));
    }
  }

  @Test
  void aRuleTellsOfItsDestinationFirst() throws IOException {
    try (TestServer server = TestServer.start(); TcpTarget ours = new TcpTarget("127.0.0.1", server.port())) {
      assertEquals(List.of(), new EventScript(OF_SERIES).run(ours));
    }
  }

  @Test
  void scriptsTellWhatTheirCommandsDo() throws IOException {
    try (TestServer server = TestServer.start(); TcpTarget ours = new TcpTarget("127.0.0.1", server.port())) {
      assertEquals(List.of(), new EventScript(OF_SCRIPTS).run(ours));
    }
  }

  @Test
  void whoHasWaitedTellsWhatHeTakesBehindWhoeverHasFedHim() {
    try (TestServer server = TestServer.start()) {
      Wire waits = server.connect();
      Wire hears = server.connect();
      Wire feeds = server.connect();
      feeds.ask("CONFIG", "SET", "notify-keyspace-events", "EA");
      hears.ask("PSUBSCRIBE", "__keyevent*");
      waits.command("BLPOP", "list", "0");
      while (!feeds.ask("INFO", "clients").contains("blocked_clients:1")) Thread.onSpinWait();
      feeds.ask("RPUSH", "list", "1");
      for (String event : List.of("rpush", "lpop", "del")) {
        String message = hears.reply();
        assertTrue(message.contains("__keyevent@0__:" + event + "\""), message);
      }
      waits.reply();
    }
  }

  @Test
  @WithRealRedis
  void redisTellsWhatIsWrittenDown() throws IOException {
    try (TcpTarget real = ScriptTest.realRedis()) {
      assertEquals(List.of(), new EventScript(EVENTS).run(real));
      assertEquals(List.of(), new EventScript(OF_SCRIPTS).run(real));
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  @WithRealRedis
  void commandsOfSessionsTellTheSameAsOnRedis(Path script) throws IOException {
    List<String> differences = new ArrayList<>();
    try (TestServer server = TestServer.start();
        TcpTarget ours = new TcpTarget("127.0.0.1", server.port());
        TcpTarget real = ScriptTest.realRedis()) {
      EventListener here = new EventListener(ours);
      EventListener there = new EventListener(real);
      for (SessionScript.Exchange said : new SessionScript(script).exchanges()) {
        if (said.ours() || LEFT_OUT.contains(said.word(0).toUpperCase(Locale.ROOT))) continue;
        List<String> expected = unexpired(there.after(said.client(), said.command()));
        List<String> told = unexpired(here.after(said.client(), said.command()));
        String command = String.join(" ", said.command().stream().map(String::new).toList());
        if (!expected.equals(told) && !DIFFER.contains(command))
          differences.add(command + "\n  redis " + expected + "\n  ours  " + told);
      }
    }
    assertEquals(List.of(), differences);
  }

  /** When a key is found to have expired depends on who looks: a read, a write, or the sweep. */
  private static List<String> unexpired(List<String> events) {
    return events.stream().filter(event -> !event.contains("expired ")).toList();
  }
}
