package io.vertikv.placement.host;

import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.Leadership;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * A region over its Raft group.
 *
 * <p>A peer whose log is behind by more than {@link #LAG_MAX} entries, that does not answer, or that is being sent a snapshot is
 * reported as pending. So is one that a hand-over has not brought up to date, for as long as it lacks what was committed a report ago.
 * Down are only those whose own stores have put them out of service: how long one may be silent is for placement to judge.
 */
public final class RaftRegion implements RegionReplica {
  static final long LAG_MAX = 512;
  /** A few entries may be large, and a peer that catches up at a limited rate should not be given the leadership. */
  private static final long BACKLOG_BYTES_MAX = 128 << 10;
  private static final String NOT_LEADER = "refused: this store does not lead the region";

  /**
   * @param owedIndex the commit index at the hand-over, or at the last report in which the peer lagged
   * @param lags      a further order has found the peer without that entry
   */
  private record Successor(long owedIndex, boolean lags) {}

  private final Supplier<Region> region;
  private final RaftGroup group;
  private final GroupMembers members;
  private final GroupMembers.HandOver handOver;
  private final LongPredicate progresses;
  private final Supplier<RegionSize> size;
  private final FlowMeter flow;
  private final RegionSplitter splitter;
  private final LongFunction<String> merger;
  /** By peer: the targets of hand-overs, until a report finds that they have caught up. */
  private final Map<Long, Successor> successors = new HashMap<>();

  /**
   * @param region as it is now, but for its membership, which is the group's
   * @param progresses whether a store answers probes and is not stalled
   * @param merger begins a merge into the left neighbour with this id, and returns null; or why not
   */
  public RaftRegion(Supplier<Region> region, RaftGroup group, GroupMembers members, GroupMembers.HandOver handOver,
      LongPredicate progresses, Supplier<RegionSize> size, FlowMeter flow, RegionSplitter splitter,
      LongFunction<String> merger) {
    this.region = region;
    this.group = group;
    this.members = members;
    this.handOver = handOver;
    this.progresses = progresses;
    this.size = size;
    this.flow = flow;
    this.splitter = splitter;
    this.merger = merger;
  }

  @Override
  public long id() { return group.id(); }

  @Override
  public RegionEpoch epoch() { return region.get().epoch(); }

  @Override
  public Optional<RegionReport> report() {
    Membership membership = group.membership();
    PeerAddresses addresses = group.addresses();
    if (!group.leads() || !votes(group.peer(), membership)) return Optional.empty();
    for (int i = 0; i < membership.peers().size(); i++) {
      if (addresses.storeOf(membership.peers().at(i)) == 0) return Optional.empty();
    }
    Region now = region.get();
    RegionDescriptor descriptor = RegionDescriptor.of(new Region(now.id(), now.range(), now.epoch(), membership),
        addresses);
    return Optional.of(new RegionReport(descriptor, new Leadership(group.peer(), group.term()), size.get(),
        RegionFlow.NONE, health()));
  }

  @Override
  public FlowMeter flow() { return flow; }

  private static boolean votes(long peer, Membership membership) {
    return membership.voters().contains(peer) || membership.outgoing().contains(peer);
  }

  private PeerHealth health() {
    RaftStatus status = group.status();
    Set<Long> broken = group.brokenPeers();
    List<Long> pending = new ArrayList<>();
    successors.entrySet().removeIf(each -> !lacks(status, each.getKey(), each.getValue().owedIndex));
    successors.replaceAll((_, last) -> last.lags ? new Successor(status.commitIndex(), true) : last);
    for (RaftStatus.PeerStatus peer : status.peers()) {
      Successor successor = successors.get(peer.peer());
      boolean follows = peer.active() && peer.state() == ProgressState.REPLICATING
          && status.commitIndex() - peer.matched() <= LAG_MAX && group.backlogBytes(peer) <= BACKLOG_BYTES_MAX
          && (successor == null || !successor.lags);
      if (!follows && !broken.contains(peer.peer())) pending.add(peer.peer());
    }
    return pending.isEmpty() && broken.isEmpty() ? PeerHealth.GOOD : new PeerHealth(List.copyOf(broken), pending);
  }

  @Override
  public String obey(Step step) {
    if (!group.leads()) return NOT_LEADER;
    return switch (step) {
      case Step.AddLearner add -> addLearner(add);
      case Step.Promote promote -> promote(promote);
      case Step.EnterJoint joint -> enterJoint(joint);
      case Step.LeaveJoint _ -> "the joint phase ends by itself";
      case Step.RemovePeer remove -> remove(remove);
      case Step.TransferLeader transfer -> transfer(transfer);
      case Step.Split split -> splitter.split(split, RegionPeers.of(group.membership(), group.addresses()));
      case Step.MergeInto merge -> merge(merge.target());
      case Step.AcceptMerge _ -> "the right region asks by itself";
    };
  }

  private String merge(long left) {
    String refusal = merger.apply(left);
    return refusal == null ? "the merge has begun" : "not now: " + refusal;
  }

  private String addLearner(Step.AddLearner add) {
    if (group.membership().contains(add.peer())) return "it takes part already";
    if (group.peers().hasLeft(add.peer()) || members.includes(add.store()))
      return "refused: the peer was removed once, or the store has another";
    return proposed(add.changes(), group.addresses().with(add.peer(), add.store()));
  }

  private String promote(Step.Promote promote) {
    if (group.membership().learners().contains(promote.peer())) return proposed(promote.changes(), group.addresses());
    return "it is no learner";
  }

  private String enterJoint(Step.EnterJoint joint) {
    Membership now = group.membership();
    if (now.isJoint()) return "in a joint phase already";
    boolean fits = now.learners().contains(joint.promoted()) && now.voters().contains(joint.removed());
    if (!fits) return "refused: the peers are others";
    if (joint.removed() == group.peer()) return "refused: it leads";
    return proposed(joint.changes(), group.addresses());
  }

  private String remove(Step.RemovePeer remove) {
    if (!group.membership().contains(remove.peer())) return "it takes no part any more";
    if (remove.peer() == group.peer()) return "refused: it leads";
    return switch (members.remove(group.addresses().storeOf(remove.peer()))) {
      case GroupMembers.Progress.Done(String now) -> now;
      case GroupMembers.Progress.Working(String doing) -> doing;
      case GroupMembers.Progress.Refused(String why) -> "refused: " + why;
      case GroupMembers.Progress.Elsewhere _ -> NOT_LEADER;
    };
  }

  private String transfer(Step.TransferLeader transfer) {
    if (transfer.peer() == group.peer()) return "it leads already";
    if (!group.membership().voters().contains(transfer.peer())) return "refused: it does not vote";
    // A store with a blocked home loop cannot tell placement so, and its replicas on other loops keep up but could not serve.
    if (!progresses.test(group.addresses().storeOf(transfer.peer()))) return "not now: its store is stalled or silent";
    // Each try stops the region's writes.
    Successor last = successors.get(transfer.peer());
    if (last != null && lacks(group.status(), transfer.peer(), last.owedIndex)) {
      successors.put(transfer.peer(), new Successor(last.owedIndex, true));
      return "not now: it has not caught up since the last order";
    }
    if (!handOver.to(transfer.peer())) return "not now";
    successors.put(transfer.peer(), new Successor(group.commitIndex(), false));
    return "leadership is handed over";
  }

  private static boolean lacks(RaftStatus status, long peer, long index) {
    return status.peers().stream().anyMatch(each -> each.peer() == peer && each.matched() < index);
  }

  private String proposed(List<PeerChange> changes, PeerAddresses after) {
    return switch (group.proposeMembership(changes, after)) {
      case ProposeOutcome.Proposed _ -> "proposed";
      case ProposeOutcome.NotLeader _ -> NOT_LEADER;
      case ProposeOutcome.Dropped dropped -> "not now: " + dropped.reason();
    };
  }
}
