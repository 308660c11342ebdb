package io.vertikv.proof.sim.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.CostCounts;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.VisitKind;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.evict.EvictionPolicy;
import io.vertikv.resp.evict.SizeLimit;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.route.RouteConfig;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code maxmemory} on a cluster whose regions are not written for a while. */
class IdleEvictionTest {
  private static final long LIMIT_BYTES = 200_000;
  private static final String VALUE = "v".repeat(4_000);
  private static final int KEYS = 30;
  private static final int SMALL_KEYS = 900;
  private static final String SMALL_VALUE = "v".repeat(100);
  /** After so long without a write, all regions are idle. */
  private static final long IDLE_MILLIS = 5_000;

  @Test
  void roundsCostTheSameAmongMoreIdleRegions() {
    RoundCosts few = costsOfRounds(6);
    RoundCosts many = costsOfRounds(120);
    assertTrue(few.tasks > 0 && many.tasks <= 1.5 * few.tasks && many.bytes <= 1.5 * few.bytes, many + " and " + few);
  }

  private record RoundCosts(long tasks, long bytes) {}

  /** What a limit adds to two idle seconds. */
  private static RoundCosts costsOfRounds(int regions) {
    try (Cache cache = new Cache(regions)) {
      CostCounts without = cache.pass(2_000);
      cache.limit(LIMIT_BYTES, EvictionPolicy.ALLKEYS_LRU);
      cache.ask("SET", "key", VALUE);
      cache.pass(2 * IDLE_MILLIS);
      CostCounts with = cache.pass(2_000);
      assertTrue(cache.reportedBytes() > VALUE.length());
      return new RoundCosts(with.visits().get(VisitKind.LOOP_TASKS) - without.visits().get(VisitKind.LOOP_TASKS),
          with.allBytes() - without.allBytes());
    }
  }

  @Test
  void aWriteIntoAFullCacheCostsTheSameAmongMoreRegions() {
    RoundCosts few = costsOfEvictions(60);
    RoundCosts many = costsOfEvictions(300);
    assertTrue(few.tasks > 0 && many.tasks <= 1.5 * few.tasks && many.bytes <= 1.5 * few.bytes, many + " and " + few);
  }

  /** What ten writes into a full cache add to two idle seconds. */
  private static RoundCosts costsOfEvictions(int regions) {
    try (Cache cache = new Cache(regions)) {
      cache.quiet.send(1, IntStream.range(0, SMALL_KEYS).mapToObj(i -> "SET key" + i + " " + SMALL_VALUE).toList())
          .await();
      cache.pass(IDLE_MILLIS);
      long limitBytes = cache.usedBytes();
      cache.limit(limitBytes, EvictionPolicy.ALLKEYS_LRU);
      cache.pass(2 * IDLE_MILLIS);
      CostCounts idle = cache.pass(2_000);
      for (int i = 0; i < 10; i++) {
        cache.quiet.send(1, List.of("SET new" + i + " " + SMALL_VALUE));
        cache.quiet.pass(150);
      }
      CostCounts written = cache.pass(500);
      long used = cache.usedBytes();
      assertTrue(used <= limitBytes && used > limitBytes - 3L * SMALL_VALUE.length(), used + " of " + limitBytes);
      return new RoundCosts(written.visits().get(VisitKind.LOOP_TASKS) - idle.visits().get(VisitKind.LOOP_TASKS),
          written.allBytes() - idle.allBytes());
    }
  }

  @Test
  void theFirstChangeOfAnIdleRegionIsMeasuredExactly() {
    try (Cache cache = filled(EvictionPolicy.ALLKEYS_LRU)) {
      for (String command : List.of("SET key0 short", "DEL key1", "MSET key2 a key3 b key4 c", "RENAME key5 key6",
          "FLUSHALL")) {
        cache.pass(IDLE_MILLIS);
        long before = cache.reportedBytes();
        cache.ask(command);
        cache.pass(1_000);
        assertTrue(cache.reportedBytes() < before, command);
        assertEquals(cache.usedBytes(), cache.reportedBytes(), command);
      }
    }
  }

  @Test
  void idleRegionsEvictWhenTheirKeysBecomeEvictable() {
    try (Cache cache = filled(EvictionPolicy.VOLATILE_LRU)) {
      cache.limit(LIMIT_BYTES / 2, EvictionPolicy.VOLATILE_LRU);
      cache.pass(IDLE_MILLIS);
      assertTrue(cache.usedBytes() > LIMIT_BYTES / 2);
      cache.limit(LIMIT_BYTES / 2, EvictionPolicy.ALLKEYS_LRU);
      cache.pass(IDLE_MILLIS);
      assertJustBelow(LIMIT_BYTES / 2, cache);
    }
  }

  @Test
  void idleRegionsMakeRoomForAWriteElsewhere() {
    try (Cache cache = filled(EvictionPolicy.ALLKEYS_LRU)) {
      cache.pass(IDLE_MILLIS);
      cache.ask("SET", "key0", VALUE.repeat(KEYS));
      cache.pass(IDLE_MILLIS);
      assertJustBelow(LIMIT_BYTES, cache);
    }
  }

