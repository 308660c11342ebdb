package io.vertikv.store.group;

import java.util.List;

/** Gives tests of other packages the {@link NearStores} that a round of heartbeats would leave. */
public final class StoreDistances {
  private StoreDistances() {}

  public static NearStores of(List<Long> near, List<Long> far) {
    NearStores stores = new NearStores();
    long nowNanos = 2 * NearStores.QUICK_NANOS_MAX;
    for (long store : near) stores.answered(store, nowNanos, nowNanos);
    for (long store : far) stores.answered(store, 0, nowNanos);
    stores.judge(nowNanos);
    return stores;
  }
}
