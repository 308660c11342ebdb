package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.topology.StoreEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Judges by the stores' reports whether one store can lead all regions. Spread leaders need more of each resource in total than gathered
 * ones, and the limit for gathering is far below that for spreading. So a steady load cannot move the leaders back and forth.
 */
final class LeaderLoad {
  static final int GATHER_PERMILLE = 400;
  /** An overload ends at this share. A load that varies around the limit would otherwise begin the wait again and again. */
  private static final int RELIEVED_PERMILLE = 600;
  private static final int CACHE_FITS_PERMILLE = 700;
  /** Misses of the cache count if they are this part of the store's load. */
  private static final int MISSED_PART = 10;
  private static final long SECOND_MILLIS = 1_000;

  private LeaderLoad() {}

  /**
   * The resource that limits the store; empty: none does.
   *
   * @param wasOverloaded the store was at a limit in the last round
   */
  static Optional<SpreadCause> limitOf(StoreEntry store, boolean wasOverloaded, ClusterView view) {
    StoreUsage usage = store.usage();
    long missedLoad = usage.misses().loadPerSecond(view.get(PlacementSetting.QUERY_COST_BYTES), SECOND_MILLIS);
    if (missedLoad >= Math.max(view.get(PlacementSetting.HOT_LOAD_MIN), store.leaderLoad() / MISSED_PART))
      return Optional.of(SpreadCause.CACHE);
    int limit = wasOverloaded ? RELIEVED_PERMILLE + 1 : StoreUsage.OVERLOAD_PERMILLE;
    if (usage.loopsPermille() >= limit) return Optional.of(SpreadCause.LOOPS);
    return usage.workersPermille() >= limit ? Optional.of(SpreadCause.WORKERS) : Optional.empty();
  }

  /** Whether the work of all these stores together would leave the threads of one store much time. */
  static boolean fitsThreads(List<StoreEntry> stores) {
    int fewestLoops = stores.stream().mapToInt(LeaderLoad::loopsOf).min().orElse(1);
    return inLoops(stores, StoreUsage::loopsPermille) < (long) GATHER_PERMILLE * fewestLoops
        && inLoops(stores, StoreUsage::workersPermille) < (long) GATHER_PERMILLE * fewestLoops;
  }

  /**
   * Whether the cached rows of all these stores would fit into one cache; a leader loads a region that is in use as a whole. Caches stay
   * full after their load has ended, so it is also true if the load is too low for its misses to count.
   */
  static boolean fitsCache(List<StoreEntry> stores, ClusterView view) {
    return stores.stream().mapToInt(store -> store.usage().cachePermille()).sum() < CACHE_FITS_PERMILLE
        || 2 * stores.stream().mapToLong(StoreEntry::leaderLoad).sum() < view.get(PlacementSetting.HOT_LOAD_MIN);
  }

  private static long inLoops(List<StoreEntry> stores, ToIntFunction<StoreUsage> permille) {
    return stores.stream().mapToLong(store -> (long) permille.applyAsInt(store.usage()) * loopsOf(store)).sum();
  }

  private static int loopsOf(StoreEntry store) { return store.report().condition().loops(); }
}
