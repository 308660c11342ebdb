package io.vertikv.txn.region.execute.tx;

import io.vertikv.txn.named.LockQuota;
import java.util.concurrent.atomic.AtomicLong;

/** The memory that all running operations of a store share, for what they gather and write. Any thread. */
public final class WorkBudget {
  private static final long AT_ONCE_BYTES_MAX = 16 << 20;
  /** A stored union may be twice as large, and takes up to three times its rows while it is made. */
  private static final int AT_ONCE_SHARE = 6;

  /** Room for the longest argument, however small the budget is. */
  private static final long WRITE_BYTES_MIN = 22 << 20;

  private final long bytesMax;
  private final AtomicLong used = new AtomicLong();
  private final LockQuota rowLocks = new LockQuota();

  public WorkBudget(long bytesMax) { this.bytesMax = bytesMax; }

  public long bytesMax() { return bytesMax; }

  /** See {@link io.vertikv.txn.Execution#bytesAtOnceMax}. */
  public long bytesAtOnceMax() {
    return Math.min(AT_ONCE_BYTES_MAX, bytesMax / AT_ONCE_SHARE);
  }

  /**
   * Of what one transaction writes. Until that is applied it is in memory up to four times: as rows, in the records of prewrites,
   * in log entries and in the engine's batch. The budget is a quarter of the heap, so that takes 70 % of the heap.
   */
  public long writeBytesMax() { return Math.max(WRITE_BYTES_MIN, bytesMax / 10 * 7); }

  /** SQL's locks on rows have a limit of their own, so that they take no room from commands. */
  LockQuota rowLocks() {
    return rowLocks;
  }

  public long usedBytes() { return used.get(); }

  /** False: there is no room, and what was taken is given back in the same step, so that the last of several operations has all the room. */
  public boolean take(long takenBytes, long moreBytes) {
    long roomFrom = bytesMax - moreBytes;
    return used.getAndUpdate(now -> now <= roomFrom ? now + moreBytes : now - takenBytes) <= roomFrom;
  }

  public void giveBack(long bytes) { used.addAndGet(-bytes); }
}
