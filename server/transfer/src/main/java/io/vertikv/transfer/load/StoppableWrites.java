package io.vertikv.transfer.load;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.WritePermit;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The permit of a tool's loads, which a signal withdraws. Any thread. */
public final class StoppableWrites implements WritePermit {
  private final LongSupplier nanoTime;
  /** From then on no write so far can run. */
  private long endNanos;
  private boolean isStopped;

  public StoppableWrites(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    endNanos = nanoTime.getAsLong();
  }

  @Override
  public synchronized void confirm(long waitMillis) throws InterruptedIOException {
    if (isStopped) throw ClusterLink.interrupted();
    long nanos = nanoTime.getAsLong() + Duration.ofMillis(waitMillis).toNanos();
    if (nanos - endNanos > 0) endNanos = nanos;
  }

  /** Returns for how long a write may still run. */
  public synchronized Duration stop() {
    isStopped = true;
    return Duration.ofNanos(Math.max(0, endNanos - nanoTime.getAsLong()));
  }
}
