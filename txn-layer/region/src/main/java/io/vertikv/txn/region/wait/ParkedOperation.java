package io.vertikv.txn.region.wait;

import io.vertikv.txn.region.RegionOperation;

/** An operation that waits for keys to be loaded. */
public final class ParkedOperation {
  public final RegionOperation operation;
  /** Keys still being read. */
  public int awaited;
  /** How often it has been run in vain. */
  public int rounds;
  /** Since when it waits for transactions over several regions to end; 0: it never had to. */
  public long heldSinceNanos;
  /** When it first waited for a blocked client's turn in a range; 0: it never had to. It does not wait for the turns of later writes there. */
  public long turnsUntilNanos;
  /** The first key of the unit that it waited for last; null: none, or the whole region. */
  public byte[] heldAt;
  /** A run on a worker has come back without an outcome. The next one may ask for the version of any row. */
  public boolean wasHeldOnWorker;

  public ParkedOperation(RegionOperation operation) { this.operation = operation; }
}
