package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.topology.RegionBag;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds, in one survey, what keeps stores from getting their share of replicas or leaders. Rules and zones may intend uneven shares, so an
 * obstacle counts only if the survey meets a region that could otherwise move.
 */
final class BalanceObstacles {
  /** A store with less of the mean lacks replicas. */
  private static final double SHARE_MIN = 0.9;
  /** Each region is tried for so many stores at most, the emptiest. */
  private static final int STORES_MAX = 8;
  private static final int REGIONS_PER_STORE = 32;

  private final ObstacleTally tally;
  /** Apart from the schedulers' statistics. */
  private final SchedulerCounts reasons = new SchedulerCounts();
  private final List<Hindrance> regionSwitches;
  private final List<Hindrance> leaderSwitches;
  private final long leaderGapMin;
  /** The stores that lack replicas and may be kept from getting any, until a region is found for them. */
  private final List<Long> lacking = new ArrayList<>();

  BalanceObstacles(ClusterView view, ObstacleTally tally) {
    this.tally = tally;
    regionSwitches = Hindrance.switchedOff(view, SchedulerName.BALANCE_REGIONS, PlacementSetting.REGION_OPERATORS_MAX,
        PlacementSetting.STORE_ADDS_PER_MINUTE, PlacementSetting.STORE_REMOVES_PER_MINUTE);
    leaderSwitches = view.layout().plan().isGathered()
        ? List.of()
        : Hindrance.switchedOff(view, SchedulerName.BALANCE_LEADERS, PlacementSetting.LEADER_OPERATORS_MAX);
    List<StoreEntry> live = view.stores().stream()
        .filter(store -> view.state(store).takesMore() && store.report() != null).toList();
    leaderGapMin = BalanceLeaders.gapMin(view.regions().size() / Math.max(1, live.size()), view);
    double mean = live.stream().mapToLong(view::weight).average().orElse(0);
    live.stream().filter(store -> view.weight(store) < SHARE_MIN * mean)
        .filter(store -> !regionSwitches.isEmpty() || view.againstReplica(store, 0) != null
            || view.isBelowReserve(store, 0))
        .sorted(Comparator.comparingLong(view::weight)).limit(STORES_MAX).forEach(store -> lacking.add(store.id()));
  }

  /** Tries some regions of each store, as balancing does, and none while no store is kept from its share. */
  void survey(ClusterView view) {
    boolean leadersWait = !leaderSwitches.isEmpty() && areLeadersUneven(view);
    for (StoreEntry store : view.stores()) {
      RegionBag led = store.leaders();
      // Each survey visits the same regions, because an obstacle is reported only while every survey finds it.
      int stride = Math.ceilDiv(led.size(), REGIONS_PER_STORE);
      for (int i = 0; i < led.size() && (leadersWait || !lacking.isEmpty()); i += stride)
        if (!view.busy(led.at(i))) visit(led.at(i), view);
    }
  }

  private boolean areLeadersUneven(ClusterView view) {
    long most = view.stores().stream().mapToLong(view::leaders).max().orElse(0);
    return view.stores().stream()
        .anyMatch(store -> view.wantsLeaders(store) && most - view.leaders(store) >= leaderGapMin);
  }

  private void visit(RegionEntry region, ClusterView view) {
    lacking.removeIf(store -> view.store(store) == null || isKeptFrom(view.store(store), region, view));
    if (!leaderSwitches.isEmpty() && hasBetterLeader(region, view))
      tally.add(PlacementTask.BALANCE_LEADERS, 0, 0, leaderSwitches);
  }

  /** True if a replica of the region should move to the store and cannot, which is then in the tally. */
  private boolean isKeptFrom(StoreEntry to, RegionEntry region, ClusterView view) {
    if (region.peers().onStore(to.id()) != null) return false;
    for (int p = 0; p < region.peers().size(); p++) {
      StoreEntry from = view.store(region.peers().at(p).store());
      if (view.weight(from) - view.weight(to) < 2 * view.weight(region) || !mayMove(region, from, to, view)) continue;
      List<Hindrance> found = new ArrayList<>(regionSwitches);
      ObstacleCause cause = view.againstReplica(to, region.bytes());
      // Below the reserve, free space decides the score. So balancing avoids even a store that may take replicas.
      if (cause == null && view.isBelowReserve(to, 0)
          && view.regionScore(to, view.weight(region)) >= view.regionScore(from, 0))
        cause = ObstacleCause.LOW_SPACE;
      if (cause != null) found.add(Hindrance.at(cause, to.id()));
      tally.add(PlacementTask.BALANCE_REGIONS, 0, 0, found);
      if (!found.isEmpty()) return true;
    }
    return false;
  }

  private boolean mayMove(RegionEntry region, StoreEntry from, StoreEntry to, ClusterView view) {
    Demand demand = BalanceRegions.demandOf(region, from, view);
    if (demand == null || view.lacksReplicas(region) || !demand.allows(to.labels())) return false;
    Targets targets = new Targets(view, reasons, SchedulerName.BALANCE_REGIONS);
    List<String> levels = demand.locationLabels();
    return targets.isolation(to, region, from.id(), levels) >= targets.isolation(from, region, from.id(), levels);
  }

  private boolean hasBetterLeader(RegionEntry region, ClusterView view) {
    long led = view.leaders(view.store(region.leader().store()));
    for (RegionPeer peer : region.peers().list()) {
      StoreEntry to = view.store(peer.store());
      if (peer.role() == PeerRole.VOTER && led - view.leaders(to) >= leaderGapMin && view.wantsLeaders(to)
          && view.mayLead(region, to))
        return true;
    }
    return false;
  }
}
