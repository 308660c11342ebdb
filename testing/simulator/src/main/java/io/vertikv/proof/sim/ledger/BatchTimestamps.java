package io.vertikv.proof.sim.ledger;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.CommitTimes;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.execute.tx.RegionTx;

/**
 * Checks that the batches of one replica have timestamps which are great enough for their writes. A write gets more than all that the oracle had given
 * out at its run. A prewrite may count from its transaction's read instead, if only ends of transactions have run between the two. A commit gets at least
 * the timestamp of its transaction.
 */
public final class BatchTimestamps {
  private final TimestampLedger oracle;
  /** The transaction whose read was the last operation, not counting ends of transactions; null: that was another operation. */
  private TransactionId reader;
  private long givenAtRead;

  public BatchTimestamps(TimestampLedger oracle) { this.oracle = oracle; }

  /** @param mutated what the region gets in place of the operation, which may misstate its need */
  public RegionOperation watch(RegionOperation operation, RegionOperation mutated) {
    return new Watched(mutated, operation.timestampNeed());
  }

  /** Notes a run, and returns the timestamp that the batch of its writes must exceed. */
  private long floorOf(TimestampNeed need) {
    long givenTs = oracle.highest();
    switch (need) {
      case TimestampNeed.Above(long ts) -> {
        return ts - 1;
      }
      case TimestampNeed.AfterRead(TransactionId writer) -> {
        if (writer.equals(reader)) return givenAtRead;
        reader = null;
      }
      case TimestampNeed.BeforePrewrite(TransactionId transaction) -> {
        reader = transaction;
        givenAtRead = givenTs;
      }
      case TimestampNeed.Fresh() -> reader = null;
    }
    return givenTs;
  }

  private final class Watched extends ForwardingOperation {
    private final TimestampNeed need;
    /** Null: the last run has not written on the loop. */
    private Batch written;
    private long floorTs;

    Watched(RegionOperation operation, TimestampNeed need) {
      super(operation);
      this.need = need;
    }

    @Override
    public void run(Tx tx) {
      written = null;
      if (!(tx instanceof RegionTx onLoop)) {
        operation.run(tx);
        return;
      }
      floorTs = floorOf(need);
      operation.run(tx);
      if (onLoop.undo().wrote()) written = onLoop.run().gate();
    }

    @Override
    public void released(CommitTimes times) {
      if (times instanceof Batch batch && batch == written)
        check(batch.commitTs > floorTs, "%s is in a batch with timestamp %s, but needs one above %s", operation,
            batch.commitTs, floorTs);
      operation.released(times);
    }
  }
}
