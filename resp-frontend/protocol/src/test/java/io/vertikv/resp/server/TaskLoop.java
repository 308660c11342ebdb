package io.vertikv.resp.server;

import io.vertikv.store.loop.Loop;
import java.util.Queue;
import java.util.function.LongSupplier;

/** Puts its tasks into a line that the test runs, by clocks that the test sets. Several may share one line. Its timers never fire. */
public final class TaskLoop implements Loop {
  private final Queue<Runnable> tasks;
  private final LongSupplier nanos;
  private final LongSupplier millis;

  public TaskLoop(Queue<Runnable> tasks, LongSupplier nanos, LongSupplier millis) {
    this.tasks = tasks;
    this.nanos = nanos;
    this.millis = millis;
  }

  @Override
  public void execute(Runnable task) { tasks.add(task); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) { return () -> {}; }

  @Override
  public long nanoTime() { return nanos.getAsLong(); }

  @Override
  public long wallMillis() { return millis.getAsLong(); }

  @Override
  public boolean inLoop() { return true; }
}
