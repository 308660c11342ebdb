package io.vertikv.placement.operator;

import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.List;

/**
 * What a region is being told to do, and how far it has come. Fed with the region's heartbeats; ends itself when the region is not
 * what it should be. Whoever reads one sees the present: it changes under {@link OperatorTable} alone.
 *
 * <p>Safety, whatever the schedulers thought when they proposed it: a step is only handed out while the peers left afterwards have a
 * healthy majority of voters, and a peer that leads is not removed. In the first case the operator waits (and times out), in
 * the second it ends.
 */
public final class Operator {
  private final long id;
  private final Proposal proposal;
  private final List<Step> steps;
  private final RegionEpoch seen;
  private final long createdMillis;
  private int index;
  private long stepMillis;
  /** The time that snapshots may have taken in the present step, and in the steps that are done. */
  private long transferMillis;
  private long earlierTransfersMillis;
  private long sentMillis = Long.MIN_VALUE;
  /** What the region was when its leader was told of a new peer; null: it has not been told. */
  private RegionEpoch offered;
  private RegionPeers before;
  private OperatorStatus status = OperatorStatus.RUNNING;
  private long endedMillis;
  /** As counted in {@code InFlight}, to be taken out as it was put in. */
  List<Influence> counted = List.of();
  Weight weight;
  /** The operator of the other region of a merge, or null. The two end together. */
  Operator partner;

  Operator(long id, Proposal proposal, List<Step> steps, RegionEntry region, long now) {
    this.id = id;
    this.proposal = proposal;
    this.steps = List.copyOf(steps);
    this.seen = region.epoch();
    this.before = region.peers();
    this.createdMillis = now;
    this.stepMillis = now;
  }

  public long id() { return id; }

  public long region() { return proposal.region(); }

  public OperatorKind kind() { return proposal.kind(); }

  public OperatorGoal wish() { return proposal.wish(); }

  public String reason() { return proposal.reason(); }

  public List<Step> steps() { return steps; }

  /** Steps that are done. */
  public int done() {
    return index;
  }

  public long createdMillis() { return createdMillis; }

  /** 0 while it runs. */
  public long endedMillis() {
    return endedMillis;
  }

  public OperatorStatus status() { return status; }

  boolean runs() { return status == OperatorStatus.RUNNING; }

  void end(OperatorStatus how, long now) {
    status = how;
    endedMillis = now;
  }

  /** A heartbeat of its region. */
  void look(RegionEntry region, long now) {
    if (region.epoch().version() != seen.version()) {
      end(rangeChangeWasTheWish() ? OperatorStatus.SUCCEEDED : OperatorStatus.REGION_CHANGED, now);
      return;
    }
    while (index < steps.size()) {
      switch (steps.get(index).look(region, before)) {
        case WAITING -> {
          if (removesTheLeader(region)) end(OperatorStatus.UNSAFE, now);
          else if (cameAndWent(region)) end(OperatorStatus.REGION_CHANGED, now);
          return;
        }
        case BROKEN -> {
          end(OperatorStatus.REGION_CHANGED, now);
          return;
        }
        case DONE -> advance(now);
      }
    }
    end(OperatorStatus.SUCCEEDED, now);
  }

  /** That this other region lies upon its range now is what it was for. */
  boolean endsIn(long other) {
    return switch (steps.get(index)) {
      case Step.MergeInto merge -> merge.target() == other;
      case Step.Split split -> split.parts().stream().anyMatch(part -> part.region() == other);
      case Step.AcceptMerge _, Step.ChangePeers _, Step.TransferLeader _ -> false;
    };
  }

  private void advance(long now) {
    before = steps.get(index).after(before);
    index++;
    earlierTransfersMillis += transferMillis;
    transferMillis = 0;
    stepMillis = now;
    sentMillis = Long.MIN_VALUE;
    offered = null;
    if (partner != null) partner.stepMillis = now;
  }

  /** The other region of a merge has not reached this one's stores. */
  private boolean waitsForPartner() {
    return partner != null && partner.index < partner.steps.size() - 1;
  }

  private boolean rangeChangeWasTheWish() {
    return steps.get(index) instanceof Step.Split;
  }

  private boolean removesTheLeader(RegionEntry region) {
    return region.peers().equals(before) && steps.get(index).removes(region.leader().id());
  }

  /**
   * The peers are as before the new one was offered, yet have changed: it may have been there, and somebody has removed it. A peer that
   * was removed never comes back, so it must not be offered again.
   */
  private boolean cameAndWent(RegionEntry region) {
    return addsNow() != 0 && offered != null && !offered.equals(region.epoch()) && region.peers().equals(before);
  }

  /** Another voter may be able to take over at once. */
  boolean evictsToUnfitPeer(RegionEntry region) {
    return kind() == OperatorKind.EVICT && steps.get(index) instanceof Step.TransferLeader transfer
        && !region.health().good(transfer.peer());
  }

