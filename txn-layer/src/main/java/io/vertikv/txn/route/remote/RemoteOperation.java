package io.vertikv.txn.route.remote;

import io.vertikv.txn.Tx;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionOperation;

/** An operation of another store's front end: its outcome goes back as bytes. */
abstract class RemoteOperation extends ForwardingOperation {
  private byte[] outcome;

  RemoteOperation(RegionOperation operation) { super(operation); }

  @Override
  public void run(Tx tx) {
    outcome = null;
    operation.run(tx);
  }

  /** Encoded once, for the log and for the answer. */
  @Override
  public byte[] outcome() {
    if (outcome == null) outcome = operation.outcome();
    return outcome;
  }

  @Override
  public void recall(byte[] before) { outcome = before; }
}
