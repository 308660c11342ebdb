package io.vertikv.store.raftlog;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Where a replay has found the entries of one group. Entries that were moved forward come out of order, and the gap between them and
 * the others may be as long as the log ever was. So the entries are kept in pages, and a gap takes no memory.
 */
final class ReplayedEntries {
  private static final int PAGE_SLOTS = 64;

  /** By the index of their first slot. */
  private final NavigableMap<Long, Page> pages = new TreeMap<>();
  /** Saves the search for all but the first entry of a page. Null: none. */
  private Page recent;
  private long first;
  private long end;

  private static final class Page {
    final long start;
    /** 0: the entry is missing. */
    final long[] places = new long[PAGE_SLOTS];
    final int[] lengths = new int[PAGE_SLOTS];
    final long[] terms = new long[PAGE_SLOTS];

    Page(long start) { this.start = start; }
  }

  boolean isEmpty() { return first == end; }

  /** The lowest index that was met and not dropped. */
  long first() { return first; }

  /** One more than the highest index; 0 if there is none. */
  long end() { return end; }

  /** @param place 0 for a damaged entry, which counts as missing */
  void put(long index, long place, int length, long term) {
    if (isEmpty()) first = end = index;
    first = Math.min(first, index);
    end = Math.max(end, index + 1);
    if (page(index) == null) {
      recent = new Page(start(index));
      pages.put(recent.start, recent);
    }
    recent.places[slot(index)] = place;
    recent.lengths[slot(index)] = length;
    recent.terms[slot(index)] = term;
  }

  void truncate(long from) {
    if (from <= first) {
      clear();
    } else if (from < end) {
      pages.tailMap(start(from), false).clear();
      Page cut = page(from);
      if (cut != null) Arrays.fill(cut.places, slot(from), PAGE_SLOTS, 0);
      end = from;
    }
  }

  void dropBelow(long index) {
    if (index >= end) {
      clear();
    } else if (index > first) {
      pages.headMap(start(index), false).clear();
      Page cut = page(index);
      if (cut != null) Arrays.fill(cut.places, 0, slot(index), 0);
      first = index;
    }
  }

  void clear() {
    pages.clear();
    recent = null;
    first = end = 0;
  }

  /** At least {@link #end} if no entry is missing from that index on. */
  long firstMissing(long from) {
    long index = from;
    while (index < end && page(index) != null && recent.places[slot(index)] != 0) index++;
    return index;
  }

  /** None of them may be missing. */
  void addTo(GroupIndex target, long from) {
    for (long index = from; index < end; index++) {
      Page page = page(index);
      target.add(page.terms[slot(index)], page.places[slot(index)], page.lengths[slot(index)], null);
    }
  }

  /** Null if there is none. The answer becomes {@link #recent}, which therefore never outlives a cut. */
  private Page page(long index) {
    if (recent == null || recent.start != start(index)) recent = pages.get(start(index));
    return recent;
  }

  private static int slot(long index) { return Math.floorMod(index, PAGE_SLOTS); }

  private static long start(long index) { return index - slot(index); }
}
