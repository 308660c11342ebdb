package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.host.FlowMeter;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementHandler;
import io.vertikv.placement.host.PlacementHost;
import io.vertikv.placement.host.PlacementRepair;
import io.vertikv.placement.host.RaftRegion;
import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.host.StoreReporter;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.version.ClusterUpgrade;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.proof.sim.SimCluster;
import io.vertikv.proof.sim.SimScheduler;
import io.vertikv.proof.sim.workload.WorkUnits;
import io.vertikv.resp.type.RedisUnits;
import io.vertikv.server.store.HostedLoad;
import io.vertikv.server.store.RegionSizes;
import io.vertikv.server.store.SplitRunner;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.GroupMembers;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Placement on one incarnation of a store, put together as {@code StorePlacement} does it: the driver where its group is led, and
 * what the store tells it of its regions. All of it goes by a faster clock ({@link PlacementLoop}).
 */
public final class SimPlacement {
  private static final long ORDER_MILLIS = 3_000;
  private static final int REGIONS_DESCRIBED = 50;
  private static final StoreReport.Disk DISK = new StoreReport.Disk(1L << 40, 1L << 30, 1L << 39);

  private final SimStore store;
  private final SimCluster cluster;
  private final PlacementLoop pace;
  private final PlacementHost host;
  private final PlacementClient client;
  private final StoreReporter reporter;
  private final PlacementRepair repair;
  /** Null: the cluster is not being upgraded in this run, or not here. */
  private final ClusterUpgrade upgrade;
  private final RegionSizes sizes;
  private final SplitRunner cuts;
  private final KeyUnits units;
  private final Map<RegionHost.Hosted, RegionReplica> regions = new IdentityHashMap<>();

  SimPlacement(SimReplicas.Ground environment, SimPlacementGroup hosted) {
    PlacementGroup oracle = hosted.oracle();
    repair = new PlacementRepair(hosted.group(), home -> home);
    store = environment.store();
    cluster = environment.cluster();
    pace = new PlacementLoop(store.loop());
    units = cluster.profile().front() ? RedisUnits.INSTANCE : new WorkUnits();
    Transport transport = pace.over(store.transport());
    host = new PlacementHost(pace, oracle.commands(), environment.random());
    oracle.watch(host);
    upgrade = cluster.programs().present() ? upgrade(environment, hosted, transport) : null;
    PlacementHandler handler = new PlacementHandler(host, oracle::leaderStore, orders -> reporter().obey(orders),
        (text, answer) -> answer.accept(text), transport);
    environment.dispatcher().place(RequestKind.PLACEMENT, handler);
    client = new PlacementClient(pace, transport,
        new PlacementClient.LeaderHints(store.id(), oracle::leaderStore, cluster.othersThan(store.id())), handler);
    sizes = new RegionSizes(pace, store.workers(), this::weigh);
    cuts = new SplitRunner(pace, store.workers(), store.held(), units);
    reporter = new StoreReporter(pace, client, new StoreReporter.Facts(
        new ClusterCommand.PutStore(store.id(), new StoreAddresses("store-" + store.id(), "", ""),
            cluster.profile().placement().labels(store.id())),
        this::report, this::regions, StoreReporter.History.UNREAD));
  }

  /** Null: an earlier program runs here, which knows nothing of it. */
  private ClusterUpgrade upgrade(SimReplicas.Ground environment, SimPlacementGroup hosted, Transport transport) {
    SimPrograms programs = cluster.programs();
    long id = store.id();
    if (programs.earlier(id)) {
      environment.dispatcher().place(RequestKind.CLUSTER_VERSION, SimPrograms.strange(id));
      return null;
    }
    StoreVersion version = new StoreVersion(programs.version(id), programs.format(id), programs.disk(id),
        store.workers(), pace, transport);
    environment.dispatcher().place(RequestKind.CLUSTER_VERSION, version);
    RaftGroup group = hosted.group();
    return new ClusterUpgrade(pace, transport, hosted.oracle().commands(), version, new ClusterUpgrade.Members(id,
        programs::told, () -> group.addresses().stores(group.membership())));
  }

  private StoreReporter reporter() { return reporter; }

