package io.vertikv.store.health;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A store's answer to a probe.
 *
 * @param leaders the regions that it leads
 * @param roundTripMicros by store, for all that answer its own probes over a direct link
 */
public record StoreStatus(Clocks clocks, Pace pace, int leaders, SortedMap<Long, Integer> roundTripMicros) {

  /**
   * Milliseconds since 1970, read when the probe was answered.
   *
   * @param systemMillis the machine's wall clock
   * @param clusterMillis the time that the store uses
   * @param confirmed that time was once compared with a majority's
   */
  public record Clocks(long systemMillis, long clusterMillis, boolean confirmed) {}

  /**
   * @param stalledSeconds the longest time for which its log, a loop or its timestamps have made no progress
   * @param delayMillis how long its work has lately waited for the disk or a processor
   * @param slow it is much slower than the other stores, and should lead nothing
   */
  public record Pace(int stalledSeconds, int delayMillis, boolean slow) {
    public static final Pace HEALTHY = new Pace(0, 0, false);
  }

  public StoreStatus {
    roundTripMicros = Collections.unmodifiableSortedMap(new TreeMap<>(roundTripMicros));
  }

  /** Whether it makes progress and is not slow, so that it may be given leaders. */
  public boolean isHealthy() {
    return pace.stalledSeconds() == 0 && !pace.slow();
  }

  /** Whether it has a working direct link to that store. */
  public boolean reaches(long store) {
    return roundTripMicros.containsKey(store);
  }
}
