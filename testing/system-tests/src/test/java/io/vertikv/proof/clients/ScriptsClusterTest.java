package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Shape;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/** Scripts and functions of three nodes: loaded at one, called at any, whichever leads the keys. */
@Tag("slow")
class ScriptsClusterTest {
  private static final int REGIONS = 8;
  private static final int VERSIONS = 12;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final String INCREMENT = "return redis.call('INCR', KEYS[1])";

  @TempDir
  private Path folder;

  private static Jedis client(ChaosNode node) { return ClientLogins.jedis(Credentials.NONE, node.redisPort()); }

  @Test
  @Timeout(600)
  void whatIsLoadedAtOneNodeIsCalledAtAll() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder, List.of("--sync", "never"))) {
      cluster.start();
      cluster.spreadLeaders();
      cluster.awaitLeader();
      List<ChaosNode> nodes = cluster.nodes();
      try (Jedis first = client(nodes.getFirst())) {
        await("the cluster knows functions", () -> load(first, 0));
      }
      cluster.split(REGIONS);
      nobodyRunsWhatWasReplaced(nodes);
      String hash = scriptsAreKnownAtAll(nodes);
      serverCommandsSeeTheWholeCluster(nodes);
      monitorShowsEachCallOnce(nodes);
      slowOnesAreKilledFromAnywhere(nodes);
      whatIsSaidToEachMasterIsDoneOnce(nodes);
      ChaosNode anew = nodes.get(2);
      anew.kill();
      anew.start();
      anew.awaitReady();
      try (Jedis client = client(anew)) {
        await("the node learns the script", () -> client.scriptExists(hash));
        client.evalsha(hash, 1, "anew");
        assertEquals(VERSIONS, version(client, "k1"));
      }
      for (ChaosNode node : nodes) node.kill();
      for (ChaosNode node : nodes) node.start();
      for (ChaosNode node : nodes) node.awaitReady();
      for (ChaosNode node : nodes) {
        try (Jedis client = client(node)) {
          assertEquals(VERSIONS, version(client, "k1"));
          assertFalse(client.scriptExists(hash), "scripts live as long as a node does");
        }
      }
    }
  }

  private static boolean load(Jedis client, int version) {
    try {
      client.functionLoadReplace(
          "#!lua name=lib\nredis.register_function('version', function(keys) redis.call('INCR', keys[1]) return "
              + version + " end)");
      return true;
    } catch (JedisDataException notYet) {
      assertTrue(notYet.getMessage().contains("all nodes of the cluster"), notYet.getMessage());
      return false;
    }
  }

  /** On a machine that is too busy a leader may be out of reach for a while. */
  private static long version(Jedis client, String key) {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    while (true) {
      try {
        return (Long) client.fcall("version", List.of(key), List.of());
      } catch (JedisDataException unreached) {
        boolean again = unreached.getMessage().matches("(?s)(UNKNOWN|TRYAGAIN) .*");
        if (!again || System.nanoTime() - untilNanos > 0) throw unreached;
      }
    }
  }

  /** From the answer to FUNCTION LOAD on, at every node and in every region. */
  private static void nobodyRunsWhatWasReplaced(List<ChaosNode> nodes) {
    for (int version = 1; version <= VERSIONS; version++) {
      try (Jedis client = client(nodes.get(version % nodes.size()))) {
        assertTrue(load(client, version));
      }
      for (ChaosNode node : nodes) {
        try (Jedis client = client(node)) {
          for (int key = 0; key < 2 * REGIONS; key++) assertEquals(version, version(client, "k" + key), node.name());
        }
      }
    }
  }

  private static String scriptsAreKnownAtAll(List<ChaosNode> nodes) {
    String hash = null;
    for (ChaosNode loads : nodes) {
      try (Jedis client = client(loads)) {
        client.scriptFlush();
        for (ChaosNode node : nodes) {
          if (hash == null) continue;
          String flushed = hash;
          try (Jedis other = client(node)) {
            assertThrows(JedisDataException.class, () -> other.evalsha(flushed, 1, "n"));
          }
        }
        hash = client.scriptLoad(INCREMENT);
      }
      for (ChaosNode node : nodes) {
        try (Jedis client = client(node)) {
          assertTrue((Long) client.evalsha(hash, 1, "n") > 0);
        }
      }
    }
    return hash;
  }

  private static void serverCommandsSeeTheWholeCluster(List<ChaosNode> nodes) {
    String script = """
        redis.call('SELECT', 1)
        for i = 1, 16 do redis.call('SET', 'k' .. i, i) end
        local before = redis.call('INFO'):match('db1:keys=(%d+)')
        redis.call('FLUSHDB')
        redis.call('SET', 'kept', ARGV[1])
        redis.call('SWAPDB', 1, 2)
        return {before, redis.call('DBSIZE'), redis.call('PUBSUB', 'NUMSUB', 'news')[2], redis.call('WAIT', 5, 0)}""";
    try (Jedis subscriber = client(nodes.getLast())) {
      subscriber.sendCommand(Protocol.Command.SUBSCRIBE, "news");
      for (ChaosNode node : nodes) {
        try (Jedis client = client(node)) {
          assertEquals(List.of("16", 0L, 1L, 1L), client.eval(script, 0, node.name()));
          assertEquals(1L, client.eval("return redis.call('PUBSUB', 'NUMSUB', 'news')[2]", 1, "k1"));
          client.select(2);
          assertEquals(Set.of("kept"), client.keys("*"));
          assertEquals(node.name(), client.get("kept"));
          assertEquals(1L,
              client.eval("return redis.call('CLUSTER', 'COUNTKEYSINSLOT', redis.call('CLUSTER', 'KEYSLOT', 'kept'))"));
          client.flushDB();
        }
      }
    }
  }

  /** The first script runs at its key's leader, which two of the nodes are not. The second one meets other regions, and runs again. */
  private static void monitorShowsEachCallOnce(List<ChaosNode> nodes) {
    String script = "for i = 1, ARGV[1] do redis.call('INCR', 'k' .. i) end";
    for (ChaosNode node : nodes) {
      try (Jedis monitor = client(node); Jedis client = client(node)) {
        monitor.sendCommand(Protocol.Command.MONITOR);
        for (int keys : new int[]{1, REGIONS}) {
          client.eval(script, 1, "k1", Integer.toString(keys));
          client.ping();
          Connection lines = monitor.getConnection();
          assertTrue(lines.getStatusCodeReply().contains("\"EVAL\""));
          for (int key = 1; key <= keys; key++)
            assertEquals("[0 lua] \"INCR\" \"k" + key + "\"", lines.getStatusCodeReply().split(" ", 2)[1]);
          assertTrue(lines.getStatusCodeReply().endsWith("\"PING\""));
        }
      }
    }
  }

  private static void slowOnesAreKilledFromAnywhere(List<ChaosNode> nodes) throws Exception {
    for (ChaosNode node : nodes) {
      try (Jedis client = client(node)) {
        client.configSet("busy-reply-threshold", "300");
      }
    }
    AtomicReference<String> told = new AtomicReference<>("");
    Thread slow = Thread.ofVirtual().start(() -> {
      try (Jedis client = client(nodes.get(0))) {
        client.eval("while true do end", 1, "k1");
      } catch (JedisDataException killed) {
        told.set(killed.getMessage());
      }
    });
    try (Jedis client = client(nodes.get(1)); Jedis other = client(nodes.get(2))) {
      await("others are told", () -> busy(client));
      int served = 0;
      for (int key = 0; key < 2 * REGIONS; key++) served += set(other, "k" + key) ? 1 : 0;
      assertTrue(served > REGIONS / 2, "only one region is busy, and " + served + " keys can be written");
      assertEquals("OK", other.scriptKill());
      slow.join();
      assertTrue(told.get().startsWith("ERR Script killed by user with SCRIPT KILL..."), told.get());
      assertEquals("OK", client.set("k1", "0"));
    }
  }

  /** As clients of a Redis Cluster do it. */
  private static void whatIsSaidToEachMasterIsDoneOnce(List<ChaosNode> nodes) {
    String library = "#!lua name=each\nredis.register_function('each', function() return 1 end)";
    for (ChaosNode node : nodes) {
      try (Jedis client = client(node)) {
        assertEquals("each", client.functionLoad(library));
        assertThrows(JedisDataException.class, () -> client.functionLoad(library + "\n"));
      }
    }
    for (ChaosNode node : nodes) {
      try (Jedis client = client(node)) {
        assertEquals("OK", client.functionDelete("each"));
      }
    }
  }

  private static boolean busy(Jedis client) { return !set(client, "k1"); }

  private static boolean set(Jedis client, String key) {
    try {
      client.set(key, "0");
      return true;
    } catch (JedisDataException busy) {
      assertEquals("BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.",
          busy.getMessage());
      return false;
    }
  }

  private interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  private static void await(String what, Condition condition) throws IOException, InterruptedException {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    while (!condition.holds()) assertTrue(System.nanoTime() - untilNanos < 0, what + " in time");
  }
}
