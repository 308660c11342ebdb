package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.put;
import static io.vertikv.store.engine.rocks.RandomRows.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

class TableCatalogTest {
  private static final RocksConfig SMALL_TABLES = new RocksConfig(8 << 20, 2 << 20, 1 << 20, 4096, 10,
      RocksConfig.TABLE_BYTES_MIN, 2, 100);

  /** With few tables and with many, which are counted in different ways. */
  @ParameterizedTest
  @ValueSource(ints = {40_000, 160_000})
  void keysAreCountedInAllTablesAfterARestart(int rows, @TempDir Path folder) {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES)) {
      put(engine, RandomRows.shuffled(rows), 0, 120);
      engine.compact(Family.WRITE, KeyRange.ALL);
      assertTrue(engine.tables(Family.WRITE).size() > rows / 1600);
    }
    try (RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES)) {
      assertEquals(rows, engine.approximateKeys(Family.WRITE, KeyRange.ALL), rows / 50.0);
      for (int from = 0; from < rows; from += rows / 10)
        assertEquals(rows / 10.0, engine.approximateKeys(Family.WRITE, range(from, from + rows / 10)), rows / 100.0);
    }
  }

  @Test
  void tombstonesAreNoKeysAndCancelOthers(@TempDir Path folder) {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES)) {
      put(engine, RandomRows.shuffled(20_000), 0, 120);
      engine.compact(Family.WRITE, KeyRange.ALL);
      EngineBatch deletions = new EngineBatch();
      for (int row = 0; row < 20_000; row++) if (row % 4 != 0) deletions.delete(Family.WRITE, RandomRows.key(row));
      engine.write(deletions);
      engine.flush();
      for (int from = 0; from < 20_000; from += 4_000)
        assertEquals(1_000, engine.approximateKeys(Family.WRITE, range(from, from + 4_000)), 200);
    }
  }

  /** One table of short entries, as references to blobs are, spans many tables of long ones. */
  @Test
  void aDenseTableAddsOnlyItsShareToARange(@TempDir Path folder) {
    try (RocksEngine engine = RocksEngine.open(folder, SMALL_TABLES)) {
      put(engine, IntStream.range(0, 20_000).map(i -> 2 * i), 0, 700);
      engine.compact(Family.WRITE, KeyRange.ALL);
      put(engine, IntStream.range(0, 20_000).map(i -> 2 * i + 1), 0, 4);
      engine.flush();
      for (int from = 0; from < 40_000; from += 2_000)
        assertEquals(2_000, engine.approximateKeys(Family.WRITE, range(from, from + 2_000)), 300);
    }
  }

  @Test
  void theTablesOfARangeAreThoseThatOverlapIt() {
    Random random = new Random(1);
    List<LiveTable> tables = new ArrayList<>();
    for (int level = 0; level <= LiveTable.LAST_LEVEL; level++) {
      for (int from = random.nextInt(50); from < 1000; from += level == 0 ? 100 : 40) {
        int to = from + random.nextInt(level == 0 ? 900 : 40);
        tables.add(
            new LiveTable("/" + tables.size() + ".sst", level, 1, RandomRows.key(from), RandomRows.key(to), 0, 0, 0));
      }
    }
    TableList list = new TableList(tables.reversed(), 0, 0, true);
    IntStream.range(0, 1000).mapToObj(from -> range(from, from + 1 + random.nextInt(90)))
        .forEach(range -> assertEquals(tables.stream().filter(table -> table.range().overlaps(range)).toList(),
            list.meeting(range)));
  }

  @Test
  @Tag("slow")
  void estimatesUseTheOldListForASecondAfterManyEntriesWereSampled(@TempDir Path other) throws RocksDBException {
    try (BareDatabase large = new BareDatabase(other, BlobConfigs.of(RocksConfig.defaults(256 << 20)), false)) {
      large.put(Family.WRITE, 0, 1_000);
      for (int row = 1; row <= 200_000; row++) large.put(Family.WRITE, row, 0);
      large.parts.flush();
      TableCatalog listed = large.parts.catalogs.get(Family.WRITE);
      TableList before = listed.current();
      large.put(Family.WRITE, 0, 0);
      large.parts.flush();
      assertSame(before, listed.recent());
      listed.secondPassed();
      assertEquals(before.all().size() + 1, listed.recent().all().size());
    }
  }
}
