package io.vertikv.server.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLease.Kind;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each key of HISTORY stands for one byte. */
class LeaseSizesTest {
  private static final KeyRange LEFT = new KeyRange(new byte[0], new byte[]{'m'});
  private static final KeyRange RIGHT = new KeyRange(new byte[]{'m'}, new byte[0]);

  private final List<byte[]> history = new ArrayList<>();
  private final LeaseSizes sizes = new LeaseSizes(range -> history.stream().filter(range::contains).count());

  private static RetentionLease lease(String name, Kind kind, long fromTs) {
    return new RetentionLease(Bytes.utf8(name), Set.of(kind), fromTs, 1, 1);
  }

  private static LeaseReadings.Usage usage(String name, long fromTs, long bytes) {
    return new LeaseReadings.Usage(Bytes.utf8(name), fromTs, bytes);
  }

  private List<LeaseReadings.Usage> measure(RetentionLease... leases) {
    RetentionLeases held = new RetentionLeases(List.of(leases));
    sizes.put(1, new LeaseSizes.Replica(LEFT, List.of(LEFT.start()), held));
    sizes.put(2, new LeaseSizes.Replica(RIGHT, List.of(RIGHT.start()), held));
    return sizes.usages(0);
  }

  @Test
  void aLeaseIsChargedWithTheChangesAfterItsTimestampInAllRegions() {
    for (int ts = 1; ts <= 10; ts++) history.add(ChangeLog.key((ts % 2 == 0 ? LEFT : RIGHT).start(), ts, ts, 0));
    history.add(HistoryKeys.of(new byte[]{'a'}, 5));
    assertEquals(List.of(usage("stopped", 2, 8), usage("current", 9, 1), usage("expired", 1, 0)), measure(
        lease("current", Kind.CHANGES, 9), lease("expired", Kind.EXPIRED, 1), lease("stopped", Kind.CHANGES, 2)));
  }

  @Test
  void aSnapshotIsChargedOnlyWithTheVersionsThatCameDuringItsLife() {
    RetentionLease snapshot = lease("snapshot", Kind.SNAPSHOT, 5);
    history.add(HistoryKeys.of(new byte[]{'a'}, 4));
    assertEquals(List.of(usage("snapshot", 5, 0)), measure(snapshot));
    history.addAll(
        List.of(HistoryKeys.of(new byte[]{'a'}, 6), HistoryKeys.of(new byte[]{'z'}, 7),
            ChangeLog.key(LEFT.start(), 7, 7, 0)));
    assertEquals(List.of(usage("snapshot", 5, 2)), measure(snapshot));
    assertEquals(List.of(), measure());
    assertEquals(List.of(usage("snapshot", 5, 0)), measure(snapshot));
  }

  @Test
  void aReplicaCountsAsItWasMeasuredLastUntilItLeavesOrTheLeaseLapses() {
    history.addAll(List.of(ChangeLog.key(LEFT.start(), 3, 3, 0), ChangeLog.key(RIGHT.start(), 4, 4, 0),
        ChangeLog.key(RIGHT.start(), 6, 6, 0)));
    assertEquals(List.of(usage("feed", 2, 3)), measure(lease("feed", Kind.CHANGES, 2)));
    sizes.put(2, new LeaseSizes.Replica(RIGHT, List.of(RIGHT.start()),
        new RetentionLeases(List.of(lease("feed", Kind.CHANGES, 5)))));
    assertEquals(List.of(usage("feed", 2, 2)), sizes.usages(0));
    sizes.remove(1);
    assertEquals(List.of(usage("feed", 5, 1)), sizes.usages(0));
    assertEquals(List.of(), sizes.usages(1));
  }

  @Test
  void theAutomaticLimitFollowsTheFreeSpaceDownToAFloor() {
    assertEquals(1L << 40, LeaseSizes.bytesMax(0, 1L << 40));
    assertEquals(64 << 20, LeaseSizes.bytesMax(0, -1));
    assertEquals(1_000, LeaseSizes.bytesMax(1_000, 1L << 40));
  }
}
