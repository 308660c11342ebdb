package io.vertikv.tikv.pushdown;

import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.RegionMessages;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Limits the pages of long plans that a node runs at a time, while it has clients that need short latencies. If no processor is idle,
 * the kernel may queue a woken event loop behind any other thread. Any thread.
 */
public final class LongPlanGate {
  /** So that a plan with very slow rows does not stop all others. */
  private static final long WAIT_MILLIS_MAX = 1000;

  private record PageLimit(Semaphore permits, BooleanSupplier applies) {}

  /** Null: none. */
  private volatile PageLimit limit;

  /** @param applies asked by a worker before each page */
  public void limit(int pages, BooleanSupplier applies) {
    limit = new PageLimit(new Semaphore(pages, true), applies);
  }

  /** Blocks: workers only. */
  <T> T run(Supplier<T> page) {
    PageLimit now = limit;
    boolean acquired = now != null && now.applies.getAsBoolean() && acquire(now.permits);
    try {
      return page.get();
    } finally {
      if (acquired) now.permits.release();
    }
  }

  private static boolean acquire(Semaphore permits) {
    try {
      return permits.tryAcquire(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CallEnded(RegionMessages.busy("the node is stopping"));
    }
  }
}
