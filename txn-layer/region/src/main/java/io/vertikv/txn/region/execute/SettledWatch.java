package io.vertikv.txn.region.execute;

import io.vertikv.raft.StoreLease;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.SharedLease;
import io.vertikv.txn.region.cache.SharedRows;

/**
 * Lets a store keep a leader's figures in a sum, and not visit the leader until it changes. A leader is settled if all its writes are
 * committed and no transaction is about to write. On the region's loop, between tasks.
 */
public final class SettledWatch {
  private record OnStores(StoreLease lease) implements SharedLease {
    @Override
    public boolean holds(long nowNanos) { return lease.holds(nowNanos); }
  }

  private final OperationRunner runner;
  private final RaftGroup group;
  private final SharedRows rows;

  SettledWatch(OperationRunner runner, RaftGroup group) {
    this.runner = runner;
    this.group = group;
    rows = runner.sharedRows();
    group.onStoreLeaseChange(rows::notifyWatchers);
  }

  /** See {@link OperationRunner#isSettledUnderLease}. */
  public boolean isSettledUnderLease() {
    return runner.isSettledUnderLease();
  }

  /**
   * Until the listener runs, the replica stays settled, and leads whenever the returned lease holds.
   *
   * @param changed see {@link SharedRows#watch}
   * @return null: the leader is not settled, and the listener is not kept
   */
  public SharedLease watch(Runnable changed) {
    if (runner.settledCounters() == null) return null;
    rows.watch(changed);
    return new OnStores(group.storeLease());
  }
}
