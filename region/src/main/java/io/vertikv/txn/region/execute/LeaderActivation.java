package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.region.apply.DuePartitions;
import io.vertikv.txn.region.apply.LockRecovery;
import io.vertikv.txn.region.apply.RegionApplier;
import io.vertikv.txn.region.lock.LockTable;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * R4: what a new leader needs before it serves. The opening entry of its term is applied, so everything committed before
 * is; it has read what transactions over several regions hold; its node knows the time; and it has a fresh timestamp. On the region's loop.
 */
final class LeaderActivation {
  private final RegionExecutor.Parts parts;
  private final LongSupplier leadingTerm;
  private final Runnable retry;
  /** The term whose opening entry was applied last. */
  private long openedTerm;
  private boolean awaitsTimestamp;
  private boolean readsLocks;
  /** As of the opening of {@link #heldTerm}. */
  private List<LockTable.Found> held = List.of();
  private long heldTerm;

  /** @param retry runs when something has come that was missing */
  LeaderActivation(RegionExecutor.Parts parts, LongSupplier leadingTerm, Runnable retry) {
    this.parts = parts;
    this.leadingTerm = leadingTerm;
    this.retry = retry;
  }

  void opened(long term) { openedTerm = term; }

  /** Whether the entries of all earlier terms are applied. */
  boolean hasOpened(long term) {
    return openedTerm == term;
  }

  void lost() { heldTerm = 0; }

  /** False: something is missing, and the runner was not touched. */
  boolean tryBegin(long term, RegionApplier applier, OperationRunner runner) {
    if (openedTerm != term) return false;
    if (heldTerm != openedTerm) {
      if (applier.hasTransactions()) {
        readLocks(applier.partitions());
        return false;
      }
      // Read in an earlier term that ended before it began to serve: whatever that was is over.
      held = List.of();
    }
    // The next tick tries again.
    if (parts.loop().timeTrust() == TimeTrust.UNKNOWN) return false;
    long fresh = parts.timestamps().next();
    if (fresh == 0) {
      awaitTimestamp();
      return false;
    }
    runner.begin(applier.state(), fresh, applier.ended());
    runner.restore(held);
    held = List.of();
    return true;
  }

  private void readLocks(DuePartitions partitions) {
    if (readsLocks) return;
    readsLocks = true;
    long term = openedTerm;
    parts.workers().execute(() -> {
      List<LockTable.Found> found = LockRecovery.read(parts.engine(), partitions);
      parts.loop().execute(() -> {
        readsLocks = false;
        held = found;
        heldTerm = term;
        retry.run();
      });
    });
  }

  private void awaitTimestamp() {
    if (awaitsTimestamp) return;
    awaitsTimestamp = true;
    long term = leadingTerm.getAsLong();
    parts.timestamps().whenAvailable(() -> {
      awaitsTimestamp = false;
      // One that was asked for in an earlier term may be older than what was done since; the next tick asks again.
      if (leadingTerm.getAsLong() == term) retry.run();
    });
  }
}
