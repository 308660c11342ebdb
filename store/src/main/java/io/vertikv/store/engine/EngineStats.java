package io.vertikv.store.engine;

import io.vertikv.store.engine.HealthListener.WriteStall;

/**
 * Gauges and counters of an engine at one moment, for metrics and admission. Sums over all families; sizes in bytes.
 *
 * @param tableFileBytes tables and blob files
 * @param cacheMisses blocks and blobs that reads have loaded from the disk into the cache
 */
public record EngineStats(long memtableBytes, long cacheBytes, long cachePinnedBytes, long tableReaderBytes,
    long pendingCompactionBytes, long runningFlushes, long runningCompactions, WriteStall stall, long level0FilesMax,
    long tableFileBytes, long liveBytes, long backgroundErrors, long cacheHits, long cacheMisses, long writes,
    long writtenRows, Load load) {
  /**
   * How the engine copes with its data.
   *
   * @param files tables and blob files
   * @param blobGarbageBytes the part of the blob files that no table refers to
   * @param indexMisses the cache's misses that were for indexes and filters
   * @param pressure from 0, where writers are not slowed, to 1, where they have the lowest rate
   * @param slowedNanos the pauses of each writer on average, and RocksDB's own stalls
   * @param backgroundBytes written by flushes and compactions
   */
  public record Load(long files, long blobFileBytes, long blobGarbageBytes, long indexMisses, double pressure,
      long slowedNanos, long backgroundBytes) {
    public static final Load NONE = new Load(0, 0, 0, 0, 0, 0, 0);
  }
}
