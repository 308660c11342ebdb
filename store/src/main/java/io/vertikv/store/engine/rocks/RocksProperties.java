package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener.WriteStall;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TickerType;

/** Reads RocksDB's gauges; under a millisecond, so once a second is nothing. */
final class RocksProperties {
  private final RocksDB db;
  private final List<ColumnFamilyHandle> families;
  private final RocksOptions options;
  private final AtomicLong writes = new AtomicLong();
  private final AtomicLong writtenRows = new AtomicLong();

  RocksProperties(RocksDB db, List<ColumnFamilyHandle> families, RocksOptions options) {
    this.db = db;
    this.families = families;
    this.options = options;
  }

  EngineStats read(WritePacer pacer, List<TableList> tables) throws RocksDBException {
    long blobFileBytes = sum("total-blob-file-size");
    long garbage = tables.stream().mapToLong(TableList::blobGarbageBytes).sum();
    // RocksDB counts no garbage for the tables that are dropped.
    long uncountedGarbage = Math.max(0, garbage - sum("live-blob-file-garbage-size"));
    EngineStats.Load load = new EngineStats.Load(
        tables.stream().mapToLong(list -> list.all().size() + list.blobFiles()).sum(), blobFileBytes,
        garbage,
        ticker(TickerType.BLOCK_CACHE_INDEX_ADD) + ticker(TickerType.BLOCK_CACHE_FILTER_ADD), pacer.pressure(),
        pacer.slowedNanos() + TimeUnit.MICROSECONDS.toNanos(ticker(TickerType.STALL_MICROS)),
        options.background().getTotalBytesThrough());
    // RocksDB's own misses include compactions and scans, and count a read twice that an event loop has tried first.
    return new EngineStats(sum("size-all-mem-tables"), options.cache().getUsage(), options.cache().getPinnedUsage(),
        sum("estimate-table-readers-mem"), sum("estimate-pending-compaction-bytes"), one("num-running-flushes"),
        one("num-running-compactions"), stall(), level0FilesMax(), sum("total-sst-files-size") + blobFileBytes,
        Math.max(0, sum("estimate-live-data-size") - uncountedGarbage), one("background-errors"),
        ticker(TickerType.BLOCK_CACHE_HIT) + ticker(TickerType.BLOB_DB_CACHE_HIT),
        ticker(TickerType.BLOCK_CACHE_ADD) + ticker(TickerType.BLOB_DB_CACHE_ADD), writes.get(), writtenRows.get(),
        load);
  }

  /** Counts a batch. RocksDB's own counter includes the probes. Any thread. */
  void wrote(int rows) {
    writtenRows.addAndGet(rows);
    writes.incrementAndGet();
  }

  /** Changes with every flush, compaction or switch of memtables of the family. */
  long version(Family family) throws RocksDBException {
    return db.getLongProperty(families.get(family.ordinal()), "rocksdb.current-super-version-number");
  }

  /** Rises whenever reads begin to see other tables in any family, which is after the MANIFEST has that edit. */
  long versionOfAll() throws RocksDBException {
    return sum("current-super-version-number");
  }

  /** Whether memory holds anything but records, of which there are always some. */
  boolean unflushed() throws RocksDBException {
    for (Family family : Family.values()) {
      boolean empty = db.getLongProperty(families.get(family.ordinal()), "rocksdb.num-entries-active-mem-table") == 0;
      if (family != Family.META && !empty) return true;
    }
    return false;
  }

  private WriteStall stall() throws RocksDBException {
    if (one("is-write-stopped") != 0) return WriteStall.STOPPED;
    return one("actual-delayed-write-rate") != 0 ? WriteStall.DELAYED : WriteStall.NONE;
  }

  private long level0FilesMax() throws RocksDBException {
    long most = 0;
    for (ColumnFamilyHandle family : families) {
      most = Math.max(most, Long.parseLong(db.getProperty(family, "rocksdb.num-files-at-level0")));
    }
    return most;
  }

  private long one(String name) throws RocksDBException { return db.getLongProperty("rocksdb." + name); }

  private long sum(String name) throws RocksDBException { return db.getAggregatedLongProperty("rocksdb." + name); }

  private long ticker(TickerType type) {
    return options.statistics().getTickerCount(type);
  }
}
