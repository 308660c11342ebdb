package io.vertikv.store.health;

import java.util.Collection;
import java.util.concurrent.TimeUnit;

/** How long a command may take by distance and disks alone, without waiting for other commands. Written by one thread. */
public final class ReplicationTime {
  /** A transaction that locks its keys first takes about so many round trips and syncs. */
  private static final int ROUND_TRIPS = 8;
  private static final int SYNCS = 3;
  /** A disk that takes longer is stalled, and more work in flight would not help. */
  private static final long MILLIS_MAX = 2_000;

  private volatile long millis;

  /** The lag of both stores' loops is taken off a round trip, because that lag is a queue. */
  public void everySecond(ProbedStatus.Pace own, Collection<PeerProbes.Answer> others) {
    long roundTripMillis = 0;
    long syncMillis = own.syncMillis();
    for (PeerProbes.Answer other : others) {
      ProbedStatus.Pace pace = other.status().pace();
      roundTripMillis = Math.max(roundTripMillis,
          TimeUnit.NANOSECONDS.toMillis(other.roundTripNanos()) - own.lagMillis() - pace.lagMillis());
      syncMillis = Math.max(syncMillis, pace.syncMillis());
    }
    millis = Math.min(MILLIS_MAX, ROUND_TRIPS * roundTripMillis + SYNCS * syncMillis);
  }

  /** Any thread. */
  public long millis() {
    return millis;
  }
}
