package io.vertikv.txn.coordinate;

import java.util.concurrent.TimeUnit;

/**
 * The period after a costly conflict in which one node hands all its writers to the collector. The collector's batches meet no others, so only another
 * attempt of this node shows whether the conflicts have ended. Such an attempt is slow, so the period doubles whenever they have not. Any thread; if two
 * loops note a conflict at once, either period will do.
 */
final class CostlyConflicts {
  private static final long PERIOD_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);
  private static final long PERIOD_NANOS_MAX = 8 * PERIOD_NANOS_MIN;

  private record Period(long endNanos, long nanos) {}

  /** Null: there was no conflict. */
  private volatile Period period;

  void note(long nowNanos) {
    long nanos = nextLength(period, nowNanos);
    period = new Period(nowNanos + nanos, nanos);
  }

  private static long nextLength(Period last, long nowNanos) {
    if (last == null || nowNanos - last.endNanos > PERIOD_NANOS_MIN) return PERIOD_NANOS_MIN;
    return nowNanos - last.endNanos < 0 ? last.nanos : Math.min(PERIOD_NANOS_MAX, 2 * last.nanos);
  }

  boolean areRecent(long nowNanos) {
    Period last = period;
    return last != null && nowNanos - last.endNanos < 0;
  }
}
