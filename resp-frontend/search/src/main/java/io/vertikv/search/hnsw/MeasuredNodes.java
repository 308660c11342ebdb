package io.vertikv.search.hnsw;

import java.util.Arrays;
import java.util.function.LongConsumer;
import org.apache.lucene.util.NumericUtils;

/** A list of entries. An entry is a node with its distance in one long, and entries sort by distance. */
public final class MeasuredNodes {
  private static final int FIRST_ROOM = 64;
  /** An entry may also lie in a queue, and become an object of the result. */
  private static final int HEAP_BYTES_EACH = 32;

  private final LongConsumer keep;
  private long[] entries = new long[FIRST_ROOM];
  private int size;

  /** @param keep is told the bytes of heap before the list grows */
  MeasuredNodes(LongConsumer keep) {
    this.keep = keep;
  }

  static long entry(int node, float distance) {
    return (long) NumericUtils.floatToSortableInt(distance) << Integer.SIZE | node;
  }

  public static int node(long entry) { return (int) entry; }

  public static float distance(long entry) { return NumericUtils.sortableIntToFloat((int) (entry >> Integer.SIZE)); }

  void add(long entry) {
    if (size == entries.length) {
      keep.accept((long) HEAP_BYTES_EACH * size);
      entries = Arrays.copyOf(entries, 2 * size);
    }
    entries[size++] = entry;
  }

  int size() { return size; }

  long get(int position) { return entries[position]; }

  void clear() { size = 0; }

  long[] nearestFirst() {
    long[] sorted = Arrays.copyOf(entries, size);
    Arrays.sort(sorted);
    return sorted;
  }
}
