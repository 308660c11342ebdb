package io.vertikv.txn.region.execute;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the version caches of all regions on a store share: a busy region has what the others do not use. Any
 * thread.
 */
public final class CacheBudget {
  /** Above this part of the whole, regions that sleep give back what they hold. */
  private static final double TIGHT = 0.75;
  private static final double FAR = 1.1;

  private final long bytesMax;
  private final AtomicLong used = new AtomicLong();

  public CacheBudget(long bytesMax) { this.bytesMax = bytesMax; }

  void use(long deltaBytes) { used.addAndGet(deltaBytes); }

  boolean isOver() { return used.get() > bytesMax; }

  /** Large rows come faster than small steps take them away. */
  boolean isFarOver() {
    return used.get() > FAR * bytesMax;
  }

  public boolean isTight() { return used.get() > TIGHT * bytesMax; }

  long usedBytes() { return used.get(); }
}
