package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.store.version.Feature;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers when each store was at a limit of {@link LeaderLoad}. So the leaders of one slot spread and gather by the same limits and waits
 * as those of a whole cluster.
 */
final class OverloadedStores {
  /** By store: when its present overload began. */
  private final Map<Long, Long> sinceMillis = new HashMap<>();
  /** By store: when it was last overloaded, for {@code gather-after-millis}. */
  private final Map<Long, Long> lastMillis = new HashMap<>();

  /** In each round of the schedulers. */
  void advance(ClusterView view) {
    for (StoreEntry store : view.stores()) {
      if (LeaderLoad.limitOf(store, sinceMillis.containsKey(store.id()), view).isEmpty()) {
        sinceMillis.remove(store.id());
      } else {
        sinceMillis.putIfAbsent(store.id(), view.now());
        lastMillis.put(store.id(), view.now());
      }
    }
    lastMillis.values().removeIf(last -> view.now() - last >= view.get(PlacementSetting.GATHER_AFTER_MILLIS));
    sinceMillis.keySet().retainAll(lastMillis.keySet());
  }

  /** Whether the store has been overloaded for {@code spread-after-millis}. Also true while stores report no usage. */
  boolean needsRelief(StoreEntry store, ClusterView view) {
    Long since = sinceMillis.get(store.id());
    return !reportsUsage(view) || since != null && view.now() - since >= view.get(PlacementSetting.SPREAD_AFTER_MILLIS);
  }

  /** Whether one store could easily do the work of all these stores, none of which was overloaded lately. */
  boolean fitOneStore(List<StoreEntry> stores, ClusterView view) {
    return reportsUsage(view)
        && stores.stream().allMatch(store -> store.report() != null && !lastMillis.containsKey(store.id()))
        && LeaderLoad.fitsThreads(stores) && LeaderLoad.fitsCache(stores, view);
  }

  private static boolean reportsUsage(ClusterView view) {
    return view.record().versions().cluster() >= Feature.GATHERED_LEADERS.since();
  }
}
