package io.vertikv.txn.region.execute;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.execute.tx.RegionTx;

/**
 * Stops a region's intake between the check of a joint commit and its writes. Whatever could refuse the writes is ruled out before the vote: rows
 * are written without being read, and steps have no limit on their memory. Belongs to the region's loop.
 */
final class JointIntake {
  /** A region whose writes have waited for so long is in trouble, and would stop the other regions of the commit. */
  private static final long STUCK_NANOS = 100_000_000;

  private final OperationRunner runner;
  private final OperationFinisher finisher;
  private final RegionTx tx;
  private final BatchQueue batches;
  private final TimestampSource timestamps;
  /** Null: the intake is open. */
  private RegionOperation prepared;
  private RaftGroup group;

  JointIntake(OperationRunner runner, OperationFinisher finisher, RegionTx tx, BatchQueue batches,
      TimestampSource timestamps) {
    this.runner = runner;
    this.finisher = finisher;
    this.tx = tx;
    this.batches = batches;
    this.timestamps = timestamps;
  }

  void bind(RaftGroup raft) { group = raft; }

  boolean isPrepared() { return prepared != null; }

  /** Between turns, while writes may run. */
  JointRegion.Vote prepare(RegionOperation check, boolean isReplicated) {
    long freshTs = timestamps.next();
    if (freshTs == 0 || !batches.open().isEmpty()) return null;
    if (!(isReplicated ? batches.stuckNanos() < STUCK_NANOS && group.reserveLog() : group.mayJoin())) return null;
    runner.beginRun();
    tx.beginOperation(false);
    try {
      check.run(tx);
    } catch (RuntimeException _) {
      // Whatever it has met, an ordinary prewrite meets too, and waits for it or reports it.
      tx.rollbackOperation();
      runner.releaseRows();
      group.releaseLog();
      return null;
    }
    // The rows stay objects, because the writes need them next.
    tx.rollbackOperation();
    prepared = check;
    runner.openRows();
    return new JointRegion.Vote(Math.max(freshTs, batches.maxTs() + 1), tx.run().gate() != null, runner.afterCommit());
  }

  void commit(RegionOperation writes, long commitTs, JointAppend append) {
    if (prepared == null) throw new IllegalStateException("a region has stopped in the middle of a joint commit");
    if (append != null) batches.open().commitTs = commitTs;
    batches.open().joint = append;
    write(writes, commitTs, append != null);
  }

  /** Does nothing if the check was told that the leadership is lost. */
  void propose(RegionOperation writes, long commitTs, JointPart part) {
    if (prepared == null) return;
    batches.open().commitTs = commitTs;
    runner.jointParts().add(part, batches.open());
    write(writes, commitTs, true);
  }

  private void write(RegionOperation writes, long commitTs, boolean needsEntry) {
    prepared = null;
    runner.beginRun();
    tx.beginOperation(false);
    writes.run(tx);
    // R5 also where it has only read: what replaces that must have a later timestamp.
    batches.raiseMaxTs(commitTs);
    if (needsEntry) tx.duties().forceEntry();
    finisher.accept(writes, tx.undo().writtenBytes());
    runner.endRun();
  }

  void abort() {
    if (prepared == null) return;
    prepared = null;
    group.releaseLog();
    runner.releaseRows();
  }

  /** Leadership is lost. */
  void drop(RegionFailure why) {
    RegionOperation check = prepared;
    prepared = null;
    if (check != null) check.failed(why);
  }
}
