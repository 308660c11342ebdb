package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.LiveTable.LAST_LEVEL;
import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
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
}
