package io.vertikv.server.store;

import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.loop.SystemClock;
import io.vertikv.txn.region.execute.ColdReads;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The pools of threads that block on a store's disk. Work of different length has different pools, so that the short never waits behind the
 * long. Idle threads end. The queues are bounded by their users: a replica has one job of a kind at a time, and operations in flight are
 * limited.
 */
final class StoreThreads {
  private static final long IDLE_SECONDS = 30;

  private final Consumer<Throwable> fatal;
  private final ExecutorService shortJobs;
  private final ExecutorService longJobs;
  private final ExecutorService splits;
  private final ExecutorService space;
  private final ExecutorService commands;
  private final ExecutorService readers;
  private final ColdReads coldReads;

  /**
   * @param threads   of each pool of a fixed size
   * @param readDepth the most cold reads at once
   */
  StoreThreads(EngineReader engine, int threads, int readDepth, Consumer<Throwable> fatal) {
    this.fatal = fatal;
    shortJobs = fixed("worker-", threads);
    longJobs = fixed("worker-long-", threads);
    splits = fixed("worker-split-", threads);
    space = fixed("worker-space-", 1);
    commands = fixed("worker-cmd-", threads);
    // ColdReads limits these threads itself. Only a pool that was shut down rejects a task.
    readers = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
        factory("worker-read-"), new ThreadPoolExecutor.DiscardPolicy());
    coldReads = new ColdReads(engine, readers, readDepth, SystemClock::nanos);
  }

  private ExecutorService fixed(String name, int threads) {
    BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, queue,
        factory(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private ThreadFactory factory(String name) {
    return Thread.ofPlatform().daemon().name(name, 0).uncaughtExceptionHandler((_, failure) -> fatal.accept(failure))
        .factory();
  }

  ExecutorService shortJobs() { return shortJobs; }

  Executor longJobs() { return longJobs; }

  Executor splits() { return splits; }

  /** For giving back disk space, which may take minutes, and which a full disk needs whatever else runs. */
  Executor space() {
    return space;
  }

  Executor commands() { return commands; }

  ColdReads coldReads() { return coldReads; }

  /** Blocks. False: a task still runs after that time. */
  boolean close(int seconds) throws InterruptedException {
    coldReads.close();
    List<ExecutorService> pools = List.of(readers, commands, longJobs, splits, space, shortJobs);
    pools.forEach(ExecutorService::shutdown);
    long endNanos = SystemClock.nanos() + TimeUnit.SECONDS.toNanos(seconds);
    for (ExecutorService pool : pools) {
      if (!pool.awaitTermination(endNanos - SystemClock.nanos(), TimeUnit.NANOSECONDS)) return false;
    }
    return true;
  }
}
