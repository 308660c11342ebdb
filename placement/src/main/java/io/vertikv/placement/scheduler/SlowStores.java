package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.topology.StoreEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Moves the leaders off slow stores: a follower that lags does little harm, but a slow leader delays all commands of its regions. If most stores are
 * slow, the cluster is overloaded, and no further store is relieved. A store gets leaders again when its score is far below the one that made it slow,
 * and then gradually, because its load may be what made it slow.
 */
public final class SlowStores implements Scheduler {
  static final long RETURN_MILLIS = 60_000;

  private final EvictLeaders evict = EvictLeaders.ofSlow(store -> isSlow(store.id()));
  private final Set<Long> slow = new HashSet<>();
  /** By store: when it recovered, for {@link #RETURN_MILLIS}. */
  private final Map<Long, Long> returning = new HashMap<>();

  @Override
  public SchedulerName name() { return SchedulerName.EVICT_SLOW_STORE; }

  public boolean isSlow(long store) { return slow.contains(store); }

  /** The part of its even share of leaders that balancing may give the store: 0 only for a slow one, and 1 as a rule. */
  public double leaderShare(long store, long now) {
    if (isSlow(store)) return 0;
    Long since = returning.get(store);
    return since == null ? 1 : Math.min(1, (now - since + 1.0) / RETURN_MILLIS);
  }

  /** The scheduler is paused, so no store counts as slow. */
  public void forget() {
    slow.clear();
    returning.clear();
  }

  @Override
  public Proposal propose(ClusterView view, SchedulerCounts tally) {
    List<StoreEntry> serving = view.stores().stream()
        .filter(store -> view.state(store).takesMore() || view.leadsWhileRemoved(store)).toList();
    Set<Long> found = new HashSet<>();
    for (StoreEntry store : serving) {
      if (exceedsThreshold(store, view)) found.add(store.id());
      else if (isSlow(store.id())) returning.put(store.id(), view.now());
    }
    returning.values().removeIf(since -> view.now() - since >= RETURN_MILLIS);
    slow.retainAll(found);
    if (2 * found.size() <= serving.size()) slow.addAll(found);
    else if (slow.size() < found.size()) tally.count(name(), Reason.ANOTHER_SLOW_STORE);
    return evict.propose(view, tally);
  }

  private boolean exceedsThreshold(StoreEntry store, ClusterView view) {
    return isSlow(store.id())
        ? store.slowScore() > view.get(PlacementSetting.SLOW_STORE_RECOVERED_SCORE)
        : store.slowScore() >= view.get(PlacementSetting.SLOW_STORE_SCORE);
  }
}
