package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.history.HistoryDemands;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.KeptHistory;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores in one thread. The first one takes snapshots; the next three have the region of the raw keys, and the one of the key "k". */
class SnapshotDemandsTest {
  private static final List<Long> REPLICAS = List.of(2L, 3L, 4L);
  private static final KeyRange KEY = prefix("k");
  private static final KeyRange REGION = new KeyRange(prefix("a").start(), prefix("m").start());
  private static final KeyRange NEIGHBOUR = new KeyRange(REGION.end(), HistoryScope.RAW_KEYS.start());

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final List<Node> nodes = new ArrayList<>();
  /** The receivers of all requests. */
  private final List<Long> asked = new ArrayList<>();
  private int size;
  private boolean knowsRanges = true;

  private final class Node implements HistoryDemands.Host, Transport {
    final long id;
    final HistoryHolds holds = new HistoryHolds(0);
    final ReadTimestamps reads = new ReadTimestamps();
    final RouteCache routes = new RouteCache();
    final HistoryDemands demands;

    Node(long id) {
      this.id = id;
      demands = new HistoryDemands(loop, this, this, reads, holds);
      reads.announceBy(demands);
      routes.put(List.of(route(1, REGION, 1, REPLICAS), route(2, HistoryScope.RAW_KEYS, 1, REPLICAS)));
    }

    boolean keeps(KeyRange region) { return holds.keptByEntry(region, false) != KeptHistory.NOTHING; }

    @Override
    public long incarnation() { return 1; }

    @Override
    public List<Long> others() { return LongStream.rangeClosed(1, size).filter(other -> other != id).boxed().toList(); }

    @Override
    public boolean reaches(long store) { return true; }

    @Override
    public boolean knowsRanges() { return knowsRanges; }

    @Override
    public List<RegionRoute> routes(KeyRange range, int max) { return routes.within(range, max); }

    @Override
    public boolean leads(long region) { return routes.map().region(region).leaderStore() == id; }

    @Override
    public boolean keepsInDoubt() { return true; }

    @Override
    public void afterTimestamps(Runnable task) { loop.execute(task); }

    @Override
    public long bytesMax() { return Long.MAX_VALUE; }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no Raft messages here"); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      asked.add(store);
      loop.execute(() -> node(store).demands.asked(id, payload, answer -> loop.execute(() -> reply.answered(answer))));
    }

