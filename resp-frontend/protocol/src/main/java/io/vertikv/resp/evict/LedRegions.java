package io.vertikv.resp.evict;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The regions that a store leads, and the sum of the idle ones, which a round of eviction need not visit. Any thread. */
final class LedRegions {
  /** Each region is either among the visited ones or in the sum. */
  record Round(List<RegionEviction> visited, SizeSum idle) {}

  private final Map<Long, RegionEviction> all = new TreeMap<>();
  private final Map<Long, RegionEviction> active = new TreeMap<>();
  private final Map<Long, SizeSum> idle = new HashMap<>();
  private SizeSum idleSum = SizeSum.NONE;

  synchronized void add(long id, RegionEviction region) {
    all.put(id, region);
    active.put(id, region);
  }

  /** Null: the region was not led here. */
  synchronized RegionEviction remove(long id) {
    becameActive(id);
    active.remove(id);
    return all.remove(id);
  }

  synchronized boolean has(long id) { return all.containsKey(id); }

  synchronized List<RegionEviction> all() { return List.copyOf(all.values()); }

  /** These figures hold until {@link #becameActive}. */
  synchronized void becameIdle(long id, SizeSum figures) {
    if (active.remove(id) == null) return;
    idle.put(id, figures);
    idleSum = idleSum.plus(figures);
  }

  synchronized void becameActive(long id) {
    SizeSum figures = idle.remove(id);
    if (figures == null) return;
    idleSum = idleSum.minus(figures);
    active.put(id, all.get(id));
  }

  synchronized Round round(boolean visitsIdle) {
    return visitsIdle ? new Round(all(), SizeSum.NONE) : new Round(List.copyOf(active.values()), idleSum);
  }
}
