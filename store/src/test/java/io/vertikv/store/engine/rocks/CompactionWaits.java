package io.vertikv.store.engine.rocks;

/** All engines of a process share RocksDB's threads, so a compaction that is due may begin much later. */
final class CompactionWaits {
  private CompactionWaits() {}

  /** Also waits for the compactions that the running ones, or a flush, make due. Compactions must be on. */
  static void untilNoneIsDue(RocksEngine engine) {
    do {
      if (Thread.currentThread().isInterrupted()) throw new AssertionError("the compactions have not ended");
      engine.awaitCompactions();
    } while (engine.stats().pendingCompactionBytes() > 0);
  }
}
