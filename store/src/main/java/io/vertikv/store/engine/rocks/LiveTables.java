package io.vertikv.store.engine.rocks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The table files that a database has at a moment. */
final class LiveTables {
  static final int LAST_LEVEL = 6;

  private LiveTables() {}

  static long size(List<LiveFileMetaData> tables) {
    return tables.stream().mapToLong(LiveFileMetaData::size).sum();
  }

  static boolean meets(LiveFileMetaData one, LiveFileMetaData other) {
    return Arrays.compareUnsigned(one.largestKey(), other.smallestKey()) >= 0
        && Arrays.compareUnsigned(one.smallestKey(), other.largestKey()) <= 0;
  }

  static List<LiveFileMetaData> of(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
    byte[] name = family.getName();
    List<LiveFileMetaData> tables = new ArrayList<>(db.getLiveFilesMetaData());
    tables.removeIf(table -> !Arrays.equals(table.columnFamilyName(), name));
    return tables;
  }
}
