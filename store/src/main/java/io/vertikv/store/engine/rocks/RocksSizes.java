package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/** Estimates how much of one family lies in a range. An estimate visits only the tables that the range meets. Any thread. */
final class RocksSizes {
  /** Stands for "the end of the key space" where RocksDB wants a key to estimate by. */
  private static final byte[] VERY_HIGH_KEY = filled(64);

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final TableCatalog catalog;

  RocksSizes(RocksDB db, ColumnFamilyHandle family, TableCatalog catalog) {
    this.db = db;
    this.family = family;
    this.catalog = catalog;
  }

  /** In memtables, tables and blob files. */
  long bytes(KeyRange range) throws RocksDBException {
    long blobBytes = catalog.recent().meeting(range).stream().mapToLong(table -> table.blobs().bytesIn(range)).sum();
    try (Slice start = new Slice(range.start()); Slice end = new Slice(end(range))) {
      return blobBytes + db.getApproximateSizes(family, List.of(new Range(start, end)),
          SizeApproximationFlag.INCLUDE_FILES, SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
    }
  }

  /** By what the range's tables hold on average, and what the memtables do. */
  long keys(KeyRange range) throws RocksDBException {
    TableList.Sums met = TableList.sums(catalog.recent().meeting(range));
    try (Slice start = new Slice(range.start()); Slice end = new Slice(end(range))) {
      Range place = new Range(start, end);
      long here = db.getApproximateSizes(family, List.of(place), SizeApproximationFlag.INCLUDE_FILES)[0];
      double share = met.tableBytes() == 0 ? 0 : Math.min(1, (double) here / met.tableBytes());
      return (long) (met.entries() * share) + db.getApproximateMemTableStats(family, place).count;
    }
  }

  private static byte[] end(KeyRange range) { return range.unbounded() ? VERY_HIGH_KEY : range.end(); }

  private static byte[] filled(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) 0xFF);
    return bytes;
  }
}
