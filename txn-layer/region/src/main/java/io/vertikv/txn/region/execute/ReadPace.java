package io.vertikv.txn.region.execute;

/**
 * How many threads {@link ColdReads} uses, and how many keys each takes at a time. Both follow the time of recent reads. A batch is as
 * many keys as take a millisecond, and all batches together have as many keys as the pool's depth. So the page cache gets a few threads
 * with full batches, and a slow disk gets one thread for each key. Not thread-safe.
 */
final class ReadPace {
  static final long BATCH_NANOS = 1_000_000;
  static final int BATCH_KEYS_MAX = 32;
  static final int THREADS_AT_FIRST = 4;
  /** A large value is slow too, but many of those at once would only take memory. */
  static final long BYTES_AT_ONCE_MAX = 16 << 20;
  private static final int THREADS_FOR_LARGE_VALUES = 2;

  private final int depth;
  private int batchKeys;
  private int threads;

  ReadPace(int depth) {
    this.depth = depth;
    restart();
  }

  int batchKeys() { return batchKeys; }

  int threads() { return threads; }

  /** Nothing is known about the next reads. */
  void restart() {
    batchKeys = 1;
    threads = Math.min(depth, THREADS_AT_FIRST);
  }

  /**
   * The threads change by one, so that neither one cached key nor one preempted thread undoes what the other reads have shown.
   *
   * @param keys at least 1
   */
  void batchEnded(int keys, long bytes, long nanos, boolean othersWait) {
    batchKeys = Math.clamp(BATCH_NANOS * keys / Math.max(1, nanos), 1, Math.min(batchKeys + 1, BATCH_KEYS_MAX));
    int wanted = Math.ceilDiv(depth, batchKeys);
    if (threads > wanted) threads--;
    else if (threads < wanted && othersWait) threads++;
    threads = (int) Math.min(threads, Math.max(THREADS_FOR_LARGE_VALUES, BYTES_AT_ONCE_MAX / Math.max(1, bytes)));
  }
}
