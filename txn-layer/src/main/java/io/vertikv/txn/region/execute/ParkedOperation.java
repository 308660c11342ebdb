package io.vertikv.txn.region.execute;

import io.vertikv.txn.region.RegionOperation;

/** An operation that waits for keys to be loaded. */
public final class ParkedOperation {
  public final RegionOperation operation;
  /** Keys still being read. */
  int awaited;
  /** How often it has been run in vain. */
  int rounds;
  /** Since when it waits for transactions over several regions to end; 0: it never had to. */
  public long heldSinceNanos;

  ParkedOperation(RegionOperation operation) { this.operation = operation; }
}
