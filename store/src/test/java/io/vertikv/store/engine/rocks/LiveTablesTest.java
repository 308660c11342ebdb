package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class LiveTablesTest {
  @TempDir
  private Path folder;

  private static void flush(RocksDB db) throws RocksDBException {
    try (FlushOptions options = new FlushOptions()) {
      db.flush(options);
    }
  }

  private static List<String> texts(List<LiveTable> tables) {
    return tables.stream().map(each -> List.of(each.fileName(), each.level(), each.size(),
        Arrays.toString(each.smallestKey()), Arrays.toString(each.largestKey()), each.largestSeqno(), each.numEntries(),
        each.numDeletions()).toString()).toList();
  }

  @Test
  void bothApisOfRocksDbGiveTheSameTables() throws RocksDBException {
    try (RocksDB db = RocksDB.open(folder.toString())) {
      db.put(new byte[0], new byte[1]);
      db.put(new byte[]{1, 0, -1}, new byte[1]);
      db.compactRange();
      db.put(new byte[]{1}, new byte[100]);
      db.delete(new byte[]{1, 0, -1});
      flush(db);
      List<String> expected = texts(LiveTables.withWholeKeys(db, db.getDefaultColumnFamily()));
      assertEquals(2, expected.size());
      assertEquals(expected, texts(LiveTables.of(db, db.getDefaultColumnFamily())));
    }
  }

  @Test
  void shortenedBoundsEncloseTheKeys() throws RocksDBException {
    byte[] key = new byte[LiveTables.BOUNDS_BYTES_MAX];
    Arrays.fill(key, 1, key.length, (byte) 0xFF);
    try (RocksDB db = RocksDB.open(folder.toString())) {
      db.put(key, new byte[1]);
      flush(db);
      LiveTable table = LiveTables.of(db, db.getDefaultColumnFamily()).getFirst();
      assertTrue(table.smallestKey().length + table.largestKey().length <= LiveTables.BOUNDS_BYTES_MAX);
      assertTrue(Arrays.compareUnsigned(table.smallestKey(), key) < 0);
      assertTrue(Arrays.compareUnsigned(table.largestKey(), key) > 0);
    }
  }

  @Test
  void neitherApiListsTheTablesOfAnotherFamily() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, RocksConfig.defaults(64 << 20), false)) {
      bare.put(Family.HISTORY, 1, 1);
      bare.parts.flush();
      assertEquals(List.of(), LiveTables.withWholeKeys(bare.parts.db, bare.parts.handle(Family.WRITE)));
      assertEquals(List.of(), LiveTables.of(bare.parts.db, bare.parts.handle(Family.WRITE)));
    }
  }
}
