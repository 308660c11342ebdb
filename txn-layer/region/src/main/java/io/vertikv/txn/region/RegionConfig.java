package io.vertikv.txn.region;

/**
 * Limits of a region's executor (R10).
 *
 * @param versionCacheBytesMax memory of {@code KeyTable}, of all regions of a store together
 * @param batchBytesMax a run's writes are cut into entries of about this size, and what an entry moves of reminders is
 * @param entryBytesMax the largest entry; one operation may write nearly as much
 * @param unappliedBytesMax writes proposed and not yet in the engine; above it the inbox waits
 * @param runOperationsMax operations run in one turn of the loop
 * @param loadRoundsMax after so many vain runs an operation is run on a worker
 * @param retentionMillis how long replaced versions are kept; 0: not at all
 * @param leaderWaitNanos how long operations wait for a leader that serves
 * @param garbageEntriesMax replaced versions remembered for removal; beyond, the collector's scan finds them
 * @param requests what is remembered of requests
 * @param remindersPerEntry before a split so many are looked at in one go, and writes wait no longer
 * @param workBytesMax what running operations of clients gather and write, in all regions of a store together
 */
public record RegionConfig(long versionCacheBytesMax, int batchBytesMax, int entryBytesMax, long unappliedBytesMax,
    int runOperationsMax, int loadRoundsMax, long leaderWaitNanos, long retentionMillis,
    int garbageEntriesMax, RequestLimits requests, int remindersPerEntry, long workBytesMax) {
  /** A longer outcome is not remembered, only that there was one. */
  public static final int OUTCOME_BYTES_MAX = 1 << 10;

  /** How long operations are held back for a transfer of leadership that does not come about. */
  public static final long HANDOVER_NANOS_MAX = 2_000_000_000L;

  private static final int BATCH_PER_TABLE = 4;
  private static final int DESCRIBED_BATCHES = 2;
  private static final int REMINDERS_PER_ENTRY = 2_000;
  private static final long WORK_BYTES_MAX = 256L << 20;

  public static RegionConfig defaults() {
    return new RegionConfig(256L << 20, 1 << 20, 64 << 20, 128L << 20, 4096, 8, 5_000_000_000L, 0,
        1 << 18);
  }

  public RegionConfig(long versionCacheBytesMax, int batchBytesMax, int entryBytesMax, long unappliedBytesMax,
      int runOperationsMax, int loadRoundsMax, long leaderWaitNanos, long retentionMillis, int garbageEntriesMax) {
    this(versionCacheBytesMax, batchBytesMax, entryBytesMax, unappliedBytesMax, runOperationsMax, loadRoundsMax,
        leaderWaitNanos, retentionMillis, garbageEntriesMax, RequestLimits.DEFAULT, REMINDERS_PER_ENTRY,
        WORK_BYTES_MAX);
  }

  /** Sorted rows of this size that fill a range without rows become a table file. Smaller tables would cost more than they save. */
  public int tableBytesMin() {
    return batchBytesMax / BATCH_PER_TABLE;
  }

  /** The apply thread reads and emits so many bytes for the changes of a small entry. Another thread describes an entry that needs more. */
  public long describedBytesMax() {
    return (long) DESCRIBED_BATCHES * batchBytesMax;
  }

  public RegionConfig withWork(long bytesMax) {
    return new RegionConfig(versionCacheBytesMax, batchBytesMax, entryBytesMax, unappliedBytesMax, runOperationsMax,
        loadRoundsMax, leaderWaitNanos, retentionMillis, garbageEntriesMax, requests, remindersPerEntry, bytesMax);
  }

  public RegionConfig {
    if (batchBytesMax <= 0 || batchBytesMax > entryBytesMax) {
      throw new IllegalArgumentException("batchBytesMax must be in 1.." + entryBytesMax + ", is " + batchBytesMax);
    }
    if (unappliedBytesMax < batchBytesMax) {
      throw new IllegalArgumentException("unappliedBytesMax must be at least " + batchBytesMax);
    }
    if (runOperationsMax <= 0 || loadRoundsMax <= 0 || garbageEntriesMax <= 0 || remindersPerEntry <= 0) {
      throw new IllegalArgumentException(
          "runOperationsMax, loadRoundsMax, garbageEntriesMax and remindersPerEntry must be positive");
    }
    if (versionCacheBytesMax < 0 || retentionMillis < 0) {
      throw new IllegalArgumentException("versionCacheBytesMax and retentionMillis must not be negative");
    }
  }
}
