package io.vertikv.store.health;

import java.util.ArrayDeque;
import java.util.Collection;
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
  private static final int SAMPLES = 15;

  private final ArrayDeque<Long> roundTripsMillis = new ArrayDeque<>();
  private final ArrayDeque<Long> syncsMillis = new ArrayDeque<>();
  private volatile long millis;

  public void everySecond(ProbedStatus.Pace own, Collection<PeerProbes.Answer> others) {
    long roundTripMillis = 0;
    long syncMillis = own.syncMillis();
    for (PeerProbes.Answer other : others) {
      roundTripMillis = Math.max(roundTripMillis, TimeUnit.NANOSECONDS.toMillis(other.roundTripNanos()));
      syncMillis = Math.max(syncMillis, other.status().pace().syncMillis());
    }
    if (!others.isEmpty()) add(roundTripsMillis, roundTripMillis);
    if (syncMillis > 0) add(syncsMillis, syncMillis);
    millis = Math.min(MILLIS_MAX, ROUND_TRIPS * least(roundTripsMillis) + SYNCS * least(syncsMillis));
  }

  private static void add(ArrayDeque<Long> samples, long sample) {
    if (samples.size() == SAMPLES) samples.remove();
    samples.add(sample);
  }

  private static long least(ArrayDeque<Long> samples) {
    return samples.stream().mapToLong(Long::longValue).min().orElse(0);
  }

  /** Any thread. */
  public long millis() {
    return millis;
  }
}
