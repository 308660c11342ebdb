package io.vertikv.placement.operator;

import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.topology.RegionEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Makes steps of wishes. The order is always the same: first the new replica, as a learner that harms no quorum and catches up;
 * then the leader out of the way; then voters exchanged in one joint change, so that there is at no time one more or one
 * less of them.
 */
final class OperatorBuilder {
  private static final BuildOutcome UNSAFE = new BuildOutcome.NotBuilt(Reason.UNSAFE);
  private final IdPool ids;
  private final LongToDoubleFunction leaderCost;

  /** @param leaderCost of a store, when one of several has to lead: the least is taken; infinite: it must not */
  OperatorBuilder(IdPool ids, LongToDoubleFunction leaderCost) {
    this.ids = ids;
    this.leaderCost = leaderCost;
  }

  /** @param target the neighbour, if the wish is a merge */
  BuildOutcome build(OperatorGoal wish, RegionEntry region, RegionEntry target) {
    if (!ids.has(idsFor(wish, region))) return new BuildOutcome.NotBuilt(Reason.NO_IDS);
    if (region.peers().isJoint() != wish instanceof OperatorGoal.FinishJoint) {
      return new BuildOutcome.NotBuilt(Reason.REGION_UNHEALTHY);
    }
    return switch (wish) {
      case OperatorGoal.AddReplica add -> add(add, region);
      case OperatorGoal.ReplaceReplica replace -> replace(replace, region);
      case OperatorGoal.RemoveReplica remove -> remove(remove, region);
      case OperatorGoal.PromoteReplica promote -> promote(promote, region);
      case OperatorGoal.MoveLeader move -> moveLeader(move, region);
      case OperatorGoal.FinishJoint _ -> finishJoint(region);
      case OperatorGoal.SplitRegion split ->
        built(new Step.Split(split.by(), split.keys(), parts(split.pieces() - 1, region)));
      case OperatorGoal.MergeInto _ -> merge(region, target);
    };
  }

  private static int idsFor(OperatorGoal wish, RegionEntry region) {
    return switch (wish) {
      case OperatorGoal.AddReplica _, OperatorGoal.ReplaceReplica _ -> 1;
      case OperatorGoal.SplitRegion split -> (split.pieces() - 1) * (1 + region.peers().size());
      case OperatorGoal.RemoveReplica _, OperatorGoal.PromoteReplica _, OperatorGoal.MoveLeader _,
          OperatorGoal.FinishJoint _, OperatorGoal.MergeInto _ ->
        0;
    };
  }

  private static BuildOutcome built(Step... steps) { return new BuildOutcome.Built(List.of(steps), List.of()); }

