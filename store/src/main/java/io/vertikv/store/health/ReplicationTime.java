package io.vertikv.store.health;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.concurrent.TimeUnit;

/**
 * How long a command may take by distance and disks alone, without waiting for other commands. Load lengthens round trips and syncs too, so the least of the
 * last seconds counts, as in TCP BBR. Written by one thread.
 */
public final class ReplicationTime {
  /** A transaction that locks its keys first takes about so many round trips and syncs. */
  private static final int ROUND_TRIPS = 8;
  private static final int SYNCS = 3;
  /** A disk that takes longer is stalled, and more work in flight would not help. */
  private static final long MILLIS_MAX = 2_000;
  private static final int SAMPLES = 5;

  private final ArrayDeque<Long> samples = new ArrayDeque<>();
  private volatile long millis;

  /** The lag of the stores' loops is taken off round trips and syncs, because that lag is a queue for the processors. */
  public void everySecond(ProbedStatus.Pace own, Collection<PeerProbes.Answer> others) {
    long roundTripMillis = 0;
    long syncMillis = Math.max(0, own.syncMillis() - own.lagMillis());
    for (PeerProbes.Answer other : others) {
      ProbedStatus.Pace pace = other.status().pace();
      roundTripMillis = Math.max(roundTripMillis,
          TimeUnit.NANOSECONDS.toMillis(other.roundTripNanos()) - own.lagMillis() - pace.lagMillis());
      syncMillis = Math.max(syncMillis, pace.syncMillis() - pace.lagMillis());
    }
    if (samples.size() == SAMPLES) samples.remove();
    samples.add(ROUND_TRIPS * roundTripMillis + SYNCS * syncMillis);
    millis = Math.min(MILLIS_MAX, Collections.min(samples));
  }

  /** Any thread. */
  public long millis() {
    return millis;
  }
}
