package io.vertikv.proof.sim.node;

import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.FoundedRegion;
import io.vertikv.proof.sim.ledger.Ledger;
import io.vertikv.proof.sim.ledger.NotifiedKeys;
import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.ledger.ServiceOrder;
import io.vertikv.proof.sim.ledger.TimestampLedger;
import io.vertikv.proof.sim.ledger.Votes;
import io.vertikv.proof.sim.mutation.MutatedReplica;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.resp.change.RedisChanges;
import io.vertikv.resp.evict.SizeLimit;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.health.DataRolledBack;
import io.vertikv.store.raftlog.LogPoisoned;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.txn.change.ChangeFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** All machines of a run, what lies between them, and what everybody has agreed on. The first peers are numbered by their stores. */
public final class SimCluster implements MutatedReplica.Finder {
  private static final long CLOCK_ORIGIN_MAX = 1L << 45;
  private static final int NOTICE_MILLIS_MAX = 5;
  private static final long HAND_OVER_SPREAD_NANOS = 5_000 * SimScheduler.MILLI;
  /** Those of the first region and its peers. */
  private static final long IDS_BEFORE = 100;
  /** More than placement gives out in a run. The simulator gives ids above it, and the regions of a sized run have those just below. */
  static final long IDS_OF_PLACEMENT = 1L << 40;

  /** By client that sends pipelines; the first one is that of all others. */
  private final int[] databases = new int[1 + FaultProfile.PIPELINE_CLIENTS];
  private final SimScheduler time;
  private final SimTrace trace;
  private final FaultProfile profile;
  private final Mutation mutation;
  private final SimNetwork network;
  private final SimOracle oracle;
  private final SimTikvPort tikv;
  private final TrueTime trueTime;
  private final TimestampLedger timestamps;
  private final Ledger ledger;
  private final Votes votes = new Votes();
  private final RetainedLogs retainedLogs = new RetainedLogs();
  private final NotifiedKeys toldKeys;
  private final SimTraces traces = new SimTraces();
  private final ServiceOrder serviceOrder;
  private final List<SimNode> nodes = new ArrayList<>();
  private final CheckScope scope;
  private final FaultPoints faultPoints;
  private final CostCounter costs = new CostCounter();
  private final Set<String> commands = new TreeSet<>();
  private final RandomGenerator notices;
  private final RandomGenerator loops;
  private final RandomGenerator searchRandom;
  private final SimPrograms programs;
  private final SimUsage usage = new SimUsage(this);
  private final Membership founders;
  private final SortedMap<Long, Long> homes = new TreeMap<>();
  private final SortedMap<Long, StoreAddress> addresses = new TreeMap<>();
  private final SimRandom random;
  /** Null: the nodes have only the commands that need no server. */
  private final SimFront.Shell.Factory shells;
  private long lastId;
  private SizeLimit sizeLimit = SizeLimit.NONE;
  /** Its store; 0: there is none. */
  private long gateway;
  private final Optional<PlacementRule> rule;
  private boolean calm;
  private boolean grown;
  private final Map<Long, Integer> quarantines = new HashMap<>();

  public SimCluster(SimRandom random, SimScheduler time, SimTrace trace, Mutation mutation, FaultProfile profile) {
    this(random, time, trace, mutation, profile, null);
  }

