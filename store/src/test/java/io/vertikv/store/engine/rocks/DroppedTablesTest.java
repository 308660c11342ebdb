package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.LiveTable.LAST_LEVEL;
import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.ReclaimOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** Tables are dropped unread where they lie above each other. The test places each table, since RocksDB compacts nothing here. */
class DroppedTablesTest {
  private static final int ROWS = 400;
  private static final int BYTES = 3_000;
  private static final long SMALL_TABLE_BYTES = 100_000;
  private static final long ONE_TABLE = Long.MAX_VALUE;

  private BareDatabase bare;
  private RocksDB db;
  private ColumnFamilyHandle family;

  @BeforeEach
  void open(@TempDir Path folder) throws RocksDBException {
    bare = new BareDatabase(folder, RocksConfig.defaults(64 << 20), false);
    db = bare.parts.db;
    family = bare.parts.handle(Family.WRITE);
  }

  @AfterEach
  void close() {
    bare.close();
  }

  private void put(int from, int to) throws RocksDBException {
    for (int row = from; row < to; row++) bare.put(Family.WRITE, row, BYTES);
  }

  private void delete(int from, int to) throws RocksDBException {
    for (int row = from; row < to; row++) db.delete(family, bare.options.write(), key(row));
  }

  private TableList tables() throws RocksDBException {
    return new TableList(LiveTables.of(db, family), 0, 0, false);
  }

  private void flushTo(int level, long tableBytes) throws RocksDBException {
    bare.parts.flush();
    try (CompactionOptions options = new CompactionOptions().setOutputFileSizeLimit(tableBytes)) {
      db.compactFiles(options, family, tables().level(0).stream().map(LiveTable::fileName).toList(), level, 0, null);
    }
  }

  /** A snapshot keeps the older versions, so that tables end between two versions of a key. */
  private void fillLastLevelWithSharedKeys() throws RocksDBException {
    List<Snapshot> snapshots = new ArrayList<>();
    for (int version = 0; version < 5; version++) {
      put(0, ROWS);
      snapshots.add(db.getSnapshot());
    }
    flushTo(LAST_LEVEL, SMALL_TABLE_BYTES);
    snapshots.forEach(db::releaseSnapshot);
    TableList tables = tables();
    assertTrue(tables.all().stream().anyMatch(table -> tables.meeting(table.range()).size() > 1), "no key is shared");
  }

  private List<Integer> rows() throws RocksDBException {
    List<Integer> found = new ArrayList<>();
    for (int row = 0; row < ROWS; row++) if (db.get(family, key(row)) != null) found.add(row);
    return found;
  }

  private boolean dropDead() throws RocksDBException {
    return bare.parts.reclaimer.dropDead(bare.parts::flush);
  }

  private void vacate(KeyRange... ranges) throws RocksDBException {
    long newestTable = tables().all().stream().mapToLong(LiveTable::number).max().orElseThrow();
    for (KeyRange range : ranges) {
      db.deleteRange(family, bare.options.write(), range.start(), range.end());
      bare.parts.vacated.add(range, newestTable);
    }
    bare.parts.vacated.dropTables(bare.parts::flush);
  }

  @Test
  void deletionsStayAboveDeadTablesThatShareAKey() throws RocksDBException {
    fillLastLevelWithSharedKeys();
    for (int from = 0; from < ROWS; from += 50) {
      delete(from, from + 50);
      flushTo(LAST_LEVEL - 1, ONE_TABLE);
    }
    dropDead();
    assertEquals(List.of(), rows());
    dropDead();
    assertFalse(dropDead(), "what stays must not count as dropped for ever");
  }

  @Test
  void deletionsInAGapStayAboveTablesThatShareAKey() throws RocksDBException {
    fillLastLevelWithSharedKeys();
    delete(100, 300);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    vacate(range(0, 100), range(300, ROWS));
    assertEquals(List.of(), rows());
  }

  @Test
  void deletionsStayAboveATableInWhichAnotherRowLives() throws RocksDBException {
    put(0, 20);
    flushTo(LAST_LEVEL, ONE_TABLE);
    delete(0, 19);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    assertFalse(dropDead());
    assertEquals(List.of(19), rows());
  }

