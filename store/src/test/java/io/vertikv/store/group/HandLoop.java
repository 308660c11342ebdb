package io.vertikv.store.group;

import io.vertikv.store.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** A loop that the test turns. */
public final class HandLoop implements Loop {
  private record Timer(long dueNanos, Runnable task) {}

  private final List<Timer> timers = new ArrayList<>();
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private long nanos;

  /** The timers that are due become tasks. */
  public void advance(long millis) {
    nanos += millis * 1_000_000;
    List<Timer> due = timers.stream().filter(timer -> timer.dueNanos <= nanos).toList();
    timers.removeAll(due);
    due.forEach(timer -> tasks.add(timer.task));
  }

  public void run() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) task.run();
  }

  @Override
  public void execute(Runnable task) { tasks.add(task); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) {
    boolean[] cancelled = new boolean[1];
    Timer timer = new Timer(nanos + delayMillis * 1_000_000, () -> {
      if (!cancelled[0]) task.run();
    });
    timers.add(timer);
    return () -> {
      timers.remove(timer);
      cancelled[0] = true;
    };
  }

  @Override
  public long nanoTime() { return nanos; }

  @Override
  public long wallMillis() { throw new AssertionError("no wall clock here"); }

  @Override
  public boolean inLoop() { return true; }
}
