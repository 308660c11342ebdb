package io.vertikv.txn.region.merge;

/** What a merge needs of a leader's operations. On the region's loop. */
public interface MergeIntake {
  /** While it is closed, no operation is run. */
  void fence(boolean closed);

  /** Whether transactions over several regions may prepare here. Returns true if none is prepared. */
  boolean admitTransactions(boolean admitted);

  /** True if a transaction that is not prepared yet has locked something. */
  boolean hasLocks();

  /** True if a transaction rests on the region as a whole. */
  boolean isClosed();

  /** True when all that was run is proposed. */
  boolean nothingRuns();

  /** Lets waiting operations run. */
  void flush();
}
