package io.vertikv.server.store;

import io.vertikv.txn.coordinate.BlockingWorkers;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The threads of slow scripts, apart from the {@link StoreThreads}. There are two pools, because a script over several regions may wait for a region
 * whose own script still waits for a thread. The queues are bounded by the limits on operations in flight.
 */
final class ScriptWorkers implements BlockingWorkers {
  private final ExecutorService oneRegion;
  private final ExecutorService severalRegions;

  /** @param threads of each pool */
  ScriptWorkers(int threads, Consumer<Throwable> fatal) {
    oneRegion = pool("script-", threads, fatal);
    severalRegions = pool("wide-script-", threads, fatal);
  }

  private static ExecutorService pool(String name, int threads, Consumer<Throwable> fatal) {
    return Executors.newFixedThreadPool(threads, Thread.ofPlatform().daemon().name(name, 0)
        .uncaughtExceptionHandler((thread, failure) -> fatal.accept(failure)).factory());
  }

  /** For tasks that wait for no other task. */
  Executor oneRegion() { return oneRegion; }

  @Override
  public void execute(Runnable task) { severalRegions.execute(task); }

  @Override
  public boolean await(Consumer<Runnable> request) {
    CountDownLatch done = new CountDownLatch(1);
    request.accept(done::countDown);
    try {
      done.await();
      return true;
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Blocks. False: a script still reads the engine after that time. */
  boolean close(int seconds) throws InterruptedException {
    severalRegions.shutdownNow();
    oneRegion.shutdown();
    return oneRegion.awaitTermination(seconds, TimeUnit.SECONDS);
  }
}
