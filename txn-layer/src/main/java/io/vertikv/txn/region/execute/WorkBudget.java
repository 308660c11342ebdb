package io.vertikv.txn.region.execute;

import java.util.concurrent.atomic.AtomicLong;

/** The memory that all running operations of a store share, for what they gather and write. Any thread. */
public final class WorkBudget {
  private final long bytesMax;
  private final AtomicLong used = new AtomicLong();

  public WorkBudget(long bytesMax) { this.bytesMax = bytesMax; }

  long bytesMax() { return bytesMax; }

  public long usedBytes() { return used.get(); }

  /** False: there is no room, and what was taken is given back in the same step, so that the last of several operations has all the room. */
  boolean take(long takenBytes, long moreBytes) {
    long roomFrom = bytesMax - moreBytes;
    return used.getAndUpdate(now -> now <= roomFrom ? now + moreBytes : now - takenBytes) <= roomFrom;
  }

  void giveBack(long bytes) { used.addAndGet(-bytes); }
}
