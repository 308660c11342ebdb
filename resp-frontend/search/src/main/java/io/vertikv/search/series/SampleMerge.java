package io.vertikv.search.series;

import java.util.List;

/**
 * The samples of several series in the order of time. A sum of doubles depends on the order of its terms, so this heap
 * breaks ties as Redis' does: a series rises only past later ones, and sinks past equal ones, to the right first.
 */
final class SampleMerge {
  private final PartSamples.Reader[] heap;
  private int size;

  /** @param series each before its first sample */
  SampleMerge(List<PartSamples.Reader> series) {
    heap = new PartSamples.Reader[series.size()];
    series.forEach(this::offerNext);
  }

  boolean isEmpty() { return size == 0; }

  /** The series with the earliest sample. */
  PartSamples.Reader first() { return heap[0]; }

  /** Goes past the sample of {@link #first}. */
  void advance() {
    PartSamples.Reader taken = heap[0];
    PartSamples.Reader last = heap[--size];
    int at = 0;
    for (int left = 1; left < size; left = 2 * at + 1) {
      int child = left + 1 == size || isBefore(heap[left], heap[left + 1]) ? left : left + 1;
      if (isBefore(last, heap[child])) break;
      heap[at] = heap[child];
      at = child;
    }
    heap[at] = last;
    offerNext(taken);
  }

  private void offerNext(PartSamples.Reader series) {
    if (!series.next()) return;
    int at = size++;
    for (; at > 0 && isBefore(series, heap[(at - 1) / 2]); at = (at - 1) / 2) heap[at] = heap[(at - 1) / 2];
    heap[at] = series;
  }

  private static boolean isBefore(PartSamples.Reader one, PartSamples.Reader other) {
    return Long.compareUnsigned(one.timestamp(), other.timestamp()) < 0;
  }
}
