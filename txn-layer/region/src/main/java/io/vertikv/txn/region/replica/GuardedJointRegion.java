package io.vertikv.txn.region.replica;

import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.LongSupplier;

/** What breaks in a joint commit breaks the replica. On a single node that is the only copy of its region, so the process ends, and no other region stays stuck. */
record GuardedJointRegion(JointRegion region, ReplicaGuard guard) implements JointRegion {
  @Override
  public Vote prepare(RegionOperation check, LongSupplier bytes, boolean isReplicated) {
    try {
      return guard.isBroken() ? null : region.prepare(check, bytes, isReplicated);
    } catch (RuntimeException evidence) {
      guard.broke(evidence);
      return null;
    }
  }

  @Override
  public void commit(RegionOperation writes, long commitTs, JointAppend append) {
    guard.run(() -> region.commit(writes, commitTs, append));
  }

  @Override
  public void propose(RegionOperation writes, long commitTs, JointPart part) {
    guard.run(() -> region.propose(writes, commitTs, part));
  }

  @Override
  public void confirm(JointPart part) { guard.run(() -> region.confirm(part)); }

  @Override
  public void doubt(JointPart part) { guard.run(() -> region.doubt(part)); }

  @Override
  public void hurryParts() { guard.run(region::hurryParts); }

  @Override
  public void abort() { guard.run(region::abort); }
}
