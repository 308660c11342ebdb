package io.vertikv.store.health;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * How long a command may take by distance and disks alone, without waiting for other commands. Load lengthens round trips and syncs too, so the least of the
 * recent samples counts, as in TCP BBR. Written by one thread.
 */
public final class ReplicationTime {
  /** A transaction that locks its keys first takes about so many round trips and syncs. */
  private static final int ROUND_TRIPS = 8;
  private static final int SYNCS = 3;
  /** A disk that takes longer is stalled, and more work in flight would not help. */
  private static final long MILLIS_MAX = 2_000;
  private static final int SYNC_SAMPLES = 5;

  private final Map<Long, Distance> distances = new HashMap<>();
  private final ArrayDeque<Long> syncSamples = new ArrayDeque<>();
  private volatile long millis;

  /**
   * The lag of the stores' loops is taken off round trips and syncs, because that lag is a queue for the processors.
   *
   * @param others by store
   */
  public void everySecond(ProbedStatus.Pace own, Map<Long, PeerProbes.Answer> others) {
    long roundTripMillis = 0;
    long syncMillis = Math.max(0, own.syncMillis() - own.lagMillis());
    distances.keySet().retainAll(others.keySet());
    for (Map.Entry<Long, PeerProbes.Answer> other : others.entrySet()) {
      ProbedStatus.Pace pace = other.getValue().status().pace();
      Distance distance = distances.computeIfAbsent(other.getKey(), _ -> new Distance());
      distance.add(TimeUnit.NANOSECONDS.toMillis(other.getValue().roundTripNanos()),
          (long) own.lagMillis() + pace.lagMillis());
      roundTripMillis = Math.max(roundTripMillis, distance.millis());
      syncMillis = Math.max(syncMillis, pace.syncMillis() - pace.lagMillis());
    }
    if (syncSamples.size() == SYNC_SAMPLES) syncSamples.remove();
    syncSamples.add(syncMillis);
    millis = Math.min(MILLIS_MAX, ROUND_TRIPS * roundTripMillis + SYNCS * Collections.min(syncSamples));
  }

  /** Any thread. */
  public long millis() {
    return millis;
  }
}
