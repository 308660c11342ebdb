package io.vertikv.placement.host;

import io.vertikv.placement.TestLoop;
import io.vertikv.placement.TestTransport;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.CommandOutcome;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.Leadership;
import io.vertikv.placement.report.LoadBucket;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.topology.StoreState;
import io.vertikv.placement.tso.ScriptedGroup;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.Succession;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Stores in memory, each with all that placement has on a store, and one region; time passes by the second. */
final class HostedCluster {
  static final long REGION = 2;
  /** The first of {@link Node#lead}. */
  static final long SMALL = 100_000;
  private static final long GIB = 1L << 30;

  final ScriptedGroup group;
  final List<Node> nodes = new ArrayList<>();
  /** What the region's leader was told to do. */
  final List<Step> obeyed = new ArrayList<>();
  RegionPeers peers = RegionPeers.of(peer(1, PeerRole.VOTER), peer(2, PeerRole.VOTER), peer(3, PeerRole.VOTER));
  long leads = 1;
  /** Peers that their stores have put out of service. */
  final Set<Long> broken = new HashSet<>();
  /** The stores whose peers of the region lag. */
  final Set<Long> lagging = new HashSet<>();
  /** The stores with a voter of the placement group, and those among them whose voter lags. */
  final Set<Long> placing = new HashSet<>();
  final Set<Long> laggingInPlacement = new HashSet<>();
  private long term = 5;
  private final ArrayDeque<Runnable> wire = new ArrayDeque<>();

  HostedCluster(int stores) {
    group = new ScriptedGroup(stores);
    for (int i = 1; i <= stores; i++) nodes.add(new Node(i));
    group.serve(1);
  }

  static long peerOn(long region, long store) { return 2 * (store - 1) + region; }

  private static RegionPeer peer(long store, PeerRole role) {
    return new RegionPeer(peerOn(REGION, store), store, role);
  }

  void electAnother() {
    leads = leads % nodes.size() + 1;
    term++;
  }

  /** Starts the store's process again. */
  void start(int store, String name) {
    Node node = node(store);
    node.name = name;
    node.up = true;
    node.boot();
  }

  Node node(int store) { return nodes.get(store - 1); }

  void seconds(int count) {
    for (int i = 0; i < count; i++) {
      group.nowMillis += 1000;
      for (Node node : nodes) if (node.up) node.everySecond();
      for (Runnable next = wire.poll(); next != null; next = wire.poll()) next.run();
      group.settle();
      for (Runnable next = wire.poll(); next != null; next = wire.poll()) next.run();
    }
  }

  /** A new leader of the placement group. */
  void elect(int store) {
    ScriptedGroup.Store old = group.leader();
    group.nowMillis += ScriptedGroup.LEASE_MILLIS + 1;
    if (old != null) old.stepDown();
    group.serve(store);
  }

  void restartAll() {
    for (Node node : nodes) {
      node.replica.restart();
      node.boot();
    }
    group.nowMillis += ScriptedGroup.LEASE_MILLIS + 1;
  }

  PlacementQueries overview() { return node(placementLeader()).host.overview().orElseThrow(); }

  int placementLeader() {
    for (int i = 0; i < nodes.size(); i++) if (nodes.get(i).host.leads()) return i + 1;
    throw new AssertionError("nobody places");
  }

  /** So many are in the log of the placement group. */
  int entries() { return group.committed.size(); }

  /** Where the region's peers are. */
  List<Long> stores() {
    return peers.list().stream().map(RegionPeer::store).sorted().toList();
  }

  List<StoreState> states() { return overview().stores().stream().map(store -> store.state()).toList(); }

  CommandOutcome command(ClusterCommand command) {
    CommandOutcome[] said = {null};
    node(placementLeader()).host.propose(command, outcome -> said[0] = outcome);
    group.settle();
    return said[0];
  }

