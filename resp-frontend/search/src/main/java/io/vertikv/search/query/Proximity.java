package io.vertikv.search.query;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * How near to each other the parts of a phrase must be.
 *
 * @param slop the other words that may lie between them, in all
 */
public record Proximity(int slop, boolean inOrder) {
  /** A place is read, and then copied into a {@link #union}, which is sorted. */
  public static final int HEAP_BYTES_PER_PLACE = 3 * Integer.BYTES;
  static final Proximity EXACT = new Proximity(0, true);

  /**
   * @param places for each part, the rising numbers of its words in the document; none is empty
   * @param spend  is told of the work before it is done
   */
  public boolean holds(List<int[]> places, LongConsumer spend) {
    if (places.size() < 2) return true;
    for (int[] own : places) spend.accept((long) own.length * places.size());
    return inOrder ? holdsInOrder(places) : holdsInAnyOrder(places);
  }

  /** As in Redis, one word of the document may serve for two parts in a row. */
  private boolean holdsInOrder(List<int[]> places) {
    int[] taken = new int[places.size()];
    for (int first : places.getFirst()) {
      int previous = first;
      int part = 1;
      for (; part < taken.length; part++) {
        int[] own = places.get(part);
        while (own[taken[part]] < previous) if (++taken[part] == own.length) return false;
        previous = own[taken[part]];
        if (previous - first - part > slop) break;
      }
      if (part == taken.length) return true;
    }
    return false;
  }

  /** Moves a window over the document by advancing the part that lies furthest back. */
  private boolean holdsInAnyOrder(List<int[]> places) {
    int[] taken = new int[places.size()];
    while (true) {
      int hindmost = 0;
      int last = 0;
      for (int part = 0; part < taken.length; part++) {
        int place = places.get(part)[taken[part]];
        if (place < places.get(hindmost)[taken[hindmost]]) hindmost = part;
        last = Math.max(last, place);
      }
      int width = last - places.get(hindmost)[taken[hindmost]];
      if (width > 0 && width - (taken.length - 1) <= slop) return true;
      if (++taken[hindmost] == places.get(hindmost).length) return false;
    }
  }

  /** The places of several parts as those of one. */
  public static int[] union(List<int[]> places) {
    if (places.size() == 1) return places.getFirst();
    return places.stream().flatMapToInt(Arrays::stream).sorted().toArray();
  }
}
