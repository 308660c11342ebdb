package io.vertikv.raft;

import io.vertikv.raft.progress.Progress;
import io.vertikv.raft.progress.ProgressTable;
import io.vertikv.raft.quorum.AckedIndex;
import io.vertikv.raft.quorum.JointQuorum;

/**
 * How long this leader may know, without asking, that there is no other (dissertation §6.4.1, made safe against
 * transfer).
 *
 * <p>
 * Whoever acknowledged a request that was sent at s has promised to keep away from elections for one election timeout
 * from its receipt. When a quorum has answered requests sent at s or later, no leader can be elected before s +
 * election timeout; the lease is that, less the bound on the drift between clocks. Every quorum of any membership that
 * could elect somebody meets this one (simple changes and joint ones alike), and a restarted peer keeps away for a
 * whole timeout.
 *
 * <p>
 * An answer also names an epoch of the support that the follower's store gives to this store, and the follower keeps away for as long
 * as that epoch is extended. So the lease also holds while a quorum of such epochs does ({@link StoreLease}), with no message of the group.
 *
 * <p>
 * The one election that does not respect promises is the one that a leader has asked for by TimeoutNow. So the lease
 * is given up when a transfer begins, and after a transfer that failed it returns only when an entry appended after
 * the request (the fence) is committed: the target of a TimeoutNow still under way either holds the fence and refuses,
 * since its log no longer ends where the request says, or lacks it and cannot win.
 */
final class Lease {
  private final Replica replica;
  private final AckedIndex sentTimes;
  private final ProgressTable table;
  private long fence;
  /** Null: the voters or their epochs have changed since it was built. */
  private StoreLease onStores;

  Lease(Replica replica, ProgressTable table) {
    this.replica = replica;
    this.table = table;
    sentTimes = peer -> peer == replica.self ? replica.clock.now() : table.of(peer).ackedSentNanos();
  }

  /** The lease is off until this entry is committed. */
  void fence(long index) { fence = index; }

  void onPromisesChanged() { onStores = null; }

  StoreLease onStores(JointQuorum quorum) {
    if (isOff()) return StoreLease.NONE;
    if (onStores == null) onStores = StoreLease.of(replica, quorum, table);
    return onStores;
  }

  private boolean isOff() { return replica.log.commitIndex() < fence || !replica.isVoter(); }

  long endNanos(JointQuorum quorum) {
    if (isOff()) return 0;
    if (quorum.isOnly(replica.self)) return Long.MAX_VALUE;
    long since = quorum.committedIndex(sentTimes);
    return since == Progress.NEVER ? 0 : since + replica.config.leaseNanos();
  }
}
