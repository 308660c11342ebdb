package io.vertikv.server.core;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.host.HandOverPace;
import io.vertikv.placement.host.LeaderHandOver;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementHandler;
import io.vertikv.placement.host.PlacementHost;
import io.vertikv.placement.host.PlacementLeadership;
import io.vertikv.placement.host.PlacementRepair;
import io.vertikv.placement.host.RegionReporter;
import io.vertikv.placement.host.StoreReporter;
import io.vertikv.placement.host.StoreStanding;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.version.ClusterUpgrade;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.placement.version.VersionBound;
import io.vertikv.redis.type.SlotSpan;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.Succession;
import io.vertikv.store.health.PeerProbes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Placement on this store: the scheduler, while the placement group is led here, and the store's heartbeats. Used only on the home loop;
 * each loop reports its own regions ({@link LoopReports}).
 */
public final class StorePlacement {
  private static final long ORDER_MILLIS = 3_000;
  private static final long HAND_OVER_STEP_MILLIS = 10;
  /** From the time at which a region of a stopping store is due. It leaves a second of a {@link LeaderHandOver}'s first attempt for the transfer. */
  private static final long PRELOAD_NANOS_MAX = 1_500_000_000L;

  private final NodePorts ports;
  private final RegionHost regionHost;
  private final PlacementPeer peer;
  private final StoreHealth health;
  private final Succession succession;
  private final UsageMeter meter;
  private final Supplier<StoreUsage> usage;
  private final Loop loop;
  private final PlacementHost host;
  private final PlacementHandler handler;
  private final PlacementClient client;
  private final StoreReporter reporter;
  private final PlacementRepair repair;
  private final PlacementLeadership leadership;
  private final StoreVersion version;
  private final VersionBound versionBound;
  private final ClusterUpgrade upgrade;
  private final RegionLoops loops;
  /** By loop. */
  private final List<LoopReports> reports = new ArrayList<>();
  /** Stores in the order of their last connection with this store. A store that has just restarted is the last. */
  private final SequencedSet<Long> seniority = new LinkedHashSet<>();
  private PlacementHandler.Questions questions;
  private volatile boolean stopped;

  /** Before the groups start. Blocks. */
  StorePlacement(SharedStore store, RegionLoops loops, PlacementPeer peer, ReadTimestamps reads, StoreHealth health,
      PeerProbes probes, LongPredicate progresses, LongPredicate isReadyToLead) {
    this.peer = peer;
    this.health = health;
    ports = store.ports();
    regionHost = store.host();
    succession = store.succession();
    meter = store.usage();
    usage = ports.probe().reportedUsage(meter::usage);
    this.loops = loops;
    loop = ports.links().background(loops.home().loop());
    StoreStorage storage = ports.storage();
    Transport transport = ports.links().transport(loop);
    PlacementGroup oracle = peer.oracle();
    repair = new PlacementRepair(peer.group(), store.groups()::placementPeerOn);
    leadership = new PlacementLeadership(ports.store(), peer.group(), probes, store.conditions());
    host = new PlacementHost(loop, oracle.commands(), repair, ports.version(),
        region -> SlotSpan.of(region.range()).mainSlot().orElse(RegionSlots.NO_SLOT), succession,
        ports.secureRandom().get());
    oracle.watch(host);
    version = new StoreVersion(ports.version(), storage.folderFormat(), storage.versions(),
        storage.workers(), loop, transport);
    version.answerAsLeaderFrom(() -> host.overview().map(PlacementQueries::record));
    store.handle(RequestKind.CLUSTER_VERSION, version);
    versionBound = new VersionBound(ports.store(), version);
    upgrade = new ClusterUpgrade(loop, transport, oracle.commands(), version,
        new ClusterUpgrade.Members(ports.store(), ports.links()::versionOf, this::placing));
    handler = new PlacementHandler(host, oracle::leaderStore, this::obey,
        (text, answer) -> questions.asked(text, answer), oracle::confirm, transport);
    store.handle(RequestKind.PLACEMENT, handler);
    client = new PlacementClient(loop, transport,
        new PlacementClient.LeaderHints(ports.store(), oracle::leaderStore, ports.member().others(), peer.sighting()),
        handler);

    boolean holds = ports.probe().performs(CoreProbe.Duty.HOLD_HISTORY);
    LongConsumer keepFrom = holds ? ts -> regionHost.holds().put(HistoryHold.ofPlacement(ts)) : _ -> {};
    // All history is held until placement's first answer.
    keepFrom.accept(0);
    reporter = new StoreReporter(loop, client,
        new StoreReporter.Facts(ports.config().registration(), ports.config().name(), this::report,
            () -> holds ? reads.oldest(loop.wallMillis()) : 0, answer -> {
              keepFrom.accept(answer.keepFrom());
              succession.heard(answer.plan());
            }));
    AtomicBoolean searching = new AtomicBoolean();
    for (StoreLoop each : loops.all())
      reports.add(new LoopReports(ports, each, peer, progresses, isReadyToLead, sender(each.loop()), searching));
  }

