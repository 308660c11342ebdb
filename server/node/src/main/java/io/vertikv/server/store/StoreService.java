package io.vertikv.server.store;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.ids.IdOutcome;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.raft.RaftConfig;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.resp.admin.ServerFacts;
import io.vertikv.resp.change.RedisChanges;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.server.admin.AdminBackend;
import io.vertikv.server.admin.CheckPage;
import io.vertikv.server.admin.ClusterAdmin;
import io.vertikv.server.admin.PlacementAdmin;
import io.vertikv.server.admin.PlacementPages;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.config.ListenConfig;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.core.CoreConfig;
import io.vertikv.server.core.CoreProbe;
import io.vertikv.server.core.FileSnapshots;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.NodePorts;
import io.vertikv.server.core.SnapshotTransfer;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.core.StorePlacement;
import io.vertikv.server.lease.LeaseReadings;
import io.vertikv.server.metrics.RegionMeters;
import io.vertikv.server.metrics.StoreReadings;
import io.vertikv.server.node.ModuleConfigs;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.node.Readiness;
import io.vertikv.server.node.Service;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.snapshot.SnapshotBudget;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.check.CheckConfig;
import io.vertikv.txn.region.execute.RegionStats;
import io.vertikv.txn.region.replica.QuarantineRecord;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link NodeCore} on the real disk and network. Opening reads the disk; starting listens, elects and replays. A single
 * node has started when all its regions serve, and a node of a cluster when it takes part.
 */
public final class StoreService implements Service {

  private static final Logger LOG = LoggerFactory.getLogger(StoreService.class);
  private static final int TICK_MILLIS = 20;
  private static final long SECOND_MILLIS = 1000;
  private static final long SLOTS_PAUSE_MILLIS = 100;
  private static final long HAND_OVER_SPREAD_MILLIS_MAX = 5_000;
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
  /** By loop; both are filled while the core is built. */
  private final Map<Loop, RegionMeters> regionMeters = new HashMap<>();
  private final Map<Loop, GroupSnapshots> snapshots = new HashMap<>();
  private final SnapshotBudget snapshotBudget;
  private final NodeCore core;
  private final RegionHost host;
  private final StoreLeases leases;
  private final StoreGauges gauges;
  private final SlotLeaders slots;
  private final DepartedStores departed;
  private final ClusterReach reach;
  private final DataCheck dataCheck;
  private final MemberCheck memberCheck;
  /** False after a failure, when the store must close at once. */
  private volatile boolean isHandingOver;
  private final Promise<Void> lastAnswers = Promise.promise();
  private volatile boolean stopped;
  private long garbageTimer = -1;
  private boolean slotsMoved;

  private StoreService(NodeContext context, StoreDisk disk, StoreMembership member, boolean isNew,
      RolledBackStore rolledBack) {
    SecureRandom random = new SecureRandom();
    NodeConfig config = context.config();
    this.isNew = isNew;
    this.context = context;
    this.member = member;
    this.disk = disk;
    BackgroundShare background = new BackgroundShare(config.snapshot().slowdownMax());
    snapshotBudget = new SnapshotBudget(ModuleConfigs.snapshots(config), background);
    version = disk.clusterVersion(member.startsAlone(), isNew);
    wire = StoreWire.open(context, member, version, random.nextLong());
    loop = wire.home();
    core = new NodeCore(new NodePorts(member, version, disk, wire, this::openSnapshots, SecureRandom::new,
        () -> new SplittableRandom(random.nextLong()), failure -> rolledBack.fail(failure, disk.workers()),
        at -> regionMeters.computeIfAbsent(at, absent -> new RegionMeters()), background, coreConfig(config),
        CoreProbe.NONE));
    host = core.store().host();
    leases = new StoreLeases(disk, host, config.storage());
    core.loops().all().forEach(each -> each.observeWith(leases));
    gauges = new StoreGauges(core, snapshots::get);
    slots = new SlotLeaders(member, new ClientAddress(config.listen().bind(), config.listen().port(), 0));
    StorePlacement placement = core.placement();
    departed = new DepartedStores(member, core.store().ports().links()::canAsk, placement.client());
    placement.answerWith(new PlacementAdmin(placement.host(), member.store(), placement.clusterUpgrade(),
        host.holds(), loop::wallMillis, placement::sendOrders));
    core.onRegionsChanged(this::regionsChanged);
    core.routing().onRoutesLearned(this::lookAtSlots);
    reach = new ClusterReach(member.store());
    dataCheck = new DataCheck(routes(), core.routing().replicas(), reach, core.routing()::remoteLeadersReached,
        wire::troubles);
    memberCheck = new MemberCheck(context, member, core, wire);
    context.readiness().check("data", dataCheck);
    if (!member.isAlone()) context.readiness().check("store", memberCheck);
    context.readiness().check("replicas", this::whole);
    context.readiness().check("progress",
        () -> core.health().stall(reach.allLackTimestamps()).map(Readiness.Check::fail)
            .orElseGet(() -> Readiness.Check.pass("not stalled")));
    core.loops().all().forEach(each -> each.observeWith(slots));
    slots.look(routes().map(), servingStores(), core.store().succession().plan());
  }

