package io.vertikv.proof.sim.node;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.proof.sim.SimCluster;
import io.vertikv.proof.sim.fault.Mutation;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.resp.change.RedisChanges;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogAdoption;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.NewPeers;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.group.member.RemovalNotices;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.apply.RegionMachine;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.EmptyReplicas;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaDestroyer;
import io.vertikv.txn.region.replica.ReplicaFactory;
import io.vertikv.txn.region.replica.ReplicaGuard;
import io.vertikv.txn.region.split.SplitRecovery;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The replicas of one incarnation of a store, which come and go as they do on the server. */
public final class SimReplicas implements ReplicaFactory, ReplicaDestroyer.Listener, RemovalNotices.Retirement {
  public static final long FIRST_REGION = 7;

  /** What they stand on. */
  record Ground(SimStore store, SimCluster cluster, SegmentedLog log, LogSink sink, ApplyWorker apply,
      RequestDispatcher dispatcher,
      GroupClock clock, Tombstones tombstones, RandomGenerator random) {}

  private final Ground environment;
  private final SimStore store;
  private final SimCluster cluster;
  private final GroupWire wire;
  private final TimestampSource timestamps;
  /** Null: there is no placement group in this run. */
  private final SimPlacementGroup oracle;
  private final SimPlacement placement;
  private final SimSnapshots snapshots;
  private final LoopGroups groups;
  private final RegionHost host;
  private final ReplicaDestroyer destroyer;
  private final RemovalNotices notices;
  private final NewPeers newPeers;
  private final SortedMap<Long, SimReplica> held = new TreeMap<>();
  /** Of which the replica is being opened. */
  private final Map<RegionExecutor, SimReplica> unopened = new IdentityHashMap<>();

  SimReplicas(Ground environment) {
    this.environment = environment;
    store = environment.store();
    cluster = environment.cluster();
    Mutation mutation = cluster.mutation();
    RaftConfig raft = mutation.raft(cluster.profile().raft());
    wire = new GroupWire(store.loop(), mutation.transport(store.transport(), store.id(), cluster));
    boolean placed = cluster.profile().placement().present();
    oracle = placed ? new SimPlacementGroup(environment, wire, raft) : null;
    placement = placed ? new SimPlacement(environment, oracle) : null;
    timestamps = placed ? oracle.timestamps() : cluster.oracle().seenFrom(store.loop());
    groups = new LoopGroups(environment.dispatcher(), this::stranger);
    snapshots = new SimSnapshots(store, this);
    environment.dispatcher().place(RequestKind.SNAPSHOT, this::snapshotArrives);
    host = new RegionHost(
        new RegionHost.Shared(store.engine(), environment.log(), environment.sink(), environment.apply(),
            store.workers(), store.workers(), raft, cluster.profile().limits(), cluster.profile().region(),
            this::machine,
            ReplicaGuard.Breakdown.NOBODY, cluster.programs().version(store.id())),
        cluster.mutation().format(RedisChanges.FORMAT));
    destroyer = new ReplicaDestroyer(host, environment.tombstones(), this, store.loop());
    notices = new RemovalNotices(store.loop(), store.transport(), groups, this);
    groups.tellDeparted(notices);
    environment.dispatcher().place(RequestKind.DEPARTURE, notices);
    newPeers = new NewPeers(new NewPeers.Environment(store.loop(), store.transport(), groups), host::known,
        new EmptyReplicas(host, this, environment.tombstones(), store.loop()));
    environment.dispatcher().place(RequestKind.CREATE_PEER, newPeers);
  }

  /** What comes before anything is opened, on a log that nobody writes to yet. */
  static Tombstones prepare(SimNode node, SimCluster cluster, SimEngine engine, SegmentedLog log) {
    Tombstones tombstones = Tombstones.read(engine);
    ReplicaDestroyer.resume(engine, log, tombstones, node.id());
    if (cluster.profile().placement().present()) SimPlacementGroup.prepare(node, cluster, engine, log, tombstones);
    if (!cluster.mutation().forgetsSplits()) SplitRecovery.remember(engine, log);
    boolean founds = cluster.homes().containsKey(node.id()) && !tombstones.of(FIRST_REGION)
        && GroupRecord.membership(node.engine(), FIRST_REGION).isEmpty();
    if (founds) {
      EngineBatch batch = new EngineBatch();
      PeerAddresses homes = PeerAddresses.of(cluster.homes());
      GroupRecord.put(FIRST_REGION, new MembershipPayload(cluster.founders(), homes.attachment()), batch);
      new RegionRecord(KeyRange.ALL, RegionEpoch.FIRST).put(FIRST_REGION, batch);
      engine.write(batch);
      engine.flush();
    }
    for (long region : RegionHost.found(engine).keySet()) {
      LogAdoption.adopt(log, region, RegionHost.appliedIndex(engine, region), RegionHost.appliedTerm(engine, region));
    }
    return tombstones;
  }