  /** The planner hears both stores, and sees the value in both regions. The source has no key to sample, so no sample visits it. */
  @Test
  void aMovedValueThatIsStillPreparedInItsIdleSourceCausesNoEviction() {
    try (Cache cache = new Cache(12)) {
      long planner = cache.quiet.leaderOf(new byte[0]).store().id();
      long target = planner % QuietCluster.STORES + 1;
      long source = target % QuietCluster.STORES + 1;
      // The target is the primary, and so commits first.
      String to = cache.keysAt(target, "b").getFirst();
      String from = cache.keysAt(source, "a").getLast();
      cache.ask("SET", cache.keysAt(planner, "evictable").getFirst(), VALUE.repeat(KEYS), "EX", "1000");
      cache.ask("SET", from, "v".repeat(500));
      cache.pass(IDLE_MILLIS);
      long limitBytes = cache.usedBytes() + 200;
      cache.limit(limitBytes, EvictionPolicy.VOLATILE_LRU);
      cache.pass(2 * IDLE_MILLIS);

      cache.cluster.network().delay(source, 20 * SimScheduler.MILLI);
      cache.quiet.send(target, List.of("EVAL redis.call('SET',KEYS[1],'');redis.call('SET',KEYS[1],"
          + "redis.call('GETDEL',KEYS[2])) 2 " + to + " " + from));
      cache.quiet.runUntil(() -> cache.has(to));
      cache.cluster.network().cut(target, source);
      cache.pass(800);
      assertTrue(cache.has(from), "the source has not kept the value");
      cache.cluster.network().heal();
      cache.pass(2 * IDLE_MILLIS);

      assertEquals(new WireReply.Number(2), cache.quiet.ask(1, "DBSIZE"));
    }
  }

  @Test
  void aLoopEvictsInMoreRegionsThanItAdmitsOperations() {
    RouteConfig usual = RouteConfig.defaults();
    RouteConfig.Limits oneOperation = new RouteConfig.Limits(1, 1 << 20, 1 << 20, 1 << 16, 1 << 16, 100, 1 << 20, 8, 8);
    try (Cache cache = new Cache(new QuietCluster(30, new RouteConfig(true, usual.leaderWaitNanos(),
        usual.answerWaitNanos(), usual.retryMillis(), usual.busyRegionNanos(), usual.alwaysTriesLocks(),
        oneOperation)))) {
      for (int i = 0; i < KEYS; i++) cache.ask("SET", "key" + i, VALUE);
      cache.limit(LIMIT_BYTES / 2, EvictionPolicy.ALLKEYS_LRU);
      cache.pass(IDLE_MILLIS);
      assertJustBelow(LIMIT_BYTES / 2, cache);
    }
  }

  private static void assertJustBelow(long limitBytes, Cache cache) {
    long used = cache.usedBytes();
    assertTrue(used <= limitBytes && used > limitBytes - 2L * VALUE.length(), used + " bytes");
    assertEquals(used, cache.reportedBytes());
  }

  private static Cache filled(EvictionPolicy policy) {
    Cache cache = new Cache(6);
    cache.limit(LIMIT_BYTES, policy);
    for (int i = 0; i < KEYS; i++) cache.ask("SET", "key" + i, VALUE);
    return cache;
  }

  /** A quiet cluster with a limit on its size. */
  private static final class Cache implements AutoCloseable {
    private final QuietCluster quiet;
    private final SimCluster cluster;

    Cache(int regions) { this(new QuietCluster(regions)); }

    Cache(QuietCluster quiet) {
      this.quiet = quiet;
      cluster = quiet.cluster();
      pass(IDLE_MILLIS);
    }

    void limit(long bytes, EvictionPolicy policy) { cluster.limitSize(new SizeLimit(bytes, policy)); }

    CostCounts pass(long millis) {
      quiet.pass(millis);
      return cluster.costs().take();
    }

    void ask(String... command) { quiet.ask(1, String.join(" ", command)); }

    /** Names of keys whose regions that store leads, in their stored order. */
    List<String> keysAt(long store, String prefix) {
      return IntStream.range(0, 100).mapToObj(i -> prefix + i)
          .filter(name -> quiet.leaderOf(headerOf(name)).store().id() == store)
          .sorted(Comparator.comparing(Cache::headerOf, Arrays::compareUnsigned)).toList();
    }

    private static byte[] headerOf(String name) { return new Key(0, Bytes.utf8(name).array()).header(); }

    boolean has(String name) {
      return cluster.ledger().reference().engine().get(Family.WRITE, headerOf(name), ReadTier.DISK) != null;
    }

    /** The committed rows, all of which are strings. */
    long usedBytes() {
      long bytes = 0;
      try (EngineCursor rows = cluster.ledger().reference().engine().cursor(Family.WRITE, RedisKeys.chosenDatabases(),
          ReadTier.DISK)) {
        while (rows.next()) bytes += rows.key().length + rows.value().length;
      }
      return bytes;
    }

    long reportedBytes() { return cluster.nodes().getLast().store().front().eviction().storedBytes(); }

    @Override
    public void close() { quiet.close(); }
  }
}
