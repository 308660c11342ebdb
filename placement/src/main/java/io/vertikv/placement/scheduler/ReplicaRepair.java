package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.DemandRole;
import io.vertikv.placement.rule.Isolation;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.List;

/**
 * Brings a region's replicas to what is demanded. The first that applies:
 *
 * <ol>
 * <li>a joint phase that nobody ends is ended;
 * <li>a replica whose store is down or being removed, or that is broken, is replaced; a broken one that no other store may have goes,
 * and its store is given a new one;
 * <li>a missing one is added: a learner is promoted, a replica that stands where none should is replaced, or a new one is made;
 * <li>one too many is removed, a lost one first, but no voter before the learner votes that stands for it;
 * <li>the leader moves to where the rule wants it;
 * <li>a replica that could be farther from the others is replaced by one that is.
 * </ol>
 *
 * While no store can take a lost or missing replica, learners are still promoted, and the leader still moves.
 */
public final class ReplicaRepair implements RegionCheck {
  @Override
  public SchedulerName name() { return SchedulerName.REPLICA_REPAIR; }

  @Override
  public Proposal check(RegionEntry region, ClusterView view, SchedulerCounts tally) {
    if (view.busy(region)) return tally.none(name(), Reason.REGION_BUSY);
    if (region.peers().isJoint()) return propose(region, new OperatorGoal.FinishJoint(), "in a joint phase");
    if (sound(region, view)) return tally.none(name(), Reason.NOTHING_TO_DO);
    RegionFit fit = new RegionFit(view, region);
    Targets targets = new Targets(view, tally, name());
    for (int p = 0; p < region.peers().size(); p++) {
      RegionPeer peer = region.peers().at(p);
      if (fit.demandOf(p) == null || !fit.lost(peer)) continue;
      Proposal replacement = replaceLost(region, peer, fit.demandOf(p), view, targets);
      return replacement != null ? replacement : moveLeader(region, fit, view);
    }
    List<RegionPeer> extra = fit.extra();
    if (fit.missing() != null) {
      Proposal addition = fill(region, fit.missing(), extra, targets);
      return addition != null ? addition : moveLeader(region, fit, view);
    }
    // Until the split, a part of the region may be under a rule that wants the replica.
    if (!extra.isEmpty() && !fit.lost(extra.getFirst()) && view.spansRules(region))
      return tally.none(name(), Reason.NOTHING_TO_DO);
    if (!extra.isEmpty()) return removeExtra(region, extra.getFirst(), fit, tally);
    Proposal leader = moveLeader(region, fit, view);
    Proposal better = leader != null ? leader : isolate(region, fit, view, targets);
    return better != null ? better : tally.none(name(), Reason.NOTHING_TO_DO);
  }

  /** The quick way out for nearly all regions: right in number, all whole, as far apart as can be, and no rule to read. */
  static boolean sound(RegionEntry region, ClusterView view) {
    List<RegionPeer> peers = region.peers().list();
    Demand demand = view.hasRules() ? null : view.demands(region).getFirst();
    if (demand == null || peers.size() != demand.count() || !region.health().down().isEmpty()) return false;
    List<String> levels = demand.locationLabels();
    for (int i = 0; i < peers.size(); i++) {
      StoreEntry store = view.store(peers.get(i).store());
      boolean stays = store.record() != null && store.record().life().stays();
      if (!stays || peers.get(i).role() != PeerRole.VOTER || view.lostLongAgo(store)) return false;
      for (int j = 0; j < i && view.standardPlacesDiffer(); j++) {
        StoreEntry other = view.store(peers.get(j).store());
        if (Isolation.between(store.place(levels), other.place(levels)) != Isolation.most(1, levels)) return false;
      }
    }
    return true;
  }

  private static Proposal propose(RegionEntry region, OperatorGoal wish, String reason) {
    return new Proposal(region.id(), OperatorKind.REPLICA, wish, reason);
  }

  private Proposal replaceLost(RegionEntry region, RegionPeer lost, Demand demand, ClusterView view, Targets targets) {
    StoreEntry to = targets.best(region, lost.store(), demand, -1);
    StoreEntry from = view.store(lost.store());
    if (to == null)
      return isAtHomeOnly(region, lost, demand, view)
          ? propose(region, new OperatorGoal.RemoveReplica(lost.store()),
              "the replica on store " + lost.store() + " is broken, and no other store may have one")
          : null;
    String why = view.state(from).takesMore() ? "its replica is broken" : view.state(from).name();
    return propose(region, new OperatorGoal.ReplaceReplica(lost.store(), to.id(), false),
        "store " + lost.store() + " " + why);
  }

