package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.tso.TimestampRequest;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.sim.kernel.SimRefusal;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.Ledger;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.work.WorkUnits;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.server.core.CoreConfig;
import io.vertikv.server.core.LeaderlessRegion;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.NodePorts;
import io.vertikv.server.core.ReplicaLeaders;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.server.core.StoreHealth;
import io.vertikv.server.core.StoreLinks;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.engine.TableIngestion;
import io.vertikv.store.health.ClusterClock;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.WallClock;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.codec.MessageCodec;
import io.vertikv.store.rpc.link.PeerAuthentication;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.check.CheckConfig;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * One incarnation of a store, from its start to its death: a {@link NodeCore} on simulated ports. The constructor throws
 * {@link SimRefusal} if the disk does not let it start.
 */
public final class SimStore {
  /** Its {@code disk.stall-max}, in rounds. */
  public static final int DISK_STALL_SECONDS_MAX = 60;

  private static final long CHECK_INTERVAL_MILLIS = 400;
  private static final long UNCHANGED_CHECK_MILLIS = 3 * CHECK_INTERVAL_MILLIS;
  private static final long CHECK_BYTES_PER_SECOND = 32 << 10;
  private static final int SECOND_MILLIS = 1000;
  /** A store of a sized run has hundreds of replicas, and the trace describes a few of those that are awake. */
  private static final int SIZED_REPLICAS_DESCRIBED = 3;

  private final SimNode node;
  private final SimCluster cluster;
  private final SimEngine engine;
  private final ClusterClock clock;
  private final WallClock wallClock;
  private final List<SimLoop> loops = new ArrayList<>();
  /** The home loop. */
  private final SimLoop loop;
  /** With the loop of timestamps and that of the front end, which no fault blocks alone. */
  private final List<SimLoop> allLoops = new ArrayList<>();
  /** Null on a single node, and if the run has no placement. */
  private final SimTimestampLink timestampLink;
  private final PlacementLoop background;
  private final Map<Loop, SimTransport> transports = new HashMap<>();
  private final SimStorage storage;
  private final SimReplicas replicas = new SimReplicas(this);
  private final SimTransfers transfers;
  private final SimProbe probe;
  private final NodeCore core;
  /** Null if the clients of this run call the regions directly. */
  private final SimFront front;
  /** Null if the run has no placement. */
  private final SimPlacement placement;
  private final UnansweredRequests unanswered = new UnansweredRequests();
  /** Null: none is. */
  private BlockedLoop blocked;
  private boolean dead;
  private long runsSinceNanos;

  SimStore(SimNode node, SimCluster cluster, RandomGenerator random) {
    this.node = node;
    this.cluster = cluster;
    clock = new ClusterClock(node.clock()::wallMillis, node.clock()::nanoTime);
    wallClock = cluster.mutation().clock(cluster.trueTime().watch(clock), node.clock()::wallMillis,
        node.clock()::nanoTime);
    engine = new SimEngine(this, random, cluster);
    if (cluster.mutation() != Mutation.TABLES_OF_LOST_BATCHES_KEPT) TableIngestion.recover(node.engine());
    for (int i = cluster.drawLoops(); i > 0; i--) loops.add(newLoop(random));
    timestampLink = cluster.isSingle() || !cluster.profile().placement().present()
        ? null
        : timestampLink(newLoop(random));
    trace("has " + loops.size() + " loops", 0, 0);
    if (node.cpu().isFinite()) acts(SimFeature.FINITE_HARDWARE);
    loop = loops.getFirst();
    background = new PlacementLoop(loop, cluster.profile().backgroundSpeed());
    storage = new SimStorage(node, cluster, engine, loop, this::fail);
    front = cluster.profile().front() ? new SimFront(this, cluster, frontLoops()) : null;
    transfers = new SimTransfers(this, node);
    probe = new SimProbe(this, cluster);
    core = new NodeCore(new NodePorts(membership(), cluster.programs().version(id()), storage, new Links(),
        transfers, node::frontRandom, () -> random, SimStore::stop,
        at -> RegionTimings.NONE, new BackgroundShare(slowdownMax()), config(), probe));
    placement = core.placement() == null ? null : new SimPlacement(this, cluster, core);
    core.loops().all().forEach(each -> each.observeWith(cluster.costs()));
    if (front != null) front.open(core, probe.waits());
    if (placement != null || core.store().host().count() > 0) loop.execute(core::start);
    background.schedule(SECOND_MILLIS, this::everySecond);
  }

