package io.vertikv.txn.coordinate;

import java.util.concurrent.atomic.LongAdder;

/** What has become of transactions over several regions and of open ones since the start, over all loops of a process. */
public final class TransactionCounters {
  public final LongAdder committed = new LongAdder();
  /** Attempts of one or more operations that share their reads and their commit. */
  public final LongAdder batches = new LongAdder();
  /** Commits without records, of regions that this store leads. */
  public final LongAdder joint = new LongAdder();
  /** Joint commits of a cluster that were given up after their vote. */
  public final LongAdder inDoubt = new LongAdder();
  /** Operations that were sent to the coordinator of another node. */
  public final LongAdder handedOver = new LongAdder();
  /** Those that had prepared something, or tried to; each attempt counts. */
  public final LongAdder rolledBack = new LongAdder();
  /** Somebody else had changed what one had read, or had it in hand. */
  public final LongAdder conflicts = new LongAdder();
  /** Operations that left a batch before its commit, because another transaction had one of their units; each time counts. */
  public final LongAdder postponed = new LongAdder();
  /** Locks that were still waited for when it was looked who has them. */
  public final LongAdder lockWaits = new LongAdder();
  public final LongAdder lockTimeouts = new LongAdder();
  /** Transactions that were given up because they were part of a circle. */
  public final LongAdder deadlocks = new LongAdder();
  /** Records whose coordinator was silent. */
  public final LongAdder silent = new LongAdder();
}