  public SimCluster(SimRandom random, SimScheduler time, SimTrace trace, Mutation mutation, FaultProfile profile,
      SimFront.Shell.Factory shells) {
    this.shells = shells;
    this.random = random;
    this.time = time;
    this.trace = trace;
    this.mutation = mutation;
    toldKeys = new NotifiedKeys(trace, profile.swarm());
    serviceOrder = new ServiceOrder(time);
    faultPoints = new FaultPoints(time);
    this.profile = profile;
    scope = profile.isSized() ? new TouchedScope(this) : new WholeScope(this);
    lastId = profile.placement().present() ? IDS_OF_PLACEMENT : IDS_BEFORE;
    timestamps = new TimestampLedger(trace);
    trueTime = new TrueTime(time, mutation.clockError(profile.clockError));
    network = new SimNetwork(time, random.of("network"), profile);
    tikv = new SimTikvPort(this, random.of("tikv port"));
    notices = random.of("notices");
    loops = random.of("loops");
    searchRandom = random.of("indexes");
    oracle = new SimOracle(time, random.of("oracle"), profile);
    SimLoop idle = new SimLoop(time, new SimClock(time, 1, 0), random.of("reference"), failure -> {});
    RandomGenerator clocks = random.of("clocks");
    for (long id = 1; id <= (has(SimFeature.GROWTH) ? 1 : profile.stores); id++) {
      if (id <= profile.founders()) homes.put(id, id);
      double rate = 1 + mutation.clockError(profile.clockError) * profile.drawClockError(id, clocks);
      add(newNode(new SimClock(time, rate, clocks.nextLong(CLOCK_ORIGIN_MAX))));
    }
    founders = Membership.of(PeerSet.of(homes.keySet().stream().mapToLong(Long::longValue).toArray()));
    List<FoundedRegion> regions = profile.size().map(RegionLayout::spread).orElseGet(this::firstRegion);
    if (profile.isSized()) RegionLayout.install(regions, this);
    ledger = new Ledger(
        new ReferenceStore(idle, oracle.seenFrom(idle), profile.region(), mutation.format(changeFormat(profile)),
            regions));
    programs = new SimPrograms(this, random.of("programs"));
    ledger.reference().checkCounters(profile.front() && !programs.present());
    rule = has(SimFeature.PLACEMENT_RULE)
        ? Optional.of(profile.placement().rule(random.of("rule"), profile.stores, profile.front()))
        : Optional.empty();
    network.greetWith(programs::greet);
    nodes.forEach(node -> node.start(this));
    if (has(SimFeature.GATEWAY)) programs.whenUpgraded(this::addGateway);
  }

  /** The region that the founders create themselves. */
  private List<FoundedRegion> firstRegion() {
    return List.of(new FoundedRegion(StoreGroups.FIRST_REGION, new RegionRecord(KeyRange.ALL, RegionEpoch.FIRST),
        List.copyOf(homes.values())));
  }

  private void addGateway() {
    if (calm) return;
    SimNode node = newNode(new SimClock(time, 1, random.of("gateway's clock").nextLong(CLOCK_ORIGIN_MAX)));
    gateway = node.id();
    add(node);
    trace.note(gateway, "is a gateway", 0, 0);
    restart(node);
  }

  /** An empty store joins. */
  public void addStore(RandomGenerator clocks) {
    add(newNode(new SimClock(time, 1, clocks.nextLong(CLOCK_ORIGIN_MAX))));
    restart(nodes.getLast());
  }

  public boolean isSingle() { return has(SimFeature.SINGLE_NODE) || (has(SimFeature.GROWTH) && !grown); }

  /** The single node's next start is that of a founder. */
  public void becomeCluster() {
    trace.note(1, "becomes a cluster", 0, 0);
    grown = true;
  }

  private SimNode newNode(SimClock clock) {
    long id = nodes.size() + 1;
    return new SimNode(id, time, clock, profile.hardware(), random.of("store " + id), random.of("front " + id));
  }

  private void add(SimNode node) {
    nodes.add(node);
    addresses.put(node.id(), new StoreAddress(node.name(), 1));
  }

  Map<Long, StoreAddress> addresses() { return addresses; }

  public SimScheduler time() { return time; }

  public TrueTime trueTime() { return trueTime; }

  /** {@code maxmemory}, as every node has it. */
  public SizeLimit sizeLimit() {
    return sizeLimit;
  }

  public void limitSize(SizeLimit limit) {
    sizeLimit = limit;
    for (SimNode node : nodes) if (node.up()) node.store().front().eviction().limit(_ -> mutation.limit(limit));
  }

  public SimTrace trace() { return trace; }

  public FaultProfile profile() { return profile; }

  public boolean has(SimFeature feature) { return profile.has(feature); }

  /** See {@link Swarm#acts}. */
  public void acts(SimFeature feature) {
    profile.swarm().acts(feature);
  }

  public Mutation mutation() { return mutation; }

  public SimNetwork network() { return network; }

  public SimTikvPort tikv() { return tikv; }

  /** Of the runs without a placement group. */
  public SimOracle oracle() {
    return oracle;
  }

