package io.vertikv.proof.sim.workload;

import static io.vertikv.proof.sim.profile.SimFeature.BROADCASTS;
import static io.vertikv.proof.sim.profile.SimFeature.CHANGE_FEED;
import static io.vertikv.proof.sim.profile.SimFeature.CLIENT_CACHES;
import static io.vertikv.proof.sim.profile.SimFeature.DIRECT_REQUESTS;
import static io.vertikv.proof.sim.profile.SimFeature.EVICTION;
import static io.vertikv.proof.sim.profile.SimFeature.EXPIRY;
import static io.vertikv.proof.sim.profile.SimFeature.FIELD_COUNTERS;
import static io.vertikv.proof.sim.profile.SimFeature.FILTERS;
import static io.vertikv.proof.sim.profile.SimFeature.FRONT_END;
import static io.vertikv.proof.sim.profile.SimFeature.GENERATED_COMMANDS;
import static io.vertikv.proof.sim.profile.SimFeature.HOT_COLLECTIONS;
import static io.vertikv.proof.sim.profile.SimFeature.JOBS;
import static io.vertikv.proof.sim.profile.SimFeature.JSON;
import static io.vertikv.proof.sim.profile.SimFeature.KEYSPACE_EVENTS;
import static io.vertikv.proof.sim.profile.SimFeature.LARGE_REMOVALS;
import static io.vertikv.proof.sim.profile.SimFeature.LARGE_VALUES;
import static io.vertikv.proof.sim.profile.SimFeature.LONG_REPLIES;
import static io.vertikv.proof.sim.profile.SimFeature.LOST_STORE;
import static io.vertikv.proof.sim.profile.SimFeature.PIPELINES;
import static io.vertikv.proof.sim.profile.SimFeature.QUEUES;
import static io.vertikv.proof.sim.profile.SimFeature.RANGES;
import static io.vertikv.proof.sim.profile.SimFeature.RETENTION;
import static io.vertikv.proof.sim.profile.SimFeature.SNAPSHOTS;
import static io.vertikv.proof.sim.profile.SimFeature.STORED_CONFIG;
import static io.vertikv.proof.sim.profile.SimFeature.STREAMS;
import static io.vertikv.proof.sim.profile.SimFeature.USERS;

import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.check.online.ConfigWorkload;
import io.vertikv.proof.check.online.CopyWorkload;
import io.vertikv.proof.check.online.FieldCounterWorkload;
import io.vertikv.proof.check.online.FilterWorkload;
import io.vertikv.proof.check.online.HotCollectionWorkload;
import io.vertikv.proof.check.online.InfoWorkload;
import io.vertikv.proof.check.online.JsonWorkload;
import io.vertikv.proof.check.online.LargeRemovalWorkload;
import io.vertikv.proof.check.online.LargeValueWorkload;
import io.vertikv.proof.check.online.LimitWorkload;
import io.vertikv.proof.check.online.LongReadWorkload;
import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.check.online.SeriesWorkload;
import io.vertikv.proof.check.online.SketchWorkload;
import io.vertikv.proof.check.online.SnapshotWorkload;
import io.vertikv.proof.check.online.StreamWorkload;
import io.vertikv.proof.check.online.UserWorkload;
import io.vertikv.proof.check.online.VectorWorkload;
import io.vertikv.proof.check.range.RangeWorkload;
import io.vertikv.proof.check.search.LabelWorkload;
import io.vertikv.proof.check.search.RankWorkload;
import io.vertikv.proof.check.search.SearchWorkload;
import io.vertikv.proof.sim.etcd.EtcdTraffic;
import io.vertikv.proof.sim.fence.FenceWorkload;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.LeaseRemoval;
import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.work.ClientLoad;
import io.vertikv.proof.sim.work.SimTraffic;
import io.vertikv.store.engine.EngineReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The workloads that a run has drawn. Any of them can run beside any other: each has its own keys or databases, and its own
 * generator. One that an earlier program could not serve begins when the upgrade is over.
 */
public final class Workloads implements SimTraffic {
  private record Running(SimFeature feature, SimTraffic traffic) {}

  private final SimCluster cluster;
  private final List<Running> running = new ArrayList<>();
  private boolean healed;
  /** The run checks that no replaced version is left, so the leases must go when their consumers are done. */
  private boolean dropsLeases;