  /** The leader's replica moves last, and its successor is the new replica, which stays. */
  private BuildOutcome merge(RegionEntry region, RegionEntry target) {
    boolean isLeft = region.region().end().length() > 0 && region.region().end().equals(target.region().start());
    boolean isRight = target.region().end().length() > 0 && target.region().end().equals(region.region().start());
    if (!isLeft && !isRight) return new BuildOutcome.NotBuilt(Reason.NOT_MERGEABLE);
    if (!isWhole(region) || !isWhole(target) || region.peers().size() != target.peers().size())
      return new BuildOutcome.NotBuilt(Reason.REGION_UNHEALTHY);
    List<Long> from = storesOnlyOf(region, target);
    List<Long> to = storesOnlyOf(target, region);
    if (!ids.has(to.size())) return new BuildOutcome.NotBuilt(Reason.NO_IDS);
    if (from.remove(Long.valueOf(region.leader().store()))) from.add(region.leader().store());
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < from.size(); i++)
      steps.addAll(replacement(new OperatorGoal.ReplaceReplica(from.get(i), to.get(i), true), region));
    steps.add(isRight ? new Step.MergeInto(target.id()) : new Step.AcceptMerge(target.id()));
    return new BuildOutcome.Built(steps,
        List.of(isRight ? new Step.AcceptMerge(region.id()) : new Step.MergeInto(region.id())));
  }

  private static boolean isWhole(RegionEntry region) {
    return region.health().good() && region.peers().list().stream().allMatch(peer -> peer.role() == PeerRole.VOTER);
  }

  private static List<Long> storesOnlyOf(RegionEntry region, RegionEntry other) {
    return region.peers().list().stream().map(RegionPeer::store).filter(store -> other.peers().onStore(store) == null)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private BuildOutcome add(OperatorGoal.AddReplica wish, RegionEntry region) {
    if (region.peers().onStore(wish.store()) != null) return UNSAFE;
    long peer = ids.take();
    Step added = new Step.AddLearner(peer, wish.store());
    return wish.voter() ? built(added, new Step.Promote(peer)) : built(added);
  }

  private BuildOutcome promote(OperatorGoal.PromoteReplica wish, RegionEntry region) {
    RegionPeer peer = region.peers().onStore(wish.store());
    return peer == null || peer.role() != PeerRole.LEARNER ? UNSAFE : built(new Step.Promote(peer.id()));
  }

  private BuildOutcome moveLeader(OperatorGoal.MoveLeader wish, RegionEntry region) {
    RegionPeer peer = region.peers().onStore(wish.toStore());
    boolean can = peer != null && peer.role() == PeerRole.VOTER && region.health().good(peer.id());
    return can && peer.id() != region.leader().id() ? built(new Step.TransferLeader(peer.id())) : UNSAFE;
  }

  private BuildOutcome finishJoint(RegionEntry region) {
    if (region.leader().role().stays()) return built(new Step.LeaveJoint());
    RegionPeer next = successor(region);
    return next == null ? UNSAFE : built(new Step.TransferLeader(next.id()), new Step.LeaveJoint());
  }

  private BuildOutcome remove(OperatorGoal.RemoveReplica wish, RegionEntry region) {
    RegionPeer old = region.peers().onStore(wish.store());
    if (old == null || old.role() == PeerRole.VOTER && region.peers().voters() == 1) return UNSAFE;
    if (old.id() != region.leader().id()) return built(new Step.RemovePeer(old.id()));
    RegionPeer next = successor(region);
    return next == null ? UNSAFE : built(new Step.TransferLeader(next.id()), new Step.RemovePeer(old.id()));
  }

  private BuildOutcome replace(OperatorGoal.ReplaceReplica wish, RegionEntry region) {
    RegionPeer old = region.peers().onStore(wish.fromStore());
    if (old == null || region.peers().onStore(wish.toStore()) != null) return UNSAFE;
    return new BuildOutcome.Built(replacement(wish, region), List.of());
  }

  private List<Step> replacement(OperatorGoal.ReplaceReplica wish, RegionEntry region) {
    RegionPeer old = region.peers().onStore(wish.fromStore());
    boolean leads = old.id() == region.leader().id();
    RegionPeer next = leads && !wish.leaderFollows() ? successor(region) : null;
    long peer = ids.take();
    List<Step> steps = new ArrayList<>();
    steps.add(new Step.AddLearner(peer, wish.toStore()));
    if (old.role() == PeerRole.LEARNER) steps.add(new Step.RemovePeer(old.id()));
    else if (leads && next == null) {
      // Nobody else is to lead, or can: the new one votes before the old one goes. One voter more, for a moment.
      steps.add(new Step.Promote(peer));
      steps.add(new Step.TransferLeader(peer));
      steps.add(new Step.RemovePeer(old.id()));
    } else {
      if (leads) steps.add(new Step.TransferLeader(next.id()));
      steps.add(new Step.EnterJoint(peer, old.id()));
      steps.add(new Step.LeaveJoint());
    }
    return steps;
  }

  /** Who leads instead of the leader: a healthy voter where a leader costs least; or null. */
  private RegionPeer successor(RegionEntry region) {
    RegionPeer best = null;
    double least = Double.POSITIVE_INFINITY;
    for (RegionPeer peer : region.peers().list()) {
      double cost = costAsSuccessor(peer, region);
      if (cost < least) {
        best = peer;
        least = cost;
      }
    }
    return best;
  }

  /** Infinite: the peer cannot take over from the leader. */
  double costAsSuccessor(RegionPeer peer, RegionEntry region) {
    boolean can = peer.role() == PeerRole.VOTER && peer.id() != region.leader().id() && region.health().good(peer.id());
    return can ? leaderCost.applyAsDouble(peer.store()) : Double.POSITIVE_INFINITY;
  }

  private List<Step.Part> parts(int count, RegionEntry region) {
    List<Step.Part> parts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long id = ids.take();
      List<Long> peers = new ArrayList<>();
      for (int p = 0; p < region.peers().size(); p++) peers.add(ids.take());
      parts.add(new Step.Part(id, peers));
    }
    return parts;
  }
}