  /** Opens log and engine: blocks. */
  public static StoreService open(NodeContext context, StoreVolume volume, StoreMembership member) {
    boolean isNew = !Files.exists(context.data().resolve(StoreDisk.ENGINE_FOLDER));
    DamagedStore damaged = new DamagedStore(context.data(), member);
    RolledBackStore rolledBack = new RolledBackStore(context, damaged, ModuleConfigs.writer(context.config()).mode());
    rolledBack.refuseMarked();
    StoreDisk disk = StoreDisk.open(context, volume, damaged);
    try {
      if (member.growing()) damaged.refuseSharedGroups(disk.engine());
      return context.lifetime().opened(new StoreService(context, disk, member, isNew, rolledBack));
    } catch (RuntimeException failure) {
      disk.closeAfter(failure);
      throw failure;
    }
  }

  /** Lets the admin port ask this store. Before the start. */
  public void serve(AdminBackend admin) {
    admin.open(ClusterAdmin.serve(core));
    CheckPage.serve(admin, core.checks(), routes(), loop);
    admin.open(new PlacementPages(loop, core.placement().client()));
  }

  private CoreConfig coreConfig(NodeConfig config) {
    // A single node cannot lose an outcome on its way, so it needs no request ids.
    RouteConfig route = ModuleConfigs.route(config).withRequestIds(!member.isAlone());
    return new CoreConfig(ProductVersion.number(), TICK_MILLIS, RaftConfig.defaults(), GroupLimits.defaults(),
        ModuleConfigs.region(config), StoreGroups::peerOn, KeySpaces.UNITS,
        RedisChanges.format(RedisChanges.Limits.of(ModuleConfigs.region(config))),
        new ClusterCommand.PutStore(member.store(), addresses(config), config.store().storeLabels(),
            config.cluster().gateway()),
        config.store().name(), Math.ceilDiv(config.storage().stallMillisMax(), SECOND_MILLIS),
        config.storage().catchUpBytesPerSecond(),
        Optional.of(new CoreConfig.Front(ModuleConfigs.resp(config), route, config.cleaning(),
            config.storage().freeBytesMin())),
        CheckConfig.of(config.check().intervalMillis(), config.check().bytesPerSecond()));
  }

  /** A port that is chosen at the start (0) is not reported. */
  private StoreAddresses addresses(NodeConfig config) {
    ListenConfig listen = config.listen();
    StoreAddress own = member.addresses().get().get(member.store());
    String name = own == null ? listen.bind() : own.host();
    String store = own == null ? Ports.reachable(name, listen.nodePort()) : own.toString();
    return new StoreAddresses(store, at(name, listen.adminPort()), listen.port() == 0 ? "" : clients(config, name));
  }

  private static String clients(NodeConfig config, String host) {
    ClientAddress clients = ClientAddress.of(config, host, config.listen().port());
    return at(clients.host(), clients.port() == 0 ? clients.tlsPort() : clients.port());
  }

  private static String at(String host, int port) { return port == 0 ? "" : new StoreAddress(host, port).toString(); }

