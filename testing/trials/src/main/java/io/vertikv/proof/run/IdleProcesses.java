package io.vertikv.proof.run;

import io.vertikv.tools.bench.ProcessUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Waits for the background work of processes, such as compactions and compiling. */
public final class IdleProcesses {
  private static final int POLL_MILLIS = 200;
  /** Of each process in one poll. */
  private static final long IDLE_CPU_NANOS = TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS / 10);

  private IdleProcesses() {}

  /** Blocks until the processes hardly use a processor, or the time is over. */
  public static void await(List<Long> pids, int secondsMax) throws InterruptedException {
    for (long poll = TimeUnit.SECONDS.toMillis(secondsMax) / POLL_MILLIS; poll > 0; poll--) {
      long before = cpuNanos(pids);
      Thread.sleep(POLL_MILLIS);
      if (cpuNanos(pids) - before <= IDLE_CPU_NANOS * pids.size()) return;
    }
  }

  /**
   * As {@link #await}, for work that a timer starts: blocks until the processes have been idle for so long without a break.
   *
   * @return the nanoseconds in which they were busy meanwhile
   */
  public static long awaitLasting(List<Long> pids, int quietMillis, int secondsMax) throws InterruptedException {
    long busyNanos = 0;
    for (int idleMillis = 0; idleMillis < quietMillis && busyNanos < TimeUnit.SECONDS.toNanos(secondsMax);) {
      long before = cpuNanos(pids);
      Thread.sleep(POLL_MILLIS);
      long usedNanos = cpuNanos(pids) - before;
      boolean idle = usedNanos <= IDLE_CPU_NANOS * pids.size();
      idleMillis = idle ? idleMillis + POLL_MILLIS : 0;
      if (!idle) busyNanos += Math.min(usedNanos, TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
    return busyNanos;
  }

  private static long cpuNanos(List<Long> pids) {
    return pids.stream().mapToLong(pid -> ProcessUsage.of(pid).cpuNanos()).sum();
  }
}
