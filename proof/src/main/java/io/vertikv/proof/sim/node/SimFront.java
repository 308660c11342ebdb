package io.vertikv.proof.sim.node;

import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.proof.sim.SimCluster;
import io.vertikv.proof.sim.SimScheduler;
import io.vertikv.proof.sim.SimTrace;
import io.vertikv.proof.sim.fault.Mutation;
import io.vertikv.proof.sim.workload.Pipelines;
import io.vertikv.proof.sim.workload.ServiceOrder;
import io.vertikv.resp.acl.AclCommands;
import io.vertikv.resp.change.CopyCommands;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.CommandTable;
import io.vertikv.resp.command.ConnectionCommands;
import io.vertikv.resp.command.DataCommands;
import io.vertikv.resp.command.DatabaseMap;
import io.vertikv.resp.command.Databases;
import io.vertikv.resp.command.ServerCommands;
import io.vertikv.resp.command.TransactionCommands;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.pubsub.ClusterChannels;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.RespConfig;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.operation.SessionOperationReader;
import io.vertikv.resp.tracking.ClusterTracking;
import io.vertikv.resp.type.RedisUnits;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.server.store.StoreHousekeeping;
import io.vertikv.server.store.StoreReplicas;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.coordinate.Coordinator;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.coordinate.TransactionCleaner;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.execute.WorkBudget;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.CrossRegionExecutor;
import io.vertikv.txn.route.RegionLeader;
import io.vertikv.txn.route.RegionRouter;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.RoutedGateway;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteLookup;
import io.vertikv.txn.route.remote.OperationDispatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The Redis port of one incarnation of a store, on a loop of its own: sessions and router as they ship, and on the regions'
 * loop the dispatcher for what other stores' front ends ask.
 */
public final class SimFront {
  private static final int DATABASES = 16;
  private static final int SLOW_EVERY = 4;
  private static final CleaningConfig CLEANING = new CleaningConfig(0, 1_000, 20, 10);

  private final SimStore store;
  private final SimPrograms programs;
  private final SimScheduler time;
  private final SimTrace trace;
  private final RandomGenerator random;
  private final SimLoop loop;
  private final SimTransport transport;
  private final StoreReplicas replicas;
  private final FrontLoop frontLoop;
  private final List<Long> others;
  /** Null: nobody publishes. */
  private final ClusterChannels channels;
  /** Null: nobody caches. */
  private final ClusterTracking tracking;
  /** Null: nobody changes users. */
  private final SimUsers users;
  private final RegionRouter router;
  private final TransactionCleaner keeper;
  private final SimBlockingWorkers scriptWorkers;
  private final List<SimConnection> connections = new ArrayList<>();