  private SnapshotTransfer openSnapshots(Loop at, LoopGroups groups, GroupSnapshots.Bounds bounds) {
    GroupSnapshots own = new GroupSnapshots(
        new GroupSnapshots.Environment(at, disk.longWorkers(), wire.transport(at), disk.engine(), disk.snapshots()),
        snapshotBudget, groups, context.fatal()::accept);
    own.confine(bounds);
    snapshots.put(at, own);
    return new FileSnapshots(own);
  }

  @Override
  public String name() { return "store"; }

  /** A node with a broken replica still routes its clients to the others, so it stays ready and names the replica. */
  private Readiness.Check whole() {
    Collection<QuarantineRecord> broken = core.store().quarantine().all();
    if (broken.isEmpty()) return Readiness.Check.pass("none is broken");
    return Readiness.Check.pass("broken, out of service and to be replaced: " + broken.stream()
        .map(each -> "region " + each.region() + " (" + each.reason() + ")").collect(Collectors.joining(", ")));
  }

  public NodeCore core() { return core; }

  /** Where the regions are, as far as this process knows. */
  public RouteCache routes() {
    return core.routing().routes();
  }

  public boolean startsAlone() { return member.startsAlone(); }

  public Loop loop() { return loop; }

  /** Asks placement for a new id. The outcome arrives on the home loop. */
  public void allocateId(RequestKey key, long patienceMillis, Consumer<IdOutcome> done) {
    loop.execute(
        () -> core.placementPeer().ids().allocate(key, loop.nanoTime() + patienceMillis * NANOS_PER_MILLI, done));
  }

  /** For INFO and similar commands. */
  public ServerFacts facts() {
    return new ProcessFacts(context, disk::engineStats, disk::logBytes, gauges, slots::map,
        !member.isAlone() && context.config().server().clusterMode().reportsCluster(), version::number,
        new PlacementPages(loop, core.placement().client())::reply);
  }

  /** Tells the other nodes where this one serves clients. */
  public void openTo(ClientAddress clients) {
    slots.openTo(clients);
    loop.execute(this::lookAtSlots);
  }

  /** Tells the other nodes that this one accepts no more clients. */
  public void closeToClients() { slots.close(); }

  /** Thousands of leaders move when a store dies, so updates of the slots are batched. */
  private void regionsChanged() {
    if (slotsMoved) return;
    slotsMoved = true;
    loop.schedule(SLOTS_PAUSE_MILLIS, this::lookAtSlots);
  }

  private LongPredicate servingStores() {
    Map<Long, Integer> stalls = new HashMap<>(Map.of(member.store(), core.health().pace().stalledSeconds()));
    core.probes().answers().forEach((store, answer) -> stalls.put(store, answer.status().pace().stalledSeconds()));
    return SlotLeaders.unstalled(stalls, core.probes().stores()).and(core.store().ports().links()::canAsk);
  }

  private void lookAtSlots() {
    slotsMoved = false;
    slots.look(routes().map(), servingStores(), core.store().succession().plan());
  }

  @Override
  public Future<?> start() {
    return wire.start(core).compose(listening -> run());
  }

  private Future<Void> run() {
    Promise<Void> running = Promise.promise();
    Vertx vertx = context.vertx();
    loop.execute(() -> {
      if (member.startsAlone()) whenAllServe(running::complete);
      else if (!isNew) running.complete();
      core.start();
      loop.schedule(SECOND_MILLIS, this::everySecond);
      if (!member.isAlone()) core.hurryFirstReports(isNew ? memberCheck::look : () -> {});
      if (!member.startsAlone() && isNew) core.awaitFirstVersion(running::complete);
    });
    garbageTimer = vertx.setPeriodic(context.config().cleaning().gcIntervalMillis(),
        id -> loop.execute(core::collectGarbage));
    return running.future();
  }

  private void whenAllServe(Runnable then) {
    Collection<RegionHost.Hosted> regions = List.copyOf(host.all());
    AtomicInteger missing = new AtomicInteger(regions.size());
    for (RegionHost.Hosted region : regions) region.loop().execute(() -> region.executor().whenServing(() -> {
      if (missing.decrementAndGet() == 0) loop.execute(then);
    }));
  }