  /** The number of loops is drawn at each start, so stores that slow their background work meet others without a further draw. */
  private int slowdownMax() {
    if (cluster.mutation() == Mutation.BACKGROUND_WITHOUT_FLOOR) return Integer.MAX_VALUE;
    if (cluster.profile().isSized()) return BackgroundShare.SLOWDOWN_MAX;
    return loops.size() % 2 == 0 ? 2 : 1;
  }

  /** With a finite processor, clients compete with the regions for the same loops, as on a server. */
  private List<SimLoop> frontLoops() {
    return node.cpu().isFinite() ? loops : List.of(newLoop(node.frontRandom()));
  }

  private SimLoop newLoop(RandomGenerator random) {
    SimLoop each = new SimLoop(cluster.time(), node.clock(), random, this::fail);
    each.runOn(node.ailments(), node.cpu());
    each.reportTo(cluster, node);
    each.useClock(wallClock);
    allLoops.add(each);
    transports.put(each, new SimTransport(this, each, cluster));
    return each;
  }

  private SimTimestampLink timestampLink(SimLoop at) {
    return new SimTimestampLink(at, cluster.mutation().links(transports.get(at), at), this::reaches);
  }

  private StoreMembership membership() {
    if (cluster.isSingle()) return StoreMembership.alone("simulated");
    return new StoreMembership("simulated", new StoreIdentity(1, id(), node.incarnation()),
        new TreeSet<>(cluster.homes().values()),
        cluster::addresses, listener -> {}, departed -> {}, new StoreMembership.Clients(Map::of, at -> {}),
        PeerAuthentication.none(), cluster.has(SimFeature.GROWTH) && cluster.nodes().size() == 1);
  }

  private CoreConfig config() {
    FaultProfile profile = cluster.profile();
    Mutation mutation = cluster.mutation();
    RespConfig resp = profile.resp();
    return new CoreConfig("simulated", profile.tickMillis(), mutation.raft(profile.raft()), profile.limits(),
        mutation.region(profile.region()),
        // UnsafeRecovery expects the numbers that a server gives the first peers.
        profile.swarm().isCopySite() ? StoreGroups::peerOn : (_, store) -> store,
        profile.front() ? KeySpaces.UNITS : new WorkUnits(),
        mutation.format(SimCluster.changeFormat(profile)),
        new ClusterCommand.PutStore(id(), new StoreAddresses(node.name(), "", ""),
            profile.placement().labels(id()), cluster.isGateway(id())),
        node.name(), mutation == Mutation.STALLED_DISK_NEVER_EXITS ? 0 : DISK_STALL_SECONDS_MAX,
        profile.catchUpBytesPerSecond(),
        profile.front()
            ? Optional.of(new CoreConfig.Front(resp, mutation.route(profile.route()), profile.cleaning(), 0))
            : Optional.empty(),
        new CheckConfig(cluster.has(SimFeature.CONSISTENCY_CHECKS) ? CHECK_INTERVAL_MILLIS : 0,
            UNCHANGED_CHECK_MILLIS, UNCHANGED_CHECK_MILLIS, CHECK_BYTES_PER_SECOND));
  }

  /** Ends the running task; its loop then reports the failure. */
  private static void stop(RuntimeException failure) {
    throw failure;
  }

