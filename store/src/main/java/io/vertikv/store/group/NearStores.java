package io.vertikv.store.group;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells from the round trips of {@link StoreHeartbeats} whether the other stores are near. Busy loops delay most answers, and distance delays all. So a
 * store is near as long as any of its answers of the last minutes was quick. Used on the home loop, except where a method says otherwise.
 */
public final class NearStores {
  /** The zones of one cloud region are nearer than this. */
  static final long QUICK_NANOS_MAX = 10_000_000;
  static final long REMEMBERED_NANOS = 300_000_000_000L;

  /** By store: when it last answered, and when it last answered quickly. */
  private final Map<Long, Long> answeredNanos = new HashMap<>();
  private final Map<Long, Long> quickNanos = new HashMap<>();
  private volatile boolean mostAreNear = true;
  private volatile Set<Long> far = Set.of();

  void answered(long store, long sentNanos, long nowNanos) {
    answeredNanos.put(store, nowNanos);
    if (nowNanos - sentNanos <= QUICK_NANOS_MAX) quickNanos.put(store, nowNanos);
  }

  /** Once in each round of heartbeats. */
  void judge(long nowNanos) {
    answeredNanos.values().removeIf(nanos -> nowNanos - nanos > REMEMBERED_NANOS);
    quickNanos.values().removeIf(nanos -> nowNanos - nanos > REMEMBERED_NANOS);
    mostAreNear = 2 * quickNanos.size() >= answeredNanos.size();
    far = answeredNanos.keySet().stream().filter(store -> !quickNanos.containsKey(store))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Also true for a store that has not answered. Any thread. */
  public boolean isNear(long store) {
    return !far.contains(store);
  }

  /** True if at least half of the other stores are near, so that a majority usually is. Any thread. */
  public boolean areMostNear() {
    return mostAreNear;
  }
}
