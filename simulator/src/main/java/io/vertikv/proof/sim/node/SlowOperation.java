package io.vertikv.proof.sim.node;

import io.vertikv.txn.Tx;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;

/**
 * An operation over several regions that behaves as a slow script: it leaves the loop and reports that it is busy. So the checks of all workloads cover
 * that path, at no cost in real time.
 */
final class SlowOperation extends ForwardingOperation {
  SlowOperation(RegionOperation operation) { super(operation); }

  @Override
  public boolean mayRunLong() { return true; }

  @Override
  public boolean mayCloseRegions() { return operation.mayCloseRegions(); }

  @Override
  public Lane lane() { return operation.lane(); }

  @Override
  public void run(Tx tx) {
    if (!tx.execution().hasTime()) tx.execution().takeTime();
    tx.execution().rejectWaiters("a script is slow");
    operation.run(tx);
  }

  @Override
  public void completed() { operation.completed(); }

  @Override
  public void failed(RegionFailure failure) { operation.failed(failure); }
}
