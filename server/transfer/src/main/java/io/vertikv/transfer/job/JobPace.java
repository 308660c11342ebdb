package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Keeps all threads of a job at one node within the job's share of that node, and holds them while the job is paused.
 *
 * <p>The time between two pages counts as processor time, apart from the waits for the storage. That includes the work of the node's
 * other threads on the page, and it grows on a busy machine, where the job then reads more slowly. Any thread.
 */
final class JobPace {
  /** A page that takes longer has waited, such as for an election. */
  private static final long BUSY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long PAUSED_LOOK_MILLIS = 200;

  private final CopyRuntime runtime;
  private final BooleanSupplier paused;
  private final double nanosPerByte;
  private final double cores;
  /** When the work that was done so far has had its time. */
  private long dueNanos;

  JobPace(JobNode node, JobOrder.NodeShare share, BooleanSupplier paused) {
    this.paused = paused;
    runtime = node.runtime();
    nanosPerByte = share.bytesPerSecond() == 0 ? 0 : 1e9 / share.bytesPerSecond();
    cores = node.cores(share);
    dueNanos = runtime.nanoTime();
  }

  /** Returns how long the caller must wait. */
  private synchronized long reserve(long bytes, long busyNanos, long nowNanos) {
    if (dueNanos - (nowNanos - busyNanos) < 0) dueNanos = nowNanos - busyNanos;
    dueNanos += (long) Math.max(bytes * nanosPerByte, busyNanos / cores);
    return dueNanos - nowNanos;
  }

  ThreadPace forThread() { return new ThreadPace(); }

  /** For one thread, but for {@link #bytes}. */
  final class ThreadPace implements CopyPace {
    private final AtomicLong passed = new AtomicLong();
    private long busySinceNanos = runtime.nanoTime();

    long bytes() { return passed.get(); }

    /** The thread has waited for so long. */
    void waited(long nanos) {
      busySinceNanos += nanos;
    }

    @Override
    public void pass(long bytes) throws InterruptedIOException {
      if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
      passed.addAndGet(bytes);
      long nowNanos = runtime.nanoTime();
      long busyNanos = Math.clamp(nowNanos - busySinceNanos, 0, BUSY_NANOS_MAX);
      long waitMillis = TimeUnit.NANOSECONDS.toMillis(reserve(bytes, busyNanos, nowNanos));
      if (waitMillis > 0) runtime.pause(waitMillis);
      while (paused.getAsBoolean()) runtime.pause(PAUSED_LOOK_MILLIS);
      busySinceNanos = runtime.nanoTime();
    }
  }
}
