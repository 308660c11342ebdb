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
  /** The first key of the unit that it waited for last; null: none, or the whole region. */
  public byte[] heldAt;

  ParkedOperation(RegionOperation operation) { this.operation = operation; }
}
