package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A replica with a {@code gc.retention}, whose store's clock was ahead of the cluster's timestamps for a moment. */
class ClockAheadTest {
  private static final long REGION = 2;
  private static final long RETENTION_MILLIS = 40;
  private static final long AHEAD = Timestamps.of(600_000, 0);

  private final MemoryEngine engine = new MemoryEngine((family, key) -> true);
  private RegionApplier applier = open();
  private long index;
  private long millis = 1000;

  @Test
  void aLaterSnapshotIsReadable() {
    write("1", null);
    write("2", null);
    collectAt(AHEAD);
    long snapshot = write("3", null);
    write("4", null);
    assertReadable("3", snapshot);
  }

  @Test
  void aScanForGarbageSparesWhatIsReplacedWhileItRuns() {
    assertEquals(write("1", null), applier.safePoint(AHEAD));
  }

  @Test
  void aClockThatIsBehindKeepsNoGarbage() {
    write("1", null);
    millis += 2 * RETENTION_MILLIS;
    long last = write("2", null);
    assertEquals(Timestamps.minusMillis(last, RETENTION_MILLIS), applier.safePoint(Timestamps.of(1, 0)));
  }

  @Test
  void aLaterLeaseDoesNotLapseByThatClock() {
    write("1", null);
    collectAt(AHEAD);
    long snapshot = write("2", new RetentionLeases(List.of(new RetentionLease(Bytes.of(bytes("backup")),
        Set.of(RetentionLease.Kind.SNAPSHOT), Timestamps.of(millis, 0), 60_000, millis + 60_000))));
    millis += 2 * RETENTION_MILLIS;
    write("3", null);
    assertReadable("2", snapshot);
  }

  @Test
  void aFloorThatAnEarlierReleaseStoredInTheFutureComesBack() {
    write("1", null);
    AppliedState stored = applier.state();
    stored.raiseFloors(AHEAD);
    engine.write(new EngineBatch().put(Family.META, RegionKeys.appliedState(REGION), stored.encode()));
    applier = open();
    long snapshot = write("2", null);
    write("3", null);
    assertReadable("2", snapshot);
  }

  private RegionApplier open() {
    return new RegionApplier(REGION, engine,
        LoadedRegion.read(engine, TestReplicas.whole(REGION), RequestLimits.DEFAULT), RegionConfig.defaults(),
        new HistoryHolds(RETENTION_MILLIS), ChangeFormat.NOTHING);
  }

  private void assertReadable(String value, long ts) {
    AppliedState stored = AppliedState.read(engine, REGION, ReadTier.DISK);
    assertTrue(stored.historyFloor <= ts && stored.rawHistoryFloor <= ts, "the floor is above the snapshot");
    assertEquals(value, text(MvccReader.at(engine, bytes("k"), ts, ReadTier.DISK).value()));
  }

  private void collectAt(long clockTs) {
    applier.setCollectionTime(clockTs);
    apply(List.of());
  }

  /** Returns the timestamp of the commit. */
  private long write(String value, RetentionLeases leases) {
    Batch batch = new Batch(++index);
    batch.commitTs = Timestamps.of(++millis, 0);
    batch.leases = leases;
    KeyState row = new KeyState(bytes("k"), 0);
    row.batch = batch;
    row.value = bytes(value);
    batch.states.add(row);
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, millis, KeptHistory.RETAINED, out);
    apply(List.of(new LogEntry(index, 1, EntryKind.COMMAND, new EntryBytes(out.toBytes()))));
    return batch.commitTs;
  }

  private void apply(List<LogEntry> entries) {
    EngineBatch batch = new EngineBatch();
    applier.apply(entries, batch);
    engine.write(batch);
  }
}
