package io.vertikv.server.store;

import io.vertikv.placement.ids.IdOutcome;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.SharedUsers;
import io.vertikv.resp.admin.ServerFacts;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.eval.SharedScripts;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.events.SharedSetting;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.pubsub.ClusterChannels;
import io.vertikv.resp.session.DiskRoom;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.tracking.ClusterTracking;
import io.vertikv.resp.tracking.Tracking;
import io.vertikv.resp.type.RedisUnits;
import io.vertikv.server.ProcessFacts;
import io.vertikv.server.admin.ClusterAdmin;
import io.vertikv.server.admin.PlacementPages;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.config.ClusterMode;
import io.vertikv.server.lease.LeaseReadings;
import io.vertikv.server.metrics.RegionMeters;
import io.vertikv.server.metrics.StoreReadings;
import io.vertikv.server.node.ModuleConfigs;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Readiness;
import io.vertikv.server.node.Service;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.coordinate.Coordinator;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.coordinate.TransactionCleaner;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.GarbagePasses;
import io.vertikv.txn.region.replica.QuarantineRecord;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.RegionRouter;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.StoreSyncs;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteLookup;
import io.vertikv.txn.route.remote.OperationDispatcher;
import io.vertikv.txn.route.remote.OperationReader;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * One store: its disk, its wire and its replicas, all of them on one event loop. Opening reads the disk and replays nothing
 * yet; starting listens, elects and replays. A store that is alone has started when all of its regions serve, one of several
 * when it takes part.
 */
public final class StoreService implements Service {
  private static final long SECOND_MILLIS = 1000;
  private static final long SLOTS_PAUSE_MILLIS = 100;
  /** Of thousands of regions some are looked at in a second, so that the loop never stands still for them. */
  private static final int REGIONS_PER_SECOND = 1000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  /** Flushing memtables to a slow disk. */
  private static final Duration CLOSING_TIME = Duration.ofSeconds(60);

  private final NodeContext context;
  private final StoreMembership member;
  /** It starts for the first time. */
  private final boolean isNew;
  private final StoreDisk disk;
  private final ClusterVersion version;
  private final StoreWire wire;
  private final Loop loop;
  private final StoreGroups groups;
  private final StorePlacement placement;
  private final RegionMeters regionMeters = new RegionMeters();
  private final RouteCache routes = new RouteCache();
  private final StoreReplicas replicas;
  private final FullDisk fullDisk;
  private final GarbagePasses garbage;
  private final StoreLeases leases;
  private final StoreGauges gauges;
  private final SlotLeaders slots;
  private final RemoteRoutes elsewhere;
  private final DepartedStores departed;
  /** The store's own door to regions that are led here, by their ids. */
  private final LongFunction<RegionGateway> whereLed;
  private final RegionRouter home;
  private final TransactionCleaner transactions;
  private final TransactionCounters transactionCounters = new TransactionCounters();
  private final ReadTimestamps reads = new ReadTimestamps();
  /** Null: there is nobody else. */
  private ClusterChannels channels;
  private SharedSetting eventSetting;
  private SharedScripts scripts;
  private ClusterTracking tracking;
  private SharedUsers users;
  private long secondTimer = -1;
  private boolean slotsMoved;
  private long seconds;
  private long collections;
  private long garbageTimer = -1;