  private void snapshotArrives(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    boolean ofPlacement = oracle != null && new ByteReader(payload, 1, 8).u64() == SimPlacementGroup.ID;
    if (ofPlacement) oracle.snapshots().asked(fromStore, oracle.group(), payload, answer);
    else snapshots.asked(fromStore, payload, answer);
  }

  void open() {
    if (oracle != null) oracle.open(groups);
    for (RegionHost.Hosted hosted : host.openFound(this)) store.loop().execute(() -> opened(hosted));
  }

  private RegionMachine machine(RegionExecutor executor) {
    SimReplica replica = new SimReplica(store, executor);
    unopened.put(executor, replica);
    return replica;
  }

  // ---- looking

  /** What its regions change. */
  CommittedChanges changes() {
    return host.changes();
  }

  /** Null: there is none in this run. */
  TimestampSource timestamps() { return timestamps; }

  public SimPlacementGroup oracle() {
    return oracle;
  }

  /** Null: there is none in this run. */
  public SimPlacement placement() {
    return placement;
  }

  /** Null: not here, or about to go. */
  public SimReplica find(long region) {
    return held.get(region);
  }

  /** Null: none has it. */
  public SimReplica at(byte[] key) {
    RegionHost.Hosted hosted = host.regionOf(key);
    return hosted == null ? null : held.get(hosted.id());
  }

  public Collection<SimReplica> all() { return held.values(); }

  LoopGroups groups() { return groups; }

  /** Nothing is being destroyed any more. */
  public boolean isSettled() {
    return destroyer.isIdle() && host.all().size() == held.size();
  }

  /** Now and then, as a store does once a second. */
  void look() {
    held.values().forEach(SimReplica::look);
    if (!cluster.mutation().leavesSleepersAlone()) groups.look(List.copyOf(groups.all()), store::reaches);
    if (!cluster.mutation().tellsNobodyThatHeLeft()) notices.tick(groups.all());
    if (!cluster.mutation().makesNoPeers()) newPeers.tick(groups.all(), store::reaches);
    if (placement != null) placement.everySecond();
  }

  /** A message for a group that is not here: who believes in a peer that was removed is told. */
  private RaftGroup stranger(long fromStore, GroupMessage message) {
    if (environment.tombstones().has(message.group(), message.toPeer()))
      notices.addressed(fromStore, message.group(), message.toPeer());
    return null;
  }

  // ---- coming

  @Override
  public long store() { return store.id(); }

  @Override
  public Assignment assign(Region region, RaftGroup.Identity identity) {
    RaftGroup.Identity taken = cluster.mutation().forgetsMembership()
        ? new RaftGroup.Identity(identity.group(), store.id(), cluster.founders(), PeerAddresses.of(cluster.homes()))
        : identity;
    return new Assignment(new RegionHost.Environment(taken, store.loop(), wire, snapshots, timestamps),
        RegionTimings.NONE,
        environment.random());
  }

  @Override
  public void opened(RegionHost.Hosted hosted) {
    SimReplica replica = unopened.remove(hosted.executor());
    replica.opened(hosted);
    held.put(hosted.id(), replica);
    if (store.front() != null) store.front().add(replica);
    hosted.group().onStir(() -> environment.clock().wake(hosted.executor()));
    groups.add(hosted.group());
    if (environment.tombstones().has(hosted.id(), hosted.group().peer())) {
      destroyer.bury(hosted, () -> {});
      return;
    }
    hosted.group().stir();
    hosted.group().start();
  }

  // ---- going

  @Override
  public void silenced(RaftGroup group) {
    groups.remove(group.id());
    held.remove(group.id());
    if (store.front() != null) store.front().remove(group.id());
  }

  @Override
  public void still(RaftGroup group) { snapshots.forget(group.id()); }

  @Override
  public void gone(RegionHost.Hosted replica) { store.trace("has destroyed its replica of", replica.id(), 0); }

  @Override
  public void retire(RaftGroup group, Runnable buried) {
    if (oracle != null && group == oracle.group()) oracle.retire(groups, buried);
    else destroyer.bury(host.region(group.id()), buried);
  }

  @Override
  public void exclude(long group, long peer, Runnable noted) { destroyer.exclude(group, peer, noted); }

  // ---- as the log keeper does, a step at a time

  void compact(boolean pressed) {
    if (oracle != null) oracle.compact(store.engine(), pressed);
    for (SimReplica each : held.values()) {
      long flushed = cluster.mutation().cutsBeforeFlush()
          ? RegionHost.appliedIndex(store.engine(), each.region())
          : RegionHost.flushedIndex(store.engine(), each.region());
      store.loop().execute(() -> each.group().compact(flushed, Long.MAX_VALUE, pressed));
    }
  }
}
