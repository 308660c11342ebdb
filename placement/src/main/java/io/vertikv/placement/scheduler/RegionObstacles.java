package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.Isolation;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.placement.topology.StoreState;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what keeps a region without an operator from being repaired, relieved of its leader, or split. A region that only waits for its turn
 * under a limit above 0 has no obstacle.
 */
final class RegionObstacles {
  /** A change that the region needs. @param hindrances empty: the stores allow it */
  private record Need(PlacementTask task, List<Hindrance> hindrances) {}

  private final ClusterView view;
  private final ObstacleTally tally;
  /** For the checks, whose reasons must not count in the schedulers' statistics. */
  private final SchedulerCounts reasons = new SchedulerCounts();
  private final Targets targets;
  private final ReplicaRepair repair = new ReplicaRepair();
  private final SplitCheck split = new SplitCheck();

  RegionObstacles(ClusterView view, ObstacleTally tally) {
    this.view = view;
    this.tally = tally;
    targets = new Targets(view, reasons, SchedulerName.REPLICA_REPAIR);
  }

  void visit(RegionEntry region) {
    if (!ReplicaRepair.sound(region, view)) visitReplicas(region);
    visitLeader(region);
    visitSize(region);
  }

  /** Whether repair has work with the region, possible or not. */
  boolean needsRepair(RegionEntry region) {
    return !ReplicaRepair.sound(region, view)
        && (firstNeed(region) != null || repair.check(region, view, reasons) != null);
  }

  private void visitReplicas(RegionEntry region) {
    Need need = firstNeed(region);
    if (need == null) return;
    List<Hindrance> found = Hindrance.switchedOff(view, SchedulerName.REPLICA_REPAIR,
        PlacementSetting.REPLICA_OPERATORS_MAX);
    Proposal proposal = repair.check(region, view, reasons);
    if (proposal == null) found.addAll(need.hindrances());
    else if (removesLeader(proposal.wish(), region)) found.addAll(againstHandOver(region, false));
    if (need.task() != PlacementTask.REMOVE_STORE) tally.add(need.task(), 0, region.id(), found);
    // Repair does one thing at a time, so a store's removal also waits for the region's other needs.
    for (RegionPeer peer : region.peers().list())
      if (isLeaving(peer)) tally.add(PlacementTask.REMOVE_STORE, peer.store(), region.id(), found);
  }

  /** In the order of {@link ReplicaRepair}; null: the region is as good as the stores on record allow. */
  private Need firstNeed(RegionEntry region) {
    if (region.peers().isJoint()) return new Need(PlacementTask.REPAIR, List.of());
    RegionFit fit = new RegionFit(view, region);
    List<RegionPeer> peers = region.peers().list();
    for (int p = 0; p < peers.size(); p++) {
      if (fit.demandOf(p) != null && fit.lost(peers.get(p)))
        return new Need(toReplace(peers.get(p)), againstNewReplica(region, fit.demandOf(p)));
    }
    List<RegionPeer> extra = fit.extra();
    if (fit.missing() != null)
      return new Need(extra.isEmpty() ? PlacementTask.ADD_REPLICAS : PlacementTask.FOLLOW_RULE,
          againstNewReplica(region, fit.missing()));
    if (!extra.isEmpty())
      return !fit.lost(extra.getFirst()) && view.spansRules(region)
          ? null
          : new Need(toReplace(extra.getFirst()), unhealthyPeers(region));
    for (int p = 0; p < peers.size(); p++) {
      if (fit.demandOf(p).role().votes() && peers.get(p).role() == PeerRole.LEARNER)
        return new Need(PlacementTask.ADD_REPLICAS, unhealthyPeers(region));
    }
    Need leader = leaderNeed(region);
    return leader != null ? leader : spreadNeed(region, fit);
  }

  private PlacementTask toReplace(RegionPeer peer) {
    return isLeaving(peer) ? PlacementTask.REMOVE_STORE : PlacementTask.REPAIR;
  }

  private boolean isLeaving(RegionPeer peer) { return view.state(view.store(peer.store())) == StoreState.REMOVING; }

  /** By the rule as it was set: the region's demands leave its leader out while all stores for that leader are lost. */
  private Need leaderNeed(RegionEntry region) {
    PlacementRule rule = ruleOf(region);
    Demand leader = rule == null ? null : rule.leader();
    if (leader == null || leader.allows(view.store(region.leader().store()).labels())) return null;
    List<Hindrance> found = new ArrayList<>();
    for (StoreEntry store : view.stores()) {
      if (!store.record().keepsData() || !leader.allows(store.labels())) continue;
      RegionPeer peer = region.peers().onStore(store.id());
      ObstacleCause cause = peer == null && !view.lostLongAgo(store) ? null : againstLeader(region, store);
      if (peer != null && cause == null && !view.wantsLeaders(store)) cause = ObstacleCause.LOW_SPACE;
      if (cause != null) found.add(Hindrance.at(cause, store.id()));
    }
    return new Need(PlacementTask.PLACE_LEADERS, found.isEmpty() ? List.of(labels(region)) : found);
  }

  /** Only a store on record counts as a better place, so a cluster with fewer zones than replicas needs nothing. */
  private Need spreadNeed(RegionEntry region, RegionFit fit) {
    List<StoreEntry> better = new ArrayList<>();
    for (int p = 0; p < region.peers().size(); p++) {
      long from = region.peers().at(p).store();
      List<String> levels = fit.demandOf(p).locationLabels();
      long present = targets.isolation(view.store(from), region, from, levels);
      if (present >= Isolation.most(region.peers().size() - 1, levels)) continue;
      for (StoreEntry store : candidates(region, fit.demandOf(p)))
        if (targets.isolation(store, region, from, levels) > present) better.add(store);
    }
    if (better.isEmpty()) return null;
    return new Need(PlacementTask.SPREAD_REPLICAS,
        region.health().good() ? againstAll(better, region) : unhealthyPeers(region));
  }