  private StoreService(NodeContext context, StoreDisk disk, StoreMembership member, boolean isNew) {
    this.isNew = isNew;
    SecureRandom random = new SecureRandom();
    this.context = context;
    this.member = member;
    this.disk = disk;
    this.version = disk.clusterVersion(member.isAlone());
    this.wire = StoreWire.open(context, member, version, random.nextLong());
    this.loop = wire.home();
    Transport transport = wire.transport(loop);
    this.replicas = new StoreReplicas(member.store(), routes);
    StoreGroups.Environment environment = new StoreGroups.Environment(disk, member, loop, transport, random, replicas,
        version);
    this.groups = new StoreGroups(environment, context, ModuleConfigs.region(context.config()), regionMeters);
    this.placement = new StorePlacement(environment, context.config(), groups, reads, wire::versionOf);
    ClusterAdmin admin = admin(transport);
    groups.dispatcher().place(RequestKind.ADMIN, admin);
    this.fullDisk = new FullDisk(loop, transport, disk.room(), this::led);
    groups.dispatcher().place(RequestKind.ROOM, fullDisk);
    groups.dispatcher().place(RequestKind.ROUTES, RouteLookup.dispatcher(routes, transport));
    this.garbage = new GarbagePasses(loop, groups.host());
    this.leases = new StoreLeases(disk, context.config().storage());
    this.gauges = new StoreGauges(member.store(), loop, groups, replicas, wire::reaches);
    context.door().open(admin);
    context.door().open(new PlacementPages(loop, placement.client()));
    this.slots = new SlotLeaders(member, new ClientAddress(context.config().listen().bind(),
        context.config().listen().port(), 0));
    this.home = gateway(loop);
    this.whereLed = home::whereLed;
    this.transactions = new TransactionCleaner(coordinator(loop, home));
    replicas.onNews(this::changed);
    this.elsewhere = new RemoteRoutes(routes, replicas, new RouteLookup(loop, transport, this::others),
        wire::reaches,
        this::lookAtSlots);
    this.departed = new DepartedStores(member, wire::reaches, placement.client());
    context.readiness().check("data",
        new DataCheck(member.store(), routes, replicas, groups::isRemoved, elsewhere::leadersReached, wire::troubles));
    context.readiness().check("replicas", this::whole);
    replicas.look();
    lookAtSlots();
  }

  /** Opens log and engine: blocks. */
  public static StoreService open(NodeContext context, StoreVolume volume, StoreMembership member) {
    boolean isNew = !Files.exists(context.data().resolve(StoreDisk.ENGINE_FOLDER));
    StoreDisk disk = StoreDisk.open(context, volume, new DamagedStore(context.data(), member));
    try {
      return context.lifetime().opened(new StoreService(context, disk, member, isNew));
    } catch (RuntimeException failure) {
      disk.closeAfter(failure);
      throw failure;
    }
  }

  private ClusterAdmin admin(Transport transport) {
    ClusterAdmin.Stores stores = new ClusterAdmin.Stores(member.cluster(), member.identity().cluster(), member.store(),
        member.addresses(), wire::reaches);
    return new ClusterAdmin(loop, transport, stores, placement.client(), this::members);
  }

  private List<ClusterAdmin.Member> members() {
    List<ClusterAdmin.Member> all = new ArrayList<>();
    all.add(new ClusterAdmin.Member("placement", groups.placementGroup(), groups.oracleMembers()));
    for (RegionHost.Hosted region : groups.host().all()) {
      String name = region.id() == StoreGroups.FIRST_REGION ? "data" : "region " + region.id();
      all.add(new ClusterAdmin.Member(name, region.group(), groups.members(region)));
    }
    return all;
  }

  @Override
  public String name() { return "store"; }

  /** A node that has lost a replica brings its clients to the others: it may have traffic, and says what is the matter. */
  private Readiness.Check whole() {
    Collection<QuarantineRecord> broken = groups.quarantine().all();
    if (broken.isEmpty()) return Readiness.Check.pass("none is broken");
    return Readiness.Check.pass("broken, out of service and to be replaced: " + broken.stream()
        .map(each -> "region " + each.region() + " (" + each.reason() + ")").collect(Collectors.joining(", ")));
  }

