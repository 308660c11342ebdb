package io.vertikv.transfer.job;

import io.vertikv.store.background.BackgroundRate;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/**
 * Keeps all threads of a job at one node within the job's limits and the node's {@link BackgroundShare}, and holds them while the job is paused.
 *
 * <p>The time between two pages counts as processor time, apart from the waits for the storage. That includes the work of the node's
 * other threads on the page, and it grows on a busy machine, where the job then reads more slowly, down to a floor. Any thread.
 */
final class JobPace {
  /** A page that takes longer has waited, such as for an election. */
  private static final long BUSY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);
  /** A small page counts as at most this much work, several times the usual, or its waits behind clients would all but stop a job. */
  private static final long BUSY_NANOS_PER_PAGE_MAX = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long BUSY_NANOS_PER_BYTE_MAX = 200;
  private static final long PAUSED_LOOK_MILLIS = 200;

  private final CopyRuntime runtime;
  private final BooleanSupplier paused;
  private final BackgroundRate byteRate;
  private final BackgroundRate workRate;

  JobPace(JobNode node, JobOrder order, BooleanSupplier paused) {
    this.paused = paused;
    runtime = node.runtime();
    BackgroundShare background = node.background();
    DoubleSupplier share = order.goal() instanceof JobOrder.RestoreTo ? background::ofSlowestEngine : background::claim;
    byteRate = new BackgroundRate(order.share().bytesPerSecond(), share);
    // The lower limit holds, not their product: a busy machine already lengthens the times that count against cpu-percent.
    int lanes = node.lanes(order.share());
    double coresPerLane = node.cores(order.share()) / lanes;
    workRate = new BackgroundRate(lanes * BackgroundRate.ONE_THREAD, () -> Math.min(coresPerLane, share.getAsDouble()));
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
      long busyNanosMax = Math.min(BUSY_NANOS_MAX, BUSY_NANOS_PER_PAGE_MAX + bytes * BUSY_NANOS_PER_BYTE_MAX);
      long busyNanos = Math.clamp(nowNanos - busySinceNanos, 0, busyNanosMax);
      long beganNanos = busySinceNanos;
      long waitMillis = Math.max(byteRate.restMillis(bytes, beganNanos, nowNanos),
          workRate.restMillis(busyNanos, beganNanos, nowNanos));
      if (waitMillis > 0) runtime.pause(waitMillis);
      while (paused.getAsBoolean()) runtime.pause(PAUSED_LOOK_MILLIS);
      busySinceNanos = runtime.nanoTime();
    }
  }
}
