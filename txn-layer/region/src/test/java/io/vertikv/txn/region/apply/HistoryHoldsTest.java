package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLease.Kind;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each source of holds alone, and each pair with either one the older. Times are milliseconds; the last commit is now. */
class HistoryHoldsTest {
  private static final long NOW = 1_000;
  private static final KeyRange WITHOUT_RAW_KEYS = KeyRange.prefix(new byte[]{'a'});

  private static long ts(long millis) { return Timestamps.of(millis, 0); }

  /** A store with one region. */
  private static final class Sources {
    final HistoryHolds holds;
    RetentionLeases leases = RetentionLeases.NONE;

    Sources(long retentionMillis) { holds = new HistoryHolds(retentionMillis); }

    Sources put(HistoryHold hold) {
      holds.put(hold);
      return this;
    }

    Sources barrier(long from) { return put(HistoryHold.ofPlacement(ts(from))); }

    Sources snapshot(HistoryScope scope, long from) { return put(HistoryHold.ofSnapshots(scope, ts(from))); }

    Sources lease(long from, long until, Kind... kinds) {
      leases = leases.with(new RetentionLease(Bytes.utf8("from" + from), Set.of(kinds), ts(from), 1, until));
      return this;
    }

    Sources leasedSnapshot(long from) { return lease(from, NOW + 1, Kind.SNAPSHOT); }

    boolean keepsHistory() { return holds.keepsHistory(KeyRange.ALL, leases, NOW); }

    long safePoint() { return holds.safePoint(KeyRange.ALL, leases, ts(NOW), ts(NOW)); }

    void expect(KeptHistory inEntry, HistoryScope atApply, long safePoint) {
      assertEquals(inEntry, holds.keptByEntry(KeyRange.ALL, false));
      assertEquals(atApply, HistoryHolds.keptAtApply(inEntry, leases, NOW));
      assertEquals(atApply != HistoryScope.NONE, keepsHistory());
      assertEquals(ts(safePoint), safePoint());
    }
  }

  private static Sources none() { return new Sources(0); }

  private static Sources retainedFrom(long millis) { return new Sources(NOW - millis); }

  @Test
  void nothingIsKeptWithoutAHold() {
    none().expect(KeptHistory.NOTHING, HistoryScope.NONE, NOW);
    none().put(HistoryHold.NO_SNAPSHOTS).put(HistoryHold.ofPlacement(Long.MAX_VALUE)).expect(KeptHistory.NOTHING,
        HistoryScope.NONE, NOW);
  }

  @Test
  void eachSourceHoldsAlone() {
    retainedFrom(300).expect(KeptHistory.RETAINED, HistoryScope.ALL, 300);
    none().barrier(300).expect(KeptHistory.NOTHING, HistoryScope.NONE, 300);
    none().snapshot(HistoryScope.RAW, 300).expect(KeptHistory.RAW_ON_DEMAND, HistoryScope.RAW, 300);
    none().snapshot(HistoryScope.ALL, 300).expect(KeptHistory.ALL_ON_DEMAND, HistoryScope.ALL, 300);
    none().leasedSnapshot(300).expect(KeptHistory.NOTHING, HistoryScope.ALL, 300);
  }

  @Test
  void theOlderHoldOfAPairSetsTheSafePoint() {
    for (long first : new long[]{300, 700}) {
      long second = 1_000 - first;
      retainedFrom(first).barrier(second).expect(KeptHistory.RETAINED, HistoryScope.ALL, 300);
      retainedFrom(first).snapshot(HistoryScope.RAW, second).expect(KeptHistory.ALL_ON_DEMAND, HistoryScope.ALL, 300);
      retainedFrom(first).leasedSnapshot(second).expect(KeptHistory.RETAINED, HistoryScope.ALL, 300);
      none().barrier(first).leasedSnapshot(second).expect(KeptHistory.NOTHING, HistoryScope.ALL, 300);
      none().snapshot(HistoryScope.RAW, first).leasedSnapshot(second).expect(KeptHistory.RAW_ON_DEMAND,
          HistoryScope.ALL, 300);
      none().leasedSnapshot(first).leasedSnapshot(second).expect(KeptHistory.NOTHING, HistoryScope.ALL, 300);
      retainedFrom(900).barrier(first).snapshot(HistoryScope.ALL, second).expect(KeptHistory.ALL_ON_DEMAND,
          HistoryScope.ALL, 300);
    }
  }

