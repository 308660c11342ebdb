package io.vertikv.server.store;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.SlotSpan;
import io.vertikv.resp.cluster.SlotTable;
import io.vertikv.resp.cluster.SlotTable.Holders;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteChanges;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Keeps a {@link SlotTable} up to date with the routes. A change visits only the slots of the changed regions, and the other regions of
 * those slots. A slot with several regions belongs to the store that leads most of it.
 */
final class RouteSlots {
  private RouteMap routes = RouteMap.EMPTY;
  private SlotTable table = SlotTable.EMPTY;
  /** By store: how many of the routes with slots name it. */
  private final Map<Long, Integer> routesByStore = new HashMap<>();
  private long versions;
  private long terms;

  SlotTable table() { return table; }

  /** Whether the store has a replica of any slot. */
  boolean holdsSlots(long store) {
    return routesByStore.containsKey(store);
  }

  /** The sum of all routes' versions. */
  long versions() { return versions; }

  /** The sum of all routes' terms. */
  long terms() { return terms; }

  void follow(RouteMap now) {
    if (now == routes) return;
    RouteChanges changes = now.changesSince(routes);
    routes = now;
    SlotTable.Editor editor = table.edit();
    Set<Integer> divided = new HashSet<>();
    for (RegionRoute route : changes.removed()) {
      count(route, -1);
      assign(SlotSpan.of(route.range()), null, editor, divided);
    }
    for (RegionRoute route : changes.added()) {
      count(route, 1);
      assign(SlotSpan.of(route.range()), holders(route, true), editor, divided);
    }
    for (int slot : divided) editor.set(slot, holdersOfDivided(slot));
    table = editor.done();
  }

  private void count(RegionRoute route, int sign) {
    versions += sign * route.epoch().version();
    terms += sign * route.term();
    if (SlotSpan.of(route.range()).isEmpty()) return;
    for (long store : route.stores())
      routesByStore.merge(store, sign, (count, more) -> count + more == 0 ? null : count + more);
  }

  /** Sets the slots that lie wholly in the span, and notes the slots that it cuts. */
  private static void assign(SlotSpan span, Holders holders, SlotTable.Editor editor, Set<Integer> divided) {
    if (span.isEmpty()) return;
    for (int slot = span.firstSlot(); slot <= span.lastSlot(); slot++) {
      if (span.positionsIn(slot) == SlotSpan.POSITIONS) editor.set(slot, holders);
      else divided.add(slot);
    }
  }

  /** Null: no route has any of the slot. */
  private Holders holdersOfDivided(int slot) {
    ToLongFunction<RegionRoute> share = route -> SlotSpan.of(route.range()).positionsIn(slot);
    List<RegionRoute> parts = routes.within(RedisKeys.slot(0, slot), Integer.MAX_VALUE);
    Map<Long, Long> led = new HashMap<>();
    for (RegionRoute part : parts) led.merge(part.leaderStore(), share.applyAsLong(part), Long::sum);
    return parts.stream().filter(part -> share.applyAsLong(part) > 0)
        .max(Comparator.comparingLong((RegionRoute part) -> led.get(part.leaderStore())).thenComparingLong(share))
        .map(largest -> holders(largest, led.get(largest.leaderStore()) == SlotSpan.POSITIONS)).orElse(null);
  }

  private static Holders holders(RegionRoute route, boolean leadsAll) {
    return new Holders(route.leaderStore(),
        route.stores().stream().filter(store -> store != route.leaderStore()).toList(), leadsAll);
  }
}
