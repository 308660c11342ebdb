package io.vertikv.txn.region;

import io.vertikv.store.raftlog.JointAppend;
import java.util.function.LongSupplier;

/**
 * A region's part in a commit that is one {@link JointAppend}. Between {@link #prepare} and its end the region runs nothing, so the end must follow
 * within milliseconds. On the region's loop.
 */
public interface JointRegion {
  /**
   * A region's promise to commit.
   *
   * @param leastTs the commit must not have an earlier timestamp
   * @param restsOnLog the check has read something that is not durable yet
   */
  record Vote(long leastTs, boolean restsOnLog, Announcements announcements) {}

  /** The order in which a region's operations run their {@link io.vertikv.txn.Announcement}s. */
  interface Announcements {
    /** True while an operation that has run still has something to announce. */
    boolean arePending();

    /**
     * Operations that run from here on announce nothing until the returned task has run, on the region's loop.
     *
     * @param announces the caller has announcements of its own, for which the steps of other transactions must wait too
     */
    Runnable holdBack(boolean announces);
  }

  /**
   * Runs a check that writes nothing. If the region loses its leadership before the end, the check is told that it has failed.
   *
   * @param bytes that the commit will write; the check may raise the number
   * @return null: the region has other replicas, or the check or the commit would have to wait; there is nothing to end then
   */
  Vote prepare(RegionOperation check, LongSupplier bytes);

  /**
   * Runs the writes as an entry of their own.
   *
   * @param append null: the region needs no entry
   * @throws IllegalStateException if the region has lost its leadership; the other regions of the append are stuck until the store starts again
   */
  void commit(RegionOperation writes, long commitTs, JointAppend append);

  void abort();
}