  public String describe() {
    StringBuilder all = new StringBuilder(isPaused() ? "stands still" : "runs").append(", ").append(health().pace());
    Collection<SimReplica> described = replicas.all();
    if (cluster.profile().isSized())
      described = described.stream().filter(each -> each.group().wantsTicks()).limit(SIZED_REPLICAS_DESCRIBED).toList();
    for (SimReplica each : described) {
      all.append("\n  region ").append(each.region()).append(' ').append(each.executor().region().range())
          .append(each.group().wantsTicks() ? " is awake: " : " sleeps: ").append(each.group().status());
    }
    if (placement != null) all.append(placement.describe());
    return all.toString();
  }

  public long id() { return node.id(); }

  public SimFront front() { return front; }

  /** Null if the run has no placement. */
  public SimPlacement placement() { return placement; }

  WallClock wallClock() { return wallClock; }

  public StoreHealth health() { return core.health(); }

  public double backgroundShare() { return core.store().ports().background().current(); }

  /** How often its consistency checks have found a fault. */
  public long suspicions() {
    return core.checks().suspicions();
  }

  NodeCore core() { return core; }

  public TransactionCounters transactions() { return core.routing().counters(); }

  /** Fails the run if the counts that probes and readiness read differ from the replicas. */
  public void checkLeaderCounts() {
    if (core.routing() == null) return;
    ReplicaLeaders counted = core.routing().replicas();
    List<SimReplica> held = replicas.all().stream()
        .filter(each -> core.routing().replicas().find(each.region()) != null).toList();
    long led = held.stream().filter(each -> counted.leaderOf(each.region()) == id()).count();
    SimViolation.check(counted.led() == led, "store %s counts %s leaders, but has %s", id(), counted.led(), led);
    List<Long> leaderless = held.stream()
        .filter(each -> counted.leaderOf(each.region()) == 0 && !each.group().isEmpty())
        .map(SimReplica::region).sorted().toList();
    SimViolation.check(counted.leaderless().map(LeaderlessRegion::id).toList().equals(leaderless),
        "store %s does not list its regions without a leader, %s", id(), leaderless);
  }

  /** How long its periodic work takes to look at each of its replicas once. */
  public long passNanos() {
    return core.secondsPerPass() * SimScheduler.MILLI * SECOND_MILLIS / background.speed();
  }

  CheckScope scope() { return cluster.scope(); }

  /** See {@link CheckScope#touch}. */
  void touch(long group) {
    cluster.scope().touch(this, group);
  }

  /** Those by which this store routes commands, if it has a front end. */
  public SharedSettings knownSettings() {
    return core.routing() == null ? SharedSettings.NONE : core.routing().routes().settings();
  }

  /** The routes of the front end. The run must have a front end. */
  public RouteMap routes() {
    return core.routing().routes().map();
  }

  public SimLoop loop() { return loop; }

  /** The processor time that the loops of the regions have used, on average. */
  public long meanLoopBusyNanos() {
    return loops.stream().mapToLong(SimLoop::busyNanos).sum() / loops.size();
  }

  SimCpu cpu() { return node.cpu(); }

  public SimEngine engine() { return engine; }

  /** What the engine holds, for who must not warm anything by looking. */
  public MemoryEngine held() {
    return node.engine();
  }

  SimCluster cluster() { return cluster; }

  SimTransport transport(Loop at) { return transports.get(at); }

  SimTransfers transfers() { return transfers; }

  SegmentedLog log() { return storage.log(); }

  public SimReplicas replicas() { return replicas; }

  TrueTime trueTime() { return cluster.trueTime(); }

  Ledger ledger() { return cluster.ledger(); }

  boolean keepsLedger() { return cluster.keepsLedger(); }

  Mutation mutation() { return cluster.mutation(); }

  void acts(SimFeature feature) { cluster.acts(feature); }

  boolean has(SimFeature feature) { return cluster.has(feature); }

  public void trace(String what, long first, long second) { cluster.trace().note(node.id(), what, first, second); }

  /** Work off the loop that ends with the incarnation. */
  Executor workers() { return storage.workers(); }

