package io.vertikv.proof.sim.ledger;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.store.engine.NotInMemory;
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
 * the timestamp of its transaction. The batches also go to the checks of {@link FixedVersions} and {@link WorkerVersions}, and of the {@link TimestampLedger#expectAtMostNext upper bound}.
 */
public final class BatchTimestamps {
  private final TimestampLedger oracle;
  private final boolean inCluster;
  private final FixedVersions versions = new FixedVersions();
  private final WorkerVersions workerVersions = new WorkerVersions();
  /** The transaction whose read was the last operation, not counting ends of transactions; null: that was another operation. */
  private TransactionId reader;
  private long givenAtRead;

  /** @param inCluster false on a single node, whose loops take timestamps that the ledger does not see */
  public BatchTimestamps(TimestampLedger oracle, boolean inCluster) {
    this.oracle = oracle;
    this.inCluster = inCluster;
  }

  /** @param mutated what the region gets in place of the operation, which may misstate its need */
  public RegionOperation watch(RegionOperation operation, RegionOperation mutated) {
    return new Watched(mutated, operation.timestampNeed(), operation.unitsToPrepare() != null);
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
    private final boolean onlyPrepares;
    /** Null: the last run has not written on the loop. */
    private Batch written;
    private long floorTs;
    /** Null: the last run on the loop has missed nothing, or has seen no uncommitted batch. */
    private WorkerVersions.Departure departure;

    Watched(RegionOperation operation, TimestampNeed need, boolean onlyPrepares) {
      super(operation);
      this.need = need;
      this.onlyPrepares = onlyPrepares;
    }

    @Override
    public void run(Tx tx) {
      written = null;
      if (!(tx instanceof RegionTx onLoop)) {
        operation.run(departure == null ? tx : departure.watching(tx));
        return;
      }
      floorTs = floorOf(need);
      departure = null;
      try {
        operation.run(tx);
      } catch (NotInMemory cold) {
        departure = workerVersions.leaves(onLoop.run().youngest());
        throw cold;
      }
      if (onLoop.undo().wrote()) written = onLoop.run().gate();
      if (written != null && !onlyPrepares) workerVersions.wrote(written);
      if (inCluster && written != null && !(need instanceof TimestampNeed.Fresh)) oracle.expectAtMostNext(written);
      if (onLoop.run().hasFixedVersions() && !onlyPrepares) versions.note(onLoop.run().youngest());
    }

    @Override
    public void released(CommitTimes times) {
      versions.expectNoneReused();
      if (departure != null) departure.expectFixedVersions(operation);
      if (times instanceof Batch batch && batch == written)
        check(batch.commitTs > floorTs, "%s is in a batch with timestamp %s, but needs one above %s", operation,
            batch.commitTs, floorTs);
      operation.released(times);
    }
  }
}
