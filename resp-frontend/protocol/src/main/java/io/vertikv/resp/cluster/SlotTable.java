package io.vertikv.resp.cluster;

import io.vertikv.redis.type.KeyHash;
import io.vertikv.resp.cluster.ClusterMap.Range;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * The stores that hold each slot. Immutable. A table shares its unchanged pages with the table that it was made from, and its ranges are
 * computed only when a client asks for them.
 */
public final class SlotTable {
  private static final int PAGE_SLOTS = 128;
  public static final SlotTable EMPTY = new SlotTable(new Holders[KeyHash.SLOTS / PAGE_SLOTS][PAGE_SLOTS]);

  /**
   * The stores of one slot.
   *
   * @param leader the store that clients are sent to, or {@link ClusterMap#NOBODY}
   * @param replicas the other stores that have the slot, in ascending order
   * @param leadsAll false: the leader forwards the commands for some or all of the slot's keys
   */
  public record Holders(long leader, List<Long> replicas, boolean leadsAll) {
    public Holders {
      replicas = List.copyOf(new TreeSet<>(replicas));
    }

    private boolean hasSameStores(Holders other) {
      return other != null && leader == other.leader && replicas.equals(other.replicas);
    }
  }

  private final Holders[][] pages;
  private volatile List<Range> ranges;

  private SlotTable(Holders[][] pages) { this.pages = pages; }

  /** @throws IllegalArgumentException if ranges overlap */
  static SlotTable of(List<Range> ranges) {
    Editor table = EMPTY.edit();
    for (Range range : ranges) {
      Holders holders = new Holders(range.leader(), range.replicas(), true);
      for (int slot = range.first(); slot <= range.last(); slot++) {
        if (table.set(slot, holders) != null)
          throw new IllegalArgumentException("slot " + slot + " stands in two ranges");
      }
    }
    return table.done();
  }

  /** Null: the slot is not assigned. */
  public Holders at(int slot) {
    return pages[slot / PAGE_SLOTS][slot % PAGE_SLOTS];
  }

  /** In the order of slots, as few as possible. */
  public List<Range> ranges() {
    if (ranges == null) ranges = joined();
    return ranges;
  }

  private List<Range> joined() {
    List<Range> joined = new ArrayList<>();
    int first = 0;
    while (first < KeyHash.SLOTS) {
      Holders holders = at(first);
      int end = first + 1;
      if (holders != null) {
        while (end < KeyHash.SLOTS && holders.hasSameStores(at(end))) end++;
        joined.add(new Range(first, end - 1, holders.leader, holders.replicas));
      }
      first = end;
    }
    return List.copyOf(joined);
  }

  public Editor edit() { return new Editor(); }

  /** Makes another table from this one. Not to be used after {@link #done}. */
  public final class Editor {
    private final Holders[][] edited = pages.clone();

    private Editor() {}

    /** Returns the slot's former holders. Null stands for a slot that is not assigned. */
    public Holders set(int slot, Holders holders) {
      int page = slot / PAGE_SLOTS;
      if (edited[page] == pages[page]) edited[page] = pages[page].clone();
      Holders former = edited[page][slot % PAGE_SLOTS];
      edited[page][slot % PAGE_SLOTS] = holders;
      return former;
    }

    /** The edited table, or the original object if no slot has changed. */
    public SlotTable done() {
      return Arrays.deepEquals(edited, pages) ? SlotTable.this : new SlotTable(edited);
    }
  }
}
