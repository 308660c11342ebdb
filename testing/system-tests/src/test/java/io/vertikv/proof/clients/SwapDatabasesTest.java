package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.Main;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Databases of a cluster with several regions are swapped at one node and read at all others, while regions split and a leader dies. Each key says in which
 * database it was written.
 */
@Tag("slow")
class SwapDatabasesTest {
  private static final String[] KEYS = IntStream.range(0, 16).mapToObj(i -> "k" + i).toArray(String[]::new);
  private static final int SWAPS = 6;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir
  private Path folder;
  /** In which database 0 was written what is in it now. */
  private int now;

  @Test
  @Timeout(240)
  void everyNodeSeesASwapInAllRegionsAtOnce() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder, List.of("--sync", "never"))) {
      cluster.start();
      cluster.spreadLeaders();
      cluster.awaitLeader();
      write(cluster.node(0));
      swapAndRead(cluster.nodes());
      cluster.split(4);
      AtomicBoolean over = new AtomicBoolean();
      AtomicInteger readings = new AtomicInteger();
      Thread reader = Thread.ofVirtual().start(() -> readOn(cluster.node(1), over, readings));
      swapAndRead(cluster.nodes());
      cluster.split(8);
      swapAndRead(cluster.nodes());
      ChaosNode dead = cluster.node(2);
      dead.kill();
      List<ChaosNode> left = cluster.nodes().subList(0, 2);
      swapAndRead(left);
      dead.start();
      dead.awaitReady();
      swapAndRead(cluster.nodes());
      over.set(true);
      reader.join();
      assertTrue(readings.get() > SWAPS, "read " + readings);
    }
  }

  private static Jedis client(ChaosNode node) { return ClientLogins.jedis(Credentials.NONE, node.redisPort()); }

  private static void write(ChaosNode node) {
    try (Jedis client = client(node)) {
      for (int db = 0; db < 2; db++) {
        client.select(db);
        for (String key : KEYS) client.set(key, "in" + db);
      }
    }
  }

  /** Whoever asks after a swap was answered sees it, at whatever node. */
  private void swapAndRead(List<ChaosNode> nodes) {
    for (int i = 0; i < SWAPS; i++) {
      try (Jedis client = client(nodes.get(i % nodes.size()))) {
        swap(client);
      }
      for (ChaosNode node : nodes) {
        try (Jedis client = client(node)) {
          assertEquals(Set.of("in" + now), read(client), "swap " + i + " at " + node.name());
          assertEquals("in" + now, client.get(KEYS[i % KEYS.length]));
          assertEquals(KEYS.length, client.dbSize());
        }
      }
    }
  }

  /** One whose outcome nobody knows, since a leader has died, has happened or not. */
  private void swap(Jedis client) {
    try {
      assertEquals("OK", client.swapDB(0, 1));
      now = 1 - now;
    } catch (JedisException lost) {
      assertTrue(lost.getMessage().startsWith("UNKNOWN") || lost.getMessage().startsWith("TRYAGAIN")
          || lost.getMessage().startsWith("BUSY"), lost::getMessage);
      now = read(client).equals(Set.of("in0")) ? 0 : 1;
    }
  }

  private static Set<String> read(Jedis client) {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    while (true) {
      try {
        return new HashSet<>(client.mget(KEYS));
      } catch (JedisException refused) {
        if (System.nanoTime() - untilNanos > 0) throw refused;
      }
    }
  }

  private static void readOn(ChaosNode node, AtomicBoolean over, AtomicInteger readings) {
    try (Jedis client = client(node)) {
      while (!over.get()) {
        assertEquals(1, read(client).size());
        readings.incrementAndGet();
      }
    }
  }
}