    @Override
    public void flush() {}
  }

  private static KeyRange prefix(String text) { return KeyRange.prefix(Bytes.utf8(text).array()); }

  /** A route whose leader is on the first of the stores. */
  private static RegionRoute route(long region, KeyRange range, long confVersion, List<Long> stores) {
    return new RegionRoute(region, range, new RegionEpoch(confVersion, confVersion), stores.getFirst(), stores);
  }

  private Node node(long id) { return nodes.get((int) id - 1); }

  private void start(int stores) {
    size = stores;
    for (long id = 1; id <= stores; id++) nodes.add(new Node(id));
    pass(1);
    asked.clear();
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      loop.elapse(999);
      nodes.forEach(node -> node.demands.everySecond());
      loop.elapse(1);
    }
  }

  private ReadTimestamps.Snapshot take(SnapshotKeys keys) {
    Coordinator coordinator = new Coordinator(new Coordinator.Environment(loop, null, node(1).routes, null,
        told -> told.accept(Timestamps.of(loop.wallMillis(), 0)), node(1).reads, ClusterVersion.newest()),
        new SplittableRandom(1), 5_000_000_000L, new TransactionCounters());
    List<ReadTimestamps.Snapshot> taken = new ArrayList<>();
    coordinator.snapshot(keys, 0, taken::add, failure -> {
      throw new AssertionError(failure);
    });
    loop.until(() -> !taken.isEmpty());
    return taken.getFirst();
  }

  private List<Long> keepers(KeyRange region) {
    return nodes.stream().filter(node -> node.id != 1 && node.keeps(region)).map(node -> node.id).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 100})
  void aSnapshotOfARangeOrAKeySpaceCostsTheSameRequestsInAnyCluster(int stores) {
    start(stores);
    for (SnapshotKeys keys : List.of(SnapshotKeys.within(KEY), SnapshotKeys.of(HistoryScope.RAW))) {
      KeyRange region = keys.isRange() ? REGION : HistoryScope.RAW_KEYS;
      asked.clear();
      ReadTimestamps.Snapshot snapshot = take(keys);
      take(keys).release();
      assertEquals(REPLICAS, asked);
      pass(30);
      assertEquals(REPLICAS, keepers(region));
      assertEquals(List.of(), keepers(NEIGHBOUR));
      assertEquals(REPLICAS.size() * (1 + 30 / 5), asked.size(), "the first round, and a renewal in five seconds");

      snapshot.release();
      pass(1);
      assertEquals(List.of(), keepers(region));
    }
  }

  @Test
  void aSnapshotOfUnknownKeysIsKeptByAllStores() {
    start(6);
    take(SnapshotKeys.ALL);
    assertEquals(node(1).others(), keepers(NEIGHBOUR));
    pass(60);
    assertEquals(node(1).others(), keepers(NEIGHBOUR));
  }

  @Test
  void aSnapshotOfARangeOutlastsTheWiderDemandUnderWhichItBegan() {
    start(6);
    ReadTimestamps.Snapshot all = take(SnapshotKeys.ALL);
    asked.clear();
    take(SnapshotKeys.within(KEY));
    assertEquals(List.of(), asked);
    all.release();
    pass(60);
    assertTrue(keepers(REGION).containsAll(REPLICAS));
    assertEquals(List.of(), keepers(NEIGHBOUR));
  }

  @Test
  void theLeaderNamesTheReplicasThatOldRoutesLack() {
    start(7);
    node(2).routes.put(List.of(route(1, REGION, 2, List.of(2L, 3L, 5L))));
    take(SnapshotKeys.within(KEY));
    assertEquals(List.of(2L, 3L, 4L, 5L), keepers(REGION));
  }

  @Test
  void allStoresAreAskedIfNoneOfTheKnownOnesLeads() {
    start(7);
    node(2).routes.put(List.of(route(1, REGION, 2, List.of(5L, 6L, 7L))));
    take(SnapshotKeys.within(KEY));
    assertEquals(node(1).others(), keepers(REGION));
  }

  @Test
  void anOlderClusterAsksAllStores() {
    knowsRanges = false;
    start(6);
    take(SnapshotKeys.of(HistoryScope.RAW));
    assertEquals(node(1).others(), asked);
  }

  @Test
  void aReplicaThatMovesToAnotherStoreKeepsItsHistoryThere() {
    start(6);
    long ts = take(SnapshotKeys.within(KEY)).ts();
    node(5).holds.arrived(REGION);
    node(6).holds.arrived(NEIGHBOUR);
    for (int second = 0; second < 40; second++) {
      assertTrue(node(5).keeps(REGION) && node(5).holds.holdsRangeIn(REGION));
      long laterTs = Timestamps.of(loop.wallMillis() + 1, 0);
      assertTrue(node(5).holds.safePoint(REGION, RetentionLeases.NONE, laterTs, laterTs) <= ts);
      pass(1);
    }
    assertFalse(node(6).keeps(NEIGHBOUR) || node(6).holds.holdsRangeIn(NEIGHBOUR));
  }

  @Test
  void tooManyRangesBecomeADemandForAllKeys() {
    start(5);
    for (int i = 0; i < ReadTimestamps.DEMANDS_MAX; i++) take(SnapshotKeys.within(prefix("k" + i)));
    assertEquals(List.of(), keepers(NEIGHBOUR));
    take(SnapshotKeys.within(KEY));
    assertEquals(node(1).others(), keepers(NEIGHBOUR));
  }

  @Test
  void theRangeOfALongKeyIsWidened() {
    KeyRange key = prefix("k".repeat(1_000));
    assertEquals(prefix("k".repeat(SnapshotKeys.BOUND_BYTES_MAX)), SnapshotKeys.within(key).range());
  }

  @Test
  void aRangeThatIsDemandedAlreadyIsNeverOneTooMany() {
    start(5);
    for (int i = 0; i < ReadTimestamps.DEMANDS_MAX; i++) take(SnapshotKeys.within(prefix("k" + i)));
    take(SnapshotKeys.within(prefix("k0")));
    assertEquals(List.of(), keepers(NEIGHBOUR));
  }

  @Test
  void theDemandForARangeOfManyRegionsGoesToAllStoresAtOnce() {
    start(6);
    List<RegionRoute> many = IntStream.range(0, 65).mapToObj(i -> route(10 + i, prefix("n" + (100 + i)), 1, REPLICAS))
        .toList();
    node(1).routes.put(many);
    take(SnapshotKeys.within(prefix("n")));
    assertEquals(node(1).others(), asked);
  }
}
