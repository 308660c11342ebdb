package io.vertikv.txn.region;

import io.vertikv.store.raftlog.JointAppend;
import java.util.function.LongSupplier;

/**
 * A region's leader in a joint commit. Between {@link #prepare} and its end the region runs nothing, so the end must follow within milliseconds. That end
 * is {@link #commit} on a single node, {@link #propose} in a cluster, or {@link #abort}. On the region's loop.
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
   * @param isReplicated the writes will be a {@link JointPart}, and not a part of a {@link JointAppend}
   * @return null: the region cannot log such a part, or the check or the commit would have to wait; there is nothing to end then
   */
  Vote prepare(RegionOperation check, LongSupplier bytes, boolean isReplicated);

  /**
   * Runs the writes as an entry of their own.
   *
   * @param append null: the region needs no entry
   * @throws IllegalStateException if the region has lost its leadership; the other regions of the append are stuck until the store starts again
   */
  void commit(RegionOperation writes, long commitTs, JointAppend append);

  /**
   * Runs the writes as a provisional entry. Until {@link #confirm} they count as uncommitted, and the region proposes nothing else. Does nothing if the
   * check has failed.
   */
  void propose(RegionOperation writes, long commitTs, JointPart part);

  /** All parts are logged. */
  void confirm(JointPart part);

  /** The commit is given up, and no region confirms its part. */
  void doubt(JointPart part);

  /** A part is {@linkplain JointPart#isHurried hurried}, and may be able to take its next step. */
  void hurryParts();

  void abort();
}
