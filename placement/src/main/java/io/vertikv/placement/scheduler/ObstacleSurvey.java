package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.placement.topology.StoreState;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.LongPredicate;

/**
 * Finds what placement wants to do and cannot. A survey visits the regions that need work, a bounded number in each tick, and
 * then the stores and the operators. It runs apart from the schedulers, because a paused scheduler looks at nothing. An obstacle
 * is reported once every survey has found it for its cause's patience, and until a survey does not find it.
 */
public final class ObstacleSurvey {
  private static final int REGIONS_PER_TICK = 1_000;
  /** From the end of one survey to the start of the next. */
  private static final long PAUSE_MILLIS = 4_000;

  private Map<ObstacleTally.TaskAndCause, Long> foundSinceMillis = Map.of();
  private List<Obstacle> obstacles = List.of();
  private long endedMillis;
  /** Null between two surveys. */
  private ObstacleTally tally;
  /** The start of the last region that this survey has visited; null: none. */
  private Bytes visited;

  public ObstacleSurvey(long now) { endedMillis = now; }

  /** The result of the last survey, the most urgent task first. */
  public List<Obstacle> obstacles() {
    return obstacles;
  }

  /**
   * @param needy the ids of the regions that need work, by their start keys
   * @param collecting the leader schedules nothing yet
   * @param votes whether a store has a voter of the placement group
   */
  public void tick(ClusterView view, NavigableMap<Bytes, Long> needy, boolean collecting, LongPredicate votes) {
    if (tally == null) {
      if (view.now() - endedMillis < PAUSE_MILLIS) return;
      tally = new ObstacleTally();
      visited = null;
    }
    if (!collecting) {
      if (visitRegions(view, needy)) return;
      new BalanceObstacles(view, tally).survey(view);
      for (StoreEntry store : view.stores()) visitStore(store, view, votes);
      new FailingOperators(view).addTo(tally);
    } else if (view.regions().gaps() > 0) {
      tally.add(PlacementTask.SCHEDULE, 0, 0, List.of(Hindrance.of(ObstacleCause.REGIONS_UNREPORTED)));
    }
    finish(view);
  }

  /** True if regions are left for the next tick. */
  private boolean visitRegions(ClusterView view, NavigableMap<Bytes, Long> needy) {
    RegionObstacles inspection = new RegionObstacles(view, tally);
    for (int i = 0; i < REGIONS_PER_TICK; i++) {
      Map.Entry<Bytes, Long> next = visited == null ? needy.firstEntry() : needy.higherEntry(visited);
      if (next == null) return false;
      visited = next.getKey();
      RegionEntry region = view.regions().get(next.getValue());
      if (!view.busy(region)) inspection.visit(region);
    }
    return true;
  }

  /** A store that is lost or leaving may wait for more than its regions. */
  private void visitStore(StoreEntry store, ClusterView view, LongPredicate votes) {
    boolean leaves = view.state(store) == StoreState.REMOVING;
    if (store.peers() > 0 || !leaves && view.state(store) != StoreState.DOWN) return;
    List<Hindrance> found = new ArrayList<>();
    if (votes.test(store.id())) {
      found.addAll(Hindrance.switchedOff(view, SchedulerName.REPLICA_REPAIR));
      if (found.isEmpty()) found.add(Hindrance.at(ObstacleCause.PLACEMENT_VOTE, store.id()));
    }
    if (leaves && view.regions().gaps() > 0) found.add(Hindrance.of(ObstacleCause.REGIONS_UNREPORTED));
    else if (leaves && store.alive(view.config(), view.now()) && store.report() != null && store.report().regions() > 0)
      found.add(Hindrance.at(ObstacleCause.STALE_REPLICAS, store.id()));
    tally.add(leaves ? PlacementTask.REMOVE_STORE : PlacementTask.REPAIR, store.id(), 0, found);
  }

  private void finish(ClusterView view) {
    Map<ObstacleTally.TaskAndCause, Long> since = new HashMap<>();
    List<Obstacle> lasting = new ArrayList<>();
    tally.sums().forEach((key, sum) -> {
      long sinceMillis = foundSinceMillis.getOrDefault(key, view.now());
      since.put(key, sinceMillis);
      if (view.now() - sinceMillis >= key.cause().patienceMillis())
        lasting.add(new ObstacleText(key.task(), key.cause(), sum, view).obstacle());
    });
    foundSinceMillis = since;
    obstacles = List.copyOf(lasting);
    endedMillis = view.now();
    tally = null;
  }
}
