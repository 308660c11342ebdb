package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells whether placement has work with a region. The answer "no work" depends only on the region, its neighbours, the record and the
 * {@link StoreFacts} of stores, so such a region is left alone until one of those changes. Limits, free space and other reasons to wait
 * do not count here: a region with work is checked again and again.
 */
public final class RegionNeeds {
  /** The settings on which a region's needs and conditions depend. */
  private static final List<PlacementSetting> SETTINGS = List.of(PlacementSetting.REPLICAS,
      PlacementSetting.SPLIT_REGION_BYTES,
      PlacementSetting.SPLIT_REGION_KEYS, PlacementSetting.SPLIT_LOAD, PlacementSetting.MERGE_REGION_BYTES,
      PlacementSetting.MERGE_REGION_KEYS, PlacementSetting.MERGE_AFTER_MILLIS, PlacementSetting.HOT_LOAD_MIN);

  /**
   * What the needs and conditions of a store's regions depend on.
   *
   * @param lost the store is down, leaving or gone
   * @param evicted its leaders must leave
   * @param leadsByRule there are rules, and they may move leaders to the store
   */
  public record StoreFacts(boolean alive, boolean lost, boolean lostLongAgo, boolean evicted, boolean leadsByRule,
      StoreLabels labels) {
    public static StoreFacts of(StoreEntry store, ClusterView view) {
      return new StoreFacts(store.alive(view.config(), view.now()), view.isLost(store), view.lostLongAgo(store),
          isEvicted(store, view), view.hasRules() && view.wantsLeaders(store), store.labels());
    }
  }

  /**
   * What the needs and conditions of any region may depend on.
   *
   * @param places the labels of the stores that keep data; empty if no region can gain from moving to another of them
   */
  public record ClusterFacts(List<Long> settings, List<String> labelLevels, boolean merges, boolean splits,
      int replicasAdvised,
      Map<Long, StoreLabels> places) {
    public static ClusterFacts of(ClusterView view) {
      Map<Long, StoreLabels> places = new HashMap<>();
      for (StoreEntry store : view.stores())
        if (store.record().keepsData()) places.put(store.id(), store.labels());
      boolean labelled = places.values().stream().anyMatch(labels -> !labels.values().isEmpty());
      return new ClusterFacts(SETTINGS.stream().map(view::get).toList(), view.config().labelLevels(),
          view.config().runs(SchedulerName.MERGE), view.config().runs(SchedulerName.SPLIT), view.replicasAdvised(),
          labelled ? places : Map.of());
    }
  }

  private final ClusterView view;
  private final RegionObstacles inspection;

  public RegionNeeds(ClusterView view) {
    this.view = view;
    inspection = new RegionObstacles(view, new ObstacleTally());
  }

  /** The time from which placement has work with the region; {@code Long.MAX_VALUE}: it has none. */
  public long dueMillis(RegionEntry region) {
    boolean now = view.busy(region) || isEvicted(view.store(region.leader().store()), view)
        || SplitCheck.isWanted(region, view) || inspection.needsRepair(region);
    return now ? view.now() : MergeCheck.dueMillis(region, view);
  }

  private static boolean isEvicted(StoreEntry store, ClusterView view) {
    return store.draining() || RegionObstacles.isSlow(store, view);
  }
}
