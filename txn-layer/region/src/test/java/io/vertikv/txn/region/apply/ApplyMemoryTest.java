package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.TestLoggers;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A small entry with a large effect leaves the apply thread's batch small. */
class ApplyMemoryTest {
  private static final int MIB = 1 << 20;
  private static final int ROWS = 24;
  private static final int BATCH_BYTES_MAX = HistoryWriter.BATCH_BYTES_MAX + MIB;

  private final MemoryEngine engine = new MemoryEngine((family, key) -> true);
  private final LoadedRegion memory = LoadedRegion.read(engine, TestReplicas.whole(2), RequestLimits.DEFAULT);
  private final EngineBatch batch = new EngineBatch();
  private boolean diskFull;
  private long index;

  /** Each deleted row becomes a record of a megabyte, which begins with its key. */
  private static void describeDeletions(CommittedWrite write, Consumer<byte[]> records) {
    write.rows().forEach((key, value) -> {
      if (value == null) records.accept(Arrays.copyOf(key, MIB));
    });
  }

  @Test
  void replacedVersionsAndChangesReachTheEngineOutsideTheBatch() {
    RegionApplier applier = filled(ApplyMemoryTest::describeDeletions);
    long beforeTs = memory.applied().commitTs;
    apply(applier, entry(0, ROWS, null));
    for (int row = 0; row < ROWS; row++)
      assertEquals(MIB, MvccReader.at(engine, key(row), beforeTs, ReadTier.DISK).value().length);
    assertEquals(IntStream.range(0, ROWS).boxed().toList(), loggedRows(beforeTs));
    assertTrue(memory.applied().historyFloor <= beforeTs && memory.applied().changesFloor <= beforeTs);
  }

  @Test
  void aFullDiskEndsTheLeasesAndNotTheReplica() {
    RegionApplier applier = filled(ApplyMemoryTest::describeDeletions);
    diskFull = true;
    apply(applier, entry(0, ROWS, null));
    assertNull(engine.get(Family.WRITE, key(0), ReadTier.DISK));
    assertEquals(memory.applied().commitTs, memory.applied().changesFloor);
    assertEquals(memory.applied().commitTs, memory.applied().historyFloor);
    assertEquals(List.of(), loggedRows(0));
  }

  @Test
  void aFormatThatFailsHalfwayLeavesNoRecordsAndLogsAnError() {
    RegionApplier applier = filled((write, records) -> {
      describeDeletions(write, records);
      if (write.rows().containsValue(null)) throw new IllegalStateException("expected by this test");
    });
    Logger logger = TestLoggers.named(ChangeRecorder.class.getName());
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    apply(applier, entry(0, ROWS, null));
    logger.detachAppender(lines);
    assertEquals(memory.applied().commitTs, memory.applied().changesFloor);
    assertEquals(List.of(), loggedRows(0));
    String named = "the changes of entry " + index + " of region 2 cannot be recorded";
    assertTrue(lines.list.stream()
        .anyMatch(line -> line.getLevel().equals(Level.ERROR) && line.getFormattedMessage().startsWith(named)));
  }

  @Test
  void anEntryAfterALargeOneInTheSameBatchSeesItsRows() {
    RegionApplier applier = filled(ChangeFormat.NOTHING);
    LogEntry large = entry(0, ROWS / 2, new byte[MIB - 1]);
    long largeTs = Timestamps.of(index, 0);
    applier.apply(List.of(large, entry(0, 1, null)), batch);
    engine.write(batch);
    assertEquals(MIB - 1, MvccReader.at(engine, key(0), largeTs, ReadTier.DISK).value().length);
  }

  private RegionApplier filled(ChangeFormat format) {
    RegionApplier applier = new RegionApplier(2, withDisk(), memory, RegionConfig.defaults(), new HistoryHolds(0),
        format);
    memory.applied().leases = RetentionLeases.NONE.with(new RetentionLease(Bytes.of(key(0)),
        Set.of(RetentionLease.Kind.CHANGES, RetentionLease.Kind.SNAPSHOT), 0, 0, Long.MAX_VALUE));
    for (int row = 0; row < ROWS; row++) apply(applier, entry(row, row + 1, new byte[MIB]));
    return applier;
  }

