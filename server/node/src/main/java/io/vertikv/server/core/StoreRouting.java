package io.vertikv.server.core;

import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.store.group.NearStores;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.Feature;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.pushdown.LongPlanGate;
import io.vertikv.tikv.resolved.OldestLockPasses;
import io.vertikv.tikv.resolved.OldestLockServer;
import io.vertikv.tikv.resolved.OldestLockSurvey;
import io.vertikv.tikv.resolved.ResolvedTimestamp;
import io.vertikv.tikv.service.TikvCalls;
import io.vertikv.tikv.service.TikvMethods;
import io.vertikv.txn.coordinate.Coordinator;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.coordinate.TransactionCleaner;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.coordinate.UnitClaims;
import io.vertikv.txn.coordinate.joint.JointCommits;
import io.vertikv.txn.fanout.CounterServer;
import io.vertikv.txn.fanout.CounterSurvey;
import io.vertikv.txn.fanout.StoreCounters;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.CrossRegionExecutor;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.OperationBatchSender;
import io.vertikv.txn.route.RegionRouter;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.StoreSyncs;
import io.vertikv.txn.route.cache.RelayedLeaders;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteLookup;
import io.vertikv.txn.route.quiet.QuietReadSender;
import io.vertikv.txn.route.quiet.QuietReadServer;
import io.vertikv.txn.route.remote.OperationBatchServer;
import io.vertikv.txn.route.remote.OperationServer;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** How a node's commands reach regions, here or on other stores: routes, routers and coordinators of transactions. */
public final class StoreRouting {

  /** What a loop does for the regions that it leads. */
  private record OfLoop(RegionRouter router, CrossRegionExecutor coordinator, TransactionCleaner cleaner,
      FullDisk fullDisk) {}

  private final SharedStore store;
  private final NodePorts ports;
  private final RouteConfig config;
  private final RegionLoops loops;
  private final ReadTimestamps reads;
  private final RouteCache routes = new RouteCache();
  private final TransactionCounters counters = new TransactionCounters();
  private final UnitClaims claims = new UnitClaims();
  private final NearStores near;
  private final JointCommits jointCommits;
  private final TikvMethods tikv;
  private final AtomicLong newestTikvTs = new AtomicLong();
  private final StoreReplicas replicas;
  /** By loop. */
  private final List<OfLoop> ofLoops = new ArrayList<>();
  /** By loop. */
  private final List<OperationServer> operationServers = new ArrayList<>();
  /** By loop. */
  private final List<LoopCounters> loopCounters = new ArrayList<>();
  /** One for each loop. A loop of the front end adds its own, on its thread. */
  private final Map<Loop, QuietReadServer> quietReadServers = new ConcurrentHashMap<>();
  private final CounterServer counterServer;
  private final StoreChanges changes;
  private final OperationBatchServer batchServer;
  private final OldestLockSurvey lockSurvey;
  private final RemoteRoutes remote;
  private final RelayedLeaders relayedLeaders;
  private Runnable learned = () -> {};

  StoreRouting(SharedStore store, RegionLoops loops, RouteConfig config, ReadTimestamps reads, NearStores near) {
    this.store = store;
    this.config = config;
    this.loops = loops;
    this.reads = reads;
    this.near = near;
    ports = store.ports();
    Loop loop = ports.links().home();
    jointCommits = ports.member().isAlone()
        ? JointCommits.ofSingleNode(this::jointReplica)
        : JointCommits.ofCluster(this::jointLeader, near::areMostNear);
    tikv = new TikvMethods(loop::nanoTime);
    lockSurvey = openLockSurvey(loop);
    Transport transport = ports.links().transport(loop);
    replicas = new StoreReplicas(ports.store(), ports.version(), routes,
        (hosted, leader) -> ports.probe().localReplica(hosted,
            new LocalReplica(hosted.id(), ports.store(), hosted.loop(), hosted.executor(),
                hosted.executor().reads()::read, hosted.executor().runner().sharedRows(), leader),
            leader));
    batchServer = new OperationBatchServer(ports.store(), loop, transport, replicas);
    for (StoreLoop each : loops.all()) ofLoops.add(ofLoop(each));
    remote = new RemoteRoutes(ports.store(), routes, replicas, new RouteLookup(loop, transport, this::others),
        ports.links()::canAsk,
        () -> learned.run());
    relayedLeaders = new RelayedLeaders(loop, transport, replicas::ledRoutes, replicas::ledBehindRelay);
    for (StoreLoop each : loops.all()) loopCounters.add(new LoopCounters(each));
    counterServer = new CounterServer(ports.store(), loop, transport, loopCounters);
    changes = new StoreChanges(store, loops, routes);
    store.handle(RequestKind.COUNTERS, counterServer);
    store.handle(RequestKind.LEADERS, relayedLeaders);
    store.handle(RequestKind.OPERATION_BATCH, batchServer);
    store.handle(RequestKind.ROOM, ofLoops.getFirst().fullDisk);
    store.handle(RequestKind.ROUTES, RouteLookup.dispatcher(routes, transport));
    store.handle(RequestKind.SYNCED, StoreSyncs.handler(loop, transport, ports.storage()::whenSynced));
  }

