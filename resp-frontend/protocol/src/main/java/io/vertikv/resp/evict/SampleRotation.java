package io.vertikv.resp.evict;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Divides a store's sample among a few of its regions, which take turns. Each key has the same chance to be sampled, but a round visits
 * few regions, and the victims of one region share a Raft entry. Regions take turns only with others of about their size; otherwise most
 * samples would miss the few regions that have most keys. Not thread-safe.
 */
final class SampleRotation {
  /** A sample is spread over so many regions, so that it compares regions whose keys are used differently. */
  static final int REGIONS_MIN = 16;

  /** The regions whose numbers of keys have the same highest bit. */
  private static final class SizeClass {
    /** The ids by their hashes, because regions with adjacent ids often have adjacent keys. */
    private final NavigableMap<Long, Long> regions = new TreeMap<>();
    private long keys;
    private long lastHash;

    long nextRegion() {
      Long next = regions.higherKey(lastHash);
      lastHash = next == null ? regions.firstKey() : next;
      return regions.get(lastHash);
    }
  }

  private final Map<Long, Long> keysByRegion = new HashMap<>();
  /** An empty class is kept, so that it continues its turns where it has stopped. */
  private final Map<Long, SizeClass> classes = new TreeMap<>();
  private long allKeys;
  /** Carries fractions of a key over, from region to region and from round to round. */
  private double keysOwed;

  /** @param keys the region's evictable keys; 0 also for a region that is gone */
  void set(long region, long keys) {
    Long before = keys == 0 ? keysByRegion.remove(region) : keysByRegion.put(region, keys);
    if (before != null) count(before, -1).regions.remove(UsageTable.mix(region));
    if (keys != 0) count(keys, 1).regions.put(UsageTable.mix(region), region);
  }

  private SizeClass count(long keys, int sign) {
    SizeClass sizeClass = classes.computeIfAbsent(Long.highestOneBit(keys), _ -> new SizeClass());
    sizeClass.keys += sign * keys;
    allKeys += sign * keys;
    return sizeClass;
  }

  /** By region: how many keys to sample, so that the sample has about this share of the store's evictable keys. */
  Map<Long, Long> next(double share) {
    Map<Long, Long> quotas = new TreeMap<>();
    for (SizeClass sizeClass : classes.values()) {
      int size = sizeClass.regions.size();
      if (size == 0 || share == 0) continue;
      long spread = Math.ceilDiv(REGIONS_MIN * sizeClass.keys, allKeys);
      long turns = Math.min(size, Math.max(spread, (long) Math.ceil(share * size)));
      for (int turn = 0; turn < turns; turn++) {
        long region = sizeClass.nextRegion();
        keysOwed += share * size / turns * keysByRegion.get(region);
        if (keysOwed >= 1) quotas.put(region, (long) keysOwed);
        keysOwed %= 1;
      }
    }
    return quotas;
  }
}