  /** A dead voter less costs nothing: the others need no smaller part of themselves for a majority than before. */
  private static boolean isAtHomeOnly(RegionEntry region, RegionPeer broken, Demand demand, ClusterView view) {
    StoreEntry home = view.store(broken.store());
    if (!view.state(home).takesMore()) return false;
    for (StoreEntry store : view.stores()) {
      boolean free = region.peers().onStore(store.id()) == null && demand.allows(store.labels());
      if (free && view.refusesReplica(store, region.bytes()) != Reason.NO_TARGET) return false;
    }
    return true;
  }

  private Proposal fill(RegionEntry region, Demand demand, List<RegionPeer> extra, Targets targets) {
    boolean votes = demand.role().votes();
    RegionPeer misplaced = null;
    for (RegionPeer peer : extra) if ((peer.role() != PeerRole.LEARNER) == votes) misplaced = peer;
    StoreEntry to = targets.best(region, misplaced == null ? 0 : misplaced.store(), demand, -1);
    if (to == null) return null;
    if (misplaced != null) {
      return propose(region, new OperatorGoal.ReplaceReplica(misplaced.store(), to.id(), false),
          "the placement rule does not allow a replica on store " + misplaced.store());
    }
    return propose(region, new OperatorGoal.AddReplica(to.id(), votes),
        "a " + (votes ? "voter" : "learner") + " is missing");
  }

  private Proposal removeExtra(RegionEntry region, RegionPeer peer, RegionFit fit, SchedulerCounts tally) {
    RegionPeer next = peer.role() == PeerRole.LEARNER ? null : nextVoter(region, fit);
    if (next != null)
      return region.health().good(next.id()) ? promote(region, next) : tally.none(name(), Reason.REGION_UNHEALTHY);
    // A learner that a voter is still waited for in: it has not been assigned, or it would not be extra.
    if (!fit.lost(peer) && !region.health().down().isEmpty()) return tally.none(name(), Reason.REGION_UNHEALTHY);
    return propose(region, new OperatorGoal.RemoveReplica(peer.store()),
        "one replica too many, the one on store " + peer.store());
  }

  /**
   * A learner that stands for a voter; null: none does. It has to vote before the voter goes that it takes the place of: that one's
   * store may come back, and until then one more that dies could take the majority with it.
   */
  private static RegionPeer nextVoter(RegionEntry region, RegionFit fit) {
    for (int p = 0; p < region.peers().size(); p++) {
      boolean stands = fit.demandOf(p) != null && fit.demandOf(p).role().votes();
      if (stands && region.peers().at(p).role() == PeerRole.LEARNER) return region.peers().at(p);
    }
    return null;
  }

  private static Proposal promote(RegionEntry region, RegionPeer learner) {
    return propose(region, new OperatorGoal.PromoteReplica(learner.store()),
        "a voter is missing, and a learner can be promoted");
  }

  /** Learners that stand for voters vote, and the leader is where it may be. */
  private Proposal moveLeader(RegionEntry region, RegionFit fit, ClusterView view) {
    int leader = region.peers().positionOf(region.leader().id());
    boolean wrong = fit.demandOf(leader) != null && !fit.demandOf(leader).role().mayLead();
    for (int p = 0; p < region.peers().size(); p++) {
      RegionPeer peer = region.peers().at(p);
      if (fit.demandOf(p) == null || fit.lost(peer)) continue;
      DemandRole role = fit.demandOf(p).role();
      if (role.votes() && peer.role() == PeerRole.LEARNER && region.health().good(peer.id())) {
        return promote(region, peer);
      }
      boolean better = role == DemandRole.LEADER || wrong && role.mayLead();
      boolean can = p != leader && region.health().good(peer.id()) && view.wantsLeaders(view.store(peer.store()));
      if (better && can) {
        return propose(region, new OperatorGoal.MoveLeader(peer.store()),
            "the placement rule requires the leader on store " + peer.store());
      }
    }
    return null;
  }

  private Proposal isolate(RegionEntry region, RegionFit fit, ClusterView view, Targets targets) {
    if (!region.health().good()) return null;
    for (int p = 0; p < region.peers().size(); p++) {
      RegionPeer peer = region.peers().at(p);
      Demand demand = fit.demandOf(p);
      long now = targets.isolation(view.store(peer.store()), region, peer.store(), demand.locationLabels());
      if (now >= Isolation.most(region.peers().size() - 1, demand.locationLabels())) continue;
      StoreEntry to = targets.best(region, peer.store(), demand, now);
      if (to != null) {
        return propose(region, new OperatorGoal.ReplaceReplica(peer.store(), to.id(), false),
            "store " + to.id() + " is farther from the other replicas than store " + peer.store());
      }
    }
    return null;
  }
}