  public LongPlanGate longPlans() { return tikv.longPlans(); }

  private OfLoop ofLoop(StoreLoop owner) {
    Loop at = owner.loop();
    RegionRouter router = router(at);
    Coordinator coordinator = coordinator(at, router);
    return new OfLoop(router, ports.probe().coordinator(coordinator), new TransactionCleaner(coordinator),
        new FullDisk(at, ports.links().transport(at), ports.storage().room(), owner::led));
  }

  /** Creates the router of a front-end loop. Call it on that loop. */
  public RegionRouter router(Loop at) {
    Transport transport = ports.links().transport(at);
    RegionRouter router = new RegionRouter(at, ports.probe().routerTransport(transport), replicas, routes,
        new RouteLookup(at, transport, this::others), config, ports.secureRandom().get());
    router.runWide(ports.probe().coordinator(coordinator(at, router)));
    router.askDisks(new StoreSyncs(at, transport, ports.store(), ports.storage()::whenSynced));
    router.sendBatches(new OperationBatchSender(
        new OperationBatchSender.Environment(at, transport, routes, replicas, ports.version(), batchServer)));
    return router;
  }

  /**
   * Creates the way of TiKV's clients from a loop to the regions. Call it on that loop.
   *
   * @param servesClients whether clients can be sent to a store
   */
  public TikvCalls tikvCalls(Loop at, LongPredicate servesClients) {
    return new TikvCalls(tikv, new RegionSender(new RegionSender.Environment(at, router(at), routes,
        new RouteLookup(at, ports.links().transport(at), this::others), told -> timestamp(at, told), ports.version(),
        this::lackingForTikv), newestTikvTs), other -> other != ports.store() && servesClients.test(other));
  }

  /** Creates the source of the resolved timestamp for TiKV's clients on the sender's loop. */
  public ResolvedTimestamp resolvedTimestamp(RegionSender sender) {
    return new ResolvedTimestamp(sender, lockSurvey);
  }

  /** A store answers surveys also if it has no port for TiKV's clients, since it may lead their keys. */
  private OldestLockSurvey openLockSurvey(Loop home) {
    Transport transport = ports.links().transport(home);
    OldestLockServer server = new OldestLockServer(ports.store(), home, transport,
        loops.all().stream().map(each -> new OldestLockPasses(each.loop(), () -> HostedLeader.servingOn(each)))
            .toList());
    store.handle(RequestKind.OLDEST_LOCKS, server);
    return new OldestLockSurvey(
        new OldestLockSurvey.Environment(home, transport, routes, told -> timestamp(home, told), this::others, server));
  }

  /** The way from a loop to the sums of all stores. Call it on that loop. */
  StoreCounters storeCounters(Loop at) {
    return new CounterSurvey(new CounterSurvey.Environment(at, ports.links().transport(at), routes, ports.version(),
        this::others, counterServer));
  }

  /** The counters of the region's loop. */
  LoopCounters loopCounters(RegionHost.Hosted region) {
    return loopCounters.get(loops.of(region).index());
  }

  private Coordinator coordinator(Loop at, RegionRouter router) {
    Coordinator coordinator = new Coordinator(
        new Coordinator.Environment(at, router.steps(), routes, KeySpaces.UNITS,
            told -> timestamp(at, told), reads, ports.version()),
        ports.secureRandom().get(), config.leaderWaitNanos(), counters);
    coordinator.runLongOperationsOn(ports.storage().wideScriptWorkers(), store.host().work());
    coordinator.shareClaims(claims);
    if (config.alwaysTriesLocks()) coordinator.alwaysTryLocks();
    coordinator.reportChangesTo(store.host().changes());
    coordinator.commitThrough(jointCommits);
    if (!ports.member().isAlone()) {
      coordinator.readQuietRegionsThrough(
          new QuietReadSender(ports.store(), at, ports.links().transport(at), replicas, quietReadServer(at, router)),
          config.busyRegionNanos());
      coordinator.handOverFrom(ports.store(), replicas, near);
      coordinator.expectReplicationTime(store.replicationTime()::millis);
      coordinator.shareRounds(store.host().roundOrder());
    }
    coordinator.copyRowsThrough(router.directReader());
    coordinator.watchDisk(() -> ports.storage().room().lacking());
    return coordinator;
  }

