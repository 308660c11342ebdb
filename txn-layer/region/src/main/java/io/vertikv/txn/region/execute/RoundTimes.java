package io.vertikv.txn.region.execute;

import java.util.concurrent.TimeUnit;

/**
 * Tells how much longer a store's rounds take than they could. Distance and slow disks delay the fastest round too, so the rest is spent in queues for
 * the processors. Only then do larger rounds raise the throughput. Guarded by the {@link RoundOrder}.
 */
final class RoundTimes {
  /** The fastest round counts for one to two such windows, so that a slower disk or another follower becomes the new measure. */
  static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(5);
  /** A round that has waited for an election says little about the next ones. */
  private static final long EXCESS_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(30);
  private static final int SMOOTHING = 32;

  private long fastestNanos = Long.MAX_VALUE;
  private long fastestBeforeNanos = Long.MAX_VALUE;
  private long windowEndNanos;
  private long excessNanos;

  /** A region's writes were committed this long after their turn. */
  void add(long tookNanos, long nowNanos) {
    if (fastestNanos == Long.MAX_VALUE || nowNanos - windowEndNanos >= 0) {
      fastestBeforeNanos = fastestNanos;
      fastestNanos = tookNanos;
      windowEndNanos = nowNanos + WINDOW_NANOS;
    }
    fastestNanos = Math.min(fastestNanos, tookNanos);
    long excess = Math.min(tookNanos - Math.min(fastestNanos, fastestBeforeNanos), EXCESS_NANOS_MAX);
    excessNanos += (excess - excessNanos) / SMOOTHING;
  }

  /** The usual time of a round beyond that of the fastest one. */
  long excessMillis() {
    return TimeUnit.NANOSECONDS.toMillis(excessNanos);
  }
}
