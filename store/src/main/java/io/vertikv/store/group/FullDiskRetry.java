package io.vertikv.store.group;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.loop.Loop;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Repeats a worker's writes to the engine until the disk has room for them. An exception on a worker would end the node. */
public final class FullDiskRetry {
  private static final long PAUSE_MILLIS = 1_000;

  private FullDiskRetry() {}

  /**
   * Any thread. No worker is held between two tries.
   *
   * @param job must be safe to repeat after any of its writes; returns what runs on the loop once it has succeeded
   */
  public static void run(Executor workers, Loop loop, Supplier<Runnable> job) {
    workers.execute(() -> {
      Runnable next;
      try {
        next = job.get();
      } catch (EngineFailure failure) {
        if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
        next = () -> loop.schedule(PAUSE_MILLIS, () -> run(workers, loop, job));
      }
      loop.execute(next);
    });
  }
}