  /**
   * @param loop      of its own
   * @param transport of the same loop
   * @param dispatcher      of the regions' loop
   */
  SimFront(SimStore store, SimCluster cluster, SimLoop loop, SimTransport transport, RequestDispatcher dispatcher,
      RandomGenerator random) {
    this.store = store;
    this.programs = cluster.programs();
    this.time = cluster.time();
    this.trace = cluster.trace();
    this.random = random;
    this.loop = loop;
    this.transport = transport;
    Mutation mutation = cluster.mutation();
    boolean pipelines = cluster.profile().pipelines();
    ClusterVersion version = programs.version(store.id());
    Scripts functions = SimScripts.functions();
    Databases databases = new Databases(DATABASES, () -> version.supports(Feature.SETTINGS));
    FrontEnd frontEnd = new FrontEnd(pipelines ? Pipelines.SHORT_REPLIES : RespConfig.defaults(),
        commands(databases, version, functions, mutation), code(functions, random), databases);
    frontEnd.regionFollowed();
    frontEnd.upgradeWith(version::supports);
    frontEnd.askForRoom(() -> store.diskFull() ? "The disk of this node is full." : null);
    RouteCache routes = new RouteCache();
    frontEnd.lookAt(routes);
    replicas = new StoreReplicas(store.id(), routes, this::entrance);
    // Others leave nothing behind.
    StoreHousekeeping housekeeping = pipelines
        ? new StoreHousekeeping(region -> BackgroundRound.checked(new Door(store.replicas().find(region).hosted())),
            CLEANING, frontEnd.expired())
        : null;
    replicas.tell(new Served(frontEnd, housekeeping));
    RouteConfig route = mutation.route(cluster.profile().route());
    ServiceOrder.Place waits = cluster.serviceOrder().place();
    OperationDispatcher operations = new OperationDispatcher(replicas,
        at -> waits.reader(mutation.reader(new SessionOperationReader(frontEnd, at))), RedisUnits.INSTANCE,
        route.limits());
    dispatcher.place(RequestKind.OPERATIONS, operations.handler(store.loop(), store.transport()));
    dispatcher.place(RequestKind.ROUTES, RouteLookup.dispatcher(routes, store.transport()));
    others = cluster.nodes().stream().map(SimNode::id).filter(id -> id != store.id()).toList();
    router = new RegionRouter(loop, mutation.requests(transport), replicas, routes,
        new RouteLookup(loop, transport, () -> others), route, random);
    Coordinator coordinator = new Coordinator(
        new Coordinator.Environment(loop, router.steps(), routes, RedisUnits.INSTANCE, this::tellNow,
            new ReadTimestamps(),
            version),
        random,
        route.leaderWaitNanos(), new TransactionCounters());
    scriptWorkers = new SimBlockingWorkers(time, random, what -> trace.note(store.id(), what, 0, 0));
    coordinator.runLongOperationsOn(scriptWorkers, new WorkBudget(cluster.profile().region().workBytesMax()));
    router.runWide(new Counted(coordinator, mutation == Mutation.NONE));
    functions.follow(loop, router);
    keeper = new TransactionCleaner(coordinator);
    tracking = cluster.profile().caches() ? track(frontEnd, cluster, dispatcher) : null;
    channels = cluster.broadcasts() ? spread(frontEnd, cluster, dispatcher) : null;
    users = cluster.profile().users()
        ? new SimUsers(store, cluster, loop, frontEnd.access(), router, transport, random)
        : null;
    if (users != null)
      dispatcher.place(RequestKind.USERS,
          programs.earlier(store.id()) ? SimPrograms.strange(store.id()) : users.handler(store));
    frontLoop = new FrontLoop(frontEnd, loop, waits.door(router));
    if (cluster.profile().tells()) cluster.toldKeys().listen(frontEnd, store.loop(), loop);
    loop.execute(frontLoop::start);
  }

  private ClusterChannels spread(FrontEnd frontEnd, SimCluster cluster, RequestDispatcher dispatcher) {
    ClusterChannels spread = new ClusterChannels(frontEnd.channels(), store.loop(),
        at -> at == loop ? transport : store.transport(), cluster.node(store.id()).incarnation());
    dispatcher.place(RequestKind.PUBSUB, programs.earlier(store.id()) ? SimPrograms.strange(store.id()) : spread);
    return spread;
  }

  private ClusterTracking track(FrontEnd frontEnd, SimCluster cluster, RequestDispatcher dispatcher) {
    frontEnd.tracking().follow(store.mutation().changes(store.replicas().changes()));
    PlacementLoop pace = new PlacementLoop(store.loop());
    ClusterVersion version = programs.version(store.id());
    ClusterTracking tracks = new ClusterTracking(frontEnd.tracking(), pace, pace.over(store.transport()), store.id(),
        cluster.node(store.id()).incarnation(), store::reaches, () -> version.supports(Feature.CLIENT_TRACKING));
    dispatcher.place(RequestKind.TRACKING, programs.earlier(store.id()) ? SimPrograms.strange(store.id()) : tracks);
    return tracks;
  }

  private static Map<String, SessionCommand> code(Scripts functions, RandomGenerator random) {
    Map<String, SessionCommand> code = new HashMap<>(SimScripts.code(functions));
    code.putAll(AclCommands.all(null, random));
    code.putAll(CopyCommands.code());
    return code;
  }

  private static CommandTable commands(Databases databases, ClusterVersion version, Scripts functions,
      Mutation mutation) {
    Stream<CommandSpec> ofServer = ServerCommands.table(databases).stream()
        .filter(command -> command.name().matches("SWAPDB|ACL|RETENTION|CHANGES|SNAPSHOT"));
    Stream<CommandSpec> others = Stream.of(ConnectionCommands.TABLE, TransactionCommands.TABLE, DataCommands.TABLE)
        .flatMap(List::stream).map(mutation::command);
    return new CommandTable(
        Stream.of(others, ofServer, SimScripts.commands(version, functions, mutation).stream()).flatMap(lines -> lines)
            .toList());
  }

  private void tellNow(LongConsumer told) {
    store.loop()
        .execute(() -> TimestampRequest.of(store.replicas().timestamps(), ts -> loop.execute(() -> told.accept(ts))));
  }

