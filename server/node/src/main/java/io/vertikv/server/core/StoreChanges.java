package io.vertikv.server.core;

import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.resp.feed.store.FeedServer;
import io.vertikv.resp.feed.store.FeedSurvey;
import io.vertikv.resp.feed.store.LoopFeed;
import io.vertikv.resp.feed.store.WatchServer;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A store's part in the change feed: it answers for the regions that it leads, and asks all stores for its own consumers. */
final class StoreChanges {
  private final NodePorts ports;
  private final RegionLoops loops;
  private final RouteCache routes;
  /** By loop. */
  private final List<LoopFeed> loopFeeds;
  private final FeedServer server;
  private final WatchServer watches;
  /** One for each loop that has served a consumer. */
  private final Map<Loop, FeedSurvey> surveys = new ConcurrentHashMap<>();

  StoreChanges(SharedStore store, RegionLoops loops, RouteCache routes) {
    this.loops = loops;
    this.routes = routes;
    ports = store.ports();
    Loop home = ports.links().home();
    Transport transport = ports.links().transport(home);
    loopFeeds = loops.all().stream().map(each -> new LoopFeed(each.loop())).toList();
    server = new FeedServer(new FeedServer.Environment(ports.store(), home, transport, ports.storage().engine(),
        ports.storage().clientWorkers().commands()), loopFeeds);
    watches = new WatchServer(home, transport, loopFeeds);
    store.handle(RequestKind.FEED, server);
    store.handle(RequestKind.FEED_WATCH, watches);
  }

  /** The way from a loop to the changes of all stores. Call it on that loop. */
  StoreFeeds feeds(Loop at) {
    if (!ports.version().supports(Feature.STORE_FEEDS)) return StoreFeeds.NONE;
    return surveys.computeIfAbsent(at, _ -> new FeedSurvey(new FeedSurvey.Environment(at, ports.links().transport(at),
        routes, ports.member()::otherStores, server, watches)));
  }

  /** On the region's loop, when its replica begins to serve. */
  void begins(RegionHost.Hosted region) {
    LoopFeed feed = feedOf(region);
    feed.begins(region.id(), ports.probe().leaderLogs(region.executor().newLogs(feed::committed)));
  }

  void ends(RegionHost.Hosted region) { feedOf(region).ends(region.id()); }

  private LoopFeed feedOf(RegionHost.Hosted region) { return loopFeeds.get(loops.of(region).index()); }
}