  @Test
  void deletionsGoWithTheDeadTablesBelowThem() throws RocksDBException {
    put(10, 90);
    flushTo(LAST_LEVEL, SMALL_TABLE_BYTES);
    delete(0, 100);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    delete(50, 51);
    assertTrue(dropDead());
    assertEquals(List.of(0), tables().all().stream().map(LiveTable::level).toList());
    assertEquals(List.of(), rows());
  }

  /** RocksDB drops by keys, so the small table would go with the large one, whatever lies below it. */
  @Test
  void aDeadTableStaysAroundASmallerOne() throws RocksDBException {
    put(0, 20);
    flushTo(LAST_LEVEL, ONE_TABLE);
    delete(5, 10);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    delete(0, 20);
    assertFalse(dropDead());
    assertEquals(List.of(), rows());
  }

  @Test
  void aVacatedTableStaysAroundANewerOne() throws RocksDBException {
    put(0, 20);
    flushTo(LAST_LEVEL, ONE_TABLE);
    long newestTable = tables().all().getFirst().number();
    db.deleteRange(family, bare.options.write(), key(0), key(20));
    bare.parts.vacated.add(range(0, 20), newestTable);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    put(7, 9);
    flushTo(LAST_LEVEL - 2, ONE_TABLE);
    bare.parts.vacated.dropTables(bare.parts::flush);
    assertEquals(List.of(7, 8), rows());
    assertEquals(range(0, 20), bare.parts.vacated.nextDropped(), "a compaction must free it");
  }

  @Test
  void deletionsInAGapStayAboveATableThatReachesBeyondTheVacatedRanges() throws RocksDBException {
    put(0, 31);
    flushTo(LAST_LEVEL, ONE_TABLE);
    delete(10, 20);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    vacate(range(0, 10), range(20, 30));
    assertEquals(List.of(30), rows());
  }

  @Test
  void withoutAGapAVacatedTableGoesWhateverLiesBelowIt() throws RocksDBException {
    put(0, 31);
    flushTo(LAST_LEVEL, ONE_TABLE);
    put(10, 20);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    vacate(range(0, 30));
    assertEquals(List.of(), tables().level(LAST_LEVEL - 1));
    assertEquals(List.of(30), rows());
  }

  /** The search gives up among the deletions before it meets the row. */
  @Test
  void aGapWithTooManyDeletionsDoesNotCountAsEmpty() throws RocksDBException {
    put(0, 30);
    flushTo(LAST_LEVEL, ONE_TABLE);
    for (int i = 0; i < 2 * RocksReads.SKIPPED_MAX; i++)
      db.delete(family, bare.options.write(), new ByteWriter().raw(key(10)).u32(i).toByteArray());
    delete(10, 11);
    vacate(range(0, 10), range(12, 30));
    assertEquals(List.of(11), rows());
  }

  @Test
  void rangesThatASnapshotKeepsForLongAreLeftToCompactions() throws RocksDBException {
    put(0, 5);
    put(10, 15);
    put(20, 25);
    flushTo(LAST_LEVEL, ONE_TABLE);
    Snapshot reader = db.getSnapshot();
    vacate(range(10, 15), range(20, 25), range(0, 5));
    vacate(KeyRange.prefix(new byte[]{'a'}));
    for (int look = 0; look < 200; look++) bare.parts.vacated.dropTables(bare.parts::flush);
    db.releaseSnapshot(reader);
    assertFalse(bare.parts.vacated.hasWaiting());
    assertEquals(new KeyRange(new byte[]{'a'}, key(25)), bare.parts.vacated.nextDropped());
    assertEquals(1, tables().level(LAST_LEVEL).size());
  }

