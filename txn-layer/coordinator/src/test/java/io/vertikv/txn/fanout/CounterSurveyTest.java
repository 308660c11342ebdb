package io.vertikv.txn.fanout;

import static io.vertikv.txn.fanout.FanOutTest.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.RangeDigest;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.SharedLease;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.RouteTime;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three stores with two loops each. Region n has the key n, counts one key, and is led by store n % 3 + 1. */
class CounterSurveyTest implements Transport {
  private static final List<Long> STORES = List.of(1L, 2L, 3L);

  private final RouteTime time = new RouteTime();
  private final Loop loop = time.loop();
  private final RouteCache routes = new RouteCache();
  private final List<Leader> leaders = new ArrayList<>();
  private final Set<Long> silent = new HashSet<>();
  private final Set<Long> withoutLease = new HashSet<>();
  private final Map<Long, SharedLease> leases = new HashMap<>();
  private final Map<Long, CounterServer> servers = new HashMap<>();
  private ClusterVersion version = ClusterVersion.newest();
  private int regions;
  private int requests;
  private int bytes;
  private int refreshes;
  private int refreshesInTask;
  private int refreshesInTaskMax;
  private StoreCounters.Sums sums;

  private final class Leader implements CountedReplica {
    private final long store;
    private final KeyRange range;
    private SharedSettings settings = SharedSettings.NONE;
    private boolean busy;
    private long keys = 1;
    private long nextDueMillis = Long.MAX_VALUE;
    private Runnable watcher = () -> {};

    Leader(long store, KeyRange range) {
      this.store = store;
      this.range = range;
    }

    @Override
    public boolean refresh() {
      refreshes++;
      if (refreshesInTask++ == 0) loop.execute(() -> refreshesInTask = 0);
      refreshesInTaskMax = Math.max(refreshesInTaskMax, refreshesInTask);
      return true;
    }

    @Override
    public KeyRange range() { return range; }

    @Override
    public long digest() { return RangeDigest.of(range); }

    @Override
    public SharedSettings settings() { return settings; }

    @Override
    public long[] exactCounters(ExpiryTime now, long nowNanos) {
      return busy || nextDueMillis < now.wallMillis() || !leaseOf(store).holds(nowNanos) ? null : new long[]{keys};
    }

    @Override
    public Settled watch(Runnable changed) {
      if (busy) return null;
      watcher = changed;
      return new Settled(new long[]{keys}, nextDueMillis, leaseOf(store));
    }

    @Override
    public long[] lastKnownCounters(long ownStore, Set<Long> live) {
      return ownStore == (live.contains(store) ? store : Collections.min(live)) ? new long[]{1} : null;
    }
  }

  private record OfLoop(Loop loop, LeaderTotals leaders, List<CountedReplica> all)
      implements
        CounterServer.LoopReplicas {}

  private void regions(int count) {
    regions = count;
    for (int i = 0; i < count; i++) leaders.add(new Leader(i % 3 + 1, range(i, i + 1)));
    routes.put(IntStream.range(0, count)
        .mapToObj(i -> new RegionRoute(i + 1, range(i, i + 1), RegionEpoch.FIRST, i % 3 + 1, STORES)).toList());
  }

  private SharedLease leaseOf(long store) {
    return leases.computeIfAbsent(store, _ -> _ -> !withoutLease.contains(store));
  }

  private CounterServer server(long store) { return servers.computeIfAbsent(store, this::newServer); }

  private CounterServer newServer(long store) {
    List<OfLoop> loops = new ArrayList<>();
    for (List<Leader> half : List.of(leaders.subList(0, regions / 2), leaders.subList(regions / 2, leaders.size()))) {
      LeaderTotals totals = new LeaderTotals();
      for (int i = 0; i < half.size(); i++) if (half.get(i).store == store) totals.add(i, half.get(i));
      loops.add(new OfLoop(time.loop(), totals, List.copyOf(half)));
    }
    return new CounterServer(store, loop, this, loops);
  }

  private CounterSurvey survey() {
    return new CounterSurvey(
        new CounterSurvey.Environment(loop, this, routes, version, () -> List.of(2L, 3L), server(1)));
  }

  private void sum() {
    survey().sum(range(0, regions), 0, found -> sums = found);
    time.settle();
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    requests++;
    bytes += payload.length;
    if (silent.contains(store)) return;
    server(store).asked(1, payload, answer -> {
      bytes += answer.length;
      reply.answered(answer);
    });
  }

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message"); }

  @Override
  public void flush() {}