  /** Not at a fixed rate: the calls are counted as seconds, and those that a pause has delayed must not come all at once. */
  private void everySecond() {
    if (stopped) return;
    loop.schedule(SECOND_MILLIS, this::everySecond);
    core.everySecond();
    departed.everySecond();
    reach.everySecond(sight());
    dataCheck.everySecond();
    if (!member.isAlone()) memberCheck.everySecond();
    disk.check();
    lookAtSlots();
    gauges.readHome();
    leases.look(loop.wallMillis());
  }

  private ClusterReach.Sight sight() {
    Map<Long, ProbedStatus> answers = new TreeMap<>();
    core.probes().answers().forEach((store, answer) -> answers.put(store, answer.status()));
    StorePlacement placement = core.placement();
    boolean reachesPlacement = placement.host().leads()
        || core.store().ports().links().canAsk(placement.client().presumedLeader());
    return new ClusterReach.Sight(member.otherStores(), answers, core.routing().replicas().led(),
        routes().map().count(), reachesPlacement);
  }

  /** For metrics; any thread. */
  public StoreReadings readings() {
    return new StoreReadings(gauges.ofLoop(), RegionMeters.sum(regionMeters.values()), disk.engineStats(),
        disk.writer().counters(),
        disk.writer().queueBytes(), disk.logBytes(),
        disk.retention(core.catchUp()), core.store().ports().background().current(), disk.syncs(),
        gauges.forgottenVersions(), host.mergeCounters(),
        wire.counters(),
        core.routing().counters(), host.holds().lagMillis(loop.wallMillis()), core.history().readings(),
        version, member.store(),
        disk.readings(core.health().slowScore()), gauges.placement(), core.store().conditions(),
        gauges.health());
  }

  /** As of a moment ago. Any thread. */
  public LeaseReadings leases() { return leases.readings(); }

  /** False if {@link #leases} may lack some: the store has neither a replica nor the cluster's record. Any thread. */
  public boolean seesLeases() {
    return core.store().host().holds().leases().view().copy().record().exists() || appliedSettings().isPresent();
  }

  /** Any thread. */
  public Optional<SharedSettings> appliedSettings() { return core.store().appliedSettings(); }

  /** Any thread. */
  public List<MemoryAccount> memoryAccounts() {
    RegionStats held = gauges.ofLoop().region();
    return List.of(new MemoryAccount("writes", held.unappliedBytes(), context.config().region().pendingBytes()),
        new MemoryAccount("work", host.work().usedBytes(), context.config().memory().workBytes()),
        new MemoryAccount("cache", held.rowBytes(), context.config().memory().versionCacheBytes()));
  }

  @Override
  public Future<?> handOver() {
    if (member.isAlone()) return Future.succeededFuture();
    isHandingOver = true;
    Promise<Void> done = Promise.promise();
    // Half of the drain time is left for the last transfer and the placement group.
    long spreadNanos = Math.min(HAND_OVER_SPREAD_MILLIS_MAX, context.config().server().drainMillis() / 2)
        * NANOS_PER_MILLI;
    loop.execute(() -> core.placement().handOverLeaders(spreadNanos, () -> {
      int regions = core.routing().replicas().led();
      boolean placement = core.placementPeer().group().leads();
      if (regions == 0 && !placement) LOG.info("no leader is left on this store");
      else
        LOG.info("no other store could take over {} regions{}", regions, placement ? " and the placement group" : "");
      done.complete();
    }));
    return done.future();
  }

  /** After {@link #handOver}; see {@link NodeCore#awaitLastAnswers}. Any thread. */
  public Future<Void> awaitLastAnswers(long millisMax) {
    if (!isHandingOver || millisMax <= 0) return Future.succeededFuture();
    loop.execute(() -> core.awaitLastAnswers(millisMax, lastAnswers::tryComplete));
    return lastAnswers.future();
  }

  @Override
  public Duration closingTime() { return CLOSING_TIME; }

  @Override
  public Future<?> stop() {
    Vertx vertx = context.vertx();
    stopped = true;
    // The shell may have given up waiting, and the loops' timers end with the store.
    lastAnswers.tryComplete();
    vertx.cancelTimer(garbageTimer);
    core.store().quarantine().stop();
    loop.execute(core::stop);
    return wire.stop().eventually(() -> vertx.executeBlocking(() -> {
      disk.close(wire.loops().stream().<Executor>map(each -> each::execute).toList());
      return null;
    }));
  }
}
