package io.vertikv.server.store;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.ids.IdClient;
import io.vertikv.placement.ids.IdServer;
import io.vertikv.placement.tso.OracleFollowsRegion;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementRaft;
import io.vertikv.placement.tso.PlacementSnapshotSource;
import io.vertikv.placement.tso.PlacementState;
import io.vertikv.placement.tso.TimestampClient;
import io.vertikv.placement.tso.TimestampServer;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.resp.change.RedisChanges;
import io.vertikv.server.admin.NewPeerIds;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupHost;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.GroupMembers;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.NewPeers;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.group.member.RemovalNotices;
import io.vertikv.store.group.member.Tombstone;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.snapshot.RegionErasure;
import io.vertikv.store.snapshot.SnapshotConfig;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaDestroyer;
import io.vertikv.txn.region.replica.ReplicaQuarantine;
import io.vertikv.txn.region.split.SplitRecovery;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This store's replicas: of the placement group and of regions, all on one loop. The founders of the cluster hold the oracle's
 * group and the first region from the start, as peers numbered by their stores, so that all agree without a word. A store that
 * came later has a replica of the placement group that knows of nothing until the leader makes it a learner, and those of regions
 * that leaders give it.
 */
public final class StoreGroups {
  private static final int TICK_MILLIS = 20;
  public static final long PLACEMENT_GROUP = 1;
  public static final long FIRST_REGION = 2;
  private static final Logger LOG = LoggerFactory.getLogger(StoreGroups.class);
  private static final long[] GROUPS = {PLACEMENT_GROUP, FIRST_REGION};

  private final StoreDisk disk;
  private final StoreMembership member;
  private final Loop loop;
  private final RequestDispatcher dispatcher = new RequestDispatcher();
  private final LoopGroups groups;
  private final GroupSnapshots snapshots;
  private final PlacementGroup oracle;
  private final RaftGroup placementGroup;
  private final TimestampClient timestamps;
  private final IdClient ids;
  private final RegionHost host;
  private final StoreRegions regions;
  private final StoreReplicas replicas;
  private final GroupClock clock;
  /** Of the placement group alone, which elects beside the others too: no region is served without its timestamps, and thousands may wait. */
  private final GroupClock oracleClock;
  private final RemovalNotices notices;
  private final NewPeers newPeers;
  private final NewPeerIds peerIds;
  private final Tombstones tombstones;
  private final ReplicaQuarantine quarantine;
  private final Consumer<Throwable> fatal;
  private long followedNanos;

  /**
   * What the groups stand on.
   *
   * @param version to be asked before anything is written or sent that older programs do not know
   */
  record Environment(StoreDisk disk, StoreMembership member, Loop loop, Transport transport, RandomGenerator random,
      StoreReplicas replicas, ClusterVersion version) {}

  /** Blocks. */
  StoreGroups(Environment environment, NodeContext context, RegionConfig regionConfig, RegionTimings timings) {
    disk = environment.disk();
    member = environment.member();
    loop = environment.loop();
    replicas = environment.replicas();
    tombstones = Tombstones.read(disk.engine());
    fatal = context.fatal();
    describe();
    ReplicaDestroyer.resume(disk.engine(), disk.log(), tombstones, member.store());
    quarantine = ReplicaQuarantine
        .read(new ReplicaQuarantine.Environment(member.store(), disk.engine(), disk.workers(), loop,
            fatal::accept, ProductVersion.number()));
    SplitRecovery.remember(disk.engine(), disk.log());
    if (tombstones.of(PLACEMENT_GROUP))
      RegionErasure.run(disk.engine(), oracleSource().describe(disk.engine()).owned());
    found();
    PlacementState found = PlacementState.read(disk.engine(), ReadTier.DISK);
    disk.adopt(PLACEMENT_GROUP, found.index(), found.term());
    StoreRegions.adopt(disk, quarantine, FIRST_REGION);
    disk.startWriting();
    groups = new LoopGroups(dispatcher, this::stranger);
    groups.onBreakdown(this::broke);
    snapshots = new GroupSnapshots(
        new GroupSnapshots.Environment(loop, disk.workers(), environment.transport(), disk.engine(),
            disk.snapshots()),
        SnapshotConfig.defaults(), groups, context.fatal()::accept);
    dispatcher.place(RequestKind.SNAPSHOT, snapshots);
    GroupWire wire = new GroupWire(loop, environment.transport());
    GroupHost groupHost = new GroupHost(loop, disk.writer(), disk.apply(), disk.engine(),
        new GroupWire(loop, environment.transport()), disk.workers(), RaftConfig.defaults(), GroupLimits.defaults());
    oracle = new PlacementGroup(loop, found, (target, entries) -> disk.apply().submit(target, loop, entries));
    placementGroup = new RaftGroup(groupHost, identityIn(PLACEMENT_GROUP),
        new RaftGroup.Machine(oracle, oracle, snapshots.port(oracleSource(), oracleReplica()), found.index()),
        disk.log().group(PLACEMENT_GROUP), new SplittableRandom(environment.random().nextLong()));
    oracle.bind(new PlacementRaft(placementGroup));
    timestamps = new TimestampClient(loop, environment.transport(), oracle, member.others());
    dispatcher.place(RequestKind.TIMESTAMPS, new TimestampServer(oracle));
    ids = new IdClient(loop, environment.transport(), oracle.ids(), member.others());
    dispatcher.place(RequestKind.IDS, new IdServer(oracle.ids(), environment.transport()));
    peerIds = new NewPeerIds(loop, ids, environment.random());
    host = new RegionHost(new RegionHost.Shared(disk.engine(), disk.log(), disk.writer(), disk.apply(),
        disk.workers(), RaftConfig.defaults(), GroupLimits.defaults(), regionConfig, environment.version())
        .withScriptWorkers(disk.scriptWorkers().oneRegion()).guarded(quarantine), RedisChanges.FORMAT);
    clock = new GroupClock(loop, TICK_MILLIS);
    oracleClock = new GroupClock(loop, TICK_MILLIS);
    regions = new StoreRegions(
        new StoreRegions.Environment(disk, member.store(), loop, wire, snapshots, timestamps, timings,
            environment.random()),
        host, groups, clock, replicas, new StoreRegions.Absent(tombstones, quarantine));
    notices = new RemovalNotices(loop, environment.transport(), groups, new Removal());
    groups.tellDeparted(notices);
    quarantine.serve(new ReplicaQuarantine.Store(host, regions.destroyer(), tombstones, regions, notices::broken));
    dispatcher.place(RequestKind.DEPARTURE, notices);
    newPeers = new NewPeers(new NewPeers.Environment(loop, environment.transport(), groups), host::known,
        regions.peerFactory());
    dispatcher.place(RequestKind.CREATE_PEER, newPeers);
    openOracle();
    regions.open();
  }

