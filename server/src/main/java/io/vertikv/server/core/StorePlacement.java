package io.vertikv.server.core;

import io.vertikv.placement.host.FlowMeter;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementHandler;
import io.vertikv.placement.host.PlacementHost;
import io.vertikv.placement.host.PlacementRepair;
import io.vertikv.placement.host.RaftRegion;
import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.host.StoreReporter;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.version.ClusterUpgrade;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Placement on this store, on the loop of the groups: the driver where its group is led, and what the store tells it of
 * the regions that it holds.
 */
public final class StorePlacement {
  private static final long ORDER_MILLIS = 3_000;

  private record Replica(RegionHost.Hosted hosted, RegionReplica region) {}

  private final NodePorts ports;
  private final RegionHost regionHost;
  private final PlacementPeer peer;
  private final SnapshotTransfer snapshots;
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
  private PlacementHandler.Questions questions;
  private int held;
  private int led;

  /** Before the groups start. Blocks. */
  StorePlacement(SharedStore store, StoreLoop home, PlacementPeer peer, ReadTimestamps reads) {
    this.peer = peer;
    ports = store.ports();
    regionHost = store.host();
    snapshots = home.snapshots();
    loop = ports.links().background();
    StoreStorage storage = ports.storage();
    Transport transport = ports.links().transport(loop);
    PlacementGroup oracle = peer.oracle();
    host = new PlacementHost(loop, oracle.commands(), ports.secureRandom().get());
    oracle.watch(host);
    StoreVersion version = new StoreVersion(ports.version(), storage.folderFormat(), storage.versions(),
        storage.workers(), loop, transport);
    store.handle(RequestKind.CLUSTER_VERSION, version);
    upgrade = new ClusterUpgrade(loop, transport, oracle.commands(), version,
        new ClusterUpgrade.Members(ports.store(), ports.links()::versionOf, this::placing));
    PlacementHandler handler = new PlacementHandler(host, oracle::leaderStore, orders -> reporter().obey(orders),
        (text, answer) -> questions.asked(text, answer), transport);
    store.handle(RequestKind.PLACEMENT, handler);
    client = new PlacementClient(loop, transport,
        new PlacementClient.LeaderHints(ports.store(), oracle::leaderStore, ports.member().others()), handler);
    repair = new PlacementRepair(peer.group(), store.groups()::placementPeerOn);
    sizes = new RegionSizes(loop, storage.workers(), storage::sizes);
    cuts = new SplitRunner(loop, storage.workers(), storage.engine(), ports.config().units());
    StoreReporter.History history = ports.probe().performs(CoreProbe.Duty.HOLD_HISTORY)
        ? new History(reads)
        : StoreReporter.History.UNREAD;
    reporter = new StoreReporter(loop, client, new StoreReporter.Facts(ports.config().registration(), this::report,
        () -> regions(regionHost.all()), this::due, history));
  }

  /** Sets the handler of operators' questions. Must be called before the start. */
  public void answerWith(PlacementHandler.Questions handler) {
    questions = handler;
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
    public void keepFrom(long ts) { regionHost.safePoint().keepFrom(ts); }
  }

  private Collection<Long> placing() {
    RaftGroup group = peer.group();
    return group.addresses().stores(group.membership());
  }

  private StoreReporter reporter() { return reporter; }

  private List<RegionReplica> regions(Collection<RegionHost.Hosted> some) {
    List<RegionReplica> found = new ArrayList<>();
    for (RegionHost.Hosted hosted : some) {
      if (hosted.group().isRetired()) continue;
      Replica known = regions.get(hosted.id());
      if (known == null || known.hosted != hosted) regions.put(hosted.id(), new Replica(hosted, region(hosted)));
      found.add(regions.get(hosted.id()).region);
    }
    return found;
  }

  private List<RegionReplica> due() {
    List<RegionReplica> found = regions(due);
    due.clear();
    return found;
  }

  private RegionReplica region(RegionHost.Hosted hosted) {
    FlowMeter flow = new FlowMeter(new HostedLoad(hosted, ports.config().units()),
        TimeUnit.NANOSECONDS.toMillis(loop.nanoTime()));
    return ports.probe().placedRegion(new RaftRegion(hosted::region, hosted.group(), peer.membersOf(hosted),
        hosted.executor()::transferLeader, () -> sizes.of(hosted.id()), flow, cuts.of(hosted)));
  }

  private StoreReport report() {
    return new StoreReport(ports.store(), ports.storage().space(), held, led,
        new StoreReport.Condition(ports.storage().slowScore(), snapshots.underWay()));
  }

  public PlacementClient client() { return client; }

  public PlacementHost host() { return host; }

  public ClusterUpgrade clusterUpgrade() { return upgrade; }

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
    if (!ports.probe().performs(CoreProbe.Duty.UPGRADE)) return;
    host.overview().ifPresent(overview -> upgrade.everySecond(overview.record()));
  }

  /** Once a second, or more seldom where there are thousands of regions. */
  void lookAtAll() {
    count();
    sizes.look(regionHost.all());
    regions.keySet().removeIf(id -> regionHost.region(id) == null);
  }

  private void count() {
    held = 0;
    led = 0;
    for (RegionHost.Hosted each : regionHost.all()) {
      if (each.group().membership().contains(each.group().peer())) held++;
      if (each.group().leads()) led++;
    }
  }
}
