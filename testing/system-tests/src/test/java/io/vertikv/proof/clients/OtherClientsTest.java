package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What blocked clients and clients that track keys see of commands over several regions. The keys a, b, c and d lie in four regions. */
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OtherClientsTest {
  private static final int REPETITIONS = 10;

  private RunningNode node;

  @BeforeAll
  void start() { node = RunningNode.start(Map.of()); }

  @AfterAll
  void stop() { node.close(); }

  private Dialogue connect() throws IOException { return new Dialogue(node.connect()); }

  /** Sends the commands, which are separated by semicolons, at once. Returns their number. */
  private static int send(Dialogue client, String pipeline) throws IOException {
    String[] commands = pipeline.split("; ", -1);
    for (String command : commands) client.wire().write(List.of(command.split(" ", -1)));
    client.wire().flush();
    return commands.length;
  }

  private static String lastReply(Dialogue client, String pipeline) throws IOException {
    for (int left = send(client, pipeline); left > 1; left--) client.read();
    return client.read();
  }

  private static void awaitBlocked(Dialogue client, int count) throws IOException {
    while (!client.ask("INFO clients").contains("blocked_clients:" + count + "\r\n")) Thread.onSpinWait();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      BLPOP a b 0 | RPUSH b x; LPOP b | b x | nil
      BRPOP b a b 0 | LPUSH b x; LPUSH b y; LRANGE b 0 -1 | b x | y
      BLMPOP 0 2 a b LEFT COUNT 2 | RPUSH b x y z; LPOP b | b x y | z
      BZPOPMIN a b 0 | ZADD b 1 x; ZCARD b | b x 1 | 0
      BLMOVE b a LEFT LEFT 0 | RPUSH b x; LPOP b | x | nil
      BLPOP a b 0 | RPUSH b x; FLUSHALL | b x | OK
      BLMOVE b a LEFT LEFT 0 | RPUSH b x; FLUSHALL | x | OK
      BLMOVE a b LEFT LEFT 0 | RPUSH a x; FLUSHALL | x | OK
      BLPOP a b 0 | RPUSH c x; RENAME c b; LMOVE b c LEFT LEFT | b x | nil
      BLPOP b 0 | RPUSH c x; LMOVE c b LEFT LEFT; LMOVE b c LEFT LEFT | b x | nil
      BLPOP a b 0 | MULTI; RPUSH b x; RPUSH a y; EXEC; LPOP b | a y | x
      XREAD BLOCK 0 STREAMS a b $ $ | XADD b 1 f x; DEL b | b 1-0 f x | 1
      XREADGROUP GROUP g w BLOCK 0 STREAMS e d > > | XADD d 1 f x; XREADGROUP GROUP g late STREAMS d > | d 1-0 f x | nil
      """)
  void aBlockedClientIsServedBeforeTheNextCommand(String blocking, String pipeline, String served, String last)
      throws IOException {
    try (Dialogue blocked = connect(); Dialogue writer = connect()) {
      for (int i = 0; i < REPETITIONS; i++) {
        lastReply(writer, "DEL a b c d e; XGROUP CREATE d g $ MKSTREAM; XGROUP CREATE e g $ MKSTREAM");
        send(blocked, blocking);
        awaitBlocked(writer, 1);
        assertEquals(last, lastReply(writer, pipeline));
        assertEquals(served, blocked.read());
      }
    }
  }

  @Test
  void clientsOfOneRegionAndOfSeveralAreServedInTheOrderInWhichTheyBlocked() throws IOException {
    List<String> commands = List.of("BLPOP a b 0", "BLPOP b 0", "BLMOVE b d LEFT LEFT 0", "BLPOP b c 0", "BLPOP b 0");
    List<Dialogue> clients = new ArrayList<>();
    try (Dialogue writer = connect()) {
      writer.ask("DEL a b c d");
      for (String command : commands) {
        clients.add(connect());
        send(clients.getLast(), command);
        awaitBlocked(writer, clients.size());
      }
      assertEquals("6", lastReply(writer, "RPUSH b 1 2 3 4 5 6; LPOP b"));
      List<String> served = new ArrayList<>();
      for (Dialogue client : clients) served.add(client.read());
      assertEquals(List.of("b 1", "b 2", "3", "b 4", "b 5"), served);
    } finally {
      for (Dialogue client : clients) client.close();
    }
  }

  /** Another client's later change shows that no other invalidation has come before. */
  @Test
  void noLoopCoversWritesOverSeveralRegionsAndBlockingCommands() throws IOException {
    try (Dialogue tracker = connect(); Dialogue other = connect()) {
      other.ask("DEL a b c d");
      lastReply(tracker, "HELLO 3; CLIENT TRACKING ON NOLOOP; MGET a b d");
      assertEquals("OK", tracker.ask("MSET a 1 b 2"));
      assertEquals("2", tracker.ask("DEL a b"));
      send(tracker, "BLMOVE c a LEFT LEFT 0");
      awaitBlocked(other, 1);
      other.ask("RPUSH c x");
      assertEquals("x", tracker.read());
      other.ask("SET d 1");
      assertEquals("invalidate d", tracker.read());
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      FLUSHALL | 1
      FLUSHDB ASYNC | 1
      EVAL redis.call('flushall') 0 | 1
      MULTI; FLUSHALL; FLUSHDB; EXEC | 2
      """)
  void aFlushSendsOneNullForAllRegions(String flush, int nulls) throws IOException {
    try (Dialogue tracker = connect(); Dialogue other = connect()) {
      other.ask("MSET a 1 b 2 c 3 d 4");
      lastReply(tracker, "HELLO 3; CLIENT TRACKING ON BCAST PREFIX k");
      lastReply(other, flush);
      assertEquals("0", other.ask("DBSIZE"));
      other.ask("SET k 1");
      for (int i = 0; i < nulls; i++) assertEquals("invalidate nil", tracker.read());
      assertEquals("invalidate k", tracker.read());
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SET k{a} 1 | invalidate k{a}
      MSET k{a} 1 k{b} 2 k{c} 3 | invalidate k{a} k{b} k{c}
      """)
  void anOpenTransactionSendsOneMessageAndNoneToItsClientWithNoLoop(String write, String message) throws IOException {
    try (Dialogue writer = connect(); Dialogue tracker = connect(); Dialogue other = connect()) {
      lastReply(writer, "HELLO 3; CLIENT TRACKING ON BCAST PREFIX k NOLOOP");
      lastReply(tracker, "HELLO 3; CLIENT TRACKING ON BCAST PREFIX k");
      assertEquals("OK", lastReply(writer, "BEGIN; " + write + "; COMMIT"));
      assertEquals(message, tracker.read());
      other.ask("SET k 1");
      assertEquals("invalidate k", writer.read());
      assertEquals("invalidate k", tracker.read());
      assertEquals("OK", lastReply(other, "BEGIN; " + write + "; COMMIT"));
      assertEquals(message, tracker.read());
      assertEquals("OK", lastReply(tracker, "BEGIN; " + write + "; COMMIT"));
      assertEquals(message, tracker.read());
    }
  }

  @Test
  void bcastWithNoLoopReportsTheWritesOfOwnScriptsAsRedisDoes() throws IOException {
    try (Dialogue tracker = connect()) {
      lastReply(tracker, "HELLO 3; CLIENT TRACKING ON BCAST PREFIX k NOLOOP; SET k 1");
      assertEquals("nil", tracker.ask("EVAL redis.call('mset',KEYS[1],1,KEYS[2],2) 2 k{a} k{b}"));
      assertEquals("invalidate k{a} k{b}", tracker.read());
    }
  }

  @Test
  void bcastSendsOneMessageForACommandAndPrefix() throws IOException {
    try (Dialogue tracker = connect(); Dialogue other = connect()) {
      lastReply(tracker, "HELLO 3; CLIENT TRACKING ON BCAST PREFIX k PREFIX p");
      other.ask("MSET k{a}1 1 k{a}2 2 k{a}3 3");
      assertEquals("invalidate k{a}1 k{a}2 k{a}3", tracker.read());
      other.ask("MSET k{a} 1 p{b} 2 k{c} 3 p{d} 4");
      assertEquals("invalidate k{a} k{c}", tracker.read());
      assertEquals("invalidate p{b} p{d}", tracker.read());
      other.ask("SET k 1");
      assertEquals("invalidate k", tracker.read());
    }
  }
}