  /** Past the host's checks, as an older program would. */
  void switchOn(SchedulerName scheduler) {
    node(placementLeader()).replica.oracle.commands().propose(new ClusterCommand.SwitchScheduler(scheduler, true),
        _ -> {});
    group.settle();
  }

  private record SmallRegion(long id, FlowMeter flow) implements RegionReplica {
    private static final RegionEpoch EPOCH = new RegionEpoch(2, 1);

    @Override
    public RegionEpoch epoch() { return EPOCH; }

    @Override
    public Optional<RegionReport> report() {
      RegionPeers peers = RegionPeers.of(new RegionPeer(2 * id, 1, PeerRole.VOTER));
      Bytes start = Bytes.utf8(Long.toString(id));
      Bytes end = Bytes.utf8(Long.toString(id + 1));
      return Optional.of(new RegionReport(new RegionDescriptor(id, start, end, EPOCH, peers),
          new Leadership(2 * id, 1), new RegionSize(0, 0), RegionFlow.NONE, PeerHealth.GOOD));
    }

    @Override
    public String obey(Step step) { throw new AssertionError(step); }
  }

  final class Node implements RegionReplica, Transport, RegionReporter.Regions, PlacementVoters {
    final long store;
    final ScriptedGroup.Store replica;
    final TestLoop loop;
    StoreAddresses address;
    boolean up = true;
    String name = "";
    boolean gateway;
    ClusterVersion version = ClusterVersion.atFloor(new NodeVersion("", Feature.NEWEST));
    /** What a transaction of the front end reads. */
    long oldestRead;
    /** What the store was told to keep. */
    long kept = -1;
    PlacementHost host;
    PlacementClient client;
    StoreReporter reporter;
    private RegionReporter regionReporter;
    PlacementHandler handler;
    /** Through the region, while it leads. */
    long reads;
    private final FlowMeter flow;
    private final Map<Long, SmallRegion> small = new TreeMap<>();
    private long smallReads;
    long smallLooks;
    long regionsReported;
    /** While true, reports of regions arrive, but their answers do not. */
    boolean losesAnswers;
    /** While true, it refuses the requests of other stores, as a program does that cannot read them. */
    boolean refusesAll;

    Node(int store) {
      this.store = store;
      address = new StoreAddresses("host" + store + ":1", "", "");
      replica = group.store(store);
      loop = replica.loop;
      flow = new FlowMeter(new Load(() -> reads), 0);
      boot();
    }

    void boot() {
      host = new PlacementHost(loop, replica.oracle.commands(), this, version, RegionSlots.NONE, new Succession(0),
          new SplittableRandom(store));
      replica.oracle.watch(host);
      handler = new PlacementHandler(host, replica::leaderStore, orders -> regionReporter.obey(orders),
          (text, answer) -> answer.accept(text + " from store " + store), replica.oracle::confirm, this);
      client = new PlacementClient(loop, this,
          new PlacementClient.LeaderHints(store, replica::leaderStore, TestTransport.inTurn(1, 2, 3),
              new LeaderSighting()),
          handler);
      reporter = new StoreReporter(loop, client, new StoreReporter.Facts(
          new ClusterCommand.PutStore(store, address, StoreLabels.NONE, gateway), name, this::storeReport,
          () -> oldestRead, answer -> kept = answer.keepFrom()));
      regionReporter = new RegionReporter(loop, this, version, this::sendReports);
    }

    private void sendReports(PlacementRequest.OfRegions regions, Consumer<PlacementAnswer> done) {
      regionsReported += regions.reports().size();
      reporter.send(regions, answer -> done.accept(losesAnswers ? new PlacementAnswer.NotNow("lost") : answer));
    }

    @Override
    public boolean votes(long other) { return placing.contains(other); }

    @Override
    public boolean follows(long other) { return !laggingInPlacement.contains(other); }

    @Override
    public List<Long> ids() { return Stream.concat(Stream.of(REGION), small.keySet().stream()).toList(); }