  void received(long fromStore, List<GroupMessage> messages) {
    Map<Integer, List<GroupMessage>> byLoop = messages.stream().collect(
        Collectors.groupingBy(message -> core.loops().loopOfGroup(message.group()), TreeMap::new, Collectors.toList()));
    byLoop.forEach((index, its) -> loops.get(index).receive(its.size(),
        its.stream().mapToLong(MessageCodec::sizeBytes).sum(), () -> {
          for (GroupMessage message : its) touch(message.group());
          core.mailbox(index).received(fromStore, its);
        }));
  }

  void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    trace("gets a request of kind " + RequestKind.of(payload), fromStore, 0);
    if (timestampLink != null && RequestKind.of(payload) == RequestKind.TIMESTAMPS) {
      timestampLink.asked(fromStore, payload, answer);
      return;
    }
    if (RequestKind.of(payload) == RequestKind.SNAPSHOT) transfers.asked(fromStore, payload);
    int index = core.loops().loopOfRequest(payload);
    Consumer<byte[]> counted = unanswered.add(loops.get(index), fromStore, answer);
    loops.get(index).receive(1, payload.length, () -> core.mailbox(index).asked(fromStore, payload, counted));
    if (blocked != null) blocked.asked(loops.get(index), fromStore);
  }

  /** One loop runs nothing until {@link #unblockLoop}. */
  public void blockLoop(RandomGenerator random) {
    SimLoop victim = loops.get(random.nextInt(loops.size()));
    blocked = new BlockedLoop(cluster, this, victim);
    for (long store : unanswered.storesWaitingFor(victim)) blocked.asked(victim, store);
  }

  public void unblockLoop() {
    blocked.end();
    blocked = null;
  }

  /** A replica on a blocked loop cannot learn that it was replaced. */
  public boolean leadsOnRunningLoop() {
    return node.leadsPlacement() && !isPaused()
        || replicas.all().stream().anyMatch(each -> each.group().leads() && !isPaused(each));
  }

  private void deliver(int index, Consumer<Mailbox> delivery) {
    loops.get(index).executeRead(() -> delivery.accept(core.mailbox(index)));
  }

  private void deliverToAll(Consumer<Mailbox> delivery) {
    for (int i = 0; i < loops.size(); i++) deliver(i, delivery);
  }

  /** Of a client. @param here as this replica has it, leader or not */
  public void asked(RegionOperation operation, byte[] key, boolean here) {
    SimReplica found = replicas.at(key);
    Loop at = found == null ? loop : found.loop();
    at.execute(() -> run(at, operation, key, here));
  }

  private void run(Loop at, RegionOperation operation, byte[] key, boolean here) {
    SimReplica replica = replicas.at(key);
    if (replica == null || replica.loop() != at) {
      operation.failed(new RegionFailure.NotLeader(0));
    } else if (here) {
      replica.executor().reads().read(operation, cluster.mutation().freshness());
    } else {
      replica.executor().submit(replica.watched(operation, cluster.mutation()));
      replica.executor().flush();
    }
  }

  public void connected(long store) { deliverToAll(mailbox -> mailbox.connected(store)); }

  public void disconnected(long store) {
    unanswered.disconnected(store);
    if (cluster.mutation() != Mutation.SLEEPERS_LEFT_ALONE) deliverToAll(mailbox -> mailbox.disconnected(store));
    if (front != null) front.disconnected(store);
  }

  /** Every loop's connection to the store has ended: its requests fail, and its mailbox is told. */
  public void connectionsBroke(long store) {
    for (SimLoop each : allLoops) each.executeRead(() -> transports.get(each).close(store));
    disconnected(store);
  }

  void failUnanswerableRequests() {
    for (SimLoop each : allLoops) each.executeRead(() -> transports.get(each).failUnanswerable());
  }

  /** As a region does. The run must have placement. */
  public void askForTimestamp(Runnable received) {
    loop.execute(() -> TimestampRequest.of(core.loops().home().timestamps(), _ -> received.run()));
  }

  /** As the balancer of loops does. */
  public void moveToAnotherLoop(SimReplica leader, RandomGenerator random) {
    if (loops.size() == 1) return;
    int target = (loops.indexOf(leader.loop()) + 1 + random.nextInt(loops.size() - 1)) % loops.size();
    cluster.acts(SimFeature.LOOP_MOVES);
    trace("moves to another loop its replica of", leader.region(), 0);
    leader.loop().execute(() -> core.loops().move(leader.hosted(), target));
  }

  /** Transfers as placement orders it: the target of a busy region loads its rows first. False: refused. */
  public boolean transferWithPreload(SimReplica leader, long peer, long waitNanos) {
    return core.loops().all().get(loops.indexOf(leader.loop())).transfers().begin(leader.hosted(), peer,
        leader.loop().nanoTime() + waitNanos, leader.executor().reconfiguration()::transferLeader);
  }

  /** Nothing of it runs for a while: a collector, SIGSTOP. */
  public void pause(long nanos) {
    runsSinceNanos = cluster.time().nowNanos() + nanos;
    allLoops.forEach(each -> each.pause(nanos));
  }

  /** It has not stood still since then, or will not. */
  public long runsSinceNanos() {
    return runsSinceNanos;
  }

  public boolean isPaused() { return loop.isPaused(); }

  public boolean isPaused(SimReplica replica) { return ((SimLoop) replica.loop()).isPaused(); }

  /** As the log keeper does, a step at a time. */
  public void flush() { engine.flush(); }

  public void compact(boolean pressed) { replicas.compact(pressed); }

  /** As a server does once a second. */
  public void checkLog() { storage.keeper().check(); }

  /** Nothing of this incarnation happens any more. */
  void die() {
    dead = true;
    allLoops.forEach(SimLoop::die);
    if (front != null) front.die();
    storage.die();
  }

  /** The simulation is over: ends the threads that it has started. */
  public void close() {
    if (front != null) front.die();
    storage.die();
  }

  /** A heartbeat goes there and one comes back. */
  public boolean reaches(long store) {
    SimNetwork network = cluster.network();
    return store != 0 && cluster.store(store) != null && network.seemsConnected(id(), store)
        && network.seemsConnected(store, id());
  }

  private void everySecond() {
    // This pass is not the product's, so it would falsify the counts of a sized run. Some mutations need it.
    if (!cluster.profile().isSized() || cluster.mutation() != Mutation.NONE)
      core.loops().onEach(each -> replicas.on(each.loop()).forEach(SimReplica::look));
    if (placement != null) placement.configure();
    if (front != null && cluster.mutation() == Mutation.SILENT_TRANSACTIONS_ROLLED_BACK)
      front.rollBackAll(core.routing().home());
    core.everySecond();
    if (front != null) core.collectGarbage();
    if (cluster.profile().isSized()) placement.countVisits();
    background.schedule(SECOND_MILLIS, this::everySecond);
  }

  private final class Links implements StoreLinks {
    @Override
    public List<Loop> loops() { return List.copyOf(loops); }

    @Override
    public ClusterClock clock() { return clock; }

    @Override
    public Optional<TimestampLink> timestampLink() { return Optional.ofNullable(timestampLink); }

    @Override
    public long busyNanos(Loop at) { return ((SimLoop) at).busyNanos(); }

    @Override
    public Loop background(Loop at) { return new PlacementLoop((SimLoop) at, background.speed()); }

    @Override
    public Transport transport(Loop at) {
      if (at instanceof PlacementLoop paced) return paced.over(transport(paced.loop()));
      return cluster.mutation().links(transports.get(at), at);
    }

    @Override
    public boolean reaches(Loop at, long store) {
      (at instanceof PlacementLoop paced ? paced.loop() : (SimLoop) at).expectInLoop();
      cluster.costs().visited(VisitKind.LINK_CHECKS, 1);
      return SimStore.this.reaches(store);
    }

    @Override
    public Optional<NodeVersion> versionOf(long store) { return cluster.programs().told(store); }
  }

  private void fail(Throwable failure) {
    if (!dead) cluster.failed(node, failure);
  }
}