  private RegionReporter.Sender sender(Loop from) {
    return (regions, done) -> loop
        .execute(() -> reporter.send(regions, answer -> from.execute(() -> done.accept(answer))));
  }

  private void obey(List<Order> orders) {
    orders.stream().collect(Collectors.groupingBy(order -> loops.loopOfGroup(order.region()), TreeMap::new,
        Collectors.toList()))
        .forEach((index, its) -> loops.all().get(index).loop().execute(() -> reports.get(index).obey(its)));
  }

  /** Any thread. */
  LoopReports of(StoreLoop regions) { return reports.get(regions.index()); }

  /** Sets the handler of operators' questions. Must be called before the start. */
  public void answerWith(PlacementHandler.Questions handler) {
    questions = handler;
  }

  /** Before the start. */
  void keepLeasesWith(PlacementHandler.LeaseCommands keeper) { handler.keepLeasesWith(keeper); }

  /** See {@link VersionBound#admits}. Any thread. */
  boolean admits(NodeVersion program) {
    return versionBound.admits(program);
  }

  /** See {@link StoreVersion#isReadyFor}. Any thread. */
  boolean isReadyFor(Feature feature) {
    return version.isReadyFor(feature);
  }

  private Collection<Long> placing() {
    RaftGroup group = peer.group();
    return group.addresses().stores(group.membership());
  }

  private StoreReport report() {
    LoopReports.Counts sum = reports.stream().map(LoopReports::counts).reduce(LoopReports.Counts::plus).orElseThrow();
    return new StoreReport(ports.store(), ports.storage().space(), sum.held(), sum.led(),
        new StoreReport.Condition(health.slowScore(), sum.snapshots(), reports.size(),
            ports.version().supports(Feature.GATHERED_LEADERS) ? usage.get() : StoreUsage.NONE));
  }

  public PlacementClient client() { return client; }

  /** Sends new orders without waiting for the next second. */
  public void sendOrders() {
    client.order(host.dueOrders(), ORDER_MILLIS);
  }

  public PlacementHost host() { return host; }

  public ClusterUpgrade clusterUpgrade() { return upgrade; }

  /** Any thread. */
  public StoreStanding standing() { return reporter.standing(); }

  /**
   * Before a stop: hands over the regions that are led here, and then the placement group, which would otherwise follow a region back.
   * Groups that this store comes to lead later are handed over too, until it has stopped.
   *
   * @param spreadNanos the busy regions begin one after the other, within this time
   * @param done runs once, when no group is left that another store could take
   */
  public void handOverLeaders(long spreadNanos, Runnable done) {
    reporter.stopping();
    Loop home = loops.home().loop();
    AtomicInteger busyLoops = new AtomicInteger(loops.all().size());
    AtomicLong claimedNanos = new AtomicLong();
    List<Long> stores = List.copyOf(seniority);
    Runnable placementGroup = () -> handOver(home, peer::led, stores, new HandOverPace(home.nanoTime()), done);
    loops.onEach(each -> {
      List<Long> busy = each.regions().stream().filter(region -> region.executor().dependsOnCache())
          .map(RegionHost.Hosted::id).toList();
      HandOverPace pace = new HandOverPace(each.loop().nanoTime(), spreadNanos, busy, loops.all().size(), claimedNanos);
      handOver(each.loop(), () -> each.ledWithPreload(region -> pace.dueNanos(region) + PRELOAD_NANOS_MAX), stores,
          pace, () -> {
            if (busyLoops.decrementAndGet() == 0) home.execute(placementGroup);
          });
    });
  }

