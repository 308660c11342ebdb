package io.vertikv.store.engine.rocks;

/**
 * What a store gives its engine. All native memory that grows with load lies in the cache: blocks, blobs, indexes, filters, and
 * the memtables, which are charged to it.
 *
 * @param cacheBytes block cache, memtables included
 * @param memtablesBytesMax all memtables together, until the data has grown; more than this is flushed
 * @param memtableBytes one family's memtable; full means a flush of all families
 * @param blockBytes uncompressed data block: the unit of reading and caching
 * @param bloomBitsPerKey 0 means no filters; 12 lets one absent key in 250 through
 * @param tableFileBytes target size of a table file in the upper levels
 * @param backgroundJobs threads for flushes and compactions together
 * @param openFilesMax table and blob files held open at once
 * @param writeBytesPerSecondMax ceiling for what flushes and compactions write; 0 means none
 * @param writers threads that write batches at the same time
 */
public record RocksConfig(long cacheBytes, long memtablesBytesMax, long memtableBytes, int blockBytes,
    int bloomBitsPerKey, long tableFileBytes, int backgroundJobs, int openFilesMax, long writeBytesPerSecondMax,
    int writers, Growth growth) {
  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;
  public static final long MEMORY_BYTES_MIN = 16 * MIB;
  public static final int BACKGROUND_JOBS_MAX = 64;
  public static final int OPEN_FILES_MAX = 1_000_000;
  public static final long TABLE_BYTES = 32 * MIB;
  public static final long TABLE_BYTES_MIN = 128 * KIB;
  public static final int BLOB_BYTES = 768;
  /** A reference to a smaller value saves nothing. Scans of keys also rely on it: the header of a large hash is never a blob. */
  public static final int BLOB_BYTES_MIN = 128;

  /**
   * How the engine changes as its data grows.
   *
   * @param memtablesBytesMax all memtables together may grow to this size; they do not shrink to a smaller one
   * @param blobBytesMin a value of this size or more is kept in a blob file; 0: none is
   * @param blobsFromBytes blob files are begun when the tables have this size, and large values are most of it; 0: at once
   */
  public record Growth(long memtablesBytesMax, int blobBytesMin, long blobsFromBytes) {}

  /** For a store that may use this much native memory, on a small machine. */
  public static RocksConfig defaults(long memoryBytes) {
    if (memoryBytes < MEMORY_BYTES_MIN) {
      throw new IllegalArgumentException("memoryBytes = " + memoryBytes + ": at least " + MEMORY_BYTES_MIN);
    }
    long memtables = Math.min(memoryBytes / 4, 512 * MIB);
    return new RocksConfig(memoryBytes, memtables, memtables / 2, 4096, 12, TABLE_BYTES, 2, 1000);
  }

  /** For one writer, with memtables that do not grow. */
  public RocksConfig(long cacheBytes, long memtablesBytesMax, long memtableBytes, int blockBytes, int bloomBitsPerKey,
      long tableFileBytes, int backgroundJobs, int openFilesMax) {
    this(cacheBytes, memtablesBytesMax, memtableBytes, blockBytes, bloomBitsPerKey, tableFileBytes, backgroundJobs,
        openFilesMax, 0, 1, new Growth(memtablesBytesMax, BLOB_BYTES, Long.MAX_VALUE));
  }

  public RocksConfig {
    within("writers", writers, 1, Integer.MAX_VALUE);
    within("cacheBytes", cacheBytes, 8 * MIB, Long.MAX_VALUE);
    within("memtablesBytesMax", memtablesBytesMax, MIB, cacheBytes / 2);
    within("memtableBytes", memtableBytes, 64 * KIB, memtablesBytesMax);
    within("blockBytes", blockBytes, KIB, MIB);
    within("bloomBitsPerKey", bloomBitsPerKey, 0, 32);
    within("tableFileBytes", tableFileBytes, TABLE_BYTES_MIN, 1024 * MIB);
    within("backgroundJobs", backgroundJobs, 2, BACKGROUND_JOBS_MAX);
    within("openFilesMax", openFilesMax, 32, OPEN_FILES_MAX);
    within("growth.memtablesBytesMax", growth.memtablesBytesMax(), 0, cacheBytes / 2);
    if (writeBytesPerSecondMax != 0) within("writeBytesPerSecondMax", writeBytesPerSecondMax, MIB, Long.MAX_VALUE);
  }

  /** A blob file is freed only when all that lives in it has been copied, which must fit into a disk that is nearly full. */
  long blobFileBytes() {
    return 2 * tableFileBytes;
  }

  private static void within(String name, long value, long least, long most) {
    if (value >= least && value <= most) return;
    throw new IllegalArgumentException(name + " = " + value + ": allowed is " + least + " to " + most);
  }
}
