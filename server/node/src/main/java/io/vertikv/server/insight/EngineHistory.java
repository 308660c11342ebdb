package io.vertikv.server.insight;

import io.vertikv.store.engine.EngineStats;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Keeps the last minute of this node's engine statistics, so that a burst of a few seconds raises no finding. Only for the home loop. */
final class EngineHistory {
  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long LOOKS_IN_WINDOW = TimeUnit.NANOSECONDS.toMillis(WINDOW_NANOS)
      / ClusterPulse.INTERVAL_MILLIS;
  private static final double NANOS_PER_SECOND = 1e9;

  private record Look(long nanos, EngineStats stats, long waitingReads) {}

  /** The oldest first. */
  private final Deque<Look> looks = new ArrayDeque<>();

  /** Adds the newest statistics, and reports on the minute that ends with them. */
  EngineReport add(long nowNanos, EngineStats now, int filesMax, long waitingReads) {
    looks.add(new Look(nowNanos, now, waitingReads));
    while (nowNanos - looks.getFirst().nanos > WINDOW_NANOS) looks.remove();
    double slowedShare = Math.min(1, (double) increase(stats -> stats.load().slowedNanos()) / WINDOW_NANOS);
    return new EngineReport(now.pendingCompactionBytes(), slowedShare, perSecond(EngineStats::cacheHits),
        perSecond(EngineStats::cacheMisses), perSecond(stats -> stats.load().indexMisses()), now.load().blobFileBytes(),
        now.load().blobGarbageBytes(), now.load().files(), filesMax,
        looks.stream().mapToLong(Look::waitingReads).sum() / Math.max(looks.size(), LOOKS_IN_WINDOW));
  }

  private long perSecond(ToLongFunction<EngineStats> counter) {
    double seconds = (looks.getLast().nanos - looks.getFirst().nanos) / NANOS_PER_SECOND;
    return Math.round(increase(counter) / Math.max(1, seconds));
  }

  /** A counter can fall, when the engine is opened again without a damaged table. */
  private long increase(ToLongFunction<EngineStats> counter) {
    return Math.max(0, counter.applyAsLong(looks.getLast().stats) - counter.applyAsLong(looks.getFirst().stats));
  }
}
