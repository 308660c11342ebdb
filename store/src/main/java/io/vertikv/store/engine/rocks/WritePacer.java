package io.vertikv.store.engine.rocks;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Balances writers against flushes and compactions. While these fall behind, the rate that writers may use falls gradually, and so
 * settles where they keep up. RocksDB's own answer is a stall of seconds; its limits lie beyond the point of the lowest rate here.
 * While they keep up, their own rate is limited, so that a burst of them does not delay the syncs of the Raft log. Any thread.
 */
final class WritePacer {
  static final int LEVEL_0_FILES_SLOWED = 14;
  static final int LEVEL_0_FILES_SLOWEST = 44;
  /** Of one family, full and not yet flushed. */
  static final int MEMTABLES_SLOWEST = 5;
  static final long DEBT_BYTES_SLOWED = 64L << 30;
  static final long DEBT_BYTES_SLOWEST = 256L << 30;
  private static final long MIB = 1 << 20;
  private static final long RATE_MAX = 256 * MIB;
  /** From the highest rate to the lowest. */
  private static final int HALVINGS = 8;
  private static final long BYTES_PER_MEASUREMENT = MIB;
  /** At the lowest rate, writers would otherwise stay slow for a second after the cause has gone. */
  private static final long BYTES_PER_MEASUREMENT_IF_SLOWED = MIB / 16;

  static final long BACKGROUND_RATE_MIN = 256 * MIB;
  private static final long BACKGROUND_RATE_UNLIMITED = 64L << 30;
  private static final int BACKGROUND_BYTES_PER_BYTE = 16;
  private static final int SECONDS_FOR_DEBT = 60;

  private final RocksDB db;
  private final List<ColumnFamilyHandle> families;
  private final RocksConfig config;
  private final RateLimiter background;
  private final AtomicLong writtenBytes = new AtomicLong();
  private final AtomicLong bytesAtLook = new AtomicLong();
  private final AtomicLong slowedNanos = new AtomicLong();
  private volatile double pressure;
  private volatile boolean compacting = true;

  WritePacer(RocksDB db, List<ColumnFamilyHandle> families, RocksConfig config, RateLimiter background) {
    this.db = db;
    this.families = families;
    this.config = config;
    this.background = background;
  }

  /** From 0, where writers are not slowed, to 1, where they have the lowest rate. */
  double pressure() {
    return pressure;
  }

  /** The pauses that were asked of each writer, on average. */
  long slowedNanos() { return slowedNanos.get(); }

  /** For each writer; 0: any rate. */
  long bytesPerSecond() {
    double now = pressure;
    return now == 0 ? 0 : (long) (RATE_MAX / Math.pow(2, HALVINGS * now)) / config.writers() + 1;
  }

  /** Without compactions their debt only grows, and slower writers would not help. */
  void compacting(boolean runs) {
    compacting = runs;
  }

  void wrote(int bytes) throws RocksDBException {
    long all = writtenBytes.addAndGet(bytes);
    long interval = pressure > 0 ? BYTES_PER_MEASUREMENT_IF_SLOWED : BYTES_PER_MEASUREMENT;
    if (all / interval != (all - bytes) / interval) measure();
    long rate = bytesPerSecond();
    if (rate > 0) slowedNanos.addAndGet((long) (1e9 * bytes / rate) / config.writers());
  }

  /** About once a second. */
  void look(long debtBytes) throws RocksDBException {
    measure();
    long all = writtenBytes.get();
    long needed = Math.max(BACKGROUND_BYTES_PER_BYTE * (all - bytesAtLook.getAndSet(all)),
        debtBytes / SECONDS_FOR_DEBT);
    long rate = pressure > 0 ? BACKGROUND_RATE_UNLIMITED : Math.max(BACKGROUND_RATE_MIN, needed);
    background.setBytesPerSecond(limited(rate, config));
  }

  static long limited(long backgroundRate, RocksConfig config) {
    long ceiling = config.writeBytesPerSecondMax();
    return ceiling == 0 ? backgroundRate : Math.min(ceiling, backgroundRate);
  }

  private void measure() throws RocksDBException {
    double most = 0;
    for (ColumnFamilyHandle family : families) {
      most = Math.max(most, share(db.getLongProperty(family, "rocksdb.num-immutable-mem-table"), 1, MEMTABLES_SLOWEST));
      if (!compacting) continue;
      long files = Long.parseLong(db.getProperty(family, "rocksdb.num-files-at-level0"));
      long debt = db.getLongProperty(family, "rocksdb.estimate-pending-compaction-bytes");
      most = Math.max(most, Math.max(share(files, LEVEL_0_FILES_SLOWED, LEVEL_0_FILES_SLOWEST),
          share(debt, DEBT_BYTES_SLOWED, DEBT_BYTES_SLOWEST)));
    }
    pressure = most;
  }

  private static double share(long value, long from, long to) {
    return Math.clamp((double) (value - from) / (to - from), 0, 1);
  }
}