  private QuietReadServer quietReadServer(Loop at, RegionRouter router) {
    return quietReadServers.computeIfAbsent(at,
        _ -> new QuietReadServer(at, ports.links().transport(at), replicas, router.directReader()));
  }

  private JointCommits.Replica jointReplica(byte[] key) {
    return jointReplicaOf(routes.find(key));
  }

  private JointCommits.Replica jointLeader(byte[] key) {
    RegionRoute route = routes.find(key);
    return route != null && replicas.leaderStore(route) == ports.store() ? jointReplicaOf(route) : null;
  }

  private JointCommits.Replica jointReplicaOf(RegionRoute route) {
    RegionHost.Hosted hosted = route == null ? null : store.host().region(route.region());
    return hosted == null ? null : new JointCommits.Replica(hosted.loop(), ports.probe().jointRegion(hosted));
  }

  private void timestamp(Loop at, LongConsumer told) {
    StoreLoop source = loops.of(at);
    source.loop().execute(() -> TimestampRequest.of(source.timestamps(), ts -> at.execute(() -> told.accept(ts))));
  }

  /** Runs the operations that other stores send, as decoded by these readers. Before the start. */
  void serve(Function<Loop, OperationReader> readers) {
    for (StoreLoop each : loops.all()) {
      Loop at = each.loop();
      OperationServer.Environment environment = new OperationServer.Environment(at, ports.links().transport(at),
          replicas,
          ofLoops.get(each.index()).coordinator, () -> ports.version().supports(Feature.IDLE_ATTEMPTS_END));
      OperationReader reader = tikv.reader(readers.apply(at), this::lackingForTikv);
      operationServers.add(new OperationServer(environment, reader, KeySpaces.UNITS, config.limits()));
      each.handle(RequestKind.OPERATIONS, operationServers.getLast());
      each.handle(RequestKind.QUIET_READ, quietReadServer(at, ofLoops.get(each.index()).router));
      batchServer.readWith(at, reader);
    }
  }

  /** See {@link OperationServer#whenAnswered}. On that loop. */
  void whenAnswered(StoreLoop loop, Runnable task) {
    operationServers.get(loop.index()).whenAnswered(task);
  }

  List<Long> others() { return ports.member().otherStores(); }

  List<Long> allStores() { return Stream.concat(Stream.of(ports.store()), others().stream()).toList(); }

  StoreChanges changes() { return changes; }

  /** The leader's disk decides whether data can be added, so a full store refuses only while it leads a region; see {@link FullDisk}. */
  DiskRoom room() {
    return () -> whileLeading(ports.storage().room().lacking());
  }

  private String lackingForTikv(boolean allowedOnAlmostFull) {
    DiskRoom room = ports.storage().room();
    return whileLeading(allowedOnAlmostFull ? room.lackingForCleanup() : room.lacking());
  }

  private String whileLeading(String lacking) {
    return lacking == null || replicas.led() > 0 ? lacking : null;
  }

  /** @param regions the replicas that have changed, and a few others */
  void everySecond(StoreLoop loop, List<RegionHost.Hosted> regions) {
    OfLoop own = ofLoops.get(loop.index());
    own.fullDisk.everySecond();
    replicas.look(regions);
    for (RegionHost.Hosted region : regions) {
      if (!region.executor().serving()) continue;
      own.cleaner.settle(region.executor().runner().silentTransactions(TransactionCleaner.SILENCE_NANOS_MAX));
      if (region.executor().applied().remembersEndedTransactions()) own.cleaner.clean(own.router.whereLed(region.id()));
    }
  }

  RelayedLeaders relayedLeaders() { return relayedLeaders; }

  StreamedRoutes streamFrom(PlacementClient placement) {
    return new StreamedRoutes(ports.links().background(ports.links().home()), placement::ask, routes,
        () -> learned.run());
  }

  void refreshRemoteRoutes() {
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
  public RegionRouter home() { return ofLoops.getFirst().router; }

  /** The way to a local replica while it leads, to be used on its loop. */
  RegionGateway whereLed(RegionHost.Hosted region) {
    return ofLoops.get(loops.of(region).index()).router.whereLed(region.id());
  }

  public RouteCache routes() { return routes; }

  public StoreReplicas replicas() { return replicas; }

  public TransactionCounters counters() { return counters; }
}
