package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Finds where deletions of one family are worth a compaction. RocksDB compacts when more is written; after a great deletion and little else, the disk stays
 * taken and scans step over the dead for ever. A range is chosen when the deleting has ebbed and a good part of its entries are tombstones, so the work
 * is in proportion to what was deleted. One thread at a time, a worker.
 */
final class RocksTombstones {
  private static final int COUNT_MIN = 10_000;
  private static final long BYTES_MIN = 16 << 20;
  /** Of the entries of all tables that would be rewritten, one in so many is a tombstone at least. */
  private static final int SHARE = 8;
  /** The deleting has ebbed when so many looks in a row have seen a hundredth more at most. */
  static final int CALM_LOOKS = 3;
  private static final int CALM_PART = 100;

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private long version = -1;
  private List<LiveFileMetaData> tables = List.of();
  private boolean searched;
  private long inMemory;
  private long seen;
  private int calm;

  RocksTombstones(RocksDB db, ColumnFamilyHandle family) {
    this.db = db;
    this.family = family;
  }

  /** A look, about once a second. True: the deleting has ebbed. */
  boolean isCalm() throws RocksDBException {
    long now = db.getLongProperty(family, "rocksdb.current-super-version-number");
    if (now != version) {
      version = now;
      tables = LiveTables.of(db, family);
      searched = false;
    }
    inMemory = db.getLongProperty(family, "rocksdb.num-deletes-active-mem-table");
    long all = inMemory + deletions(tables);
    calm = all - seen > all / CALM_PART ? 0 : Math.min(calm + 1, CALM_LOOKS);
    seen = all;
    return calm == CALM_LOOKS;
  }

  /** As of the last look: the memtable holds many. */
  boolean wantsFlush() { return areMany(inMemory, tables); }

  /** As of the last look: a range to be compacted, for which the disk has room. None twice while the tables stay the same. */
  Optional<KeyRange> range(long freeBytes) {
    if (searched) return Optional.empty();
    searched = true;
    for (LiveFileMetaData table : tables) {
      // At the last level only snapshots keep them, and RocksDB sees to that itself.
      if (table.level() == LiveTables.LAST_LEVEL || SHARE * table.numDeletions() < table.numEntries()) continue;
      List<LiveFileMetaData> met = tables.stream().filter(other -> LiveTables.meets(other, table)).toList();
      long deletions = deletions(met);
      if (SHARE * deletions < entries(met) || !areMany(deletions, met) || 2 * LiveTables.size(met) > freeBytes)
        continue;
      byte[] last = table.largestKey();
      return Optional.of(new KeyRange(table.smallestKey(), Arrays.copyOf(last, last.length + 1)));
    }
    return Optional.empty();
  }

  /** By their number, or by what so many values of these tables take on average. */
  private static boolean areMany(long deletions, List<LiveFileMetaData> among) {
    long valueBytes = LiveTables.size(among) / Math.max(1, entries(among) - deletions(among));
    return deletions >= COUNT_MIN || deletions * valueBytes >= BYTES_MIN;
  }

  private static long deletions(List<LiveFileMetaData> tables) {
    return tables.stream().mapToLong(LiveFileMetaData::numDeletions).sum();
  }

  private static long entries(List<LiveFileMetaData> tables) {
    return tables.stream().mapToLong(LiveFileMetaData::numEntries).sum();
  }
}
