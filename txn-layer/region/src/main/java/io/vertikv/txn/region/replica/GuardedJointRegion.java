package io.vertikv.txn.region.replica;

import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.LongSupplier;

/** What breaks in a joint commit breaks the replica. That is the only copy of its region, so the process ends, and no other region stays stuck. */
record GuardedJointRegion(JointRegion region, ReplicaGuard guard) implements JointRegion {
  @Override
  public Vote prepare(RegionOperation check, LongSupplier bytes) {
    try {
      return guard.isBroken() ? null : region.prepare(check, bytes);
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
  public void abort() { guard.run(region::abort); }
}
