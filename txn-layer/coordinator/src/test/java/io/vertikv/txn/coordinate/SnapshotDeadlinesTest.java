package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** A coordinator whose requests for timestamps are answered by the test. */
class SnapshotDeadlinesTest {

  private static final long LONG_MILLIS = 60_000;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final ReadTimestamps reads = new ReadTimestamps();
  private final List<LongConsumer> requests = new ArrayList<>();
  private final List<Object> outcomes = new ArrayList<>();
  private final Coordinator coordinator = new Coordinator(
      new Coordinator.Environment(loop, null, new RouteCache(), null, requests::add, reads, ClusterVersion.newest()),
      new SplittableRandom(1), 5_000_000_000L, new TransactionCounters());

  private void ask() { coordinator.snapshot(SnapshotKeys.ALL, 0, outcomes::add, outcomes::add); }

  private void giveTimestamps() {
    requests.forEach(request -> request.accept(Timestamps.of(loop.wallMillis(), 0)));
    requests.clear();
  }

  @Test
  void aSnapshotWithoutATimestampFailsAndHoldsNoHistoryWhenOneComesLate() {
    ask();
    loop.elapse(LONG_MILLIS);
    giveTimestamps();
    assertEquals(1, outcomes.size());
    assertInstanceOf(RegionFailure.Unavailable.class, outcomes.getFirst());
    assertEquals(0, reads.count());
  }

  @Test
  void abandonedRequestsAreBoundedUntilTimestampsReturn() {
    for (int i = 0; i < SnapshotDeadlines.ABANDONED_MAX; i++) ask();
    loop.elapse(LONG_MILLIS);
    ask();
    loop.elapse(1);
    assertEquals(SnapshotDeadlines.ABANDONED_MAX, requests.size());
    assertEquals(SnapshotDeadlines.ABANDONED_MAX + 1, outcomes.size());
    giveTimestamps();
    outcomes.clear();
    ask();
    giveTimestamps();
    loop.elapse(LONG_MILLIS);
    assertEquals(1, outcomes.size());
    assertInstanceOf(ReadTimestamps.Snapshot.class, outcomes.getFirst());
  }

  @Test
  void aLateAnswerThatTheMomentIsInTheFutureIsNotTold() {
    coordinator.snapshot(SnapshotKeys.ALL, Long.MAX_VALUE, outcomes::add, outcomes::add);
    loop.elapse(LONG_MILLIS);
    giveTimestamps();
    assertEquals(1, outcomes.size());
    assertInstanceOf(RegionFailure.Unavailable.class, outcomes.getFirst());
  }

  @Test
  void aSnapshotThatIsReleasedTwiceLeavesAnotherOfItsTimestampItsHistory() {
    ask();
    ask();
    giveTimestamps();
    ReadTimestamps.Snapshot snapshot = (ReadTimestamps.Snapshot) outcomes.getFirst();
    snapshot.release();
    snapshot.release();
    assertEquals(snapshot.ts(), reads.oldest(loop.wallMillis()));
  }

  @Test
  void aReadOfARangeDemandsAllKeysWhileOlderStoresKnowNoRanges() {
    ClusterVersion older = new ClusterVersion(ClusterVersion.newest().node(), Feature.HISTORY_OF_RANGES.since() - 1);
    new Coordinator(
        new Coordinator.Environment(loop, null, new RouteCache(), new SingleKeys(), requests::add, reads, older),
        new SplittableRandom(1), 5_000_000_000L, new TransactionCounters()).begin()
        .readRange(KeyRange.prefix(new byte[]{'a'}), outcomes::add, outcomes::add);
    giveTimestamps();
    assertEquals(HistoryScope.ALL, reads.demand(loop.wallMillis()).scope());
  }
}