  public TimestampLedger timestamps() { return timestamps; }

  public Ledger ledger() { return ledger; }

  /** False: the cluster may lose commits, so the {@link #ledger} stays empty. */
  public boolean keepsLedger() {
    return !profile.swarm().isCopySite();
  }

  /** While all nodes are down: they have lost data, and may repeat votes and timestamps. */
  public void forgetPromises() {
    votes.forget();
    timestamps.forget();
  }

  SimFront.Shell.Factory shells() { return shells; }

  /** The commands that have succeeded, by the statistics of the stores that have ended. */
  public Set<String> commands() {
    return commands;
  }

  /** Where no other store may have its replica, a quarantined voter leaves before its successor joins. */
  public int quarantines(long region) {
    return quarantines.getOrDefault(region, 0);
  }

  void quarantined(long region) { quarantines.merge(region, 1, Integer::sum); }

  /** For the workers and files of all nodes' indexes. */
  RandomGenerator searchRandom() { return searchRandom; }

  boolean isCalm() { return calm; }

  public FaultPoints faultPoints() { return faultPoints; }

  public RetainedLogs retainedLogs() { return retainedLogs; }

  public Votes votes() { return votes; }

  public NotifiedKeys toldKeys() { return toldKeys; }

  SimTraces traces() { return traces; }

  public ServiceOrder serviceOrder() { return serviceOrder; }

  public SimPrograms programs() { return programs; }

  public SimUsage usage() { return usage; }

  public List<SimNode> nodes() { return nodes; }

  public Membership founders() { return founders; }

  public SortedMap<Long, Long> homes() { return homes; }

  /** The number of loops for a store that starts; it may differ after each restart. */
  public int drawLoops() {
    return profile.drawLoops(loops);
  }

  /** Of a region or a peer; nobody gets it again. */
  public long nextId() {
    return ++lastId;
  }

  /** Takes note of who is there now. */
  public void look() {
    scope.look();
  }

  public CheckScope scope() { return scope; }

  public CostCounter costs() { return costs; }

  /** Of all stores that ran at the last {@link #look}. */
  public List<SimReplica> replicas() {
    return scope.all();
  }

  @Override
  public SimReplica replica(long store, long region) {
    SimStore there = store == 0 ? null : store(store);
    return there == null ? null : there.replicas().find(region);
  }

  /** The machine of a lost gateway returns as one. */
  public boolean isGateway(long store) {
    return gateway != 0 && (store == gateway || node(store).predecessor() == gateway);
  }

  /** What an operator sets once there are enough stores. */
  public Optional<PlacementRule> rule() {
    return rule;
  }

  public SimNode node(long id) { return nodes.get((int) id - 1); }

  /** Null: it does not run. */
  public SimStore store(long id) {
    return node(id).store();
  }

  public void crash(SimNode node, boolean power) {
    trace.note(node.id(), power ? "loses power" : "is killed", node.incarnation(), 0);
    if (power) acts(SimFeature.POWER_CUTS);
    node.store().replicas().all().forEach(replica -> replica.probes().crashes());
    node.crash(power);
    // The others' connections break; not all of them notice.
    for (SimNode other : nodes) {
      if (!other.up() || notices.nextInt(4) == 0 || !network.connected(node.id(), other.id())) continue;
      SimStore store = other.store();
      time.after(notices.nextLong(NOTICE_MILLIS_MAX * SimScheduler.MILLI), () -> store.disconnected(node.id()));
    }
  }

  public void restart(SimNode node) {
    trace.note(node.id(), "starts", node.incarnation() + 1, 0);
    node.start(this);
    if (node.up() && profile.front()) connect(node.store());
  }

  /** Both ends notice a new connection, upon which the features of the front end exchange their state. */
  private void connect(SimStore started) {
    for (SimNode other : nodes) {
      if (!other.up() || other.id() == started.id() || !started.reaches(other.id())) continue;
      other.store().connected(started.id());
      started.connected(other.id());
    }
  }

