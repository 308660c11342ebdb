package io.vertikv.proof.sim.sql;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.store.loop.Loop;
import java.util.ArrayDeque;
import java.util.Queue;

/** The event loop of a {@link SqlProcess}, which pauses and dies with it. */
final class ProcessLoop implements Loop {
  private final SqlProcess process;
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  ProcessLoop(SqlProcess process) { this.process = process; }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    process.after(0, () -> tasks.remove().run());
  }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) {
    boolean[] cancelled = {false};
    process.after(delayMillis * SimScheduler.MILLI, () -> {
      if (!cancelled[0]) task.run();
    });
    return () -> cancelled[0] = true;
  }

  @Override
  public long nanoTime() { return process.cluster.time().nowNanos(); }

  @Override
  public long wallMillis() { return nanoTime() / SimScheduler.MILLI; }

  /** Only one thread of the simulator runs at a time. */
  @Override
  public boolean inLoop() { return true; }
}
