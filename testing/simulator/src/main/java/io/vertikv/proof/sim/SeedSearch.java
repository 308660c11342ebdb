package io.vertikv.proof.sim;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Runs one seed after the other, on several threads, until one fails, none is left or the time is up. Each run has its thread
 * for itself; they share nothing.
 */
final class SeedSearch {
  /** A run that did not hold. */
  record Failure(SimPlan plan, SimResult result) {}

  private final Iterator<SimPlan> plans;
  private final long untilNanos;
  private final AtomicReference<Failure> failure = new AtomicReference<>();
  private final SimTotals totals = new SimTotals();
  private final AtomicLong ended = new AtomicLong();
  /** Null: the first failure ends the search. */
  private Consumer<Failure> failures;
  private LongConsumer progress = _ -> {};

  /** @param untilNanos by {@link System#nanoTime}: no seed is begun after it */
  SeedSearch(Iterator<SimPlan> plans, long untilNanos) {
    this.plans = plans;
    this.untilNanos = untilNanos;
  }

  /** Before the run: failures do not end the search. The listener gets each, without its trace, on the seed's thread. */
  void keepGoing(Consumer<Failure> listener) {
    failures = listener;
  }

  /** Before the run. After each seed the listener gets the number of seeds that have ended, on the seed's thread. */
  void reportProgress(LongConsumer listener) {
    progress = listener;
  }

  Optional<Failure> run(int threads) throws InterruptedException {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      List<Callable<SimTotals>> work = new ArrayList<>();
      for (int i = 0; i < threads; i++) work.add(this::part);
      for (Future<SimTotals> part : pool.invokeAll(work)) totals.add(part.get());
    } catch (ExecutionException broken) {
      throw new IllegalStateException(broken.getCause());
    }
    return Optional.ofNullable(failure.get());
  }

  /** Of the runs that held. */
  SimTotals totals() { return totals; }

  /** Null: the search is over. */
  private synchronized SimPlan next() {
    boolean over = failure.get() != null && failures == null || System.nanoTime() - untilNanos >= 0;
    return over || !plans.hasNext() ? null : plans.next();
  }

  private SimTotals part() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long startedNanos = threads.getCurrentThreadCpuTime();
    SimTotals mine = new SimTotals();
    for (SimPlan plan = next(); plan != null; plan = next()) {
      SimResult result = failures == null ? SimRun.run(plan) : SimRun.once(plan);
      if (result.held()) {
        mine.add(result);
      } else {
        failure.compareAndSet(null, new Failure(plan, result));
        if (failures != null) failures.accept(new Failure(plan, result));
      }
      progress.accept(ended.incrementAndGet());
    }
    mine.took(threads.getCurrentThreadCpuTime() - startedNanos);
    return mine;
  }
}
