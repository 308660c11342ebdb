package io.vertikv.placement.scheduler;

import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The replicas that are still to follow a replica of their slot to another store, so that the slot's regions keep stores in common. The
 * limits on operators let only a few move at a time. Each store gives away one slot at a time.
 */
final class SlotReplicaMoves {
  /** @param weight as {@link ClusterView#weight(RegionEntry)} was when the move was decided */
  record Follower(long region, long fromStore, long toStore, long weight) {}

  private final Map<Long, Deque<Follower>> bySource = new TreeMap<>();
  private final Map<Long, Long> weightByStore = new HashMap<>();

  void add(List<RegionEntry> regions, StoreEntry from, StoreEntry to, ClusterView view) {
    for (RegionEntry region : regions) {
      Follower follower = new Follower(region.id(), from.id(), to.id(), view.weight(region));
      bySource.computeIfAbsent(from.id(), _ -> new ArrayDeque<>()).add(follower);
      count(follower, 1);
    }
  }

  /** The next follower of each store that gives a slot away. */
  List<Follower> next() {
    return bySource.values().stream().map(Deque::getFirst).toList();
  }

  /** @param follower one of {@link #next} */
  void remove(Follower follower) {
    Deque<Follower> rest = bySource.get(follower.fromStore);
    rest.removeFirst();
    if (rest.isEmpty()) bySource.remove(follower.fromStore);
    count(follower, -1);
  }

  boolean isGiving(StoreEntry store) { return bySource.containsKey(store.id()); }

  /** What the followers will add to the store's weight; negative if they take more away. */
  long weight(StoreEntry store) {
    return weightByStore.getOrDefault(store.id(), 0L);
  }

  private void count(Follower follower, int sign) {
    weightByStore.merge(follower.toStore, sign * follower.weight, Long::sum);
    weightByStore.merge(follower.fromStore, -sign * follower.weight, Long::sum);
  }
}
