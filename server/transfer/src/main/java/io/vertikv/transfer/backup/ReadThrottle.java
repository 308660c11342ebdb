package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.ClusterLink;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;

/** Keeps several threads together below a rate. Any thread. */
public final class ReadThrottle implements CopyPace {
  private final double nanosPerByte;
  private long dueNanos = System.nanoTime();

  /** @param bytesPerSecond 0: any */
  public ReadThrottle(double bytesPerSecond) {
    nanosPerByte = bytesPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
  }

  @Override
  public void pass(long bytes) throws InterruptedIOException {
    long waitNanos = reserve(bytes);
    if (waitNanos > 0) ClusterLink.pause(TimeUnit.NANOSECONDS.toMillis(waitNanos));
  }

  private synchronized long reserve(long bytes) {
    long now = System.nanoTime();
    long waitNanos = Math.max(0, dueNanos - now) + (long) (bytes * nanosPerByte);
    dueNanos = now + waitNanos;
    return waitNanos;
  }
}
