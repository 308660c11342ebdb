package io.vertikv.server.core;

import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.report.Traffic;
import io.vertikv.txn.region.cache.CacheBudget;
import io.vertikv.txn.region.replica.ClientWorkers;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Measures the {@link StoreUsage} of the last seconds. Used only on one loop; the workers that it hands out are for any thread. */
final class UsageMeter {
  private static final int SECONDS_KEPT = 5;

  /** All but the share of the loops are totals since the start. */
  private record Sample(long nanos, double loopShare, long workerNanos, CacheBudget.Readings cache) {}

  private final ClientWorkers workers;
  private final LongSupplier nanoTime;
  private final LongAdder workerNanos = new LongAdder();
  private final ArrayDeque<Sample> samples = new ArrayDeque<>();
  private StoreUsage usage = StoreUsage.NONE;

  /** @param nanoTime for any thread */
  UsageMeter(ClientWorkers unmetered, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    workers = new ClientWorkers(unmetered.coldReads(), metered(unmetered.commands()), metered(unmetered.scripts()));
  }

  ClientWorkers workers() { return workers; }

  StoreUsage usage() { return usage; }

  private Executor metered(Executor threads) {
    return task -> threads.execute(() -> {
      long beganNanos = nanoTime.getAsLong();
      try {
        task.run();
      } finally {
        workerNanos.add(nanoTime.getAsLong() - beganNanos);
      }
    });
  }

  /** @param loopShares the busy share of each loop */
  void everySecond(double[] loopShares, CacheBudget.Readings cache) {
    Sample last = new Sample(nanoTime.getAsLong(), Arrays.stream(loopShares).average().orElseThrow(),
        workerNanos.sum() + workers.coldReads().readings().nanos(), cache);
    if (samples.size() > SECONDS_KEPT) samples.removeFirst();
    samples.add(last);
    Sample first = samples.getFirst();
    double nanos = (double) (last.nanos - first.nanos);
    if (nanos <= 0) return;
    double seconds = nanos / TimeUnit.SECONDS.toNanos(1);
    // A node has two processors for each loop, which leaves one for the workers.
    usage = new StoreUsage(permille(samples.stream().mapToDouble(Sample::loopShare).average().orElseThrow()),
        permille((last.workerNanos - first.workerNanos) / nanos / loopShares.length), permille(cache.usedShare()),
        new Traffic(Math.round((cache.missedRows() - first.cache.missedRows()) / seconds),
            Math.round((cache.missedBytes() - first.cache.missedBytes()) / seconds)));
  }

  private static int permille(double share) {
    return Math.clamp(Math.round(share * StoreUsage.FULL), 0, StoreUsage.FULL);
  }
}