  @Test
  void placementIsIgnoredOnlyWhenSnapshotsHaveAHoldAndThereIsNoRetention() {
    none().barrier(300).snapshot(HistoryScope.ALL, 700).expect(KeptHistory.ALL_ON_DEMAND, HistoryScope.ALL, 700);
    none().put(HistoryHold.NO_SNAPSHOTS).barrier(300).expect(KeptHistory.NOTHING, HistoryScope.NONE, NOW);
    retainedFrom(700).put(HistoryHold.NO_SNAPSHOTS).barrier(0).expect(KeptHistory.RETAINED, HistoryScope.ALL, 0);
    assertTrue(none().put(HistoryHold.NO_SNAPSHOTS).holds.isOnlyOnDemand());
    assertFalse(none().holds.isOnlyOnDemand());
    assertFalse(retainedFrom(700).put(HistoryHold.NO_SNAPSHOTS).holds.isOnlyOnDemand());
  }

  @Test
  void aHoldReplacesOnlyTheOneWithItsReason() {
    Sources sources = retainedFrom(900).barrier(500).snapshot(HistoryScope.ALL, 300);
    sources.put(HistoryHold.NO_SNAPSHOTS).expect(KeptHistory.RETAINED, HistoryScope.ALL, 500);
    sources.put(HistoryHold.ofPlacement(Long.MAX_VALUE)).expect(KeptHistory.RETAINED, HistoryScope.ALL, 900);
  }

  @Test
  void aDemandDoesNotReachOtherRangesOrLateCommits() {
    HistoryHolds raw = none().snapshot(HistoryScope.RAW, 300).holds;
    assertEquals(KeptHistory.NOTHING, raw.keptByEntry(WITHOUT_RAW_KEYS, false));
    assertFalse(raw.keepsHistory(WITHOUT_RAW_KEYS, RetentionLeases.NONE, NOW));
    assertEquals(KeptHistory.NOTHING, raw.keptByEntry(KeyRange.ALL, true));
    assertEquals(KeptHistory.RETAINED,
        retainedFrom(700).snapshot(HistoryScope.ALL, 300).holds.keptByEntry(KeyRange.ALL, true));
  }

  @Test
  void theClockEndsALeaseUnlessItOutlastsDeletions() {
    none().lease(300, NOW, Kind.SNAPSHOT).expect(KeptHistory.NOTHING, HistoryScope.NONE, NOW);
    Sources backup = none().lease(300, NOW, Kind.SNAPSHOT, Kind.CHANGES);
    assertEquals(ts(300), backup.safePoint());
    assertFalse(backup.keepsHistory());
    assertTrue(backup.leases.outlastDeletions());
    assertFalse(none().lease(300, Long.MAX_VALUE, Kind.SNAPSHOT).leases.outlastDeletions());
  }

  @Test
  void otherKindsOfLeasesHoldNoVersions() {
    none().lease(300, NOW + 1, Kind.EXPIRED).expect(KeptHistory.NOTHING, HistoryScope.NONE, NOW);
    Sources feed = none().lease(300, NOW + 1, Kind.CHANGES);
    assertEquals(HistoryScope.NONE, HistoryHolds.keptAtApply(KeptHistory.NOTHING, feed.leases, NOW));
    assertEquals(ts(NOW), feed.safePoint());
    assertTrue(feed.keepsHistory());
  }

  @Test
  void aWrongClockNeitherPassesTheLastCommitNorKeepsGarbage() {
    HistoryHolds holds = new HistoryHolds(100);
    assertEquals(ts(NOW), holds.safePoint(KeyRange.ALL, RetentionLeases.NONE, ts(NOW), ts(5 * NOW)));
    assertEquals(ts(NOW - 100), holds.safePoint(KeyRange.ALL, RetentionLeases.NONE, ts(NOW), 0));
  }

  @Test
  void theLagIsTheAgeOfTheOldestHoldThatIsKnown() {
    assertEquals(100, retainedFrom(900).holds.lagMillis(NOW));
    assertEquals(700, retainedFrom(900).barrier(300).holds.lagMillis(NOW));
    assertEquals(100, retainedFrom(900).barrier(0).holds.lagMillis(NOW));
    assertEquals(700, none().snapshot(HistoryScope.RAW, 300).holds.lagMillis(NOW));
    assertEquals(0, none().barrier(300).holds.lagMillis(NOW));
  }
}
