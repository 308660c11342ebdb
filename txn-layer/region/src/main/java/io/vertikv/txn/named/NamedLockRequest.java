package io.vertikv.txn.named;

import java.util.List;

/**
 * A request of one owner, which also renews its lease. It may arrive more than once, and late.
 *
 * @param owner its lower 48 bits name the session. The owners of one session never wait for each other
 * @param sequence rises with each request of the owner
 * @param lease as last answered; 0: the owner relies on no earlier answer, and keeps only the locks that it names
 */
public record NamedLockRequest(long owner, long sequence, long lease, Verb verb, List<NamedLock> locks) {
  public static final int LOCKS_MAX = 32_768;
  private static final long SESSION_BITS = (1L << 48) - 1;

  /** The order is on the wire. */
  public enum Verb {
    /** All of the locks or none. */
    TRY,
    /** One after the other. The owner keeps its place in a queue while it repeats the request. */
    WAIT,
    /** Releases all other locks. */
    KEEP,
    /** The owner had these locks at an earlier leader. */
    RECLAIM,
    /** As TRY. If the owner has the locks already, the answer is held back for a while, or until another owner waits for one of them. */
    LEASE,
    /** Takes nothing. The session waits in some region for the sessions that stand in the place of the names; none: the wait has ended. */
    BLOCKED
  }

  /** The order is on the wire. */
  public enum Status {
    GRANTED, TAKEN, AGAIN, DEADLOCK, FULL, FORGOTTEN, LOST,
    /** The locks of a LEASE are held, and another owner waits for one of them. */
    WANTED,
    /** The region's range is not the one that the request was made for. Nothing was done. */
    MOVED
  }

  /** @param term of the leader @param blockers with AGAIN for a row, the sessions that hold it */
  public record Response(Status status, long lease, long term, List<Long> blockers) {}

  long session() { return owner & SESSION_BITS; }
}
