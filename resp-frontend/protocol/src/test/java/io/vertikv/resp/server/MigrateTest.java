package io.vertikv.resp.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.script.WithRealRedis;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** MIGRATE between two of our servers, and with {@code -Dredis=host:port} to a real Redis and back. */
class MigrateTest {
  private static final List<String> MADE = List.of("SET string v EX 1000", "RPUSH list a b", "SADD set 1 2",
      "HSET hash f v", "GEOADD places 13 52 a",
      "PFADD sketch a b c", "XADD stream 1-1 f v", "XADD stream 2-0 g 7 h -300000", "XADD stream 3-0 f v",
      "XGROUP CREATE stream g 0",
      "XREADGROUP GROUP g c COUNT 2 STREAMS stream >", "XDEL stream 3-0");
  private static final List<String> READ = List.of("GET string", "LRANGE list 0 -1", "SMEMBERS set", "HGETALL hash",
      "GEOHASH places a", "PFCOUNT sketch",
      "XRANGE stream - +", "XPENDING stream g", "XINFO GROUPS stream");
  private static final String ALL = " KEYS string list set hash places sketch stream nothing";

  private static String ask(Wire server, String command) {
    return server.ask(command.replace("''", "").split(" ", -1));
  }

  private static List<String> read(Wire server) { return READ.stream().map(each -> ask(server, each)).toList(); }

  /** Transactions go by the wall clock, which the data of a test server does not by itself. */
  private static TestServer ofToday() {
    TestServer server = TestServer.start();
    server.region().tx().clock(System.currentTimeMillis());
    return server;
  }

  private static void move(Wire from, Wire to, int port) {
    List<String> before = read(from);
    assertEquals("OK", ask(from, "MIGRATE 127.0.0.1 " + port + " '' 0 5000" + ALL));
    assertEquals(before, read(to));
    assertTrue(ask(to, "TTL string").matches("\\(integer\\) (9\\d\\d|1000)"));
    assertEquals("(integer) 0", ask(from, "DBSIZE"));
  }

  @Test
  void everyTypeMoves() {
    try (TestServer one = ofToday();
        TestServer other = ofToday();
        Wire from = one.connect();
        Wire to = other.connect()) {
      MADE.forEach(each -> ask(from, each));
      move(from, to, other.port());
    }
  }

  @Test
  @WithRealRedis
  @EnabledIfSystemProperty(named = "redis", matches = "127\\.0\\.0\\.1:\\d+")
  void everyTypeMovesToRedisAndBack() {
    int port = Integer.parseInt(System.getProperty("redis").split(":")[1]);
    try (TestServer server = ofToday(); Wire ours = server.connect(); Wire redis = new Wire(port)) {
      ask(redis, "FLUSHALL");
      MADE.forEach(each -> ask(ours, each));
      move(ours, redis, port);
      move(redis, ours, server.port());
    }
  }

  @Test
  void whatTheTargetRefusesStaysAndTheRestGoes() {
    try (TestServer one = ofToday();
        TestServer other = ofToday();
        Wire from = one.connect();
        Wire to = other.connect()) {
      ask(from, "MSET a 1 b 2");
      ask(to, "SET a taken");
      String migrate = "MIGRATE 127.0.0.1 " + other.port() + " '' 0 5000 ";
      assertEquals("(error) ERR Target instance replied with error: BUSYKEY Target key name already exists.",
          ask(from, migrate + "KEYS a b"));
      assertEquals("1) \"1\"\n2) (nil)", ask(from, "MGET a b"));
      assertEquals("OK", ask(from, migrate + "COPY REPLACE KEYS a"));
      assertEquals("1) \"1\"\n2) \"2\"", ask(to, "MGET a b"));
      assertEquals("\"1\"", ask(from, "GET a"));
    }
  }

  @Test
  void aKeyThatExpiresUnderWayDoesNotFailTheMove() throws IOException {
    try (TestServer server = ofToday();
        Wire from = server.connect();
        ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ask(from, "SET a 1 EX 1000");
      ask(from, "SET b 1");
      from.command("MIGRATE", "127.0.0.1", String.valueOf(listening.getLocalPort()), "", "0", "60000", "KEYS", "a",
          "b");
      try (Socket target = listening.accept()) {
        server.advance(1_001_000);
        BufferedReader commands = new BufferedReader(new InputStreamReader(target.getInputStream(), ISO_8859_1));
        for (String name : List.of("SELECT", "RESTORE", "RESTORE")) {
          assertTrue(commands.lines().anyMatch(name::equals));
          target.getOutputStream().write("+OK\r\n".getBytes(ISO_8859_1));
        }
        assertEquals("OK", from.reply());
      }
      assertEquals("(integer) 0", ask(from, "EXISTS a b"));
    }
  }

  @Test
  void aTargetThatDoesNotAnswerLosesNothing() throws IOException {
    try (TestServer server = ofToday();
        Wire from = server.connect();
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ask(from, "SET a 1");
      assertTrue(ask(from, "MIGRATE 127.0.0.1 " + silent.getLocalPort() + " a 0 50").startsWith("(error) IOERR"));
      assertEquals("(integer) 2", ask(from, "INCR a"));
    }
  }
}
