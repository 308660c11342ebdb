package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import java.util.ArrayDeque;

/**
 * The work that waits for a loop, in Netty's order. A pass reads each socket that was ready at its beginning, then takes up the due timers, and then
 * runs tasks until none is left. So tasks that follow each other keep the loop from its sockets and timers.
 */
final class LoopQueue {
  /** Netty's default for the tasks of one pass. */
  private static final long TASKS_NANOS_MAX = 1_000 * SimScheduler.MILLI;

  private final ArrayDeque<Runnable> reads = new ArrayDeque<>();
  private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private boolean reading;
  private int readsLeft;
  /** The tasks that start a store come before the first read. */
  private long tasksEndNanos = Long.MAX_VALUE;

  void addRead(Runnable read) { reads.add(read); }

  void addTimer(Runnable timer) { timers.add(timer); }

  void addTask(Runnable task) { tasks.add(task); }

  int size() { return reads.size() + timers.size() + tasks.size(); }

  /** The queue must not be empty. */
  Runnable remove(long nowNanos) {
    if (!reading && (tasks.isEmpty() || nowNanos >= tasksEndNanos)) {
      reading = true;
      readsLeft = reads.size();
    }
    if (readsLeft > 0) {
      readsLeft--;
      return reads.remove();
    }
    if (reading) {
      reading = false;
      tasksEndNanos = nowNanos + TASKS_NANOS_MAX;
      while (!timers.isEmpty()) tasks.add(timers.remove());
    }
    return tasks.isEmpty() && !reads.isEmpty() ? remove(nowNanos) : tasks.remove();
  }

  void clear() {
    reads.clear();
    timers.clear();
    tasks.clear();
    readsLeft = 0;
  }
}
