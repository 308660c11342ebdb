package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The writes that the apply thread has made for entries which do not contain them, on their way to the region's loop. A follower's cache needs them:
 * it follows the applied entries.
 */
final class DerivedWrites {
  private record Derived(long index, Bytes write) {}

  private final Queue<Derived> untaken = new ConcurrentLinkedQueue<>();

  /** On the apply thread. */
  void add(long index, byte[] write) {
    untaken.add(new Derived(index, Bytes.of(write)));
  }

  /** On the region's loop: the writes up to this entry by their indexes, each once. */
  Map<Long, Bytes> take(long upToIndex) {
    if (untaken.isEmpty()) return Map.of();
    Map<Long, Bytes> taken = new HashMap<>();
    for (Derived next = untaken.peek(); next != null && next.index <= upToIndex; next = untaken.peek())
      taken.put(next.index, untaken.remove().write);
    return taken;
  }
}
