package io.vertikv.search.store;

/** Lets the commits of many indexes share a flush of the engine, since a flush for each would stall the store's writes. Any thread. */
final class EngineFlushes {
  private final Runnable flush;
  private volatile long begun;
  /** Guarded by this. */
  private long completed;

  EngineFlushes(Runnable flush) { this.flush = flush; }

  /** Names all that the engine has now. */
  long mark() { return begun; }

  /** Returns when a flush that began after the mark has completed. */
  synchronized void flushUpTo(long mark) {
    if (completed > mark) return;
    long number = begun + 1;
    begun = number;
    flush.run();
    completed = number;
  }
}
