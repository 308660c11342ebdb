package io.vertikv.txn.route.cache;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.RegionRoute;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/**
 * What a process knows of where the regions are, and of what they agree on: one for all its loops. It may lag behind, but no route is replaced by an older one:
 * whoever asks in the wrong place is told, tells this cache, and asks again. Any thread; looking up allocates nothing.
 */
public final class RouteCache {
  private final AtomicReference<RouteMap> map = new AtomicReference<>(RouteMap.EMPTY);

  private final AtomicReference<SharedSettings> settings = new AtomicReference<>(SharedSettings.NONE);

  /** The latest of which anybody here was told. */
  public SharedSettings settings() {
    return settings.get();
  }

  /** Only what a region has: it never goes back. */
  public void learn(SharedSettings told) {
    settings.updateAndGet(known -> told.number() > known.number() ? told : known);
  }

  /** All of one moment. */
  public RouteMap map() {
    return map.get();
  }

  /** Where the key is; null: nobody has told. */
  public RegionRoute find(byte[] key) {
    return map.get().find(key);
  }

  /** In the order of their keys; there may be gaps. A view of one moment, which copies nothing. */
  public List<RegionRoute> routes() {
    return map.get().all();
  }

  /** Those that have some of the range, in the order of their keys, but no more than so many. */
  public List<RegionRoute> within(KeyRange range, int max) {
    return map.get().within(range, max);
  }

  /** The first range for which neither this store's replicas nor other stores have reported a route; null: there is none. */
  public KeyRange unknown() {
    return map.get().unknown();
  }

  /** Any one that has some of the range; null: none is known. */
  public RegionRoute any(KeyRange range, RandomGenerator random) {
    return map.get().any(range, random);
  }

  /** True unless one region is all there is. */
  public boolean several() { return map.get().only() == null; }

  /**
   * Takes up what is later than what is known: a higher version in place of all that it overlaps, a higher confVersion or
   * term for the same version. The cost grows with the routes that are told or replaced.
   */
  public void put(List<RegionRoute> told) { map.updateAndGet(known -> known.with(told)); }
}