    @Override
    public RegionReplica find(long id) {
      if (id == REGION) return this;
      smallLooks++;
      return small.get(id);
    }

    /** This store leads so many regions more, side by side, which do nothing. */
    void lead(int regions) {
      for (long id = SMALL; id < SMALL + regions; id++) {
        Load load = new Load(() -> smallReads);
        small.put(id, new SmallRegion(id, new FlowMeter(load, 0)));
        regionReporter.changed(id);
      }
    }

    /** Each of the small regions is read so often. */
    void readSmall(int times) {
      smallReads += times;
      small.keySet().forEach(regionReporter::changed);
    }

    /** A small region loses its majority, and so has no leader. */
    void resign(long id) {
      small.remove(id);
      regionReporter.changed(id);
    }

    private StoreReport storeReport() {
      int regions = peers.onStore(store) == null ? 0 : 1;
      return new StoreReport(store, new StoreReport.Disk(100 * GIB, GIB, 99 * GIB), regions,
          small.size() + (leads == store ? 1 : 0), StoreReport.Condition.GOOD);
    }

    private void everySecond() {
      loop.pass(1000);
      host.everySecond(orders -> client.order(orders, 1000));
      reporter.everySecond();
      regionReporter.changed(REGION);
      regionReporter.everySecond(reporter.heardByTerm());
    }

    @Override
    public long id() { return REGION; }

    @Override
    public RegionEpoch epoch() { return RegionEpoch.FIRST; }

    @Override
    public Optional<RegionReport> report() {
      if (leads != store) return Optional.empty();
      return Optional.of(new RegionReport(
          new RegionDescriptor(REGION, Bytes.EMPTY, Bytes.EMPTY, RegionEpoch.FIRST, peers),
          new Leadership(peerOn(REGION, store), term), new RegionSize(100 << 20, 1000), RegionFlow.NONE, health()));
    }

    private PeerHealth health() {
      return new PeerHealth(peers.list().stream().map(RegionPeer::id).filter(broken::contains).toList(),
          peers.list().stream().filter(peer -> lagging.contains(peer.store())).map(RegionPeer::id).toList());
    }

    @Override
    public FlowMeter flow() { return flow; }

    private record Load(LongSupplier readCount) implements RegionLoad {
      @Override
      public long reads() { return readCount.getAsLong(); }

      @Override
      public long writes() { return 0; }

      @Override
      public long writtenBytes() { return 0; }

      @Override
      public long busyMillis() { return 0; }

      @Override
      public List<LoadBucket> takeBuckets() { return List.of(new LoadBucket(Bytes.utf8("m"), 7)); }
    }

    @Override
    public String obey(Step step) {
      if (leads != store) return "refused";
      obeyed.add(step);
      switch (step) {
        case Step.ChangePeers change -> {
          boolean repeated = change instanceof Step.AddLearner add && peers.positionOf(add.peer()) >= 0;
          if (!repeated) peers = change.after(peers).afterJoint();
        }
        case Step.TransferLeader transfer -> {
          long successor = peers.at(peers.positionOf(transfer.peer())).store();
          if (lagging.contains(successor)) return "not now";
          leads = successor;
          term++;
        }
        case Step.Split _, Step.MergeInto _, Step.AcceptMerge _ -> throw new AssertionError(step);
      }
      return "done";
    }

    @Override
    public void send(long to, GroupMessage message) { throw new AssertionError("nobody sends messages here"); }

    @Override
    public void request(long to, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      wire.add(() -> {
        Node there = node((int) to);
        if (there.refusesAll) reply.answered(PlacementWire.encode(new PlacementAnswer.Refused("unreadable")));
        else if (there.up && up) there.handler.asked(store, payload, answer -> wire.add(() -> reply.answered(answer)));
        else reply.failed(RequestFailure.NOT_SENT);
      });
    }

    @Override
    public void flush() {}
  }
}