  private void openOracle() {
    if (tombstones.of(PLACEMENT_GROUP)) {
      placementGroup.retire(() -> {});
      return;
    }
    GroupClock.Ticked ticked = new OracleTicked();
    placementGroup.onStir(() -> oracleClock.wake(ticked));
    groups.add(placementGroup);
    disk.keep(
        new LogCompactor.Replica(placementGroup, loop, engine -> PlacementState.read(engine, ReadTier.FLUSHED).index(),
            () -> snapshots.cutLimit(PLACEMENT_GROUP)));
  }

  /** Data of a build that did not write down what its one region is. */
  private void describe() {
    boolean old = RegionHost.appliedIndex(disk.engine(), FIRST_REGION) > 0
        && RegionRecord.read(disk.engine(), FIRST_REGION).isEmpty();
    if (!old) return;
    EngineBatch batch = new EngineBatch();
    new RegionRecord(KeyRange.ALL, RegionEpoch.FIRST).put(FIRST_REGION, batch);
    disk.engine().write(batch);
  }

  /** While timestamps are wanted, it is also worth looking who should give them. */
  private final class OracleTicked implements GroupClock.Ticked {
    @Override
    public void tick() {
      followRegion();
      oracle.tick();
    }

    @Override
    public boolean wantsTicks() { return oracle.wantsTicks(); }
  }

  // ---- who takes part

  /** The founders hold every group at first. Written once, so that a snapshot always tells who takes part. */
  private void found() {
    if (!member.isFounder()) return;
    EngineBatch batch = new EngineBatch();
    for (long group : GROUPS) {
      if (tombstones.of(group) || GroupRecord.membership(disk.engine(), group).isPresent()) continue;
      RaftGroup.Identity founded = identityIn(group);
      GroupRecord.put(group, new MembershipPayload(founded.founders(), founded.addresses().attachment()), batch);
      if (group == PLACEMENT_GROUP)
        PlacementState.found(ClusterState.founded(member.founders().size()), batch);
    }
    boolean first = !tombstones.of(FIRST_REGION) && RegionRecord.read(disk.engine(), FIRST_REGION).isEmpty();
    if (first) new RegionRecord(KeyRange.ALL, RegionEpoch.FIRST).put(FIRST_REGION, batch);
    if (member.isAlone() && batch.isEmpty()) PlacementState.alone(disk.engine(), batch);
    if (batch.isEmpty()) return;
    disk.engine().write(batch);
    disk.engine().flush();
  }

  private RaftGroup.Identity identityIn(long group) {
    SortedMap<Long, Long> homes = new TreeMap<>();
    for (long store : member.founders()) homes.put(peerOn(group, store), store);
    long[] peers = homes.keySet().stream().mapToLong(Long::longValue).toArray();
    return new RaftGroup.Identity(group, peerOn(group, member.store()),
        member.isFounder() && !tombstones.of(group) ? Membership.of(PeerSet.of(peers)) : Membership.UNINITIALISED,
        PeerAddresses.of(homes));
  }

  /** Store 1 has peers 1 and 2, store 2 peers 3 and 4, and so on: as unique as stores, and no peer ever moves. */
  public static long peerOn(long group, long store) {
    return 2 * (store - 1) + group;
  }

  /** Of the placement group: it gives out the ids of all others, so its own are agreed on. */
  GroupMembers oracleMembers() {
    return new GroupMembers(placementGroup, new GroupMembers.OnePeerEach(store -> peerOn(PLACEMENT_GROUP, store)),
        placementGroup::transferLeader);
  }

