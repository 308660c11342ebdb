package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.resp.script.TcpTarget;
import io.vertikv.resp.tracking.ClusterTracking;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that cache, each at another node than the one that writes: whichever node leads a key, they learn of each change, also when a leader dies. */
@Tag("slow")
@SuppressWarnings("deprecation") // Lettuce 7.9 deprecates its cache and has no other; programs use this one
class CachingClusterTest {
  private static final int REGIONS = 8;
  private static final int KEYS = 200;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  /** On a busy machine the elections after the kill may take longer than the default wait. */
  private static final List<String> SETTINGS = List.of("--sync", "never", "--region-leader-wait", "15s");

  @TempDir
  private Path folder;

  private static List<byte[]> words(String line) {
    return List.of(line.split(" ")).stream().map(String::getBytes).toList();
  }

  @Test
  @Timeout(480)
  void whatIsCachedAtOneNodeIsInvalidWhenItChangesAtAnother() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder, SETTINGS)) {
      cluster.start();
      cluster.spreadLeaders();
      cluster.awaitLeader();
      cluster.split(REGIONS);
      for (ChaosNode node : cluster.nodes()) awaitTracking(node);
      Map<String, String> cached = new ConcurrentHashMap<>();
      RedisClient lettuce = RedisClient.create();
      try (CacheFrontend<String, String> first = cache(lettuce, cluster.node(0), cached);
          CacheFrontend<String, String> second = cache(lettuce, cluster.node(1), new ConcurrentHashMap<>())) {
        write(cluster.node(2), 1);
        expect(first::get, 1);
        expect(second::get, 1);
        // New leaders empty the caches.
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (cached.size() < KEYS) {
          assertTrue(System.nanoTime() < deadline, cached.size() + " keys are cached");
          expect(first::get, 1);
        }
        for (int round = 2; round < 5; round++) {
          write(cluster.node(2), round);
          expect(first::get, round);
          expect(second::get, round);
        }
        // Some of these writes are acknowledged by leaders that die before they have told.
        Thread killer = Thread.ofVirtual().start(() -> kill(cluster.node(2)));
        write(cluster.node(1), 5);
        killer.join();
        write(cluster.node(1), 6);
        expect(first::get, 6);
        expect(second::get, 6);
        cluster.node(2).start();
        cluster.node(2).awaitReady();
        write(cluster.node(2), 7);
        expect(first::get, 7);
        expect(second::get, 7);
      } finally {
        lettuce.shutdown(Duration.ZERO, Duration.ofSeconds(5));
      }
    }
  }

  private static void awaitTracking(ChaosNode node) throws IOException {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    try (TcpTarget server = new TcpTarget("127.0.0.1", node.redisPort())) {
      server.send(1, words("HELLO 3"));
      while (!server.send(1, words("CLIENT TRACKING ON")).equals(List.of("OK")))
        assertTrue(System.nanoTime() < deadline, node.name() + " does not track");
    }
  }

  private static CacheFrontend<String, String> cache(RedisClient client, ChaosNode node, Map<String, String> to) {
    return ClientSideCaching.enable(new GuardedCache(to),
        client.connect(RedisURI.create("127.0.0.1", node.redisPort())), TrackingArgs.Builder.enabled());
  }

  /**
   * Lettuce stores a reply on the caller's thread, and evicts on its own. An invalidation right behind the reply, as after a split, may come first;
   * the value would then stay, and no server could know. So a value is stored only if its key was not evicted since the miss.
   */
  private static final class GuardedCache implements CacheAccessor<String, String> {
    private final Map<String, String> values;
    private final Set<String> loading = new HashSet<>();

    GuardedCache(Map<String, String> values) { this.values = values; }

    @Override
    public synchronized String get(String key) {
      String value = values.get(key);
      if (value == null) loading.add(key);
      return value;
    }

    @Override
    public synchronized void put(String key, String value) {
      if (loading.remove(key)) values.put(key, value);
    }

    @Override
    public synchronized void evict(String key) {
      loading.remove(key);
      values.remove(key);
    }
  }

  private static void kill(ChaosNode node) {
    try {
      node.kill();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private static String key(int i) { return "cached:" + i; }

  /** All at once, which lie in several regions, or one by one. */
  private static void write(ChaosNode node, int value) throws IOException {
    try (TcpTarget server = new TcpTarget("127.0.0.1", node.redisPort())) {
      if (value % 3 == 0) {
        StringBuilder all = new StringBuilder("MSET");
        for (int i = 0; i < KEYS; i++) all.append(' ').append(key(i)).append(' ').append(value);
        assertEquals(List.of("OK"), server.send(1, words(all.toString())));
        return;
      }
      for (int i = 0; i < KEYS; i++)
        assertEquals(List.of("OK"), server.send(1, words("SET " + key(i) + " " + value)));
    }
  }

  /** All was written before. */
  private static void expect(UnaryOperator<String> cache, int value) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ClusterTracking.HIDDEN_MILLIS_MAX);
    for (int i = 0; i < KEYS; i++) {
      String seen = cache.apply(key(i));
      while (!String.valueOf(value).equals(seen)) {
        assertTrue(System.nanoTime() < deadline, key(i) + " is still " + seen + " and not " + value);
        Thread.onSpinWait();
        seen = cache.apply(key(i));
      }
    }
  }
}
