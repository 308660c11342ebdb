package io.vertikv.proof.sim.ledger;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.proof.sim.mutation.InterceptedTx;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.batch.Batch;

/**
 * Checks that an operation on a worker gets no version of a batch that has taken further writes since the operation left the loop. Such a write may have
 * changed the row, and two states would share the version. Clients lose a write only if it has changed that very row, which is too rare for their
 * histories. For one replica.
 */
final class WorkerVersions {
  /** How many operations have written into one batch. */
  private static final class Writes {
    private final Batch batch;
    private int count;

    Writes(Batch batch) { this.batch = batch; }
  }

  /** The moment at which an operation has left the loop. */
  static final class Departure {
    private final Writes writes;
    private final int countBefore;
    private boolean hasOutdatedVersion;

    private Departure(Writes writes) {
      this.writes = writes;
      countBefore = writes.count;
    }

    /** For a run on a worker, which begins after the batch has ended. */
    Tx watching(Tx tx) {
      if (writes.count == countBefore) return tx;
      return InterceptedTx.of(tx, "version", arguments -> {
        Version version = tx.version((byte[]) arguments[0]);
        hasOutdatedVersion |= version == writes.batch;
        return version;
      });
    }

    /** Call it outside a run, where the region would take the violation for a defect of the operation. */
    void expectFixedVersions(RegionOperation operation) {
      check(!hasOutdatedVersion, "%s has got on a worker the version of a batch that took further writes", operation);
    }
  }

  /** Of the last batch that was written. */
  private Writes last = new Writes(null);

  /** An operation other than a prewrite has written into the open batch. */
  void wrote(Batch open) {
    if (last.batch != open) last = new Writes(open);
    last.count++;
  }

  /** @param youngest the youngest uncommitted batch that the operation can see, or null */
  Departure leaves(Batch youngest) {
    return youngest != null && youngest == last.batch ? new Departure(last) : null;
  }
}