  /** The step to send now, or null: the region has to get better first. */
  Step toSend(RegionEntry region) {
    Step step = steps.get(index);
    return switch (step) {
      case Step.TransferLeader transfer -> region.health().good(transfer.peer()) ? step : null;
      case Step.ChangePeers change -> leavesAQuorum(change, region) ? step : null;
      case Step.AcceptMerge nothingToDo -> null;
      case Step.Split split -> splitsOneKey(region) ? null : step;
      case Step.MergeInto merge -> region.health().good() && !waitsForPartner() ? step : null;
    };
  }

  private boolean leavesAQuorum(Step.ChangePeers step, RegionEntry region) {
    if (step instanceof Step.AddLearner) return true;
    // Raft would let it happen, and be without a leader for an election.
    if (step instanceof Step.LeaveJoint && !region.leader().role().stays()) return false;
    List<Long> voters = step.votersAfter(before);
    int healthy = 0;
    for (long voter : voters) if (region.health().good(voter)) healthy++;
    return healthy > voters.size() / 2;
  }

  void sent(RegionEntry region, long now) {
    sentMillis = now;
    if (offered == null && addsNow() != 0) offered = region.epoch();
  }

  boolean isDueForSending(long resendMillis, long now) {
    return sentMillis == Long.MIN_VALUE || now - sentMillis >= resendMillis;
  }

  /** Whether the leader is to choose the keys of a split, in a region that has only one. */
  boolean splitsOneKey(RegionEntry region) {
    return steps.get(index) instanceof Step.Split split && split.keys().isEmpty() && region.holdsOneKey();
  }

  /** The new replica's snapshot may be under way. Stores do not tell whose they transfer, so the region's size bounds the time. */
  void transfers(long now) {
    transferMillis = Math.min(now - stepMillis, weight.bytes() / BackgroundShare.BYTES_PER_MILLI_MIN);
  }

  /** How long the operator has run, without the transfers of snapshots. */
  public long waitedMillis(long now) {
    return now - createdMillis - earlierTransfersMillis - transferMillis;
  }

  boolean overdue(PlacementConfig config, long now) {
    if (waitsForPartner()) return false;
    if (addsNow() == 0) return now - stepMillis > config.get(PlacementSetting.QUICK_STEP_MILLIS_MAX);
    return now - stepMillis - transferMillis > config.get(PlacementSetting.MOVE_STEP_MILLIS_MAX);
  }

  /** What is yet to change, seen from what the region is now: what has happened is in the sums of the stores already. */
  List<Influence> influences(RegionEntry region) {
    List<Influence> found = new ArrayList<>();
    long leaderStore = region.leader().store();
    for (int i = index; i < steps.size(); i++) {
      switch (steps.get(i)) {
        case Step.AddLearner add -> {
          boolean there = region.peers().positionOf(add.peer()) >= 0;
          found.add(new Influence(add.store(), 0, there ? 0 : 1, 1));
        }
        case Step.TransferLeader transfer -> {
          long to = storeOf(transfer.peer(), region);
          found.add(new Influence(leaderStore, -1, 0, 0));
          found.add(new Influence(to, 1, 0, 0));
          leaderStore = to;
        }
        case Step.EnterJoint joint -> goes(joint.removed(), region, found);
        case Step.RemovePeer remove -> goes(remove.peer(), region, found);
        case Step.LeaveJoint leave -> leaving(region, found, i == index);
        case Step.Promote _, Step.Split _, Step.MergeInto _, Step.AcceptMerge _ -> {}
      }
    }
    return found;
  }

  private static void goes(long peer, RegionEntry region, List<Influence> found) {
    int position = region.peers().positionOf(peer);
    if (position >= 0) found.add(new Influence(region.peers().at(position).store(), 0, -1, 0));
  }

  private static void leaving(RegionEntry region, List<Influence> found, boolean isNext) {
    for (RegionPeer peer : region.peers().list()) {
      if (isNext && peer.role() == PeerRole.OUTGOING) found.add(new Influence(peer.store(), 0, -1, 0));
    }
  }

  /** Where a peer lives or is going to. */
  private long storeOf(long peer, RegionEntry region) {
    int position = region.peers().positionOf(peer);
    if (position >= 0) return region.peers().at(position).store();
    for (Step step : steps) if (step instanceof Step.AddLearner add && add.peer() == peer) return add.store();
    throw new IllegalStateException("operator " + id + " knows no peer " + peer);
  }

  /** The store that the present step gives a replica, or 0. */
  long addsNow() {
    return steps.get(index) instanceof Step.AddLearner add ? add.store() : 0;
  }

  /** The stores that new replicas go to. */
  List<Long> addsTo() {
    List<Long> stores = new ArrayList<>();
    for (Step step : steps) if (step instanceof Step.AddLearner add) stores.add(add.store());
    return stores;
  }

  /** The stores that replicas leave. */
  List<Long> removesFrom(RegionEntry region) {
    return region.peers().list().stream().filter(peer -> steps.stream().anyMatch(step -> step.removes(peer.id())))
        .map(RegionPeer::store).toList();
  }

  @Override
  public String toString() {
    return "operator " + id + " region " + region() + " " + kind() + " (" + wish().text() + ") step " + index + "/"
        + steps.size() + " "
        + status + ": " + reason();
  }
}
