package io.vertikv.server.core;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.placement.report.LedRegion;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the placement leader's log of changed regions into this node's routes, so that the node knows the leaders of regions of which it
 * has no replica. One request is under way at a time, and the placement leader holds it until something changes. Used only on the home
 * loop.
 *
 * <p>The parts of a split are reported one by one. The first part alone would replace the old route, and commands for the other part's
 * keys would wait for a route, although the old one still leads to a store that knows both parts. So a route that would open a gap is
 * held back until the other parts have come.
 */
final class StreamedRoutes {
  /** Changes within this time share one answer, and a store that catches up leaves the placement leader time for other work. */
  static final long PAUSE_MILLIS = 100;
  /** A part without a leader is never reported, and must not keep the other parts' routes stale. */
  static final int HOLD_SECONDS = 3;
  private static final int HELD_MAX = PlacementAnswer.Routes.PAGE_MAX;
  private static final long PATIENCE_MILLIS = PlacementRequest.Routes.WAIT_MILLIS + 3_000;

  /** The way to the placement leader. */
  interface Placement {
    /** @param done called once, on the home loop */
    void ask(PlacementRequest request, long patienceMillis, Consumer<PlacementAnswer> done);
  }

  private final Loop loop;
  private final Placement placement;
  private final RouteCache routes;
  private final Runnable learned;
  /** The routes that would open a gap, with the second in which each came. */
  private final Map<RegionRoute, Long> held = new LinkedHashMap<>();
  private PlacementRequest.Routes next = new PlacementRequest.Routes(0, 0);
  private boolean reading;
  private long seconds;

  /** @param learned runs after routes have come, also if a router had learned them before */
  StreamedRoutes(Loop loop, Placement placement, RouteCache routes, Runnable learned) {
    this.loop = loop;
    this.placement = placement;
    this.routes = routes;
    this.learned = learned;
  }

  /** Begins to read, also again after a failure. */
  void everySecond() {
    seconds++;
    putHeld();
    if (reading) return;
    reading = true;
    ask();
  }

  private void ask() { placement.ask(next, PATIENCE_MILLIS, this::answered); }

  private void answered(PlacementAnswer answer) {
    if (!(answer instanceof PlacementAnswer.Routes(long term, long position, List<LedRegion> regions))) {
      reading = false;
      return;
    }
    next = new PlacementRequest.Routes(term, position);
    loop.schedule(PAUSE_MILLIS, this::ask);
    for (LedRegion each : regions) held.putIfAbsent(route(each), seconds);
    putHeld();
  }

  private void putHeld() {
    if (held.isEmpty()) return;
    Set<RegionRoute> opening = routes.map().openingGaps(List.copyOf(held.keySet()));
    List<RegionRoute> due = new ArrayList<>();
    held.forEach((route, since) -> {
      if (!opening.contains(route) || seconds - since > HOLD_SECONDS || opening.size() > HELD_MAX) due.add(route);
    });
    if (due.isEmpty()) return;
    due.forEach(held::remove);
    routes.put(due);
    learned.run();
  }

  private static RegionRoute route(LedRegion led) {
    RegionDescriptor region = led.region();
    List<Long> stores = region.peers().list().stream().map(RegionPeer::store).toList();
    return new RegionRoute(region.id(), region.range(), region.epoch(), led.leaderStore(), stores, led.term());
  }
}