  private void handOver(Loop at, Supplier<List<LeaderHandOver.Led>> led, List<Long> stores, HandOverPace pace,
      Runnable done) {
    LeaderHandOver handOver = new LeaderHandOver(store -> ports.links().reaches(at, store), stores, succession::heir,
        pace);
    advance(at, () -> handOver.advance(led.get(), at.nanoTime()), done);
  }

  private void advance(Loop at, BooleanSupplier step, Runnable done) {
    if (stopped) return;
    boolean busy = step.getAsBoolean();
    at.schedule(HAND_OVER_STEP_MILLIS, () -> advance(at, step, busy ? done : () -> {}));
    if (!busy) done.run();
  }

  void stop() { stopped = true; }

  /** There is a new connection with the store. */
  void connected(long store) {
    seniority.addLast(store);
    version.connected(store);
  }

  /** Returns {@link StoreReporter#heardByTerm}. */
  long everySecond() {
    meter.everySecond(loops.busyShares(), regionHost.cache(loops.home().loop()).readings());
    if (host.leads()) host.distant(leadership.distantStores());
    schedule();
    host.overview().ifPresent(repair::everySecond);
    if (ports.version().supports(Feature.KEYS_IN_FIRST_REGION)) host.overview().ifPresent(this::mergeEmptyFirstRegion);
    if (ports.probe().performs(CoreProbe.Duty.MOVE_PLACEMENT_LEADER))
      leadership.choose(host.overview(), peer.firstRegionLeader());
    leadership.measureDistance(client.presumedLeader());
    upgrade();
    versionBound.everySecond(reporter.isMember(), client.presumedLeader());
    reporter.everySecond();
    return reporter.heardByTerm();
  }

  /**
   * An earlier release may have left the first region without a place for keys. Commands without keys run there, and it misses all changes
   * of the shared settings. The scheduler would never merge it with a hot or pinned neighbour. A refused merge is asked for again.
   */
  private void mergeEmptyFirstRegion(PlacementQueries overview) {
    RegionEntry first = overview.regionAt(Bytes.EMPTY).orElse(null);
    if (first == null || ports.config().units().mayBeginRegion(first.region().end().array())) return;
    overview.regionAt(first.region().end()).filter(next -> overview.mergeObjection(first, next).isEmpty())
        .ifPresent(next -> host.submit(first.id(), new OperatorGoal.MergeInto(next.id()), "it has no place for a key"));
  }

  /** One step of {@link FirstReports}. Returns whether this store, or the new cluster whose placement it leads, is still not ready. */
  boolean reportEarly() {
    if (stopped) return false;
    Optional<ClusterState> record = host.overview().map(PlacementQueries::record);
    boolean founding = record.filter(this::awaitsFounders).isPresent();
    // The search for an unknown leader may ask every store, so it keeps its pace.
    if (client.presumedLeader() != 0) {
      // The schedulers would take a founder that has not registered for lost.
      if (founding && record.orElseThrow().stores().keySet().containsAll(placing())) schedule();
      reporter.everySecond();
      long term = reporter.heardByTerm();
      loops.onEach(each -> of(each).report(term));
    }
    return founding || standing() instanceof StoreStanding.Waiting;
  }

  /** Whether a member of the placement group has not registered yet, or is still preparing. */
  private boolean awaitsFounders(ClusterState record) {
    return placing().stream().map(id -> record.stores().get(id))
        .anyMatch(store -> store == null || store.life() == StoreLife.PREPARING);
  }

  private void schedule() { host.everySecond(orders -> client.order(orders, ORDER_MILLIS)); }

  /** The next step towards the newest cluster version, where placement is led. */
  void upgrade() {
    if (!ports.probe().performs(CoreProbe.Duty.UPGRADE)) return;
    host.overview().ifPresent(overview -> upgrade.everySecond(overview.record()));
  }
}