  public Workloads(SimCluster cluster) {
    this.cluster = cluster;
    if (cluster.has(SimFeature.WRITE_FENCE)) online(SimFeature.WRITE_FENCE, "STANDBY SET", _ -> new FenceWorkload());
    else if (!cluster.profile().swarm().cacheIsAlone()) start(FRONT_END, RespClients::new);
    start(DIRECT_REQUESTS, SimClients::new);
    start(PIPELINES, Pipelines::new);
    start(QUEUES, Queues::new);
    start(KEYSPACE_EVENTS, KeySetters::new);
    start(EXPIRY, ExpiringKeys::new);
    start(BROADCASTS, Broadcasts::new);
    start(CLIENT_CACHES, Caches::new);
    // A store that is lost with an earlier program holds the cluster's version back for ever.
    if (cluster.has(LOST_STORE)) whenUpgraded(this::startWorkloadsOfAllVersions);
    else startWorkloadsOfAllVersions();
    whenUpgraded(this::startNewestVersionWorkloads);
  }

  /** These workloads run during an upgrade too. */
  private void startWorkloadsOfAllVersions() {
    boolean snapshotsMayEnd = cluster.profile().snapshotsMayEnd();
    boolean plain = !cluster.profile().swarm().focused();
    start(JOBS, Jobs::new);
    start(SimFeature.TIKV, TikvTraffic::new);
    start(SimFeature.ETCD, EtcdTraffic::new);
    online(STREAMS, "XADD", random -> new StreamWorkload(Workloads::violation, plain && random.nextBoolean()));
    online(CHANGE_FEED, "CHANGES", _ -> new CopyWorkload(Workloads::violation, reference().losses(), plain));
    online(SNAPSHOTS, "(RAW.)?GET", _ -> new SnapshotWorkload(Workloads::violation, snapshotsMayEnd));
    online(USERS, "ACL", _ -> new UserWorkload(Workloads::violation));
    online(STORED_CONFIG, "CONFIG (REWRITE|UNSET)", _ -> new ConfigWorkload(Workloads::violation));
    online(SimFeature.INFO, "INFO",
        _ -> new InfoWorkload(Workloads::violation, cluster.time()::nowNanos, !stallsLoops()));
    online(FILTERS, "EVAL|BF.INSERT", _ -> new FilterWorkload(Workloads::violation));
    online(JSON, "EVAL", _ -> new JsonWorkload(Workloads::violation));
    online(SimFeature.VECTOR_SETS, "VADD|VSIM", _ -> new VectorWorkload(Workloads::violation));
    online(RANGES, "COMMIT",
        _ -> new RangeWorkload(Workloads::violation, what -> note(what.label()), snapshotsMayEnd));
  }

  private void startNewestVersionWorkloads() {
    start(GENERATED_COMMANDS, GeneratedCommands::new);
    start(BROADCASTS, CommitMessages::new);
    online(CHANGE_FEED, "CHANGES", _ -> new WholeCopy(this::note, reference().losses()));
    online(CHANGE_FEED, "CHANGES", random -> new FeedShares(random, this::note, reference().losses()));
    start(EVICTION, BoundedCache::new);
    online(USERS, "EVAL", _ -> new LimitWorkload(Workloads::violation, cluster.time()::nowNanos));
    online(SimFeature.NAMED_LOCKS, "SQL.LOGIN", _ -> new NamedLockClients(cluster.time()::nowNanos));
    online(LARGE_VALUES, "RENAME|EVAL .*(RENAME|SUNIONSTORE)",
        _ -> new LargeValueWorkload(Workloads::violation, FaultProfile.LARGE_VALUE_BYTES));
    if (cluster.has(SimFeature.SEARCH)) startSearch();
    online(SimFeature.SKETCHES, "EVAL", _ -> new SketchWorkload(Workloads::violation));
    online(SimFeature.SERIES_RULES, "TS.", _ -> new SeriesWorkload(Workloads::violation));
    online(LARGE_REMOVALS, "EVAL", _ -> new LargeRemovalWorkload(Workloads::violation));
    online(HOT_COLLECTIONS, "EVAL", _ -> new HotCollectionWorkload(Workloads::violation));
    online(FIELD_COUNTERS, "EVAL", _ -> new FieldCounterWorkload(Workloads::violation));
    online(LONG_REPLIES, "HGETALL|DUMP", _ -> new LongReadWorkload(Workloads::violation,
        () -> note("has checked a streamed reply"), FaultProfile.REPLY_BYTES_MAX, cluster.profile().snapshotsMayEnd()));
  }

