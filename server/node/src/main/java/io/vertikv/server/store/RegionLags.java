package io.vertikv.server.store;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** The regions whose followers lag, so that the worst lag is known without a visit to each region. Used only on one loop. */
final class RegionLags {
  private record Lag(long region, long entries, LongSupplier source) {}

  private final Map<Long, Lag> byRegion = new HashMap<>();
  private final NavigableSet<Lag> ordered = new TreeSet<>(
      Comparator.comparingLong(Lag::entries).thenComparingLong(Lag::region));

  /** @param source the region's lag at the time of the call */
  void measure(long region, LongSupplier source) {
    remove(region);
    long entries = source.getAsLong();
    if (entries == 0) return;
    Lag lag = new Lag(region, entries, source);
    byRegion.put(region, lag);
    ordered.add(lag);
  }

  void remove(long region) {
    Lag lag = byRegion.remove(region);
    if (lag != null) ordered.remove(lag);
  }

  /** The worst region is measured again, because its follower may have caught up since the last visit. */
  long worst() {
    while (!ordered.isEmpty()) {
      Lag worst = ordered.last();
      if (worst.source.getAsLong() == worst.entries) return worst.entries;
      measure(worst.region, worst.source);
    }
    return 0;
  }
}
