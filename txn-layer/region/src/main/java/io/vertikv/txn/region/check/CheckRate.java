package io.vertikv.txn.region.check;

/** How fast a store reads for checks: at the configured rate, or so that each pass takes half of its period. Used only on the home loop. */
final class CheckRate {
  private static final long BYTES_PER_SECOND_MIN = 16 << 20;
  /** The scrub gets one such part of a configured rate. */
  private static final int SCRUB_PART = 8;
  /** A comparison waits for the slowest of its stores, which also read for other leaders. */
  private static final int HEADROOM = 2;
  /** So many bytes count as read without compression, so that a few small regions do not decide the ratio. */
  private static final long PRIOR_BYTES = 256 << 20;
  private static final long MILLIS_PER_SECOND = 1000;

  private final CheckConfig config;
  private long storeBytes;
  /** Of the replicas that were read: their size on disk, and that of their rows. */
  private long diskBytes = PRIOR_BYTES;
  private long rowBytes = PRIOR_BYTES;

  CheckRate(CheckConfig config) { this.config = config; }

  /** The size of the store's rows on disk. */
  void storeHas(long bytes) {
    storeBytes = bytes;
  }

  /** A comparison counts the bytes of rows, which may be several times those on disk. */
  void replicaRead(long onDisk, long ofRows) {
    diskBytes += onDisk;
    rowBytes += ofRows;
  }

  long ofComparisons() {
    long configured = config.bytesPerSecond();
    if (configured > 0) return config.intervalMillis() == 0 ? configured : configured - configured / SCRUB_PART;
    double expansion = Math.max(1, (double) rowBytes / diskBytes);
    return Math.max(BYTES_PER_SECOND_MIN, needed(storeBytes * expansion, config.intervalMillis()));
  }

  long ofScrub(long fileBytes) {
    if (config.bytesPerSecond() > 0) return config.bytesPerSecond() / SCRUB_PART;
    return Math.max(BYTES_PER_SECOND_MIN / SCRUB_PART, needed((double) fileBytes, config.scrubMillis()));
  }

  private static long needed(double bytes, long periodMillis) {
    return periodMillis == 0 ? 0 : (long) (HEADROOM * bytes * MILLIS_PER_SECOND / periodMillis);
  }
}
