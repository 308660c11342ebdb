package io.vertikv.server.core;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteChanges;
import io.vertikv.txn.route.cache.RouteMap;
import io.vertikv.txn.route.cache.RouteSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * Learns from other stores where the regions are of which this one has no replica: all of them on a store that has just joined.
 * The first command would ask as well, but until then the node could not say whether it can serve, nor tell clients who leads
 * which slots. Unlike {@link StreamedRoutes}, it needs no placement leader.
 * On the store's loop, but for {@link #leadersReached}.
 */
final class RemoteRoutes {
  private static final Comparator<RegionRoute> BY_START = Comparator.comparing(route -> route.range().start(),
      Arrays::compareUnsigned);

  private final long self;
  private final RouteCache routes;
  private final Replicas replicas;
  private final RouteSource source;
  private final LongPredicate reaches;
  private final Runnable learned;
  /** The routes of {@link #indexed} by their leader's store, so that a look visits no route of a store that can be reached. */
  private final Map<Long, NavigableSet<RegionRoute>> byLeader = new HashMap<>();
  private RouteMap indexed = RouteMap.EMPTY;
  private boolean asking;
  private volatile boolean leadersReached;

  /**
   * @param reaches whether there is a connection with a store
   * @param learned is run when there is more in the routes than before
   */
  RemoteRoutes(long self, RouteCache routes, Replicas replicas, RouteSource source, LongPredicate reaches,
      Runnable learned) {
    this.self = self;
    this.routes = routes;
    this.replicas = replicas;
    this.source = source;
    this.reaches = reaches;
    this.learned = learned;
  }

  /** Whether another store that leads a region could be reached at the last look; any thread. */
  boolean leadersReached() {
    return leadersReached;
  }

  /** Once a second: asks for what nobody has told of, then for a region whose leader is away. */
  void look() {
    follow();
    RegionRoute lost = null;
    boolean reached = byLeader.keySet().stream().anyMatch(store -> store != self && reaches.test(store));
    for (Map.Entry<Long, NavigableSet<RegionRoute>> led : byLeader.entrySet()) {
      // A route that wrongly names this store matters here only if it keeps the node from becoming ready.
      if (led.getKey() == self ? reached : reaches.test(led.getKey())) continue;
      RegionRoute route = lastElsewhere(led.getValue());
      if (route != null && (lost == null || BY_START.compare(route, lost) > 0)) lost = route;
    }
    leadersReached = reached;
    KeyRange unknown = routes.unknown();
    if (unknown != null) ask(unknown);
    else if (lost != null) ask(lost.range());
  }

  /** The last route whose region has no replica here; null: there is none. */
  private RegionRoute lastElsewhere(NavigableSet<RegionRoute> led) {
    for (RegionRoute route : led.reversed()) if (replicas.find(route.region()) == null) return route;
    return null;
  }

  private void follow() {
    RouteMap now = routes.map();
    RouteChanges changes = now.changesSince(indexed);
    indexed = now;
    for (RegionRoute route : changes.removed()) {
      NavigableSet<RegionRoute> led = byLeader.get(route.leaderStore());
      led.remove(route);
      if (led.isEmpty()) byLeader.remove(route.leaderStore());
    }
    for (RegionRoute route : changes.added())
      byLeader.computeIfAbsent(route.leaderStore(), _ -> new TreeSet<>(BY_START)).add(route);
  }

  private void ask(KeyRange range) {
    if (asking) return;
    asking = true;
    source.load(range, told -> answered(range, told));
  }

  /** One answer holds some of thousands of regions: the rest is asked for at once. */
  private void answered(KeyRange range, List<RegionRoute> told) {
    asking = false;
    if (told.isEmpty()) return;
    routes.put(told);
    // A store that joins learns all routes, which one look should not have to index at once.
    follow();
    leadersReached |= told.stream().anyMatch(route -> reaches.test(route.leaderStore()));
    KeyRange unknown = routes.unknown();
    if (unknown != null && !unknown.equals(range)) ask(unknown);
    else learned.run();
  }
}
