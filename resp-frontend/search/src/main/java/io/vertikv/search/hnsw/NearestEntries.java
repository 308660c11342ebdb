package io.vertikv.search.hnsw;

import org.apache.lucene.util.LongHeap;

/** The nearest few of the {@linkplain MeasuredNodes entries} that were offered. */
final class NearestEntries {
  private static final long NONE = MeasuredNodes.entry(Integer.MAX_VALUE, Float.POSITIVE_INFINITY);

  private final int count;
  /** Holds complements, so that the furthest entry is on top. */
  private final LongHeap heap;

  NearestEntries(int count) {
    this.count = count;
    heap = new LongHeap(count);
  }

  boolean isFull() { return heap.size() == count; }

  /** The furthest entry, or an infinitely far one while there is room. */
  long bound() {
    return isFull() ? ~heap.top() : NONE;
  }

  /** False: the entry is too far. */
  boolean offer(long entry) {
    if (entry >= bound()) return false;
    if (isFull()) heap.updateTop(~entry);
    else heap.push(~entry);
    return true;
  }

  /** The nearest first. */
  long[] drain() {
    long[] sorted = new long[heap.size()];
    for (int i = sorted.length - 1; i >= 0; i--) sorted[i] = ~heap.pop();
    return sorted;
  }
}
