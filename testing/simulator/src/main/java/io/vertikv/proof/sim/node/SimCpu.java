package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.Hardware;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * The cores of a machine, which its threads get in turns. A task runs at one instant and adds up its {@link CpuCost}s. Its thread then keeps a core
 * for that time, in time slices, and only afterwards runs the next task. With {@link Hardware#UNLIMITED} a task runs at once and costs nothing.
 */
final class SimCpu {
  private static final long TIME_SLICE_NANOS = SimScheduler.MILLI;

  private final SimScheduler time;
  private final Hardware hardware;
  private final SimAilments ailments;
  private final long[] coreFreeNanos;
  private final ArrayDeque<CpuThread> runnable = new ArrayDeque<>();
  /** Null while no task of this machine runs. */
  private CpuThread running;
  private boolean dispatchScheduled;

  SimCpu(SimScheduler time, Hardware hardware, SimAilments ailments) {
    this.time = time;
    this.hardware = hardware;
    this.ailments = ailments;
    coreFreeNanos = new long[hardware.cores()];
  }

  boolean isFinite() { return hardware.isFinite(); }

  CpuThread newThread() { return new CpuThread(); }

  /** Charges the running task. Checks and faults use the same ports between tasks, and pay nothing. */
  void spend(CpuCost cost, long count) {
    if (running != null) running.owedNanos += cost.nanos * count * hardware.slowdown();
  }

  /** Charges the running task for one read or write of a socket. */
  void spendOnSocket(CpuCost call, int messages, long bytes) {
    spend(call, 1);
    spend(CpuCost.MESSAGE, messages);
    spend(CpuCost.BYTE, bytes);
  }

  /** Runs at most one task, because the checks look at the cluster after each event. */
  private void dispatch() {
    if (dispatchScheduled) return;
    if (coreWaitNanos() == 0) runnable.remove().runOn(firstFreeCore());
    if (runnable.isEmpty()) return;
    dispatchScheduled = true;
    time.after(coreWaitNanos(), () -> {
      dispatchScheduled = false;
      dispatch();
    });
  }

  private long coreWaitNanos() {
    return Math.max(coreFreeNanos[firstFreeCore()] - time.nowNanos(), ailments.processorWaitNanos());
  }

  private int firstFreeCore() {
    int first = 0;
    for (int core = 1; core < coreFreeNanos.length; core++)
      if (coreFreeNanos[core] < coreFreeNanos[first]) first = core;
    return first;
  }

  /** Runs its tasks in order. A task may run within {@link #execute}, so call that from an event, and not from another task. */
  final class CpuThread implements Executor {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>(1);
    /** The cost of the last task, less the time slices that the thread has had for it. */
    private long owedNanos;
    private long sliceEndNanos = -1;
    private long usedNanos;
    private boolean queued;

    @Override
    public void execute(Runnable task) {
      if (!isFinite()) {
        task.run();
        return;
      }
      tasks.add(task);
      queue();
    }

    /** The processor time of the thread so far. */
    long usedNanos() {
      return usedNanos - sliceLeftNanos();
    }

    /** The processor time that the thread needs before its next task. */
    long backlogNanos() {
      return owedNanos + sliceLeftNanos();
    }

    private long sliceLeftNanos() { return Math.max(0, sliceEndNanos - time.nowNanos()); }

    private void queue() {
      if (queued) return;
      queued = true;
      if (sliceLeftNanos() > 0) time.after(sliceLeftNanos(), this::becomeRunnable);
      else becomeRunnable();
    }

    private void becomeRunnable() {
      runnable.add(this);
      dispatch();
    }

    private void runOn(int core) {
      if (owedNanos == 0) runTask();
      long sliceNanos = Math.min(Math.min(owedNanos, TIME_SLICE_NANOS), ailments.shareLeftNanos());
      owedNanos -= sliceNanos;
      usedNanos += sliceNanos;
      sliceEndNanos = time.nowNanos() + sliceNanos;
      coreFreeNanos[core] = sliceEndNanos;
      queued = false;
      if (owedNanos > 0 || !tasks.isEmpty()) queue();
    }

    private void runTask() {
      running = this;
      spend(CpuCost.TASK, 1);
      if (sliceEndNanos < time.nowNanos()) spend(CpuCost.WAKE_UP, 1);
      try {
        tasks.remove().run();
      } finally {
        running = null;
      }
    }
  }
}
