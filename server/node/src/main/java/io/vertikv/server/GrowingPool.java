package io.vertikv.server;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A pool that starts a thread only when none is idle, and queues tasks only when all are busy. The JDK's pools do one or the other. The
 * queue is bounded by the pool's users. Tasks that come after {@link #close} are dropped.
 */
final class GrowingPool implements Executor {
  private static final long IDLE_SECONDS = 30;

  private final int threadsMax;
  private final ExecutorService threads;
  private final Queue<Runnable> queued = new ArrayDeque<>();
  private int running;

  GrowingPool(String name, int threadsMax, Consumer<Throwable> fatal) {
    this.threadsMax = threadsMax;
    threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
        Thread.ofPlatform().daemon().name(name, 0).uncaughtExceptionHandler((_, failure) -> fatal.accept(failure))
            .factory(),
        new ThreadPoolExecutor.DiscardPolicy());
  }

  @Override
  public void execute(Runnable task) {
    if (!queue(task)) threads.execute(() -> {
      for (Runnable next = task; next != null; next = next()) next.run();
    });
  }

  private synchronized boolean queue(Runnable task) {
    if (running == threadsMax) return queued.add(task);
    running++;
    return false;
  }

  private synchronized Runnable next() {
    if (queued.isEmpty()) running--;
    return queued.poll();
  }

  /** Waits for the tasks. */
  void close() { threads.close(); }
}
