package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.region.RegionWatcher;
import io.vertikv.txn.region.apply.DuePartitions;
import io.vertikv.txn.region.apply.LockRecovery;
import io.vertikv.txn.region.lock.LockTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether this replica leads, and whether it serves. R4 says what a new leader needs before it serves: the opening entry of its term is applied, so everything
 * committed before is; it has read what transactions over several regions hold; its node knows the time; and it has a fresh timestamp. On the region's loop.
 */
final class LeaderRole {
  private final RegionExecutor.Parts parts;
  private final OperationRunner runner;
  private final AppliedReplica replica;
  private final Runnable retry;
  private final List<Runnable> awaitingService = new ArrayList<>();
  private RegionWatcher watcher = RegionWatcher.NONE;
  private boolean leading;
  private boolean serving;
  private long leadingTerm;
  /** The term whose opening entry was applied last. */
  private long openedTerm;
  private boolean awaitsTimestamp;
  private boolean readsLocks;
  /** As of the opening of {@link #heldTerm}. */
  private List<LockTable.Found> held = List.of();
  private long heldTerm;

  /** @param retry runs when something has come that was missing */
  LeaderRole(RegionExecutor.Parts parts, OperationRunner runner, AppliedReplica replica, Runnable retry) {
    this.parts = parts;
    this.runner = runner;
    this.replica = replica;
    this.retry = retry;
  }

  void watch(RegionWatcher told) { watcher = told; }

  boolean leading() { return leading; }

  boolean serving() { return serving; }

  /** In which it leads, or led last. */
  long term() { return leadingTerm; }

  void become(boolean leads, long term) {
    leading = leads;
    if (leads) leadingTerm = term;
  }

  void whenServing(Runnable task) {
    if (serving) task.run();
    else awaitingService.add(task);
  }

  void opened(long term) { openedTerm = term; }

  /** Whether the entries of all earlier terms are applied. */
  boolean hasOpened(long term) {
    return openedTerm == term;
  }

  void lost() {
    serving = false;
    heldTerm = 0;
    watcher.ends();
    warnCaches();
  }

  /** False: something is missing, and the runner was not touched. */
  boolean tryBegin(long term) {
    if (openedTerm != term) return false;
    if (heldTerm != openedTerm) {
      if (replica.applier().hasTransactions()) {
        readLocks(replica.applier().partitions());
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
    runner.begin(replica.applier().state(), fresh, replica.applier().ended());
    runner.restore(held, term);
    held = List.of();
    serve();
    return true;
  }

  private void serve() {
    runner.takeRows(replica.appliedTs());
    watcher.begins();
    warnCaches();
    serving = true;
    List<Runnable> awaiting = List.copyOf(awaitingService);
    awaitingService.clear();
    awaiting.forEach(Runnable::run);
  }

  /** R4, R5: the right region may have been read at any timestamp that was given out before it froze. */
  void serveGrown(Runnable then) {
    long term = leadingTerm;
    Runnable attempt = () -> {
      if (serving && leadingTerm == term) serveGrown(then);
    };
    long fresh = parts.timestamps().next();
    if (fresh == 0) {
      parts.timestamps().whenAvailable(attempt);
      return;
    }
    runner.begin(replica.applier().state(), fresh, replica.applier().ended());
    watcher.begins();
    // The right leader may have died before it told of its last writes, and a frozen region's next leader never serves.
    warnCaches();
    then.run();
  }

  private void warnCaches() { parts.changes().unsure(replica.range(), replica.settings()); }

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
    long term = leadingTerm;
    parts.timestamps().whenAvailable(() -> {
      awaitsTimestamp = false;
      // One that was asked for in an earlier term may be older than what was done since; the next tick asks again.
      if (leadingTerm == term) retry.run();
    });
  }
}
