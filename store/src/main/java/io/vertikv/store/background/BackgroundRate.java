package io.vertikv.store.background;

import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps work within a share of a rate, which counts bytes or nanoseconds of work. This is a token bucket in its other form (GCRA, ITU-T I.371):
 * instead of counting tokens it keeps the time at which all that was allowed so far will have flowed. Time is an argument. Any thread.
 */
public final class BackgroundRate {
  /** The rate, in nanoseconds of work, of a thread that never rests. */
  public static final long ONE_THREAD = TimeUnit.SECONDS.toNanos(1);
  /** What may flow at once after a pause. */
  private static final long BURST_NANOS = 100_000_000L;

  private final LongSupplier perSecond;
  private final DoubleSupplier share;
  private long paidUntilNanos;
  private boolean used;

  /**
   * @param perSecond 0: no limit
   * @param share usually a method of {@link BackgroundShare}
   */
  public BackgroundRate(LongSupplier perSecond, DoubleSupplier share) {
    this.perSecond = perSecond;
    this.share = share;
  }

  public BackgroundRate(long perSecond, DoubleSupplier share) { this(() -> perSecond, share); }

  /** Takes an amount before the work is done, and returns how long to wait until the work may begin. */
  public synchronized long takeNanos(long amount, long nowNanos) {
    long waitNanos = restNanos(0, nowNanos, nowNanos);
    restNanos(amount, nowNanos, nowNanos);
    return waitNanos;
  }

  /** Takes the amount of work that began at that time, and returns how long to wait until more work may begin. */
  public synchronized long restNanos(long amount, long beganNanos, long nowNanos) {
    long rate = perSecond.getAsLong();
    if (rate == 0) return 0;
    if (!used || paidUntilNanos - beganNanos < -BURST_NANOS) paidUntilNanos = beganNanos - BURST_NANOS;
    used = true;
    paidUntilNanos += (long) ((double) amount / rate / share.getAsDouble() * ONE_THREAD);
    return Math.max(0, paidUntilNanos - nowNanos);
  }

  /** As {@link #restNanos}, in whole milliseconds. The next rest makes up for the remainder. */
  public long restMillis(long amount, long beganNanos, long nowNanos) {
    return TimeUnit.NANOSECONDS.toMillis(restNanos(amount, beganNanos, nowNanos));
  }
}
