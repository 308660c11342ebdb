package io.vertikv.transfer.job;

import io.vertikv.transfer.copy.CopyRuntime;

/** How much of a phase is done, and how long the rest takes at the speed of this coordinator's term. For one thread. */
final class JobEstimate {
  private final CopyRuntime runtime;
  private final long wholeWeight;
  private final long firstWeight;
  private long leftWeight;
  private long updatedNanos;
  /** Without pauses. */
  private long workedNanos;

  /** @param leftWeight what earlier terms have left of the whole */
  JobEstimate(CopyRuntime runtime, long wholeWeight, long leftWeight) {
    this.runtime = runtime;
    this.wholeWeight = Math.max(wholeWeight, leftWeight);
    this.leftWeight = leftWeight;
    firstWeight = leftWeight;
    updatedNanos = runtime.nanoTime();
  }

  void update(long left, boolean paused) {
    long nowNanos = runtime.nanoTime();
    if (!paused) workedNanos += nowNanos - updatedNanos;
    updatedNanos = nowNanos;
    leftWeight = left;
  }

  int percent() { return (int) (100.0 * (wholeWeight - leftWeight) / wholeWeight); }

  long secondsLeft() {
    if (leftWeight >= firstWeight) return JobProgress.UNKNOWN;
    return (long) Math.ceil(workedNanos / 1e9 * leftWeight / (firstWeight - leftWeight));
  }
}