  /** A store stops by itself: as it should when its disk fails, and as it must not otherwise. */
  public void failed(SimNode node, Throwable failure) {
    if (failure instanceof DataRolledBack) {
      trace.note(node.id(), "refuses the older copy of its folder", 0, 0);
      node.refuseOlderCopy();
      crash(node, false);
      return;
    }
    boolean disk = failure instanceof LogPoisoned && failure.getCause() instanceof IOException;
    boolean stalled = node.ailments().hangs() && String.valueOf(failure.getMessage()).endsWith("(disk.stall-max)");
    if (stalled) trace.note(node.id(), "exits because its disk hangs", 0, 0);
    if (!disk && !stalled) {
      if (failure instanceof SimViolation violation) throw violation;
      throw new SimViolation("store " + node.id() + " stopped: " + failure, failure);
    }
    crash(node, true);
    if (calm) time.after(SimScheduler.MILLI, () -> restart(node));
  }

  /** Those that are not lost for good. */
  public List<SimNode> living() {
    return nodes.stream().filter(node -> !node.lost()).toList();
  }

  /** One of those that clients write in at present. */
  public int database(RandomGenerator random) {
    return has(SimFeature.PIPELINES) ? databases[random.nextInt(databases.length)] : 0;
  }

  /** @param client one that sends pipelines */
  public void writesIn(int client, int database) {
    databases[client] = database;
  }

  /** It is never seen again, unless somebody brings it back. */
  public void lose(SimNode node) {
    trace.note(node.id(), "is lost", node.incarnation(), 0);
    acts(SimFeature.LOST_STORE);
    if (node.up()) crash(node, true);
    node.lost(true);
  }

  /** The machine of a lost store starts with an empty disk: a new store under the old name, at the old address. */
  public void returnEmpty(SimNode wiped) {
    SimNode node = newNode(wiped.clock());
    node.succeed(wiped);
    add(node);
    trace.note(node.id(), "returns empty under the name of", wiped.id(), 0);
    restart(node);
  }

  /**
   * As on SIGTERM, except that nothing is flushed.
   *
   * @param handedOver runs just before the process ends; not if it dies earlier
   */
  public void stop(SimNode node, Runnable handedOver) {
    SimStore store = node.store();
    store.trace("is told to stop", 0, 0);
    Runnable end = () -> {
      if (node.store() != store) return;
      store.trace("has handed over its leaders", 0, 0);
      acts(SimFeature.GRACEFUL_STOPS);
      handedOver.run();
      crash(node, false);
      if (calm) restart(node);
    };
    store.loop().execute(() -> store.core().placement().handOverLeaders(HAND_OVER_SPREAD_NANOS,
        () -> store.core().awaitLastAnswers(RespConfig.defaults().drainMillis(), () -> time.after(0, end))));
  }

  /** A store that was lost, and was thought to be so for good, starts again; true: there is one. */
  public boolean bringBack() {
    if (living().size() == nodes.size() || !profile.placement().returnsIt()) return false;
    for (SimNode node : nodes) {
      if (!node.lost()) continue;
      node.lost(false);
      restart(node);
    }
    return true;
  }

  /** How all stand, as the last lines of the trace. */
  public void describe() {
    for (SimNode node : nodes) {
      String how = node.up() ? node.store().describe() : "is down";
      String unheard = nodes.stream().map(SimNode::id).filter(other -> !network.connected(other, node.id())).toList()
          .toString();
      trace.remark("store " + node.id() + " does not hear " + unheard + ", " + how);
    }
  }

  /** From here on everything works: whatever is down starts, and nothing is lost any more. */
  public void heal() {
    calm = true;
    profile.swarm().heal();
    trace.note(0, "all is well from here on", 0, 0);
    network.calm();
    oracle.calm();
    programs.finish();
    for (SimNode node : nodes) {
      node.diskSpeed(1_000);
      node.diskFull(false);
      node.device().full(false);
      node.repair();
      if (node.up()) node.store().pause(0);
      else if (!node.lost()) restart(node);
    }
  }

  /** With short records, so that many commits have several. */
  static ChangeFormat changeFormat(FaultProfile profile) {
    long stagedBytes = RedisChanges.Limits.of(profile.region()).staged();
    return RedisChanges.format(new RedisChanges.Limits(256, stagedBytes, profile.changeBytesMax()));
  }
}