  private Engine withDisk() {
    return (Engine) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Engine.class},
        (_, method, arguments) -> {
          if (diskFull && method.getName().equals("write"))
            throw new EngineFailure(EngineFailure.Kind.DISK_FULL, "no space", null);
          return method.invoke(engine, arguments);
        });
  }

  private void apply(RegionApplier applier, LogEntry entry) {
    applier.apply(List.of(entry), batch);
    assertTrue(batch.sizeBytes() < BATCH_BYTES_MAX, "the batch has " + batch.sizeBytes() + " bytes");
    engine.write(batch);
    batch.clear();
  }

  private List<Integer> loggedRows(long afterTs) {
    List<Integer> rows = new ArrayList<>();
    byte[] start = new byte[0];
    try (Cursor log = ChangeLog.read(engine, List.of(start), ChangePosition.before(start), afterTs,
        memory.applied().commitTs)) {
      while (log.next()) rows.add((int) log.value()[1]);
    }
    return rows;
  }

  private static byte[] key(int row) { return new byte[]{'k', (byte) row}; }

  /** @param value null: the rows are deleted */
  private LogEntry entry(int fromRow, int toRow, byte[] value) {
    Batch rows = new Batch(++index);
    rows.commitTs = Timestamps.of(index, 0);
    for (int row = fromRow; row < toRow; row++) {
      KeyState state = new KeyState(key(row), 0);
      state.batch = rows;
      state.value = value;
      rows.states.add(state);
    }
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(rows, 1, index, KeptHistory.of(false, HistoryScope.NONE), out);
    return new LogEntry(index, 1, EntryKind.COMMAND, new EntryBytes(out.toBytes()));
  }

  @Test
  void aFullDiskEndsALeaseOfSnapshotsAlone() {
    RegionApplier applier = filled(ChangeFormat.NOTHING);
    memory.applied().leases = RetentionLeases.NONE
        .with(new RetentionLease(Bytes.of(key(0)), Set.of(RetentionLease.Kind.SNAPSHOT), 0, 0, Long.MAX_VALUE));
    diskFull = true;
    apply(applier, entry(0, ROWS, null));
    assertEquals(memory.applied().commitTs, memory.applied().historyFloor);
    assertEquals(memory.applied().commitTs, AppliedState.read(engine, 2, ReadTier.DISK).versionsFloor);
  }

  @Test
  void aLeaseThatLapsesWithAnEntryGetsNoChangesOfIt() {
    RegionApplier applier = new RegionApplier(2, engine, memory, RegionConfig.defaults(), new HistoryHolds(0),
        ApplyMemoryTest::describeDeletions);
    memory.applied().leases = RetentionLeases.NONE
        .with(new RetentionLease(Bytes.of(key(0)), Set.of(RetentionLease.Kind.CHANGES), 0, 0, 1));
    apply(applier, entry(0, 1, null));
    apply(applier, entry(1, 2, null));
    assertEquals(List.of(), loggedRows(0));
    assertEquals(memory.applied().commitTs, memory.applied().changesFloor);
  }

  @Test
  void historyThatCannotBeWrittenIsDroppedOnlyOnAFullDisk() {
    FaultyEngine faulty = new FaultyEngine(engine);
    HistoryWriter history = new HistoryWriter(faulty);
    faulty.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.DISK_FULL);
    history.putDirectly(key(0), new byte[MIB]);
    faulty.failing.clear();
    history.putDirectly(key(1), new byte[MIB]);
    assertFalse(history.finish());
    assertEquals(0, Rows.count(engine, Family.HISTORY, KeyRange.ALL));

    faulty.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.IO);
    assertThrows(EngineFailure.class, () -> history.putDirectly(key(2), new byte[MIB]));
  }
}