  /** A front-end loop's door to the regions, wherever they are led; make it on that loop. */
  public RegionRouter gateway(Loop home) {
    Transport transport = wire.transport(home);
    // Where there is nobody else no outcome is ever lost on its way.
    RouteConfig config = ModuleConfigs.route(context.config()).withRequestIds(!member.isAlone());
    RegionRouter router = new RegionRouter(home, transport, replicas, routes,
        new RouteLookup(home, transport, this::others), config, new SecureRandom());
    router.runWide(coordinator(home, router));
    router.askDisks(new StoreSyncs(home, transport, member.store(), disk.writer()::whenSynced));
    return router;
  }

  /** For what is only to be done where a region is led, by its id; used on the store's loop. */
  public LongFunction<RegionGateway> gatewaysWhereLed() {
    return whereLed;
  }

  private Coordinator coordinator(Loop home, RegionRouter door) {
    Coordinator coordinator = new Coordinator(
        new Coordinator.Environment(home, door.steps(), routes, RedisUnits.INSTANCE, told -> tellNow(home, told),
            reads, version),
        new SecureRandom(), ModuleConfigs.route(context.config()).leaderWaitNanos(), transactionCounters);
    coordinator.runLongOperationsOn(disk.scriptWorkers(), groups.host().work());
    return coordinator;
  }

  private void tellNow(Loop home, LongConsumer told) {
    loop.execute(() -> TimestampRequest.of(groups.timestamps(), ts -> home.execute(() -> told.accept(ts))));
  }

  private List<Long> others() {
    return member.addresses().get().keySet().stream().filter(store -> store != member.store()).toList();
  }

  /** Before the start: what is published reaches the subscribers of all stores. */
  public void spread(Channels subscribed, KeyspaceEvents events, Tracking caches) {
    caches.follow(groups.host().changes());
    if (member.isAlone()) return;
    eventSetting = new SharedSetting(events, loop, wire.transport(loop), member.store());
    groups.dispatcher().place(RequestKind.KEYSPACE_EVENTS, eventSetting);
    channels = new ClusterChannels(subscribed, loop, wire::transport, member.identity().incarnation());
    groups.dispatcher().place(RequestKind.PUBSUB, channels);
    tracking = new ClusterTracking(caches, loop, wire.transport(loop), member.store(), member.identity().incarnation(),
        wire::reaches, () -> version.supports(Feature.CLIENT_TRACKING));
    groups.dispatcher().place(RequestKind.TRACKING, tracking);
  }

  /** Before the start: a script that is loaded at one store is known at all. */
  public void share(Scripts loaded) {
    loaded.compileOn(disk.scriptWorkers().oneRegion());
    if (member.isAlone()) return;
    scripts = loaded.share(loop, wire.transport(loop));
    groups.dispatcher().place(RequestKind.SCRIPTS, scripts);
  }

  /** Before the start: the users are the same at all stores. @param kept what the copy holds */
  public SharedUsers share(Access access, SharedUsers.Copy copy, byte[] kept) {
    users = new SharedUsers(access, loop, home, member.isAlone() ? null : wire.transport(loop), copy, kept);
    groups.dispatcher().place(RequestKind.USERS, users);
    return users;
  }

  private void lookAtChannels() {
    if (users != null) users.look(version.supports(Feature.USERS) ? others() : List.of());
    if (channels == null) return;
    channels.look(version.supports(Feature.PUBSUB) ? others() : List.of(),
        version.supports(Feature.SUBSCRIBER_COUNTS));
    eventSetting.look(version.supports(Feature.KEYSPACE_EVENTS) ? others() : List.of());
    scripts.look(version.supports(Feature.SHARED_SCRIPTS) ? others() : List.of());
    tracking.look(version.supports(Feature.CLIENT_TRACKING) ? others() : List.of());
  }

  /** Where the regions are, as far as this process knows. */
  public RouteCache routes() { return routes; }

  /** Every node of the cluster understands it. */
  public boolean supports(Feature feature) {
    return version.supports(feature);
  }

  public boolean isAlone() { return member.isAlone(); }

  /** The store's own door to all regions; on its loop. */
  public RegionGateway home() {
    return home;
  }

