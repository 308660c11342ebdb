package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.mutation.SabotagedPart;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.LongSupplier;

/** Stands between a joint commit and one of its regions: traces the steps, lets faults strike, and passes the part on as the mutation wants it. */
record WatchedJointRegion(JointRegion region, SimReplica replica) implements JointRegion {
  @Override
  public Vote prepare(RegionOperation check, LongSupplier bytes, boolean isReplicated) {
    // The mutations of a prewrite's checks also break those of a vote.
    return region.prepare(replica.store().mutation().operation(check, replica), bytes, isReplicated);
  }

  @Override
  public void commit(RegionOperation writes, long commitTs, JointAppend append) {
    replica.store().acts(SimFeature.SINGLE_NODE);
    region.commit(writes, commitTs, append);
  }

  @Override
  public void propose(RegionOperation writes, long commitTs, JointPart part) {
    SimStore store = replica.store();
    store.trace("proposes a part of a joint commit in region", replica.region(), commitTs);
    store.cluster().faultPoints().proposesPart(replica);
    SabotagedPart sabotaged = new SabotagedPart(part, store.mutation(), region, replica);
    replica.lastPart = sabotaged;
    region.propose(writes, commitTs, sabotaged);
    sabotaged.proposed();
  }

  @Override
  public void confirm(JointPart part) {
    if (replica.store().has(SimFeature.JOINT_COMMITS)) replica.store().acts(SimFeature.JOINT_COMMITS);
    region.confirm(asProposed(part));
  }

  @Override
  public void doubt(JointPart part) {
    replica.store().trace("gives up a joint commit in region", replica.region(), 0);
    region.doubt(asProposed(part));
  }

  private JointPart asProposed(JointPart part) {
    return replica.lastPart != null && replica.lastPart.wraps(part) ? replica.lastPart : part;
  }

  @Override
  public void hurryParts() { region.hurryParts(); }

  @Override
  public void abort() { region.abort(); }
}
