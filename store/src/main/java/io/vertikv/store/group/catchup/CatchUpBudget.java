package io.vertikv.store.group.catchup;

import io.vertikv.store.background.BackgroundRate;
import io.vertikv.store.background.BackgroundShare;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * This store's share of what another store may be sent from logs on disk. All stores that lead regions send at the same time, so they divide the
 * rate and the window among them, and a returning store gets the same load in a cluster of any size. Any thread.
 */
public final class CatchUpBudget {
  private final long bytesPerSecond;
  private final long loopWindowBytes;
  private final BackgroundShare background;
  private final Map<Long, BackgroundRate> rates = new ConcurrentHashMap<>();
  private volatile Set<Long> otherSenders = Set.of();

  /**
   * @param bytesPerSecond  to one store, from all others; 0: no limit
   * @param loopWindowBytes sent to one store and not yet accepted, from one loop of each other store together
   */
  public CatchUpBudget(long bytesPerSecond, long loopWindowBytes, BackgroundShare background) {
    this.background = background;
    this.bytesPerSecond = bytesPerSecond;
    this.loopWindowBytes = loopWindowBytes;
  }

  /** A budget whose rate never falls. */
  public CatchUpBudget(long bytesPerSecond, long loopWindowBytes) {
    this(bytesPerSecond, loopWindowBytes, new BackgroundShare(1));
  }

  /** @param stores the other stores that lead regions */
  public void shareWith(Set<Long> stores) {
    otherSenders = Set.copyOf(stores);
  }

  long windowBytes(long receiver) { return loopWindowBytes / senders(receiver); }

  /** Takes the bytes, and returns for how long nothing more should be sent. */
  long takeNanos(long receiver, long bytes, long nowNanos) {
    BackgroundRate rate = rates.computeIfAbsent(receiver,
        _ -> new BackgroundRate(bytesPerSecond, () -> background.claimFor(receiver)));
    return rate.restNanos(bytes * senders(receiver), nowNanos, nowNanos);
  }

  private int senders(long receiver) {
    Set<Long> others = otherSenders;
    return others.contains(receiver) ? others.size() : others.size() + 1;
  }
}
