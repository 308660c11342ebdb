package io.vertikv.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.node.RespConfig.Limits;
import io.vertikv.store.admission.AdmissionLimits;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client sent before its connection ended is run, however it ended, and answered as long as somebody may read. */
class ConnectionEndTest {
  private static final int MANY = 30_000;
  /** An overloaded node drops the waiting commands of a client that has gone. With this queue, no machine is slow enough to count as overloaded. */
  private static final RespConfig NEVER_OVERLOADED = TestServer.config()
      .withLimits(Limits.defaults().withAdmission(AdmissionLimits.DEFAULT.withQueueMillis(3_600_000)));

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2})
  void aPipelineIsRunAndAnsweredWhenItsSenderHasEndedHisSide(long seed) {
    try (TestServer server = TestServer.start(NEVER_OVERLOADED, seed, 1); Wire wire = server.connect()) {
      Thread.ofPlatform().start(() -> wire.send(sets(MANY)).endOutput());
      assertEquals("+OK\r\n".repeat(MANY), wire.untilClosed());
      assertEquals(MANY, keys(server));
    }
  }

  @Test
  void theLastCommandIsAnsweredEachTime() {
    try (TestServer server = TestServer.start()) {
      for (int i = 0; i < 100; i++) {
        try (Wire wire = server.connect()) {
          assertEquals("+PONG\r\n", wire.send("PING\r\n").endOutput().untilClosed());
        }
      }
    }
  }

  @Test
  void whatIsNotCompleteIsDropped() {
    try (TestServer server = TestServer.start(); Wire wire = server.connect(); Wire other = server.connect()) {
      String block = "MULTI\r\nSET b 1\r\n";
      assertEquals("+OK\r\n+OK\r\n+QUEUED\r\n", wire.send("SET a 1\r\n" + block + "SET c 1").endOutput().untilClosed());
      assertEquals("+OK\r\n", other.send("SET d 1\r\n*3\r\n$3\r\nSET\r\n$1\r\ne\r\n$1\r\n1").endOutput().untilClosed());
      assertEquals(2, keys(server));
    }
  }

  /** Nobody reads the replies, and the system tells the server so in the middle of its work: by a reset. */
  @Test
  void aPipelineIsRunWhenItsSenderIsGone() {
    try (TestServer server = TestServer.start(NEVER_OVERLOADED, 0, 1)) {
      try (Wire wire = server.connect()) {
        wire.send("SET first 1\r\n");
        assertEquals("OK", wire.reply());
        // Small enough to lie in the socket's buffers: what never left the client's machine cannot be run.
        wire.send(sets(2_000));
      }
      until(() -> keys(server) == 2_001);
      until(() -> server.frontEnd().statistics().connectedClients() == 0);
    }
  }

  @Test
  void aCommandThatAPauseHoldsIsRunAfterIt() {
    try (TestServer server = TestServer.start(); Wire admin = server.connect(); Wire wire = server.connect()) {
      admin.ask("CLIENT", "PAUSE", "100000", "WRITE");
      wire.send("SET a 1\r\nSET b 1\r\n").endOutput();
      until(() -> admin.ask("CLIENT", "LIST").contains("flags=b "));
      assertTrue(admin.ask("INFO", "clients").contains("blocked_clients:1"));
      assertEquals("OK", admin.ask("CLIENT", "UNPAUSE"));
      assertEquals("+OK\r\n+OK\r\n", wire.untilClosed());
      assertTrue(admin.ask("INFO", "clients").contains("blocked_clients:0"));
    }
  }

  @Test
  void whoGoesWhileAPauseHoldsHimDoesNotCountAsBlocked() {
    try (TestServer server = TestServer.start(); Wire admin = server.connect()) {
      admin.ask("CLIENT", "PAUSE", "100000", "WRITE");
      try (Wire wire = server.connect()) {
        wire.send("SET a 1\r\n");
        until(() -> server.frontEnd().clients().blocked() == 1);
        assertEquals("(integer) 1", admin.ask("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes"));
      }
      until(() -> server.frontEnd().clients().blocked() == 0);
    }
  }

  /** A server that ends a connection keeps it half open for a second, unless the client has ended it too. */
  @Test
  void aConnectionThatBothHaveEndedIsClosedAtOnce() {
    int rounds = 20;
    try (TestServer server = TestServer.start()) {
      long start = System.nanoTime();
      for (int i = 0; i < rounds; i++) {
        try (Wire wire = server.connect()) {
          assertEquals("OK", wire.ask("QUIT"));
          assertEquals("", wire.untilClosed());
        }
        until(() -> server.frontEnd().statistics().connectedClients() == 0);
      }
      assertTrue(System.nanoTime() - start < rounds * 1_000_000_000L);
    }
  }

  @Test
  void commandsBeforeABrokenOneAreAnsweredFirst() {
    try (TestServer server = TestServer.start(TestServer.config(), 3, 1); Wire wire = server.connect()) {
      wire.send("SET a 1\r\nGET a\r\n*1\r\n!\r\nGET a\r\n");
      assertEquals("+OK\r\n$1\r\n1\r\n-ERR Protocol error: expected '$', got '!'\r\n", wire.untilClosed());
    }
  }

  private static String sets(int count) {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < count; i++) all.append("SET k").append(i).append(" v\r\n");
    return all.toString();
  }

  private static int keys(TestServer server) {
    try (Wire wire = server.connect()) {
      return Integer.parseInt(wire.ask("DBSIZE").substring("(integer) ".length()));
    }
  }

  private static void until(java.util.function.BooleanSupplier reached) {
    long end = System.nanoTime() + 10_000_000_000L;
    while (!reached.getAsBoolean()) {
      assertTrue(System.nanoTime() < end, "has not come in ten seconds");
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Test
  @Tag("slow")
  void aClientIsKilledWhenItHasReachedTheAge() {
    try (TestServer own = TestServer.start(); Wire admin = own.connect(); Wire old = own.connect()) {
      while (old.ask("CLIENT", "INFO").contains(" age=0 ")) old.ask("BLPOP", "nothing", "0.1");
      assertEquals("(integer) 0", admin.ask("CLIENT", "KILL", "MAXAGE", "1000"));
      assertEquals("(integer) 1", admin.ask("CLIENT", "KILL", "MAXAGE", "1"));
    }
  }
}
