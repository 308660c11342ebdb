package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.group.RaftGroup;
import java.util.List;

/**
 * Makes a leader send a snapshot with a joint membership. A voter misses the entry that swaps it with a learner. The leader then hears only
 * that voter, so that it cannot leave the membership, and cuts its log.
 */
final class JointMembershipSnapshot {
  private static final long INTERVAL_NANOS = 300_000_000;
  private static final int VOTERS_MIN = 3;

  private final SimCluster cluster;
  private final StoreIsolation isolation;
  private long nextNanos;
  /** Null: no store is missing a joint membership. */
  private SimReplica leader;
  private long victim;

  JointMembershipSnapshot(SimCluster cluster, StoreIsolation isolation) {
    this.cluster = cluster;
    this.isolation = isolation;
  }

  void look() {
    if (leader != null) isolateLeader();
    else if (cluster.time().nowNanos() >= nextNanos) swapVoter();
  }

  /** The other voters must have a majority without the victim. */
  private void swapVoter() {
    for (SimReplica each : cluster.scope().touched()) {
      RaftGroup group = each.group();
      Membership now = group.membership();
      if (!Leaders.leads(cluster, each) || now.isJoint() || now.learners().isEmpty()
          || now.voters().size() < VOTERS_MIN)
        continue;
      long demoted = now.voters().at(now.voters().at(0) == group.peer() ? 1 : 0);
      List<PeerChange> swap = List.of(new PeerChange.Promote(now.learners().at(0)), new PeerChange.Demote(demoted));
      if (!(group.proposeMembership(swap, group.addresses()) instanceof ProposeOutcome.Proposed(long index, _)))
        continue;
      leader = each;
      victim = group.addresses().storeOf(demoted);
      cluster.trace().note(victim, "misses a joint membership of region", each.region(), 0);
      isolation.begin(victim, () -> !Leaders.leads(cluster, each) || group.appliedIndex() >= index);
      return;
    }
  }

  private void isolateLeader() {
    SimReplica sender = leader;
    leader = null;
    nextNanos = cluster.time().nowNanos() + INTERVAL_NANOS;
    if (leadsWithAppliedJoint(sender)) isolation.beginWith(sender.store().id(), victim, () -> cutLog(sender));
  }

  /** Returns true when no snapshot of this replica would have the joint membership. */
  private boolean cutLog(SimReplica sender) {
    if (!leadsWithAppliedJoint(sender)) return true;
    sender.store().flush();
    sender.store().compact(true);
    return false;
  }

  private boolean leadsWithAppliedJoint(SimReplica replica) {
    if (!Leaders.leads(cluster, replica)) return false;
    Membership applied = cluster.ledger().of(replica.region()).membershipAt(replica.group().appliedIndex());
    return applied != null && applied.isJoint();
  }
}