  private List<StoreEntry> candidates(RegionEntry region, Demand demand) {
    return view.stores().stream().filter(store -> isFree(store, region) && demand.allows(store.labels())).toList();
  }

  private static boolean isFree(StoreEntry store, RegionEntry region) {
    return store.record().keepsData() && region.peers().onStore(store.id()) == null;
  }

  private List<Hindrance> againstNewReplica(RegionEntry region, Demand demand) {
    List<StoreEntry> candidates = candidates(region, demand);
    if (!candidates.isEmpty()) return againstAll(candidates, region);
    if (!demand.constraints().isEmpty()) return List.of(labels(region));
    return List
        .of(Hindrance.of(view.holdsReplicas(region) ? ObstacleCause.REPLICAS_HELD : ObstacleCause.TOO_FEW_STORES));
  }

  /** Empty if one of these stores will take a replica when its turn comes. */
  private List<Hindrance> againstAll(List<StoreEntry> candidates, RegionEntry region) {
    List<Hindrance> found = new ArrayList<>();
    for (StoreEntry store : candidates) {
      ObstacleCause cause = view.againstReplica(store, region.bytes());
      if (cause == null)
        return view.get(PlacementSetting.STORE_ADDS_PER_MINUTE) == 0
            ? List.of(Hindrance.zero(PlacementSetting.STORE_ADDS_PER_MINUTE))
            : List.of();
      found.add(Hindrance.at(cause, store.id()));
    }
    return found;
  }

  private static boolean removesLeader(OperatorGoal wish, RegionEntry region) {
    return wish instanceof OperatorGoal.RemoveReplica(long store)
        ? store == region.leader().store()
        : wish instanceof OperatorGoal.FinishJoint && !region.leader().role().stays();
  }

  private void visitLeader(RegionEntry region) {
    StoreEntry store = view.store(region.leader().store());
    if (store.draining()) visitEviction(region, PlacementTask.DRAIN_STORE, SchedulerName.EVICT_LEADERS);
    if (isSlow(store, view)) visitEviction(region, PlacementTask.RELIEVE_SLOW_STORE, SchedulerName.EVICT_SLOW_STORE);
  }

  /** While the scheduler is paused, the view calls no store slow, so the score decides. */
  static boolean isSlow(StoreEntry store, ClusterView view) {
    return view.config().runs(SchedulerName.EVICT_SLOW_STORE)
        ? view.slow(store)
        : store.slowScore() >= view.get(PlacementSetting.SLOW_STORE_SCORE);
  }

  private void visitEviction(RegionEntry region, PlacementTask task, SchedulerName scheduler) {
    List<Hindrance> found = Hindrance.switchedOff(view, scheduler, PlacementSetting.LEADER_OPERATORS_MAX);
    found.addAll(againstHandOver(region, true));
    tally.add(task, region.leader().store(), region.id(), found);
  }

  /** Empty if another voter can lead. @param byRule only a voter counts that the region's rule lets lead */
  private List<Hindrance> againstHandOver(RegionEntry region, boolean byRule) {
    List<Hindrance> found = new ArrayList<>();
    for (RegionPeer peer : region.peers().list()) {
      if (peer.role() != PeerRole.VOTER || peer.id() == region.leader().id()) continue;
      StoreEntry store = view.store(peer.store());
      ObstacleCause cause = againstLeader(region, store);
      if (cause == null && (!byRule || view.mayLead(region, store))) return List.of();
      found.add(cause == null ? labels(region) : Hindrance.at(cause, store.id()));
    }
    return found.isEmpty() ? List.of(Hindrance.of(ObstacleCause.ONLY_VOTER)) : found;
  }

  /** Null if the region's replica on this store can lead. */
  private ObstacleCause againstLeader(RegionEntry region, StoreEntry store) {
    ObstacleCause cause = view.againstLeaders(store);
    if (cause != null) return cause;
    return region.health().good(region.peers().onStore(store.id()).id()) ? null : ObstacleCause.REPLICA_LAGS;
  }

  private void visitSize(RegionEntry region) {
    long unhealthyBefore = reasons.of(SchedulerName.SPLIT, Reason.REGION_UNHEALTHY);
    boolean proposed = split.check(region, view, reasons) != null;
    if (!proposed && reasons.of(SchedulerName.SPLIT, Reason.REGION_UNHEALTHY) == unhealthyBefore) return;
    List<Hindrance> found = Hindrance.switchedOff(view, SchedulerName.SPLIT, PlacementSetting.SPLIT_OPERATORS_MAX);
    found.addAll(unhealthyPeers(region));
    tally.add(PlacementTask.SPLIT, 0, region.id(), found);
  }

  private List<Hindrance> unhealthyPeers(RegionEntry region) {
    return region.peers().list().stream().filter(peer -> !region.health().good(peer.id()))
        .map(peer -> Hindrance.at(view.store(peer.store()).alive(view.config(), view.now())
            ? ObstacleCause.REPLICA_LAGS
            : ObstacleCause.STORE_DOWN, peer.store()))
        .toList();
  }

  /** Only for a region that has a rule. */
  private Hindrance labels(RegionEntry region) {
    return new Hindrance(ObstacleCause.LABELS, 0, ruleOf(region).id());
  }

  private PlacementRule ruleOf(RegionEntry region) {
    return view.record().rules().covering(region.region().start(), region.region().end());
  }
}
