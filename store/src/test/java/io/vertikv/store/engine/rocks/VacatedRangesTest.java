package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.check;
import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.put;
import static io.vertikv.store.engine.rocks.RandomRows.range;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data is too small to be worth a compaction, so only the dropping of tables frees its space. */
class VacatedRangesTest {
  private static final int ROWS = 10_000;
  private static final int BYTES = 500;
  private static final RocksConfig SMALL_TABLES = new RocksConfig(16 << 20, 8 << 20, 4 << 20, 4096, 10,
      RocksConfig.TABLE_BYTES_MIN, 2, 100);

  @TempDir
  Path folder;

  private RocksEngine filled() {
    RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES);
    put(engine, RandomRows.shuffled(ROWS), 0, BYTES);
    compact(engine, KeyRange.ALL);
    engine.compactDeleted();
    return engine;
  }

  /** RocksDB counts a compaction as running until its inputs are deleted, and no table is dropped meanwhile. */
  private static void compact(RocksEngine engine, KeyRange range) {
    engine.compact(Family.WRITE, range);
    engine.awaitCompactions();
  }

  /** In parts that are smaller than a table, and in no order, as regions do. */
  private static void vacate(RocksEngine engine, int from, int to) {
    RandomRows.shuffled((to - from) / 100)
        .forEach(part -> engine.write(new EngineBatch().vacate(range(from + 100 * part, from + 100 * part + 100))));
  }

  private static void assertRowsOnDisk(int rows, RocksEngine engine) {
    assertEquals(rows * BYTES, engine.approximateBytes(Family.WRITE, KeyRange.ALL), 400_000);
  }

  private static void assertGone(RocksEngine engine, IntStream rows) {
    rows.forEach(row -> assertNull(engine.get(Family.WRITE, key(row), ReadTier.DISK)));
  }

  @Test
  void theTablesInsideAreDroppedAndTheDeletionSurvivesACrash() {
    try (RocksEngine engine = filled()) {
      vacate(engine, 1_000, 9_000);
      engine.compactDeleted();
      assertRowsOnDisk(2_000, engine);
    }
    try (RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES)) {
      check(engine, IntStream.concat(IntStream.range(0, 1_000), IntStream.range(9_000, ROWS)), 0, BYTES);
      assertGone(engine, IntStream.range(1_000, 9_000));
    }
  }

  @Test
  void whatWasWrittenAfterTheDeletionStaysAlsoInTheLastLevel() {
    try (RocksEngine engine = filled()) {
      vacate(engine, 0, ROWS);
      put(engine, IntStream.range(4_000, 6_000), 1, BYTES);
      compact(engine, range(4_000, 6_000));
      engine.compactDeleted();
      check(engine, IntStream.range(4_000, 6_000), 1, BYTES);
      assertGone(engine, IntStream.concat(IntStream.range(0, 4_000), IntStream.range(6_000, ROWS)));
      assertRowsOnDisk(2_000, engine);
    }
  }

  /** As in a cluster, where a store has every other region. One gap has a row, and in one an old row lies under its deletion. */
  @Test
  void tablesAreDroppedAcrossEmptyGaps() {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES)) {
      put(engine, RandomRows.shuffled(ROWS).filter(row -> row / 100 % 2 == 0 || row == 3_150 || row == 3_350), 0,
          BYTES);
      compact(engine, KeyRange.ALL);
      engine.compactDeleted();
      engine.write(new EngineBatch().delete(Family.WRITE, key(3_350)));
      for (int from = 0; from < ROWS; from += 200) engine.write(new EngineBatch().vacate(range(from, from + 100)));
      engine.compactDeleted();
      assertRowsOnDisk(0, engine);
    }
    try (RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES)) {
      check(engine, IntStream.of(3_150), 0, BYTES);
      assertGone(engine, IntStream.range(0, ROWS).filter(row -> row != 3_150));
    }
  }

  @Test
  void anOlderSnapshotKeepsTheTablesUntilItIsClosed() {
    try (RocksEngine engine = filled()) {
      try (EngineSnapshot older = engine.snapshot()) {
        vacate(engine, 0, ROWS);
        engine.compactDeleted();
        assertArrayEquals(RandomRows.value(5_000, 0, BYTES), older.get(Family.WRITE, key(5_000), ReadTier.DISK));
      }
      try (EngineSnapshot newer = engine.snapshot()) {
        engine.compactDeleted();
        assertNull(newer.get(Family.WRITE, key(5_000), ReadTier.DISK));
        assertTrue(engine.approximateBytes(Family.WRITE, KeyRange.ALL) < 100_000);
      }
    }
  }
}
