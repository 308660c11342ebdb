package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.Probe;
import io.vertikv.raft.membership.Membership;

/** Notes the {@link Probe}s of a replica that is in the middle of one change when another begins. Reads no clock, so a probe moves no seed. */
final class ReplicaProbes {
  private final SimReplica replica;

  ReplicaProbes(SimReplica replica) { this.replica = replica; }

  void crashes() {
    noteIf(replica.group().restoring(), Probe.CRASH_WHILE_RESTORING);
    noteIf(isMerging(), Probe.CRASH_WHILE_MERGING);
    noteIf(members().isJoint(), Probe.CRASH_IN_JOINT_MEMBERSHIP);
    noteIf(replica.group().isTransferring(), Probe.CRASH_DURING_TRANSFER);
    noteIf(votes() && members().voters().size() == 1 && members().peers().size() > 1, Probe.CRASH_OF_ONLY_VOTER);
    noteIf(replica.group().leads() && !votes(), Probe.CRASH_OF_REMOVED_LEADER);
  }

  void isElected() {
    noteIf(isMerging(), Probe.ELECTION_WHILE_MERGING);
    noteIf(members().isJoint(), Probe.ELECTION_IN_JOINT_MEMBERSHIP);
    noteIf(!votes(), Probe.ELECTION_WITHOUT_VOTE);
  }

  void hasRestored(Membership ofSnapshot) {
    noteIf(isMerging(), Probe.SNAPSHOT_WHILE_MERGING);
    noteIf(ofSnapshot.isJoint(), Probe.SNAPSHOT_IN_JOINT_MEMBERSHIP);
  }

  private Membership members() { return replica.group().membership(); }

  private boolean votes() { return members().isVoter(replica.group().peer()); }

  private boolean isMerging() { return replica.executor().merges().isMerging(); }

  private void noteIf(boolean met, Probe probe) {
    if (met) replica.store().trace(probe.label(), replica.region(), 0);
  }
}