  private StoreReport report() {
    int held = 0;
    int led = 0;
    for (SimReplica each : store.replicas().all()) {
      if (each.group().membership().contains(each.group().peer())) held++;
      if (each.group().leads()) led++;
    }
    return new StoreReport(store.id(), DISK, held, led, StoreReport.Condition.GOOD);
  }

  private List<RegionReplica> regions() {
    List<RegionReplica> all = new ArrayList<>();
    for (RegionHost.Hosted hosted : hosted())
      all.add(regions.computeIfAbsent(hosted, absent -> cluster.mutation().region(region(hosted))));
    return all;
  }

  private List<RegionHost.Hosted> hosted() {
    return store.replicas().all().stream().map(SimReplica::hosted).filter(each -> !each.group().isRetired()).toList();
  }

  private RegionReplica region(RegionHost.Hosted hosted) {
    return new Obedient(store, new RaftRegion(hosted::region, hosted.group(),
        new GroupMembers(hosted.group(), to -> cluster.nextId(), hosted.executor()::transferLeader),
        hosted.executor()::transferLeader, () -> sizes.of(hosted.id()),
        new FlowMeter(new HostedLoad(hosted, units), pace.nanoTime() / SimScheduler.MILLI),
        cuts.of(hosted)));
  }

  /** Notes what placement wants done, and whether it is. */
  private record Obedient(SimStore store, RegionReplica region) implements RegionReplica {
    @Override
    public long id() { return region.id(); }

    @Override
    public RegionEpoch epoch() { return region.epoch(); }

    @Override
    public Optional<RegionReport> report() { return region.report(); }

    @Override
    public FlowMeter flow() { return region.flow(); }

    @Override
    public String obey(Step step) {
      String doing = region.obey(step);
      boolean done = !doing.startsWith("refused") && !doing.startsWith("not now");
      store.trace((done ? "obeys placement: " : "cannot obey placement: ") + step.getClass().getSimpleName(), id(), 0);
      return doing;
    }
  }

  private List<RegionSize> weigh(List<KeyRange> ranges) {
    List<RegionSize> found = new ArrayList<>();
    for (KeyRange range : ranges) {
      long bytes = 0;
      long keys = 0;
      try (EngineCursor cursor = store.held().cursor(Family.WRITE, range, ReadTier.DISK)) {
        for (; cursor.next(); keys++) bytes += cursor.key().length + cursor.value().length;
      }
      found.add(new RegionSize(bytes, keys));
    }
    return found;
  }

  /** Of placement's seconds; on the loop. */
  void everySecond() {
    sizes.look(hosted());
    host.overview().ifPresent(this::configure);
    host.everySecond(orders -> client.order(orders, ORDER_MILLIS));
    host.overview().ifPresent(repair::everySecond);
    if (upgrade != null) host.overview().ifPresent(overview -> upgrade.everySecond(overview.record()));
    reporter.everySecond();
  }

  /** Somebody wants the settings of this fault profile, until they are on record. */
  private void configure(PlacementQueries overview) {
    cluster.profile().placement().next(overview.record().config())
        .ifPresent(command -> host.propose(command, outcome -> {}));
  }

  /** What an operator wants on record; heard where the placement group is led. */
  public void propose(ClusterCommand command) {
    if (host.leads())
      host.propose(command, outcome -> store.trace("an operator is told " + outcome.getClass().getSimpleName(), 0, 0));
  }

  /** Empty where the placement group is not led. */
  public Optional<PlacementQueries> overview() {
    return host.overview();
  }

  /** What the driver believes and why it does nothing more; empty where there is none. */
  String describe() {
    return overview().map(SimPlacement::describe).orElse("");
  }

  private static String describe(PlacementQueries driver) {
    StringBuilder all = new StringBuilder("\n  places regions, ").append(driver.gaps()).append(" gaps");
    if (driver.collecting()) all.append(", collecting");
    driver.stores().forEach(store -> all.append("\n    store ").append(store.record().id()).append(' ')
        .append(store.state()));
    for (RegionEntry region : driver.regionsFrom(Bytes.EMPTY, REGIONS_DESCRIBED))
      all.append("\n    region ").append(region.id()).append(' ').append(region.peers()).append(' ')
          .append(region.health()).append(' ').append(driver.explain(region.id()));
    return all.toString();
  }
}
