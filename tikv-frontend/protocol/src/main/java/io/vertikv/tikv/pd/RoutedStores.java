package io.vertikv.tikv.pd;

import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteChanges;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The stores that this node's routes name. A question visits only the routes that have changed since the last one. Any thread. */
final class RoutedStores {
  private final RouteCache routes;
  /** The number of routes in {@link #counted} that name each store, if there is one. */
  private final Map<Long, Integer> counts = new HashMap<>();
  private RouteMap counted = RouteMap.EMPTY;
  private long visits;

  RoutedStores(RouteCache routes) { this.routes = routes; }

  synchronized boolean has(long store) {
    RouteMap present = routes.map();
    RouteChanges changes = present.changesSince(counted);
    count(changes.removed(), -1);
    count(changes.added(), 1);
    counted = present;
    return counts.containsKey(store);
  }

  private void count(List<RegionRoute> some, int sign) {
    visits += some.size();
    for (RegionRoute route : some)
      for (Long store : route.stores()) counts.merge(store, sign, (sum, more) -> sum + more == 0 ? null : sum + more);
  }

  /** How often a route has been counted. */
  synchronized long visits() {
    return visits;
  }
}