  /** Before the start: who hears which regions are served here; on the store's loop. */
  public void tell(StoreReplicas.Listener served) {
    replicas.tell(served);
  }

  /** Before the start: operations of other stores' front ends are run here, as this one understands them. */
  public void serve(Function<Loop, OperationReader> readers) {
    OperationDispatcher operations = new OperationDispatcher(replicas, readers, RedisUnits.INSTANCE,
        ModuleConfigs.route(context.config()).limits());
    replicas.onLeaving(operations::forget);
    groups.dispatcher().place(RequestKind.SYNCED,
        StoreSyncs.handler(loop, wire.transport(loop), (at, told) -> disk.writer().whenSynced(at, told)));
    groups.dispatcher().place(RequestKind.OPERATIONS, operations.handler(loop, wire.transport(loop)));
  }

  private List<FullDisk.Led> led() {
    return groups.host().all().stream().filter(region -> region.group().leads())
        .map(region -> new FullDisk.Led(region.group(), region.executor()::transferLeader)).toList();
  }

  /** An id that nobody has or will have, from wherever they are given out; told on the store's loop. */
  public void allocateId(RequestKey key, long patienceMillis, Consumer<IdOutcome> done) {
    loop.execute(() -> groups.ids().allocate(key, loop.nanoTime() + patienceMillis * NANOS_PER_MILLI, done));
  }

  /**
   * Whether commands that may add data can be taken: the leader's disk decides, wherever they come in. One of several regions
   * may be led elsewhere and have room: those that are led here soon are too ({@link FullDisk}).
   */
  public DiskRoom room() {
    return () -> {
      String lacking = disk.room().lacking();
      return lacking == null || replicas.led() > 0 ? lacking : null;
    };
  }

  /** For INFO and its like. */
  public ServerFacts facts() {
    return new ProcessFacts(context, disk::engineBytes, disk::logBytes, gauges::replication, slots::map,
        !member.isAlone() && context.config().server().clusterMode() != ClusterMode.FALSE, version::number);
  }

  /** Clients are served there from now on: others are to know it. */
  public void openTo(ClientAddress clients) {
    slots.openTo(clients);
    loop.execute(this::lookAtSlots);
  }

  /** No further client is accepted: others are to know it. */
  public void closeToClients() { slots.close(); }

  /** Leaders move by the thousand when a store dies, and a look goes through all regions: one for all that move meanwhile. */
  private void changed(List<RegionHost.Hosted> regions) {
    placement.changed(regions);
    if (slotsMoved) return;
    slotsMoved = true;
    loop.schedule(SLOTS_PAUSE_MILLIS * rounds(), this::lookAtSlots);
  }

  /** In how many seconds all regions are looked at. */
  private int rounds() {
    return 1 + groups.host().count() / REGIONS_PER_SECOND;
  }

  private void lookAtSlots() {
    slotsMoved = false;
    slots.look(routes.routes(), groups.host().all(), wire::reaches);
  }

  public Loop loop() { return loop; }

  @Override
  public Future<?> start() {
    LoopGroups nobody = new LoopGroups(new RequestDispatcher(), (fromStore, message) -> null);
    return wire.start(new ConnectionMailbox(groups.groups(), this::connected), nobody).compose(listening -> run());
  }

  private void connected(long store) {
    if (channels == null) return;
    lookAtChannels();
    channels.connected(store);
    eventSetting.connected(store);
    scripts.connected(store);
    tracking.connected(store);
    users.connected(store);
  }

  private Future<Void> run() {
    Promise<Void> running = Promise.promise();
    Vertx vertx = context.vertx();
    loop.execute(() -> {
      if (member.isAlone()) whenAllServe(running::complete);
      else if (!isNew) running.complete();
      groups.start();
      if (!member.isAlone() && isNew) new FirstVersion(loop, version, placement::upgrade).await(() -> met(running));
    });
    secondTimer = vertx.setPeriodic(SECOND_MILLIS, id -> loop.execute(this::everySecond));
    garbageTimer = vertx.setPeriodic(context.config().cleaning().gcIntervalMillis(),
        id -> loop.execute(this::collectGarbage));
    return running.future();
  }