  @ParameterizedTest
  @ValueSource(ints = {16, 10_000})
  void oneShortRequestForEachStoreCountsAllRegions(int count) {
    regions(count);
    sum();
    assertEquals(count, sums.counter(0));
    assertEquals(0, sums.counter(7));
    assertEquals(List.of(), sums.gaps());
    assertEquals(2, requests);
    assertEquals(2 * (15 + 22), bytes);
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 10_000})
  void aSumVisitsOnlyTheRegionsThatHaveChangedSinceTheLastSum(int count) {
    regions(count);
    sum();
    for (int region : List.of(3, 4, 11)) {
      leaders.get(region).watcher.run();
      leaders.get(region).keys = 5;
    }
    for (int visited : List.of(3, 0)) {
      refreshes = 0;
      sum();
      assertEquals(count + 12, sums.counter(0));
      assertEquals(List.of(), sums.gaps());
      assertEquals(visited, refreshes);
    }
  }

  @Test
  void totalsLeaveOutTheRegionsBeyondTheRange() {
    regions(100);
    sum();
    requests = 0;
    survey().sum(range(10, 70), 0, found -> sums = found);
    time.settle();
    assertEquals(60, sums.counter(0));
    assertEquals(2, requests);
    sum();
    assertEquals(100, sums.counter(0));
  }

  @Test
  void totalsAreNotUsedWithoutTheirLease() {
    regions(6);
    sum();
    withoutLease.add(2L);
    sum();
    assertEquals(List.of(range(1, 2), range(4, 5)), sums.gaps());
    assertEquals(4, sums.counter(0));
  }

  @Test
  void totalsAreNotUsedForOtherSettings() {
    regions(6);
    sum();
    survey().sum(range(0, 6), 1, found -> sums = found);
    time.settle();
    assertEquals(List.of(range(0, 6)), sums.gaps());
  }

  @Test
  void aRegionLeavesItsTotalWhenAKeyMayHaveExpired() {
    regions(6);
    leaders.get(2).nextDueMillis = loop.wallMillis() + 60_000;
    sum();
    refreshes = 0;
    sum();
    assertEquals(0, refreshes);
    // A reader on another loop may have a later time, and may have seen the key expired.
    time.pass(56_000);
    sum();
    assertEquals(1, refreshes);
    time.pass(4_001);
    sum();
    assertEquals(List.of(range(2, 3)), sums.gaps());
    assertEquals(5, sums.counter(0));
  }

  /** A region's time may then be ahead of the wall time by any amount. */
  @Test
  void aRegionWithATtlIsInNoTotalWhileTheWallTimeIsNotConfirmed() {
    regions(6);
    leaders.get(2).nextDueMillis = loop.wallMillis() + 60_000;
    sum();
    time.trust = TimeTrust.UNKNOWN;
    refreshes = 0;
    sum();
    assertEquals(1, refreshes);
    assertEquals(6, sums.counter(0));
  }

  @Test
  void aLoopLooksIntoFewRegionsInOneTask() {
    regions(10_000);
    sum();
    // The counter is reset after one task of each loop.
    int bound = 2 * STORES.size() * CounterServer.SLICE_WORK / CounterServer.REFRESH_WORK;
    assertTrue(refreshesInTaskMax <= bound, refreshesInTaskMax + " regions");
  }

  @Test
  void busyRegionsAndThoseWithOtherSettingsAreGapsAfterOneRound() {
    regions(1_000);
    for (int region : List.of(5, 6, 999)) leaders.get(region).busy = true;
    leaders.get(70).settings = SharedSettings.NONE.changedTo(Bytes.EMPTY);
    sum();
    assertEquals(List.of(range(5, 7), range(70, 71), range(999, 1_000)), sums.gaps());
    assertEquals(996, sums.counter(0));
    assertEquals(2, requests);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void aMissingLeaderAndAnOverlapCostOnlyTheirOwnRegions(int count) {
    regions(count);
    // Region 61 was merged into 60 after its store had answered. The visit of the gap finds that out.
    leaders.set(60, new Leader(1, range(60, 62)));
    leaders.remove(20);
    sum();
    assertEquals(List.of(range(20, 21), range(60, 61)), sums.gaps());
    assertEquals(count - 2, sums.counter(0));
    assertTrue(requests <= 2 * CounterSurvey.ROUNDS_MAX, requests + " requests");
  }

  @Test
  void aRegionThatTwoStoresReportIsNotCounted() {
    regions(100);
    leaders.add(new Leader(2, range(30, 31)));
    sum();
    assertEquals(List.of(range(30, 31)), sums.gaps());
    assertEquals(99, sums.counter(0));
  }

  @Test
  void answersStayShortWhenAllRegionsAreBusy() {
    regions(20_000);
    leaders.forEach(each -> each.busy = true);
    sum();
    assertEquals(List.of(range(0, regions)), sums.gaps());
    assertEquals(0, sums.counter(0));
    assertTrue(bytes < requests * CounterServer.SKIPPED_BYTES_MAX, bytes + " bytes");
  }

  @Test
  void aSilentStoreThatLeadsNothingDelaysNothing() {
    regions(100);
    leaders.replaceAll(each -> new Leader(Math.min(each.store, 2), each.range));
    silent.add(3L);
    sum();
    assertEquals(100, sums.counter(0));
  }

  @Test
  void aSilentStoreIsAwaitedOnceAndItsRegionsAreGaps() {
    regions(9);
    silent.add(3L);
    sum();
    assertNull(sums);
    time.pass(CounterSurvey.ANSWER_MILLIS);
    assertEquals(List.of(range(2, 3), range(5, 6), range(8, 9)), sums.gaps());
    assertEquals(6, sums.counter(0));
  }

  @Test
  void anEstimateTakesTheRegionsOfASilentStoreFromOtherReplicas() {
    regions(100);
    silent.add(3L);
    survey().estimate(found -> sums = found);
    time.pass(CounterSurvey.ANSWER_MILLIS);
    assertNotNull(sums);
    assertEquals(100, sums.counter(0));
  }

  @Test
  void noStoreIsAskedBelowItsClusterVersion() {
    version = new ClusterVersion(new NodeVersion("", Feature.NEWEST), Feature.STORE_COUNTERS.since() - 1);
    regions(100);
    sum();
    assertEquals(List.of(range(0, 100)), sums.gaps());
    survey().estimate(found -> sums = found);
    time.settle();
    assertEquals(100, sums.counter(0));
    assertEquals(0, requests);
  }

  @Test
  void theBytesOfQueryAndReportArePinned() {
    regions(3);
    leaders.get(1).busy = true;
    leaders.replaceAll(each -> each.busy ? each : new Leader(2, each.range));
    byte[] query = CounterQuery.exact(0, List.of(range(0, 3))).encode();
    assertEquals("280100010400000000040000000300", HexFormat.of().formatHex(query));
    List<byte[]> answers = new ArrayList<>();
    server(2).asked(1, query, answers::add);
    time.settle();
    byte[] report = answers.getFirst();
    assertEquals("01000001647409d76eb93ac60100000000000000020104000000010400000002", HexFormat.of().formatHex(report));
    assertThrows(MalformedBytes.class, () -> CounterQuery.decode(Arrays.copyOf(query, query.length + 1)));
    assertThrows(MalformedBytes.class, () -> CounterQuery.decode(CounterQuery.exact(0, List.of()).encode()));
    assertThrows(MalformedBytes.class, () -> CounterReport.decode(Arrays.copyOf(report, report.length - 1)));
  }

  @Test
  void queriesAndReportsWithTooManyOrOtherSectionsAreRefused() {
    List<KeyRange> tooMany = Collections.nCopies(CounterQuery.SECTIONS_MAX + 1, KeyRange.ALL);
    assertThrows(MalformedBytes.class, () -> CounterQuery.decode(CounterQuery.exact(0, tooMany).encode()));
    assertThrows(MalformedBytes.class, () -> CounterQuery.decode(CounterQuery.exact(0, List.of()).encode()));
    assertThrows(MalformedBytes.class, () -> CounterReport.decode(new CounterReport(tooMany.size()).encode()));
    assertThrows(MalformedBytes.class,
        () -> CounterQuery.exact(0, List.of(KeyRange.ALL)).decodeAnswer(new CounterReport(2).encode()));
  }

  @Test
  void totalsOfWhichNoRegionLiesInTheRangeAddNothing() {
    regions(100);
    for (int region = 9; region < 15; region++) leaders.get(region).busy = true;
    sum();
    for (int region = 9; region < 15; region++) leaders.get(region).busy = false;
    survey().sum(range(9, 15), 0, found -> sums = found);
    time.settle();
    assertEquals(6, sums.counter(0));
    assertEquals(List.of(), sums.gaps());
  }

  @Test
  void anEstimateEndsWithNothingIfNoStoreAnswers() {
    regions(16);
    silent.addAll(STORES);
    CounterServer blocked = new CounterServer(1, loop, this,
        List.of(new OfLoop(new VirtualRegionLoop(), new LeaderTotals(), List.of())));
    servers.put(1L, blocked);
    survey().estimate(found -> sums = found);
    time.pass(10_000);
    assertEquals(0, sums.counter(0));
    assertEquals(2, requests);

    sums = null;
    survey().sum(range(0, regions), 0, found -> sums = found);
    time.pass(10_000);
    assertEquals(List.of(range(0, regions)), sums.gaps());
    assertEquals(4, requests);
  }
}