  private RoutedGateway.Replica entrance(RegionHost.Hosted hosted, RegionLeader leader) {
    return new RoutedGateway.Replica(hosted.id(), store.id(), hosted.loop(), new Door(hosted),
        (read, staleNanosMax) -> readHere(hosted, read, staleNanosMax), leader);
  }

  private void readHere(RegionHost.Hosted hosted, RegionOperation read, long staleNanosMax) {
    boolean careless = store.mutation().freshness() == Freshness.STALE;
    hosted.executor().readHere(read, careless ? Long.MAX_VALUE : staleNanosMax);
  }

  /** On the regions' loop. */
  private final class Door implements RegionGateway {
    private final RegionHost.Hosted hosted;

    Door(RegionHost.Hosted hosted) { this.hosted = hosted; }

    @Override
    public void submit(RegionOperation operation) {
      programs.expectKnown(store.id(), operation);
      SimReplica replica = store.replicas().find(hosted.id());
      hosted.executor().submit(replica == null ? operation : store.mutation().operation(operation, replica));
    }

    @Override
    public void flush() { hosted.executor().flush(); }
  }

  /** Notes what is asked over several regions. */
  private final class Counted implements CrossRegionExecutor {
    private final CrossRegionExecutor coordinator;
    private final boolean slows;

    /** @param slows some operations behave as slow scripts; a planted bug is found sooner without them */
    Counted(CrossRegionExecutor coordinator, boolean slows) {
      this.coordinator = coordinator;
      this.slows = slows;
    }

    @Override
    public void run(RegionOperation operation, Consumer<RegionFailure> end) {
      boolean slow = slows && random.nextInt(SLOW_EVERY) == 0;
      coordinator.run(slow ? new SlowOperation(operation) : operation, failure -> {
        String why = failure == null ? "" : ", " + failure.getClass().getSimpleName();
        trace.note(store.id(), "is asked over several regions" + why, 0, 0);
        end.accept(failure);
      });
    }

    @Override
    public OpenTransaction begin() { return coordinator.begin(); }
  }

  /** @param housekeeping null: there is none */
  private record Served(FrontEnd frontEnd, StoreHousekeeping housekeeping) implements StoreReplicas.Listener {
    @Override
    public void begins(RegionHost.Hosted region) {
      if (housekeeping != null) housekeeping.begins(region);
      if (DatabaseMap.isIn(region.region().range())) frontEnd.regionLed(region.loop());
    }

    @Override
    public void ends(RegionHost.Hosted region) {
      if (housekeeping != null) housekeeping.ends(region);
      if (DatabaseMap.isIn(region.region().range())) frontEnd.regionFollowed();
    }
  }

  /** Before its group starts. */
  void add(SimReplica replica) {
    replicas.add(replica.hosted());
    replicas.look();
  }

  void remove(long region) { replicas.remove(region); }

  /** Now and then, as a store does once a second; on the regions' loop. */
  void look() {
    replicas.look();
    if (channels != null)
      channels.look(programs.version(store.id()).supports(Feature.PUBSUB) ? others : List.of(),
          programs.version(store.id()).supports(Feature.SUBSCRIBER_COUNTS));
    if (users != null) users.look(programs.version(store.id()).supports(Feature.USERS) ? others : List.of());
    if (tracking != null)
      tracking.look(programs.version(store.id()).supports(Feature.CLIENT_TRACKING) ? others : List.of());
    for (SimReplica replica : store.replicas().all()) {
      RegionHost.Hosted region = replica.hosted();
      if (!region.executor().serving()) continue;
      long steps = region.executor().steps();
      boolean hasty = store.mutation().rollsBackAlone();
      List<byte[]> silent = region.executor().silentTransactions(hasty ? 0 : TransactionCleaner.SILENCE_NANOS_MAX);
      loop.execute(() -> {
        if (hasty) silent.forEach(this::rollBack);
        else keeper.settle(silent);
        keeper.clean(region.id(), steps, router.whereLed(region.id()));
      });
    }
  }

  private void rollBack(byte[] record) {
    router.submit(
        new ActionOperation(new Decision(Decision.Intent.ROLLBACK, record), over -> {}));
    router.flush();
  }

  SimLoop loop() { return loop; }

  /** A client connects. */
  public SimConnection connect(SimConnection.Peer peer) {
    SimConnection connection = new SimConnection(time, loop, random, peer);
    connections.add(connection);
    connection.open(frontLoop);
    return connection;
  }

  void disconnected(long lost) { loop.execute(() -> transport.disconnected(lost)); }

  void die() {
    loop.die();
    scriptWorkers.die();
    connections.forEach(SimConnection::breaks);
  }
}