  GroupMembers members(RegionHost.Hosted region) {
    return new GroupMembers(region.group(), peerIds, region.executor()::transferLeader);
  }

  // ---- who was removed

  private final class Removal implements RemovalNotices.Retirement {
    @Override
    public void retire(RaftGroup group, Runnable buried) {
      if (group == placementGroup) retireOracle(buried);
      else regions.destroyer().bury(host.region(group.id()), buried);
    }

    @Override
    public void exclude(long group, long peer, Runnable noted) {
      regions.destroyer().exclude(group, peer, noted);
    }
  }

  /** The order matters: tombstone, silence, and only then is the copy destroyed. */
  private void retireOracle(Runnable buried) {
    if (placementGroup.isRetired()) return;
    LOG.warn("this store was removed from the placement group: its copy is being deleted");
    tombstones.put(new Tombstone(PLACEMENT_GROUP, placementGroup.peer()), disk.workers(), loop, () -> {
      buried.run();
      groups.remove(PLACEMENT_GROUP);
      placementGroup.retire(() -> disk.workers().execute(this::destroyOracle));
    });
  }

  /** Blocks. After the engine the log: what a crash leaves of either, the next start finds by the tombstone. */
  private void destroyOracle() {
    RegionErasure.run(disk.engine(), oracleSource().describe(disk.engine()).owned());
    disk.writer().append(new LogOperation.Remove(PLACEMENT_GROUP), loop, removed -> disk.forget(placementGroup));
  }

  /** A message for a group that is not here: who believes in a peer that was removed is told. */
  private RaftGroup stranger(long fromStore, GroupMessage message) {
    if (tombstones.has(message.group(), message.toPeer()))
      notices.addressed(fromStore, message.group(), message.toPeer());
    if (quarantine.holds(message.group(), message.toPeer()))
      notices.broken(fromStore, message.group(), message.toPeer());
    return null;
  }

  /** Without its replica of the placement group a store is not what the others take it for. */
  private void broke(RaftGroup group, RuntimeException evidence) {
    RegionHost.Hosted region = host.region(group.id());
    if (group == placementGroup) fatal.accept(evidence);
    else if (region != null) region.guard().broke(evidence);
  }

  /** True when this store was removed and holds nothing any more, so that there is nothing left for it to do. */
  boolean isRemoved() {
    boolean placing = !placementGroup.isRetired() && placementGroup.membership().isInitialised();
    return !tombstones.isEmpty() && !placing && host.all().isEmpty() && quarantine.all().isEmpty();
  }

  // ---- snapshots

  private PlacementSnapshotSource oracleSource() {
    RaftGroup.Identity ours = identityIn(PLACEMENT_GROUP);
    return new PlacementSnapshotSource(PLACEMENT_GROUP, ours.founders(), ours.addresses());
  }

  private GroupSnapshots.Replica oracleReplica() {
    return new GroupSnapshots.Replica() {
      @Override
      public void suspend(Runnable quiet) { loop.execute(quiet); }

      @Override
      public Runnable reread() {
        oracle.reload(disk.engine());
        return () -> {};
      }

      @Override
      public void resume() {}
    };
  }

  // ---- running; on the loop

  void start() {
    for (RaftGroup group : groups.all()) {
      group.stir();
      group.start();
    }
  }

  /** On the store's loop. */
  TimestampSource timestamps() { return timestamps; }

  /**
   * @param some    of the groups, those that are to be looked at this time
   * @param reached whether messages to a store have a way
   */
  void everySecond(List<RaftGroup> some, LongPredicate reached) {
    followRegion();
    snapshots.tick();
    quarantine.everySecond();
    notices.tick(some);
    newPeers.tick(some, reached);
    groups.look(some, reached);
  }

  /** Batches then get their timestamps by a plain call; with several regions there is no place where all do. */
  private void followRegion() {
    RegionHost.Hosted region = host.count() == 1 ? host.region(FIRST_REGION) : null;
    if (!placementGroup.leads() || region == null || region.group().leads()) return;
    long nowNanos = loop.nanoTime();
    long sinceNanos = followedNanos == 0 ? Long.MAX_VALUE : nowNanos - followedNanos;
    long peer = OracleFollowsRegion
        .target(new OracleFollowsRegion.Situation(member.store(), region.group().leaderStore(),
            placementGroup.status(), placementGroup.addresses(), sinceNanos));
    if (peer == 0) return;
    followedNanos = nowNanos;
    placementGroup.transferLeader(peer);
  }

  void stop() {
    clock.stop();
    oracleClock.stop();
    snapshots.stop();
  }

  // ---- parts

  RequestDispatcher dispatcher() { return dispatcher; }

  LoopGroups groups() { return groups; }

  ReplicaQuarantine quarantine() { return quarantine; }

  GroupSnapshots snapshots() { return snapshots; }

  IdClient ids() { return ids; }

  PlacementGroup oracle() { return oracle; }

  RaftGroup placementGroup() { return placementGroup; }

  RegionHost host() { return host; }
}