  private void startSearch() {
    Supplier<List<Integer>> nodes = () -> cluster.living().stream().map(node -> (int) node.id()).toList();
    online(SimFeature.SEARCH, "FT.SEARCH",
        _ -> new SearchWorkload(Workloads::violation, new TrueExpiry(cluster), nodes));
    SimTraffic documents = running.getLast().traffic();
    online(SimFeature.SEARCH, "TS.MGET", _ -> new LabelWorkload(Workloads::violation, new TrueExpiry(cluster), nodes));
    SimTraffic series = running.getLast().traffic();
    online(SimFeature.SEARCH, "FT.SEARCH", random -> new RankWorkload(Workloads::violation, random));
    SimTraffic ranks = running.getLast().traffic();
    running.add(new Running(SimFeature.SEARCH,
        new IndexAudit(cluster, () -> documents.idle() && series.idle() && ranks.idle())));
  }

  /** True if a fault may keep a node from running its timers. */
  private boolean stallsLoops() {
    return Stream.of(SimFeature.PAUSES, SimFeature.STOPPED_NODES, SimFeature.STARVED_NODES, SimFeature.SERVICE_CHECK)
        .anyMatch(cluster::has);
  }

  private ReferenceStore reference() { return cluster.ledger().reference(); }

  private static void violation(String what) { throw new SimViolation(what); }

  private void note(String what) { cluster.trace().note(0, what, 0, 0); }

  private void whenUpgraded(Runnable start) {
    cluster.programs().whenUpgraded(() -> {
      if (!healed) start.run();
    });
  }

  private void start(SimFeature feature, BiFunction<SimCluster, RandomGenerator, SimTraffic> clients) {
    if (cluster.has(feature))
      running.add(new Running(feature, clients.apply(cluster, cluster.profile().swarm().generator(feature))));
  }

  /** @param acts how the commands begin whose success shows that the workload has acted; a regular expression */
  private void online(SimFeature feature, String acts, Function<RandomGenerator, OnlineWorkload> workload) {
    start(feature, (_, random) -> new OnlineClients(cluster, random, workload.apply(random), feature, acts));
  }

  private Stream<SimTraffic> all() { return running.stream().map(Running::traffic); }

  @Override
  public long acknowledged() { return all().mapToLong(SimTraffic::acknowledged).sum(); }

  /** Those of the first workload, which must go on whatever others do. In a full cache, only some writes can. */
  public long progress() {
    return cluster.has(EVICTION) ? acknowledged() : running.getFirst().traffic().acknowledged();
  }

  @Override
  public long reads() { return all().mapToLong(SimTraffic::reads).sum(); }

  @Override
  public long unknown() { return all().mapToLong(SimTraffic::unknown).sum(); }

  @Override
  public void check() {
    for (Running each : running) each.traffic().check();
    if (!dropsLeases) return;
    for (Running each : running) if (each.feature() == CHANGE_FEED && !each.traffic().idle()) return;
    dropsLeases = false;
    online(CHANGE_FEED, "CHANGES", _ -> new LeaseRemoval(new LeftLeases(cluster, reference())));
    running.getLast().traffic().stop();
  }

  @Override
  public void allow(ClientLoad load) { all().forEach(each -> each.allow(load)); }

  @Override
  public void heal() {
    healed = true;
    all().forEach(SimTraffic::heal);
  }

  @Override
  public void stop() {
    all().forEach(SimTraffic::stop);
    dropsLeases = cluster.has(CHANGE_FEED) && cluster.has(SNAPSHOTS) && !cluster.has(RETENTION);
  }

  @Override
  public void close() { all().forEach(SimTraffic::close); }

  @Override
  public boolean idle() {
    for (Running each : running) if (!each.traffic().idle()) return false;
    return true;
  }

  @Override
  public String complaint() {
    return running.stream().filter(each -> !each.traffic().idle())
        .map(each -> each.feature().option() + ": " + each.traffic().complaint()).collect(Collectors.joining("; "));
  }

  @Override
  public Verdict judge(EngineReader replica) {
    return all().map(each -> each.judge(replica)).filter(verdict -> !verdict.holds()).findFirst()
        .orElse(new Verdict.Holds());
  }
}
