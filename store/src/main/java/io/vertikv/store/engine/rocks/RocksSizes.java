package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

  /** What all levels have within the bounds of a table, by its number. It is kept because a table of level 0 spans all others. */
  private record Spans(TableList tables, Map<Long, Long> bytes) {}

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final TableCatalog catalog;
  private volatile Spans spans = new Spans(TableList.EMPTY, new ConcurrentHashMap<>());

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

  /**
   * The range's bytes in tables, times the keys that those tables have for a byte, and the entries of the memtables. A tombstone cancels
   * one other entry, as in RocksDB's own estimate. Overwritten versions count until they are compacted.
   */
  long keys(KeyRange range) throws RocksDBException {
    TableList tables = catalog.recent();
    List<LiveTable> met = tables.meeting(range);
    double keys = 0;
    double bytes = 0;
    for (LiveTable table : met) {
      // Tables with blobs have far more keys for a byte than others, so each weighs only as much as it has of the range.
      double share = shareOf(table, range, tables);
      keys += share * (table.numEntries() - 2 * table.numDeletions());
      bytes += share * table.size();
    }
    double inTables = bytes == 0 ? 0 : keys / bytes * Math.min(tableBytes(range), LiveTable.size(met));
    try (Slice start = new Slice(range.start()); Slice end = new Slice(end(range))) {
      return (long) Math.max(0, inTables) + db.getApproximateMemTableStats(family, new Range(start, end)).count;
    }
  }

  /** RocksDB has no estimate for one table, so the table's keys are taken to be spread as the bytes of all levels are. */
  private double shareOf(LiveTable table, KeyRange range, TableList tables) {
    if (range.contains(table.range())) return 1;
    Spans known = spans;
    if (known.tables != tables) spans = known = new Spans(tables, new ConcurrentHashMap<>());
    long whole = known.bytes.computeIfAbsent(table.number(), _ -> tableBytes(table.range()));
    return Math.min(1, (double) tableBytes(range.intersect(table.range())) / Math.max(1, whole));
  }

  private long tableBytes(KeyRange range) {
    try (Slice start = new Slice(range.start()); Slice end = new Slice(end(range))) {
      return db.getApproximateSizes(family, List.of(new Range(start, end)), SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }

  private static byte[] end(KeyRange range) { return range.unbounded() ? VERY_HIGH_KEY : range.end(); }

  private static byte[] filled(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) 0xFF);
    return bytes;
  }
}
