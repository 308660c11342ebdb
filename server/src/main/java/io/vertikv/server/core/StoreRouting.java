package io.vertikv.server.core;

import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.resp.type.RedisUnits;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.coordinate.Coordinator;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.coordinate.TransactionCleaner;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.RegionRouter;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.RoutedGateway;
import io.vertikv.txn.route.StoreSyncs;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteLookup;
import io.vertikv.txn.route.remote.OperationDispatcher;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** How a node's commands reach regions, here or on other stores: routes, routers and coordinators of transactions. */
public final class StoreRouting {

  private final SharedStore store;
  private final NodePorts ports;
  private final RouteConfig config;
  private final Loop loop;
  private final TimestampSource timestamps;
  private final ReadTimestamps reads;
  private final RouteCache routes = new RouteCache();
  private final TransactionCounters counters = new TransactionCounters();
  private final StoreReplicas replicas;
  private final RegionRouter home;
  private final TransactionCleaner cleaner;
  private final RemoteRoutes remote;
  private final FullDisk fullDisk;
  private Runnable learned = () -> {};

  /** @param timestamps of the home loop */
  StoreRouting(SharedStore store, RouteConfig config, TimestampSource timestamps, ReadTimestamps reads) {
    this.store = store;
    this.config = config;
    this.timestamps = timestamps;
    this.reads = reads;
    ports = store.ports();
    loop = ports.links().home();
    Transport transport = ports.links().transport(loop);
    replicas = new StoreReplicas(ports.store(), routes, (hosted, leader) -> ports.probe().localReplica(hosted,
        new RoutedGateway.Replica(hosted.id(), ports.store(), hosted.loop(), hosted.executor(),
            hosted.executor()::readHere, leader),
        leader));
    home = router(loop);
    cleaner = new TransactionCleaner(coordinator(loop, home));
    remote = new RemoteRoutes(routes, replicas, new RouteLookup(loop, transport, this::others), ports.links()::reaches,
        () -> learned.run());
    fullDisk = new FullDisk(loop, transport, ports.storage().room(), this::led);
    store.handle(RequestKind.ROOM, fullDisk);
    store.handle(RequestKind.ROUTES, RouteLookup.dispatcher(routes, transport));
    store.handle(RequestKind.SYNCED, StoreSyncs.handler(loop, transport, ports.storage()::whenSynced));
  }

  /** Creates the router of a front-end loop. Call it on that loop. */
  public RegionRouter router(Loop at) {
    Transport transport = ports.links().transport(at);
    RegionRouter router = new RegionRouter(at, ports.probe().routerTransport(transport), replicas, routes,
        new RouteLookup(at, transport, this::others), config, ports.secureRandom().get());
    router.runWide(ports.probe().coordinator(coordinator(at, router)));
    router.askDisks(new StoreSyncs(at, transport, ports.store(), ports.storage()::whenSynced));
    return router;
  }

  private Coordinator coordinator(Loop at, RegionRouter router) {
    Coordinator coordinator = new Coordinator(
        new Coordinator.Environment(at, router.steps(), routes, RedisUnits.INSTANCE,
            told -> timestamp(at, told), reads, ports.version()),
        ports.secureRandom().get(), config.leaderWaitNanos(), counters);
    coordinator.runLongOperationsOn(ports.storage().wideScriptWorkers(), store.host().work());
    return coordinator;
  }

  private void timestamp(Loop at, LongConsumer told) {
    loop.execute(() -> TimestampRequest.of(timestamps, ts -> at.execute(() -> told.accept(ts))));
  }

  /** Runs the operations that other stores send, as decoded by these readers. Before the start. */
  void serve(Function<Loop, OperationReader> readers) {
    OperationDispatcher operations = new OperationDispatcher(replicas, readers, RedisUnits.INSTANCE, config.limits());
    replicas.onLeaving(operations::forget);
    store.handle(RequestKind.OPERATIONS, operations.handler(loop, ports.links().transport(loop)));
  }

  List<Long> others() {
    return ports.member().addresses().get().keySet().stream().filter(id -> id != ports.store()).toList();
  }

  private List<FullDisk.Led> led() {
    return store.host().all().stream().filter(region -> region.group().leads())
        .map(region -> new FullDisk.Led(region.group(), region.executor()::transferLeader)).toList();
  }

  /** The leader's disk decides whether data can be added, so a full store refuses only while it leads a region; see {@link FullDisk}. */
  DiskRoom room() {
    return () -> {
      String lacking = ports.storage().room().lacking();
      return lacking == null || replicas.led() > 0 ? lacking : null;
    };
  }

  /** @param regions those whose turn it is */
  void everySecond(List<RegionHost.Hosted> regions) {
    fullDisk.everySecond();
    for (RegionHost.Hosted region : regions) {
      if (!region.executor().serving()) continue;
      cleaner.settle(region.executor().silentTransactions(TransactionCleaner.SILENCE_NANOS_MAX));
      cleaner.clean(region.id(), region.executor().steps(), home.whereLed(region.id()));
    }
  }

  void refreshRoutes() {
    replicas.look();
    if (!ports.member().isAlone()) remote.look();
  }

  /** Before the start. The listener runs on the home loop when other stores have sent routes. */
  public void onRoutesLearned(Runnable listener) {
    learned = listener;
  }

  /** Whether a store that leads a region without a replica here was reachable at the last check. Any thread. */
  public boolean remoteLeadersReached() {
    return remote.leadersReached();
  }

  /** The router of the home loop. */
  public RegionRouter home() { return home; }

  public RouteCache routes() { return routes; }

  public StoreReplicas replicas() { return replicas; }

  public TransactionCounters counters() { return counters; }
}
