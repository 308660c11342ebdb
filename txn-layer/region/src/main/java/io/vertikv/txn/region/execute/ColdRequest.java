package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/** Rows of one region whose newest versions {@link ColdReads} is to read. Several threads may read parts of it at once. */
final class ColdRequest {
  /** Of the values that one request brings: a command may name more keys than the heap has room for. */
  static final long BYTES_MAX = 8 << 20;

  /** The rows that no thread has taken. Guarded by the pool's lock. */
  final ArrayDeque<KeyState> waiting;
  private final Loop loop;
  private final BiConsumer<List<KeyState>, List<Versioned>> found;
  private final AtomicLong bytes = new AtomicLong();

  /**
   * @param loop  the region's, where a failure breaks the replica
   * @param found called on the loop for each part, with its rows and their versions; null for a row that was left out
   */
  ColdRequest(List<KeyState> rows, Loop loop, BiConsumer<List<KeyState>, List<Versioned>> found) {
    this.waiting = new ArrayDeque<>(rows);
    this.loop = loop;
    this.found = found;
  }

  /** True if all further rows are left out. */
  boolean isFull() { return bytes.get() >= BYTES_MAX; }

  /** False if other threads have filled the request while the value was read. */
  boolean takes(long valueBytes) {
    return bytes.getAndAdd(valueBytes) < BYTES_MAX;
  }

  void deliver(List<KeyState> rows, List<Versioned> versions) { loop.execute(() -> found.accept(rows, versions)); }

  void fail(RuntimeException failure) { OutcomeNotifier.throwLater(loop, failure); }
}
