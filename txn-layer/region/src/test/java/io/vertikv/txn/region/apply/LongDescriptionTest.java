package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.Postponement;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.batch.Batch;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The second entry of each test has a description that exceeds the apply thread's budget. */
class LongDescriptionTest {
  private static final int MIB = 1 << 20;
  private static final byte[] OLD_ROW = {'a'};
  private static final byte[] NEW_ROW = {'b'};

  private final MemoryEngine engine = new MemoryEngine((_, _) -> true);
  private final EngineBatch batch = new EngineBatch();
  private final LogEntry entry = entry(2, NEW_ROW, new byte[1]);
  private RegionApplier applier;
  private int steps;

  private static LogEntry entry(long index, byte[] key, byte[] value) {
    Batch rows = new Batch(index);
    rows.commitTs = Timestamps.of(index, 0);
    rows.bulk = Batch.Bulk.of(List.of(new OverlayCursor.Entry(key, value)));
    rows.leases = RetentionLeases.NONE
        .with(new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 0, 0, Long.MAX_VALUE));
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(rows, 1, index, KeptHistory.of(false, HistoryScope.NONE), out);
    return new LogEntry(index, 1, EntryKind.COMMAND, new EntryBytes(out.toBytes()));
  }

  private static ChangeFormat emitting(int count) {
    return (_, records) -> {
      for (int i = 0; i < count; i++) records.accept(new byte[MIB]);
    };
  }

  private void open(ChangeFormat format) {
    applier = new RegionApplier(2, engine, LoadedRegion.read(engine, TestReplicas.whole(2), RequestLimits.DEFAULT),
        RegionConfig.defaults(), new HistoryHolds(0), format);
  }

  private Postponement apply(LogEntry... entries) {
    Postponement postponement = applier.applyOrPostpone(List.of(entries), batch);
    engine.write(batch);
    batch.clear();
    return postponement;
  }

  private Postponement.Preparation postponed(ChangeFormat format) {
    open(format);
    Postponement postponement = apply(entry(1, OLD_ROW, new byte[MIB]), entry);
    assertEquals(1, postponement.applied());
    assertEquals(1, AppliedState.read(engine, 2, ReadTier.DISK).index);
    assertNull(engine.get(Family.WRITE, NEW_ROW, ReadTier.DISK));
    assertEquals(0, loggedRecords());
    assertEquals(0, AppliedState.read(engine, 2, ReadTier.DISK).lastChangeTs);
    return postponement.preparation();
  }

  private void finish(Postponement.Preparation preparation) {
    preparation.run(() -> false);
    assertNull(apply(entry));
    assertNotNull(engine.get(Family.WRITE, NEW_ROW, ReadTier.DISK));
  }

  private int loggedRecords() {
    byte[] start = new byte[0];
    int count = 0;
    try (Cursor log = ChangeLog.read(engine, List.of(start), ChangePosition.before(start), 0, Timestamps.of(2, 0))) {
      while (log.next()) count++;
    }
    return count;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsCountThoughNothingIsEmitted(boolean scans) {
    Postponement.Preparation preparation = postponed((write, records) -> {
      for (int i = 0; i < 20; i++) {
        try (Cursor rows = write.before().scan(write.region(), Direction.FORWARD)) {
          assertEquals(MIB, (scans && rows.next() ? rows.value() : write.before().get(OLD_ROW)).length);
        }
        steps++;
      }
      records.accept(new byte[1]);
    });
    assertTrue(steps <= 2, steps + " reads on the apply thread");
    finish(preparation);
    assertEquals(1, loggedRecords());
    assertEquals(Timestamps.of(2, 0), applier.lastChangeTs());
  }

  @Test
  void aRestartAfterAStopDropsTheRecordsOfTheEarlierProgram() {
    postponed(emitting(20)).run(() -> ++steps > 10);
    assertEquals(10, loggedRecords());
    open(emitting(5));
    finish(apply(entry).preparation());
    assertEquals(5, loggedRecords());
  }

  @Test
  void aDefectInThePreparationEndsTheLeasesAndNotTheReplica() {
    finish(postponed((write, records) -> {
      emitting(5).describe(write, records);
      throw new IllegalStateException("expected by this test");
    }));
    assertEquals(Timestamps.of(2, 0), applier.changesFloor());
    assertEquals(0, loggedRecords());
  }

  @Test
  void damageThatThePreparationFindsReachesTheApplyThread() {
    postponed((write, records) -> {
      emitting(5).describe(write, records);
      throw new EngineFailure(EngineFailure.Kind.CORRUPTION, "expected by this test", null);
    }).run(() -> false);
    assertThrows(EngineFailure.class, () -> apply(entry));
  }

  @Test
  void anEntryIsNotAppliedBeforeItIsDescribedNorAnotherInItsPlace() {
    postponed(emitting(20));
    assertThrows(IllegalStateException.class, () -> apply(entry));
    open(emitting(20));
    apply(entry).preparation().run(() -> false);
    assertThrows(IllegalStateException.class, () -> apply(entry(3, NEW_ROW, new byte[1])));
    assertNull(engine.get(Family.WRITE, NEW_ROW, ReadTier.DISK));
  }

  @Test
  void damageThatAShortDescriptionFindsIsThrownAndEndsNoLease() {
    open((_, _) -> {
      throw new EngineFailure(EngineFailure.Kind.CORRUPTION, "expected by this test", null);
    });
    apply(entry(1, OLD_ROW, new byte[1]));
    long floor = applier.changesFloor();
    assertThrows(EngineFailure.class, () -> apply(entry));
    assertEquals(floor, applier.changesFloor());
  }

  /** Fills a gap with one row. */
  private static LogEntry table() { return table(new Batch(2)); }

  private static LogEntry table(Batch rows) {
    rows.commitTs = Timestamps.of(rows.sequence, 0);
    byte[] key = rows.sequence == 1 ? OLD_ROW : NEW_ROW;
    rows.bulk = Batch.Bulk.filling(new PackedRows().add(List.of(new OverlayCursor.Entry(key, new byte[1]))));
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(rows, 1, rows.sequence, KeptHistory.NOTHING, out);
    return new LogEntry(rows.sequence, 1, EntryKind.COMMAND, new EntryBytes(out.toBytes()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void aTableWithNoChangesOrWithVeryManyIsAppliedWithThem(int records) {
    open(emitting(records));
    apply(entry(1, OLD_ROW, new byte[1]));
    Postponement postponement = apply(table());
    assertEquals(records > 0, postponement != null);
    if (postponement != null) {
      postponement.preparation().run(() -> false);
      assertNull(apply(table()));
    }
    assertNotNull(engine.get(Family.WRITE, NEW_ROW, ReadTier.DISK));
    assertEquals(records, loggedRecords());
  }

  @Test
  void aTableWhoseDescriptionSwallowsTheEndOfItsBudgetIsPostponedToo() {
    open((write, records) -> {
      try {
        emitting(20).describe(write, records);
      } catch (RuntimeException _) {
        // A format may catch what it takes for an unreadable row.
        steps++;
      }
    });
    apply(entry(1, OLD_ROW, new byte[1]));
    apply(table()).preparation().run(() -> false);
    assertNull(apply(table()));
    assertEquals(1, steps);
    assertEquals(20, loggedRecords());
  }

  @Test
  void aDefectEndsTheChangesAlsoOfALeaseThatIsOnlyAnnounced() {
    HistoryHolds holds = new HistoryHolds(0);
    holds.leases().hear(new LeaseNotice(1, 1 << RetentionLease.Kind.CHANGES.ordinal()));
    applier = new RegionApplier(2, engine, LoadedRegion.read(engine, TestReplicas.whole(2), RequestLimits.DEFAULT),
        RegionConfig.defaults(), holds, (_, _) -> {
          throw new IllegalStateException("expected by this test");
        });
    apply(entry(1, OLD_ROW, new byte[1]), entry);
    assertEquals(Timestamps.of(2, 0), applier.changesFloor());
  }

  @Test
  void aTableBesideEarlierSettingsIsDescribedAtBothTimestamps() {
    open(emitting(1));
    apply(entry(1, OLD_ROW, new byte[1]));
    Batch rows = new Batch(2);
    rows.settings = SharedSettings.NONE;
    rows.settledAsOf = Timestamps.of(1, 1);
    assertNull(apply(table(rows)));
    assertEquals(2, loggedRecords());
  }

  @Test
  void aDefectLeavesTheLeasesThatKeepNoChanges() {
    open((_, _) -> {
      throw new IllegalStateException("expected by this test");
    });
    Batch rows = new Batch(1);
    rows.leases = RetentionLeases.NONE;
    for (RetentionLease.Kind kind : List.of(RetentionLease.Kind.CHANGES, RetentionLease.Kind.SNAPSHOT))
      rows.leases = rows.leases.with(new RetentionLease(Bytes.utf8(kind.name()), Set.of(kind), 0, 0, Long.MAX_VALUE));
    apply(table(rows), table());
    assertEquals(Timestamps.of(2, 0), applier.changesFloor());
    assertEquals(Timestamps.of(1, 0), AppliedState.read(engine, 2, ReadTier.DISK).historyFloor);
  }

  @Test
  void aPartOfAJointCommitIsRememberedOnlyOnceItIsDescribed() {
    open(emitting(20));
    apply(entry(1, OLD_ROW, new byte[1]));
    byte[] prefix = PartEntry.prefix(new JointRecord(Timestamps.of(2, 0), new byte[]{'r'}, new byte[1]), List.of());
    Bytes write = new ByteWriter().raw(prefix).raw(RegionLogEntry.bytesOf(entry).array()).toBytes();
    LogEntry part = new LogEntry(2, 1, EntryKind.COMMAND, new EntryBytes(write));
    Postponement postponement = apply(part);
    assertEquals(List.of(), applier.state().jointRecords);
    postponement.preparation().run(() -> false);
    assertNull(apply(part));
    assertEquals(1, applier.state().jointRecords.size());
  }
}
