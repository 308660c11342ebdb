package io.vertikv.txn.region.execute;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.execute.tx.DetachedTx;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.wait.ParkedOperation;

/**
 * The operation that runs alone (R8): an exclusive one, or a writing one that had to leave the loop. Nothing else is run from
 * the moment it stands here until its own effects are there, but for clients who read while it runs: they are before it.
 *
 * <pre>
 *   stand ─► WAITING ── all before it is applied ─► RUNNING on a worker ─► INSTALLED ── what bypasses the table is applied ─► gone
 * </pre>
 */
final class ExclusiveRun {
  private enum Stage {
    WAITING, RUNNING, INSTALLED
  }

  private final OperationRunner runner;
  private final OperationFinisher finisher;
  private final ParkedOperations parking;
  private final RegionTx tx;
  private final DetachedRuns detached;
  private RaftGroup group;
  private ParkedOperation parked;
  /** What it runs on while a worker has it. */
  private DetachedTx running;
  private Stage stage = Stage.WAITING;
  private boolean bypassesTable;
  /** An operation that ran on the loop has deleted ranges, as the last one of its batch: what rows say is void once that is applied. */
  private boolean clearing;
  /** Leadership was lost while the worker had it: what it computed is void. */
  private boolean dropped;

  ExclusiveRun(OperationRunner runner, OperationFinisher finisher, ParkedOperations parking, RegionTx tx,
      DetachedRuns detached) {
    this.runner = runner;
    this.finisher = finisher;
    this.parking = parking;
    this.tx = tx;
    this.detached = detached;
  }

  void bind(RaftGroup raft) { group = raft; }

  /** True while nothing else may be run, but {@link #isRunning}. */
  boolean busy() {
    return parked != null || clearing;
  }

  /** On a worker, which sees the state of before. */
  boolean isRunning() { return running != null; }

  /** Why nobody is to wait until it ends; null: they may. */
  String letsNobodyWait() {
    return running == null ? null : running.busy();
  }

  /** Whoever sent it waits for it himself. */
  boolean isBehind(RegionOperation other) {
    return other.lane() != null && other.lane() == parked.operation.lane();
  }

  void stand(ParkedOperation next) {
    parked = next;
    stage = Stage.WAITING;
    dropped = false;
  }

  /** Nothing else runs until the ranges are gone that the open batch deletes. */
  void clear() {
    clearing = true;
  }

  void advance() {
    if (clearing && runner.settled()) {
      clearing = false;
      runner.forgetRows();
      runner.flush();
    }
    if (parked == null || dropped) return;
    switch (stage) {
      case WAITING -> {
        if (!runner.settled()) return;
        runner.beginRun();
        running = detached.write(parked, tx, this::ran);
        // Last: if the start fails, no worker will report, so the end of the leadership must refuse the operation.
        stage = Stage.RUNNING;
      }
      case RUNNING -> {}
      // What it has written stands in rows, its deleted ranges and bulk values only in the engine.
      case INSTALLED -> {
        if (!bypassesTable || runner.settled()) end();
      }
    }
  }

  private void ran(DetachedTx effects, RegionFailure failure) {
    running = null;
    if (dropped) {
      RegionOperation operation = parked.operation;
      parked = null;
      parking.refuse(operation, new RegionFailure.NotLeader(group.leaderStore()));
      runner.flush();
      return;
    }
    if (failure == null && effects.hasMissed(tx.state().leasesNow())) {
      // A lease has begun meanwhile, and may forbid what the operation has done, such as the removal of an expired key.
      stage = Stage.WAITING;
      advance();
      return;
    }
    if (failure == null) {
      install(effects);
    } else {
      stage = Stage.INSTALLED;
      runner.outcomes().failed(parked.operation, failure);
    }
    advance();
  }

  private void install(DetachedTx effects) {
    // If the installation fails, the operation is in no batch. The end of the leadership must then refuse it, and drops its writes.
    stage = Stage.WAITING;
    runner.beginRun();
    tx.beginOperation(false);
    tx.locks().letPass();
    // An observer of the region would have to read all of it again.
    bypassesTable = effects.installOn(tx, !runner.journal().isContinuous());
    stage = Stage.INSTALLED;
    finisher.finishAlone(parked.operation);
    runner.endRun();
  }

  private void end() {
    RegionOperation operation = parked.operation;
    parked = null;
    if (bypassesTable) runner.forgetRows();
    bypassesTable = false;
    runner.resume(operation);
  }

  /** Refuses the operation if it has not begun to run, and those behind it in its lane unless it is running. */
  void refuseWaiting(RegionFailure why) {
    if (parked == null) return;
    RegionOperation operation = parked.operation;
    if (stage == Stage.INSTALLED) parking.refuseBehind(operation, why);
    if (stage != Stage.WAITING) return;
    parked = null;
    parking.refuse(operation, why);
  }

  /** Leadership is lost; what had been installed has been told so with its batch. */
  void drop(RegionFailure elsewhere) {
    clearing = false;
    if (parked == null) return;
    bypassesTable = false;
    if (stage == Stage.RUNNING) {
      dropped = true;
      running.cancel();
      return;
    }
    RegionOperation operation = parked.operation;
    parked = null;
    if (stage == Stage.WAITING) parking.refuse(operation, elsewhere);
    else parking.refuseBehind(operation, elsewhere);
  }
}
