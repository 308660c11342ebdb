package io.vertikv.server.core;

import io.vertikv.placement.timeline.Timelines;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.server.feature.NodeFeature;
import io.vertikv.store.group.StoreHeartbeats;
import io.vertikv.store.group.catchup.CatchUpProgress;
import io.vertikv.store.health.ClockComparison;
import io.vertikv.store.health.PeerProbes;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.relay.RelayRoutes;
import io.vertikv.store.rpc.relay.RelayServer;
import io.vertikv.store.rpc.relay.RelayTarget;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.history.HistoryDemands;
import io.vertikv.txn.region.check.ConsistencyChecks;
import io.vertikv.txn.region.replica.DamagedTables;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.SafeQuarantine;
import io.vertikv.txn.timeline.TimelineClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * A node, built from ports. It has four parts: the {@link SharedStore}, the {@link RegionLoops}, placement ({@link PlacementPeer},
 * {@link StorePlacement}) and the front end ({@link StoreRouting}, {@link NodeFrontEnd}). A server has them all. A simulation may
 * leave out placement or the front end, whose accessors then return null.
 *
 * <p>The shell constructs it, opens the front end, and then calls {@link #start}, {@link #everySecond}, {@link #collectGarbage} and
 * {@link #stop} on the home loop. It passes what other stores send to the {@link #mailbox} of the loop that {@link #loops} names.
 */
public final class NodeCore {

  private final NodePorts ports;
  private final SharedStore store;
  private final RegionLoops loops;
  private final PeerProbes probes;
  private final ClockComparison clocks;
  private final RelayRoutes relays;
  private final PlacementPeer peer;
  private final StoreHealth health;
  private final StoreHeartbeats heartbeats;
  private final StorePlacement placement;
  /** Null if the node has no placement. */
  private final StoreCatchUp catchUp;
  /** Null if the node has no placement. */
  private final LeaseRecordService leases;
  private final StoreRouting routing;
  /** Null if the node has no use for routes of other stores. */
  private final StreamedRoutes streamedRoutes;
  private final HistoryDemands history;
  private final ConsistencyChecks checks;
  private final DamagedTables damagedTables;
  private NodeFrontEnd frontEnd;
  private Runnable regionsChanged = () -> {};
  private long seconds;

  /** Recovers the store and opens its replicas, but replays nothing yet. Blocks. */
  public NodeCore(NodePorts given) {
    StoreLinks direct = given.links();
    relays = new RelayRoutes(new RelayRoutes.Environment(direct.home(), direct.transport(direct.home()),
        direct::reaches, given.member()::otherStores, () -> probes().answers(), this::relayFound));
    ports = given.with(new StoreLinks.Relayed(direct, relays));
    Optional<Function<Loop, TimestampSource>> external = ports.probe().timestampsWithoutPlacement();
    ReadTimestamps reads = ports.config().frontEnd()
        .map(front -> new ReadTimestamps(front.cleaning().snapshotAgeMillisMax())).orElseGet(ReadTimestamps::new);
    store = new SharedStore(ports, external.isEmpty());
    loops = new RegionLoops(store);
    probes = openProbes();
    clocks = ClockComparison.open(ports.links().clock(), probes, store.conditions(), ports.member().isAlone());
    serveRelays(direct);
    peer = external.isEmpty() ? new PlacementPeer(store, loops.home()) : null;
    health = new StoreHealth(store, loops, probes, peer);
    heartbeats = openHeartbeats();
    Function<Loop, TimestampSource> timestamps = external.orElseGet(() -> peer::timestampsFor);
    for (StoreLoop each : loops.all()) each.takeTimestampsFrom(timestamps.apply(each.loop()));
    routing = ports.config().frontEnd()
        .map(front -> new StoreRouting(store, loops, front.route(), reads, heartbeats.near()))
        .orElse(null);
    for (StoreLoop each : loops.all()) each.bind(peer, routing == null ? null : routing.replicas());
    history = routing == null ? null : StoreHistory.open(store, loops, routing, reads);
    SafeQuarantine quarantine = new SafeQuarantine((loop, other) -> direct.reaches(loop, other) && progresses(other));
    damagedTables = new DamagedTables(store.host(), store.quarantine(), quarantine);
    checks = openChecks(quarantine);
    loops.openFound();
    placement = peer == null
        ? null
        : new StorePlacement(store, loops, peer, reads, health, probes, this::progresses, this::isReadyToLead);
    catchUp = placement == null ? null : new StoreCatchUp(store, loops, placement, probes);
    leases = placement == null ? null : new LeaseRecordService(store, loops, peer, placement);
    boolean streams = placement != null && routing != null && !ports.member().isAlone()
        && ports.probe().performs(CoreProbe.Duty.STREAM_ROUTES);
    streamedRoutes = streams ? routing.streamFrom(placement.client()) : null;
    if (routing == null) return;
    routing.replicas().onNews(this::changed);
    routing.replicas().look(store.host().all());
  }

  private StoreHeartbeats openHeartbeats() {
    StoreHeartbeats opened = new StoreHeartbeats(new StoreHeartbeats.Environment(ports.store(),
        ports.member().identity().incarnation(), ports.links().loops(), loops.home().newWire(), ports.config().raft(),
        ports.member()::otherStores, () -> ports.version().supports(Feature.STORE_LEASES) && !health.evacuates(),
        this::supportWithdrawn), store.supports());
    loops.home().groups().passStoreHeartbeatsTo(opened);
    return opened;
  }

  private void supportWithdrawn(long other) {
    if (ports.probe().performs(CoreProbe.Duty.CHECK_LIVENESS))
      loops.onEach(each -> each.groups().supportWithdrawn(other));
  }

  private PeerProbes openProbes() {
    Loop home = ports.links().home();
    PeerProbes opened = new PeerProbes(home, ports.links().transport(home),
        new PeerProbes.Sources(
            ports.probe().performs(CoreProbe.Duty.PROBE_STORES) ? ports.member()::otherStores : List::of,
            this::probedClocks,
            ports.probe().reportedPace(() -> health().pace()),
            () -> routing == null ? 0 : routing.replicas().led(),
            () -> ports.version().supports(Feature.SHORT_PROBE_ANSWERS)));
    opened.onAnswer(store.monotonicClocks()::answered);
    store.handle(RequestKind.PROBE, opened);
    return opened;
  }

  private ProbedStatus.Clocks probedClocks() {
    ProbedStatus.Clocks wall = ports.links().clock().readings();
    return ports.version().supports(Feature.MONOTONIC_DEADLINES)
        ? wall.withMonotonic(store.monotonicClocks().reading())
        : wall;
  }

  /** Any thread. */
  private boolean progresses(long other) {
    PeerProbes.Answer answer = probes.answers().get(other);
    return answer != null && answer.status().pace().stalledSeconds() == 0;
  }

  /** Any thread. */
  private boolean isReadyToLead(long other) {
    return progresses(other) && (frontEnd == null || frontEnd.isReadyToLead(other));
  }

  private ConsistencyChecks openChecks(SafeQuarantine quarantine) {
    Loop home = ports.links().background(ports.links().home());
    ConsistencyChecks opened = new ConsistencyChecks(
        new ConsistencyChecks.Environment(ports.store(), home, ports.links().transport(home), ports.storage().engine(),
            ports.storage().longWorkers(), store.host(), ports.config().check(),
            region -> routing != null && routing.replicas().leaderOf(region) == ports.store(),
            damagedTables::awaitsEngine, ports.version(), ports.background()),
        quarantine, store.conditions());
    store.handle(RequestKind.CHECK, opened);
    return opened;
  }

  private void serveRelays(StoreLinks direct) {
    store.handle(RequestKind.RELAY, new RelayServer(direct.home(), direct.transport(direct.home()),
        new ProgramRelayRule(direct::versionOf, program -> placement == null || placement.admits(program))));
    LongConsumer gone = origin -> loops.onEach(loop -> loop.dispatcher().relayLost(origin));
    for (StoreLoop each : loops.all()) each.handle(RequestKind.RELAYED, new RelayTarget(each.dispatcher(), gone));
  }

  private void relayFound(long other) {
    connectFeatures(other);
    if (routing != null) routing.relayedLeaders().refresh(relays.relayed());
  }

  private void connectFeatures(long other) {
    if (frontEnd != null) frontEnd.connected(other);
    if (history != null) history.connected(other);
  }

  private void checkRelays() {
    relays.everySecond();
    store.conditions().set(StoreCondition.LINK_DOWN, relays.linksDown());
    if (routing != null) routing.relayedLeaders().refresh(relays.relayed());
  }

  /** Builds the front end from its features. Once, before the start; may block. */
  public FrontEnd openFrontEnd(List<NodeFeature> features) {
    CoreConfig.Front config = ports.config().frontEnd().orElseThrow();
    frontEnd = new NodeFrontEnd(store, routing, config, features, timelines(config), damagedTables::awaitsEngine,
        peer == null ? taker -> taker.accept(0) : peer::newId);
    if (leases != null) frontEnd.frontEnd().keepLeasesIn(leases.client());
    return frontEnd.frontEnd();
  }

  private Timelines timelines(CoreConfig.Front config) {
    if (placement == null) return Timelines.NONE;
    return new TimelineClient(new TimelineClient.Environment(loops.home().loop(), ports.version(),
        ports.storage().syncsLater(), TimeUnit.NANOSECONDS.toMillis(config.route().answerWaitNanos()),
        routing::allStores),
        placement.client(), routing.home());
  }

  /** Before the start. The listener runs on the home loop when a local replica has a new leader, range or membership. */
  public void onRegionsChanged(Runnable listener) {
    regionsChanged = listener;
  }

  /** On the loop of these regions. */
  private void changed(List<RegionHost.Hosted> regions) {
    if (placement != null) placement.of(loops.of(regions.getFirst())).changed(regions);
    loops.home().loop().execute(regionsChanged);
  }

  /**
   * Starts all groups, which elect and replay.
   *
   * @throws IllegalStateException if a complete node of a cluster has no handler for a kind of request
   */
  public void start() {
    if (placement != null && routing != null && !ports.member().isAlone()) store.dispatcher().requireAllKinds();
    clocks.start();
    if (!ports.member().isAlone()) heartbeats.start();
    loops.onEach(StoreLoop::start);
    loops.onEach(each -> {
      if (each != loops.home()) health.watchHomeFrom(each);
    });
  }

  /** For a new store in a cluster: waits a few seconds at most for the cluster version to rise; see {@link FirstVersion}. */
  public void awaitFirstVersion(Runnable then) {
    new FirstVersion(loops.home().loop(), ports.version(), placement::upgrade).await(() -> {
      clocks.start();
      frontEnd.tick();
      then.run();
    });
  }

  /** For a store in a cluster, after the start; see {@link FirstReports}. @param afterStep may find that the store's standing has changed */
  public void hurryFirstReports(Runnable afterStep) {
    new FirstReports(loops.home().loop(), placement::reportEarly, afterStep).start();
  }

  /** Before a stop, once the leaders are handed over and the node's own clients are answered; see {@link LastAnswers}. */
  public void awaitLastAnswers(long millisMax, Runnable done) {
    new LastAnswers(loops.home().loop(), store.replicationTime()::millis, done).await(millisMax, loops.all().size(),
        answered -> loops.onEach(each -> {
          if (routing == null) answered.run();
          else routing.whenAnswered(each, answered);
        }));
  }

  public void everySecond() {
    boolean checksAll = seconds++ % secondsPerPass() == 0;
    health.everySecond();
    ports.background().secondPassed(health.backgroundSignals(frontEnd != null && frontEnd.haveClientsWaited()));
    probes.everySecond();
    clocks.everySecond();
    store.monotonicClocks().everySecond();
    if (ports.probe().performs(CoreProbe.Duty.COUNT_GENERATIONS)) store.rollbackCheck().everySecond();
    checkRelays();
    store.quarantine().everySecond();
    damagedTables.everySecond();
    checks.everySecond();
    long placementTerm = placement == null ? 0 : placement.everySecond();
    if (catchUp != null) catchUp.everySecond();
    if (leases != null) leases.everySecond();
    if (routing != null) frontEnd.tick();
    if (streamedRoutes != null && ports.version().supports(Feature.STREAMED_ROUTES)) streamedRoutes.everySecond();
    if (history != null) history.everySecond();
    loops.onEach(loop -> everySecond(loop, placementTerm));
    if (routing != null && checksAll) routing.refreshRemoteRoutes();
  }

  private void everySecond(StoreLoop loop, long placementTerm) {
    List<RegionHost.Hosted> regions = loop.everySecond();
    loops.balancer().everySecond(loop);
    if (placement != null) placement.of(loop).everySecond(placementTerm);
    if (routing == null) return;
    routing.everySecond(loop, regions);
    frontEnd.visit(regions);
  }

  /** How long one pass over all regions takes. Work that visits them all at once runs only this often. */
  public int secondsPerPass() {
    return 1 + store.host().count() / StoreLoop.GROUPS_PER_SECOND;
  }

  /** Drops old request ids and replaced versions. Call it at the interval of garbage collection. */
  public void collectGarbage() {
    loops.onEach(StoreLoop::collectGarbage);
  }

  /** Stops the expiry and eviction of keys; the first step of a shutdown. */
  public void stopHousekeeping() {
    frontEnd.stopHousekeeping();
  }

  public void stop() {
    // After a failed start nothing else releases the snapshots that eviction holds.
    if (frontEnd != null) stopHousekeeping();
    checks.stop();
    health.stop();
    heartbeats.stop();
    loops.onEach(StoreLoop::stop);
    if (peer != null) peer.stop();
    if (placement != null) placement.stop();
  }

  /** Whether this store was removed from the placement group, which is final, and holds no replica any more. */
  public boolean isRemoved() {
    return store.tombstones().of(StoreGroups.PLACEMENT_GROUP) && store.host().all().isEmpty()
        && store.quarantine().all().isEmpty() && loops.isIdle();
  }

  /** What a loop receives from other stores, to be called on that loop. */
  public Mailbox mailbox(int loop) {
    return loop == 0 ? new HomeMailbox() : loops.all().get(loop).groups();
  }

  public SharedStore store() { return store; }

  public RegionLoops loops() { return loops; }

  public ConsistencyChecks checks() { return checks; }

  public PeerProbes probes() { return probes; }

  public StoreHealth health() { return health; }

  public PlacementPeer placementPeer() { return peer; }

  public StorePlacement placement() { return placement; }

  /** What this store lacks, as of a second ago. The node must have placement. Any thread. */
  public CatchUpProgress catchUp() {
    return catchUp.progress();
  }

  public StoreRouting routing() { return routing; }

  public HistoryDemands history() { return history; }

  /** Also tells the features of new connections. */
  private final class HomeMailbox implements Mailbox {
    private final Mailbox groups = loops.home().groups();

    @Override
    public void received(long fromStore, List<GroupMessage> messages) { groups.received(fromStore, messages); }

    @Override
    public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
      groups.asked(fromStore, payload, answer);
    }

    @Override
    public void connected(long other) {
      clocks.connected();
      if (ports.probe().performs(CoreProbe.Duty.PROBE_STORES)) probes.probe(other);
      if (ports.probe().performs(CoreProbe.Duty.COUNT_GENERATIONS)) store.rollbackCheck().announce(other);
      groups.connected(other);
      if (placement != null) placement.connected(other);
      if (leases != null) leases.client().connected();
      connectFeatures(other);
    }

    @Override
    public void disconnected(long other) {
      groups.disconnected(other);
      relays.disconnected(other);
    }
  }
}
