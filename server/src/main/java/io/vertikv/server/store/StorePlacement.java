package io.vertikv.server.store;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.host.FlowMeter;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementHandler;
import io.vertikv.placement.host.PlacementHost;
import io.vertikv.placement.host.PlacementRepair;
import io.vertikv.placement.host.RaftRegion;
import io.vertikv.placement.host.StoreReporter;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.version.ClusterUpgrade;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.resp.type.RedisUnits;
import io.vertikv.server.admin.PlacementAdmin;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.config.ListenConfig;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.node.Ports;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Placement on this store, on the loop of the groups: the driver where its group is led, and what the store tells it of
 * the regions that it holds.
 */
final class StorePlacement {
  private static final long ORDER_MILLIS = 3_000;

  private record Replica(RegionHost.Hosted hosted, RaftRegion region) {}

  private final StoreDisk disk;
  private final StoreMembership member;
  private final StoreGroups groups;
  private final Loop loop;
  private final PlacementHost host;
  private final PlacementClient client;
  private final StoreReporter reporter;
  private final PlacementRepair repair;
  private final ClusterUpgrade upgrade;
  private final RegionSizes sizes;
  private final SplitRunner cuts;
  /** By id, of the replicas that are here now. */
  private final Map<Long, Replica> regions = new HashMap<>();
  /** To be looked at next: what has changed, and whose turn it is. */
  private final Set<RegionHost.Hosted> due = new LinkedHashSet<>();
  private int held;
  private int led;

  /**
   * On its way before the groups start.
   *
   * @param versions what other stores have said of their programs
   */
  StorePlacement(StoreGroups.Environment environment, NodeConfig config, StoreGroups groups, ReadTimestamps reads,
      LongFunction<Optional<NodeVersion>> versions) {
    this.disk = environment.disk();
    this.member = environment.member();
    this.groups = groups;
    this.loop = environment.loop();
    Transport transport = environment.transport();
    host = new PlacementHost(loop, groups.oracle().commands(), environment.random());
    groups.oracle().watch(host);
    StoreVersion version = new StoreVersion(environment.version(), disk.folderFormat(), disk.versions(), disk.workers(),
        loop,
        transport);
    groups.dispatcher().place(RequestKind.CLUSTER_VERSION, version);
    upgrade = new ClusterUpgrade(loop, transport, groups.oracle().commands(), version,
        new ClusterUpgrade.Members(member.store(), versions, this::placing));
    PlacementHandler handler = new PlacementHandler(host, groups.oracle()::leaderStore,
        orders -> reporter().obey(orders),
        new PlacementAdmin(host, member.store(), upgrade,
            new HistoryRetention(config.cleaning(), groups.host().safePoint()),
            loop::wallMillis),
        transport);
    groups.dispatcher().place(RequestKind.PLACEMENT, handler);
    client = new PlacementClient(loop, transport,
        new PlacementClient.LeaderHints(member.store(), groups.oracle()::leaderStore,
            member.others()),
        handler);
    repair = new PlacementRepair(groups.placementGroup(),
        store -> StoreGroups.peerOn(StoreGroups.PLACEMENT_GROUP, store));
    sizes = new RegionSizes(loop, disk.workers(), disk::sizes);
    cuts = new SplitRunner(loop, disk.workers(), disk.engine(), RedisUnits.INSTANCE);
    reporter = new StoreReporter(loop, client, new StoreReporter.Facts(
        new ClusterCommand.PutStore(member.store(), addresses(config), config.store().storeLabels()), this::report,
        () -> regions(groups.host().all()), this::due, new History(reads)));
  }

  /** Nothing goes before placement has said for the first time who wants what. */
  private final class History implements StoreReporter.History {
    private final ReadTimestamps reads;

    History(ReadTimestamps reads) {
      this.reads = reads;
      keepFrom(0);
    }

    @Override
    public long oldestRead() { return reads.oldest(loop.wallMillis()); }

    @Override
    public void keepFrom(long ts) { groups.host().safePoint().keepFrom(ts); }
  }

  private Collection<Long> placing() {
    RaftGroup group = groups.placementGroup();
    return group.addresses().stores(group.membership());
  }

  private StoreReporter reporter() { return reporter; }

  private List<RaftRegion> regions(Collection<RegionHost.Hosted> some) {
    List<RaftRegion> found = new ArrayList<>();
    for (RegionHost.Hosted hosted : some) {
      if (hosted.group().isRetired()) continue;
      Replica known = regions.get(hosted.id());
      if (known == null || known.hosted != hosted) regions.put(hosted.id(), new Replica(hosted, region(hosted)));
      found.add(regions.get(hosted.id()).region);
    }
    return found;
  }

  private List<RaftRegion> due() {
    List<RaftRegion> found = regions(due);
    due.clear();
    return found;
  }

  private RaftRegion region(RegionHost.Hosted hosted) {
    return new RaftRegion(hosted::region, hosted.group(), groups.members(hosted), hosted.executor()::transferLeader,
        () -> sizes.of(hosted.id()),
        new FlowMeter(new HostedLoad(hosted, RedisUnits.INSTANCE), TimeUnit.NANOSECONDS.toMillis(loop.nanoTime())),
        cuts.of(hosted));
  }

  /** A port that is any free one is not told. */
  private StoreAddresses addresses(NodeConfig config) {
    ListenConfig listen = config.listen();
    StoreAddress own = member.addresses().get().get(member.store());
    String host = own == null ? listen.bind() : own.host();
    String store = own == null ? Ports.reachable(host, listen.nodePort()) : own.toString();
    return new StoreAddresses(store, at(host, listen.adminPort()), listen.port() == 0 ? "" : clients(config, host));
  }

  private static String clients(NodeConfig config, String host) {
    ClientAddress clients = ClientAddress.of(config, host, config.listen().port());
    return at(clients.host(), clients.port() == 0 ? clients.tlsPort() : clients.port());
  }

  private static String at(String host, int port) { return port == 0 ? "" : new StoreAddress(host, port).toString(); }

  private StoreReport report() {
    return new StoreReport(member.store(), disk.space(), held, led,
        new StoreReport.Condition(disk.slowScore(), groups.snapshots().underWay()));
  }

  PlacementClient client() { return client; }

  /** On the loop: these are not as placement was told. */
  void changed(Collection<RegionHost.Hosted> some) {
    due.addAll(some);
  }

  /** @param some regions whose turn it is, whether they have changed or not */
  void everySecond(Collection<RegionHost.Hosted> some) {
    if (!due.isEmpty()) count();
    due.addAll(some);
    host.everySecond(orders -> client.order(orders, ORDER_MILLIS));
    host.overview().ifPresent(repair::everySecond);
    upgrade();
    reporter.everySecond();
  }

  /** The next step towards the newest cluster version, where placement is led. */
  void upgrade() {
    host.overview().ifPresent(overview -> upgrade.everySecond(overview.record()));
  }

  /** Once a second, or more seldom where there are thousands of regions. */
  void lookAtAll() {
    count();
    sizes.look(groups.host().all());
    regions.keySet().removeIf(id -> groups.host().region(id) == null);
  }

  private void count() {
    held = 0;
    led = 0;
    for (RegionHost.Hosted each : groups.host().all()) {
      if (each.group().membership().contains(each.group().peer())) held++;
      if (each.group().leads()) led++;
    }
  }
}