  private void met(Promise<Void> running) {
    lookAtChannels();
    running.complete();
  }

  private void whenAllServe(Runnable then) {
    Collection<RegionHost.Hosted> regions = List.copyOf(groups.host().all());
    AtomicInteger missing = new AtomicInteger(regions.size());
    for (RegionHost.Hosted region : regions) region.executor().whenServing(() -> {
      if (missing.decrementAndGet() == 0) then.run();
    });
  }

  /** For metrics; any thread. */
  public StoreReadings readings() {
    long forgotten = groups.host().all().stream().mapToLong(region -> region.executor().garbageForgotten()).sum();
    return new StoreReadings(gauges.ofLoop(), regionMeters, disk.engineStats(), disk.writer().counters(),
        disk.writer().queueBytes(), disk.logBytes(), disk.syncs(), forgotten, wire.counters(),
        transactionCounters, groups.host().safePoint().lagMillis(loop.wallMillis()), version);
  }

  /** As of a moment ago. Any thread. */
  public LeaseReadings leases() { return leases.readings(); }

  /** Any thread. */
  public List<MemoryAccount> memoryAccounts() {
    RegionExecutor.Stats held = gauges.ofLoop().region();
    return List.of(new MemoryAccount("writes", held.unappliedBytes(), context.config().region().pendingBytes()),
        new MemoryAccount("work", groups.host().work().usedBytes(), context.config().memory().workBytes()),
        new MemoryAccount("cache", held.rowBytes(), context.config().memory().versionCacheBytes()));
  }

  private void collectGarbage() {
    if (collections++ % rounds() != 0) return;
    for (RegionHost.Hosted region : groups.host().all()) {
      region.guard().run(region.executor()::forgetOldRequests);
      region.guard().run(region.executor()::collectGarbage);
    }
  }

  private void everySecond() {
    if (seconds++ % rounds() == 0) lookAtAll();
    List<RaftGroup> some = groups.groups().next(REGIONS_PER_SECOND);
    List<RegionHost.Hosted> regions = some.stream().map(group -> groups.host().region(group.id()))
        .filter(Objects::nonNull).toList();
    groups.everySecond(some, wire::reaches);
    placement.everySecond(regions);
    departed.everySecond();
    lookAtChannels();
    disk.check();
    fullDisk.everySecond();
    garbage.look(regions);
    lookAtTransactions(regions);
  }

  /** What is told when it happens, and looked for besides: the more regions there are, the more seldom. */
  private void lookAtAll() {
    placement.lookAtAll();
    replicas.look();
    if (!member.isAlone()) elsewhere.look();
    gauges.read();
    leases.look(groups.host().all(), loop.wallMillis());
    lookAtSlots();
    if (groups.host().cache().isTight())
      groups.host().all().forEach(region -> region.guard().run(region.executor()::trim));
  }

  private void lookAtTransactions(List<RegionHost.Hosted> regions) {
    for (RegionHost.Hosted region : regions) {
      if (!region.executor().serving()) continue;
      transactions.settle(region.executor().silentTransactions(TransactionCleaner.SILENCE_NANOS_MAX));
      transactions.clean(region.id(), region.executor().steps(), whereLed.apply(region.id()));
    }
  }

  @Override
  public Duration closingTime() { return CLOSING_TIME; }

  @Override
  public Future<?> stop() {
    Vertx vertx = context.vertx();
    vertx.cancelTimer(secondTimer);
    vertx.cancelTimer(garbageTimer);
    groups.quarantine().stop();
    loop.execute(groups::stop);
    return wire.stop().eventually(() -> vertx.executeBlocking(() -> {
      disk.close(loop::execute);
      return null;
    }));
  }
}
