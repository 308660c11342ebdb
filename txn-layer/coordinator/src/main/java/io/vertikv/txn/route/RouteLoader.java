package io.vertikv.txn.route;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteMap;
import io.vertikv.txn.route.cache.RouteSource;
import java.util.List;
import java.util.function.Consumer;

/** Asks a {@link RouteSource} for the routes that a router lacks or doubts, with one lookup at a time. On the router's loop. */
final class RouteLoader {
  /** After so long, an unanswered lookup does not keep the next one from beginning. */
  private static final long LOOKUP_NANOS_MAX = 1_000_000_000;

  private final Loop loop;
  private final RouteSource source;
  private final Consumer<List<RegionRoute>> loaded;
  private boolean lookingUp;
  private long lookupBeganNanos;

  /** @param loaded receives each answer, in a task of its own */
  RouteLoader(Loop loop, RouteSource source, Consumer<List<RegionRoute>> loaded) {
    this.loop = loop;
    this.source = source;
    this.loaded = loaded;
  }

  /** Looks up each gap of the map in which the operation has a key. */
  void loadMissing(RegionOperation operation, RouteMap map) {
    if (!tryBeginLookup()) return;
    operation.routingKeys(key -> {
      if (map.find(key) == null) load(map.gap(key));
    });
  }

  void reload(KeyRange range) {
    if (tryBeginLookup()) load(range);
  }

  /** Records that a lookup begins. False if one is under way. */
  private boolean tryBeginLookup() {
    long nowNanos = loop.nanoTime();
    if (lookingUp && nowNanos - lookupBeganNanos < LOOKUP_NANOS_MAX) return false;
    lookingUp = true;
    lookupBeganNanos = nowNanos;
    return true;
  }

  private void load(KeyRange range) {
    source.load(range, routes -> loop.execute(() -> {
      lookingUp = false;
      loaded.accept(routes);
    }));
  }
}