  /** Together with all that it meets, the table of deletions would not fit on the disk. */
  @Test
  @Tag("slow")
  void deletionsThatMeetTooMuchAreCutBeforeTheyGoDown() throws RocksDBException {
    int count = 30_000;
    put(0, count);
    flushTo(LAST_LEVEL, 4 << 20);
    delete(1, count);
    put(count - 1, count);
    for (int row = 1; row < count; row += 500) put(row, row + 1);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    RocksTuning tuning = new RocksTuning(db, family, bare.options.config(), bare.options.blobs(), _ -> {}, () -> true);
    RocksReclaimer reclaimer = new RocksReclaimer(db, bare.parts.families, List.copyOf(bare.parts.catalogs.values()),
        tuning,
        () -> 100 << 20, Map.of());
    reclaimer.pick(true);
    ReclaimOutcome outcome = ReclaimOutcome.SOME;
    for (int step = 0; step < 100 && outcome == ReclaimOutcome.SOME; step++) outcome = reclaimer.step();
    assertEquals(ReclaimOutcome.NOTHING, outcome);
    assertTrue(tables().sums().tableBytes() < 1 << 20);
    assertEquals(List.of(0, 1), rows());
  }

  private void giveBackForLong() throws RocksDBException {
    for (int look = 0; look < 20; look++) bare.parts.giveBack();
  }

  /** A crash would keep the drop, and lose the rest of the batch that has deleted the row. */
  @Test
  void aTableStaysWhileTheFlushOfItsDeletionsHasNotEnded() throws RocksDBException {
    put(0, 1);
    flushTo(LAST_LEVEL, ONE_TABLE);
    delete(0, 1);
    db.pauseBackgroundWork();
    try (FlushOptions background = new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
      db.flush(background, bare.parts.families);
      giveBackForLong();
      assertNotNull(bare.parts.reads.get(Family.WRITE, key(0), ReadTier.FLUSHED));
    } finally {
      db.continueBackgroundWork();
    }
    bare.parts.flush();
    assertTrue(dropDead());
  }

  @Test
  void aTableOfRecordsStaysWhileTheirDeletionsAreOnlyInMemory() throws RocksDBException {
    family = bare.parts.handle(Family.META);
    bare.put(Family.META, 0, BYTES);
    flushTo(LAST_LEVEL, ONE_TABLE);
    delete(0, 1);
    giveBackForLong();
    assertNotNull(bare.parts.reads.get(Family.META, key(0), ReadTier.FLUSHED));
  }

  @Test
  void aDeadTableGoesFromBelowDeletionsThatReachBeyondIt() throws RocksDBException {
    put(0, 10);
    flushTo(LAST_LEVEL, ONE_TABLE);
    delete(5, 20);
    put(20, 21);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    delete(0, 5);
    assertTrue(dropDead());
    assertEquals(List.of(), tables().level(LAST_LEVEL));
    assertEquals(List.of(20), rows());
  }

  @Test
  void aCompactionForAReaderIsChargedWithAllOfTheBaseLevelAndOnlyItsOwnPartBelow() throws RocksDBException {
    put(0, ROWS);
    flushTo(LAST_LEVEL, SMALL_TABLE_BYTES);
    delete(0, 10);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    assertEquals(LAST_LEVEL - 1, bare.parts.catalogs.get(Family.WRITE).current().baseLevel());
    RocksTombstones found = bare.parts.tombstones.get(Family.WRITE);
    found.met(new RocksTombstones.Obstacle(range(0, ROWS), true));
    assertEquals(Optional.of(range(0, 10)), found.inTheWay(4 * SMALL_TABLE_BYTES));
  }

  @Test
  @Tag("slow")
  void aTableThatMeetsTooMuchIsNotCutIfItIsSmallAndOnlyOnceIfItHasOneLargeEntry() throws RocksDBException {
    int count = 700;
    for (int row = 0; row < count; row++) bare.put(Family.WRITE, row, 100_000);
    flushTo(LAST_LEVEL, 4 << 20);
    delete(0, 1);
    delete(count - 1, count);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    RocksTuning tuning = new RocksTuning(db, family, bare.options.config(), bare.options.blobs(), _ -> {}, () -> true);
    RocksReclaimer reclaimer = new RocksReclaimer(db, bare.parts.families, List.copyOf(bare.parts.catalogs.values()),
        tuning, () -> 100 << 20, Map.of());
    reclaimer.pick(true);
    assertEquals(ReclaimOutcome.NO_ROOM, reclaimer.step());
    bare.put(Family.WRITE, count - 1, 1 << 20);
    flushTo(LAST_LEVEL - 1, ONE_TABLE);
    assertEquals(ReclaimOutcome.SOME, reclaimer.step());
    assertEquals(ReclaimOutcome.NO_ROOM, reclaimer.step());
  }
}
