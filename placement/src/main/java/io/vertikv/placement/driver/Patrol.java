package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.scheduler.ClusterView;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;

/**
 * Chooses the regions that the checks look at next: those that have just changed, and the others that need work in key order, round after
 * round. A region that needs no work is never chosen twice.
 */
final class Patrol {
  /** More than these wait for the round. */
  static final int SUSPECTS_MAX = 10_000;
  static final int BATCH_MAX = 5_000;
  private static final int BATCH_MIN = 16;

  private final RegionCensus census;
  private final SequencedSet<Long> suspects = new LinkedHashSet<>();
  /** The start key of the round's last region; null before its first. */
  private Bytes last;
  /** The most regions that needed work during this round. It sets the pace, so that a round does not slow down as work gets done. */
  private int roundSize;
  private long lastMillis;

  Patrol(RegionCensus census, long now) {
    this.census = census;
    lastMillis = now;
  }

  void suspect(long region) {
    if (suspects.size() < SUSPECTS_MAX) suspects.add(region);
  }

  List<RegionEntry> next(ClusterView view) {
    List<RegionEntry> batch = new ArrayList<>();
    while (!suspects.isEmpty() && batch.size() < BATCH_MAX) {
      RegionEntry region = view.regions().get(suspects.removeFirst());
      if (region != null) batch.add(region);
    }
    NavigableMap<Bytes, Long> needy = census.needy();
    roundSize = Math.max(roundSize, needy.size());
    long share = roundSize * (view.now() - lastMillis) / view.get(PlacementSetting.PATROL_MILLIS);
    lastMillis = view.now();
    for (int left = Math.min(Math.clamp(share, BATCH_MIN, BATCH_MAX), needy.size()); left > 0; left--) {
      Map.Entry<Bytes, Long> next = last == null ? null : needy.higherEntry(last);
      if (next == null) {
        next = needy.firstEntry();
        roundSize = needy.size();
      }
      last = next.getKey();
      RegionEntry region = view.regions().get(next.getValue());
      if (census.assess(region)) batch.add(region);
    }
    return batch;
  }
}
