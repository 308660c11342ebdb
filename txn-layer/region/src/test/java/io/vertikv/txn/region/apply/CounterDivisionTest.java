package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.TableIngestion;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.split.KeyCounting;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rows of one letter are counted in counter 0, and the lengths of their values in counter 1. Longer rows are their parts.
 * The rows from "t" on are a second database, with the counters 2 and 3.
 */
class CounterDivisionTest {
  private static final long SNAPSHOT_INDEX = 10;
  private static final Region REGION = new Region(1, KeyRange.ALL, RegionEpoch.FIRST, Membership.UNINITIALISED);
  private static final KeyRange FIRST_DATABASE = new KeyRange(bytes("a"), bytes("t"));
  private static final KeyRange SECOND_DATABASE = new KeyRange(bytes("t"), bytes("z"));

  private final MemoryEngine engine = new MemoryEngine();
  private int rowsSeen;
  private int valuesSeen;

  private final CounterDivision division = new CounterDivision(new KeyCounting() {
    @Override
    public KeyRange range() { return new KeyRange(bytes("a"), bytes("z")); }

    @Override
    public KeyRange rowsOf(int counter) { return counter < 2 ? FIRST_DATABASE : SECOND_DATABASE; }

    @Override
    public boolean separatesCounters(byte[] bound) { return Arrays.equals(bound, SECOND_DATABASE.start()); }

    @Override
    public boolean isCounted(byte[] row) {
      rowsSeen++;
      return row.length == 1;
    }

    @Override
    public byte[] endOfUnit(byte[] row) { return new byte[]{(byte) (row[0] + 1)}; }

    @Override
    public void count(byte[] row, byte[] value, Counters counters) {
      int first = FIRST_DATABASE.contains(row) ? 0 : 2;
      counters.add(first, 1);
      if (value == null) return;
      valuesSeen++;
      counters.add(first + 1, value.length);
    }
  }, REGION, List.of(bytes("h"), bytes("p")));

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.US_ASCII); }

  private void store(Stream<String> rows) { store(SNAPSHOT_INDEX, rows); }

  private void store(long index, Stream<String> rows) {
    AppliedState state = new AppliedState();
    state.index = index;
    EngineBatch batch = new EngineBatch().put(Family.META, RegionKeys.appliedState(REGION.id()), state.encode());
    rows.forEach(row -> {
      ByteWriter record = new ByteWriter();
      CommitRecord.head(1, record);
      batch.put(Family.WRITE, bytes(row), record.raw(bytes("value")).toByteArray());
    });
    engine.write(batch);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void theCountReadsNeitherThePartsOfUnitsNorValuesWithoutReminders(int parts) {
    store(Stream.concat(Stream.of("a", "b", "h", "i", "j", "p", "z"),
        IntStream.range(0, parts).mapToObj(part -> "i" + part)));
    engine.write(new EngineBatch().put(Family.TTL, RegionKeys.reminder(new byte[0], 5_000, bytes("j")), new byte[0]));
    division.countSnapshot(engine);

    assertEquals(List.of(Map.of(0, 3L, 1, 5L), Map.of(0, 1L)), division.result());
    assertEquals(1, valuesSeen);
    assertTrue(rowsSeen < 20, rowsSeen + " rows");
  }

  @Test
  void eachWriteCountsOnceWhereverTheSnapshotFalls() {
    store(Stream.of("h", "i"));
    division.replaced(SNAPSHOT_INDEX, bytes("i"), null, new byte[0]);
    division.replaced(SNAPSHOT_INDEX + 1, bytes("q"), null, new byte[0]);
    division.countSnapshot(engine);
    division.replaced(SNAPSHOT_INDEX + 2, bytes("h"), new byte[0], null);
    division.replaced(SNAPSHOT_INDEX + 2, bytes("q"), new byte[0], new byte[7]);

    assertEquals(List.of(Map.of(0, 1L), Map.of(0, 1L, 1, 7L)), division.result());
  }

  @Test
  void aCountMayWaitForItsWorkerThroughAnyNumberOfWrites() {
    long lastIndex = 300_000;
    for (long index = 1; index <= lastIndex; index++) {
      division.replaced(index, bytes("h"), new byte[1], new byte[2]);
      if (index % 100 == 1) division.engineHas(index - 1);
    }
    store(lastIndex - 5, Stream.of("h"));
    division.countSnapshot(engine);

    assertNull(division.failure());
    assertEquals(List.of(Map.of(0, 1L, 1, 5L), Map.of()), division.result());
  }

  @Test
  void entriesThatReachTheEngineBehindTheSnapshotKeepTheirNotes() {
    store(Stream.of("h"));
    division.replaced(SNAPSHOT_INDEX + 1, bytes("i"), null, new byte[0]);
    division.countSnapshot(engine);
    division.engineHas(SNAPSHOT_INDEX + 1);
    division.replaced(SNAPSHOT_INDEX + 2, bytes("j"), null, new byte[0]);

    assertEquals(List.of(Map.of(0, 3L), Map.of()), division.result());
  }

  @Test
  void aFlushBehindTheSnapshotResetsOnlyItsDatabase() {
    store(Stream.of("h", "p", "u", "v"));
    division.deleted(SNAPSHOT_INDEX, SECOND_DATABASE);
    division.replaced(SNAPSHOT_INDEX, bytes("u"), null, new byte[0]);
    division.replaced(SNAPSHOT_INDEX + 1, bytes("i"), null, new byte[0]);
    division.countSnapshot(engine);
    division.replaced(SNAPSHOT_INDEX + 2, bytes("q"), null, new byte[0]);
    division.replaced(SNAPSHOT_INDEX + 2, bytes("w"), null, new byte[0]);
    division.deleted(SNAPSHOT_INDEX + 3, FIRST_DATABASE);
    division.replaced(SNAPSHOT_INDEX + 3, bytes("j"), null, new byte[0]);

    assertNull(division.failure());
    assertEquals(List.of(Map.of(0, 1L), Map.of(2, 3L)), division.result());
  }

  @Test
  void onlyTheDeletionOfAPartOfADatabaseAmongTheChildrenEndsTheDivision() {
    division.deleted(1, KeyRange.ALL);
    division.deleted(2, new KeyRange(bytes("a"), bytes("h")));
    division.deleted(3, KeyRange.prefix(bytes("z")));
    assertNull(division.failure());
    division.deleted(4, KeyRange.prefix(bytes("q")));
    assertNotNull(division.failure());
  }

  @Test
  void aDeletionThatEndsWithinADatabaseEndsTheDivisionAndItsNotes() {
    assertTrue(division.follows(bytes("h")));
    division.deleted(1, new KeyRange(bytes("a"), bytes("q")));
    assertNotNull(division.failure());
    assertFalse(division.follows(bytes("h")));
  }

  @Test
  void aDivisionThatHasFailedCountsNoRow() {
    store(Stream.of("h", "i"));
    engine.write(new EngineBatch().put(Family.TTL, RegionKeys.reminder(new byte[0], 5_000, bytes("i")), new byte[0]));
    division.fail("the term has ended");
    division.countSnapshot(engine);
    assertEquals(0, rowsSeen);
  }

  @Test
  void theNotesAreBoundedWhileTheEngineIsStuck() {
    for (long index = 1; index <= 100_000 && division.follows(bytes("h")); index++)
      division.replaced(index, bytes("h"), null, new byte[1]);
    assertEquals("the engine is too far behind the writes", division.failure());
  }

  private RegionApplier newApplier() {
    return new RegionApplier(REGION.id(), engine, LoadedRegion.read(engine, REGION, RequestLimits.DEFAULT),
        RegionConfig.defaults(), new HistoryHolds(0), ChangeFormat.NOTHING);
  }

  /** Returns how many rows a reader could see before the entry's index. */
  private int apply(RegionApplier applier, Batch rows) {
    rows.commitTs = rows.sequence;
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(rows, 1, 0, KeptHistory.NOTHING, out);
    EngineBatch batch = new EngineBatch();
    applier.apply(List.of(new LogEntry(rows.sequence, 1, EntryKind.COMMAND, new EntryBytes(out.toBytes()))), batch);
    int before = Rows.count(engine, Family.WRITE, KeyRange.ALL);
    TableIngestion.ingestRuns(engine, batch);
    int early = Rows.count(engine, Family.WRITE, KeyRange.ALL) - before;
    engine.write(batch);
    return early;
  }

  @Test
  void theRowsOfATableEntryAndALaterDeleteAreCounted() {
    store(Stream.of("h"));
    RegionApplier applier = newApplier();
    applier.reportWritesTo(division);
    division.countSnapshot(engine);
    Batch table = new Batch(SNAPSHOT_INDEX + 1);
    table.bulk = Batch.Bulk.filling(
        new PackedRows()
            .add(Stream.of("p", "q").map(row -> new OverlayCursor.Entry(bytes(row), new byte[3])).toList()));
    assertEquals(0, apply(applier, table), "a snapshot with the table and an earlier index would count it twice");
    assertEquals(Map.of(0, 2L, 1, 6L), division.result().getLast());
    Batch delete = new Batch(SNAPSHOT_INDEX + 2);
    KeyState row = new KeyState(bytes("q"), 0);
    row.batch = delete;
    delete.states.add(row);
    assertEquals(0, apply(applier, delete));
    assertEquals(Map.of(0, 1L, 1, 3L), division.result().getLast());
  }
}
