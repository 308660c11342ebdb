package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionOperation;

/** A region's leader, as an {@link OldestLockSurvey} sees it. For the leader's loop. */
public interface SurveyedLeader {
  /** In place of a log index. */
  long UNSETTLED = -1;

  long region();

  KeyRange range();

  /** False once the replica has stopped leading. The methods below are called only while it serves. */
  boolean serves();

  /** Locks and commits that are written from now on get later timestamps; see {@link io.vertikv.txn.LeaderDuties#issuedTs}. */
  void noteIssued(long ts);

  /**
   * The index of the last committed log entry, which identifies the region's rows. It is {@link #UNSETTLED} if a write, a split or a merge
   * is under way, or if the leader has no lease at this moment. The call does not wake the region.
   */
  long settledIndex();

  /** Runs the operation at this replica. It ends in a later task. */
  void run(RegionOperation operation);
}
