package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.ids.IdClient;
import io.vertikv.placement.ids.IdServer;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementRaft;
import io.vertikv.placement.tso.PlacementSnapshotSource;
import io.vertikv.placement.tso.PlacementState;
import io.vertikv.placement.tso.TimestampClient;
import io.vertikv.placement.tso.TimestampServer;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.proof.sim.SimCluster;
import io.vertikv.proof.sim.fault.Mutation;
import io.vertikv.proof.sim.invariant.ReplicaCount;
import io.vertikv.proof.sim.invariant.TimestampLedger;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupHost;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogAdoption;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.GroupMembers;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.group.member.Tombstone;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.snapshot.RegionErasure;
import java.util.function.LongSupplier;

/**
 * A store's replica of the placement group, put together as the server does it: a founder's takes part, any other's knows of
 * nothing. Timestamps come from here, for all regions of the store.
 */
public final class SimPlacementGroup implements GroupClock.Ticked {
  static final long ID = 1;

  private final SimStore store;
  private final PlacementGroup oracle;
  private final RaftGroup group;
  private final PlacementSnapshots snapshots;
  private final TimestampSource timestamps;
  private final Tombstones tombstones;
  private final LongSupplier others;

  SimPlacementGroup(SimReplicas.Ground environment, GroupWire wire, RaftConfig raft) {
    store = environment.store();
    tombstones = environment.tombstones();
    SimCluster cluster = environment.cluster();
    others = cluster.othersThan(store.id());
    Mutation mutation = cluster.mutation();
    PlacementState found = PlacementState.read(store.engine(), ReadTier.DISK);
    oracle = new PlacementGroup(store.loop(), found,
        (target, entries) -> environment.apply().submit(target, store.loop(),
            mutation.oracleEntries(entries, leads())));
    snapshots = new PlacementSnapshots(store, source(cluster), oracle);
    GroupHost host = new GroupHost(store.loop(), environment.sink(), environment.apply(), store.engine(), wire,
        store.workers(),
        raft, cluster.profile().limits());
    group = new RaftGroup(host, identity(cluster, store.id(), tombstones.of(ID)),
        new RaftGroup.Machine(oracle, oracle, snapshots, found.index()), environment.log().group(ID),
        environment.random());
    oracle.bind(mutation.oracle(new PlacementRaft(group)));
    TimestampLedger book = cluster.timestamps();
    timestamps = book.watch(store.id(), new TimestampClient(store.loop(), store.transport(), oracle,
        others), oracle::leads);
    environment.dispatcher().place(RequestKind.TIMESTAMPS, book.watch(store.id(), new TimestampServer(oracle)));
    environment.dispatcher().place(RequestKind.IDS, new IdServer(oracle.ids(), store.transport()));
    group.onStir(() -> environment.clock().wake(this));
  }

  private boolean leads() { return group.leads(); }

  private static RaftGroup.Identity identity(SimCluster cluster, long store, boolean buried) {
    boolean founder = cluster.homes().containsKey(store) && !buried;
    return new RaftGroup.Identity(ID, store, founder ? cluster.founders() : Membership.UNINITIALISED,
        PeerAddresses.of(cluster.homes()));
  }

  private static PlacementSnapshotSource source(SimCluster cluster) {
    return new PlacementSnapshotSource(ID, cluster.founders(), PeerAddresses.of(cluster.homes()));
  }

  /** What comes before anything is opened: the founders know who they are, and the log fits the engine. */
  static void prepare(SimNode node, SimCluster cluster, SimEngine engine, SegmentedLog log, Tombstones tombstones) {
    if (tombstones.of(ID)) RegionErasure.run(engine, source(cluster).describe(engine).owned());
    else if (cluster.homes().containsKey(node.id()) && GroupRecord.membership(node.engine(), ID).isEmpty()) {
      EngineBatch batch = new EngineBatch();
      GroupRecord.put(ID, new MembershipPayload(cluster.founders(), PeerAddresses.of(cluster.homes()).attachment()),
          batch);
      PlacementState.found(ClusterState.founded(ReplicaCount.REPLICAS), batch);
      engine.write(batch);
      engine.flush();
    }
    PlacementState found = PlacementState.read(engine, ReadTier.DISK);
    LogAdoption.adopt(log, ID, found.index(), found.term());
  }

  void open(LoopGroups groups) {
    if (tombstones.of(ID)) {
      group.retire(() -> {});
      return;
    }
    groups.add(group);
    store.loop().execute(() -> {
      group.stir();
      group.start();
    });
  }

  /** The store was removed for good. */
  void retire(LoopGroups groups, Runnable buried) {
    tombstones.put(new Tombstone(ID, group.peer()), store.workers(), store.loop(), () -> {
      buried.run();
      groups.remove(ID);
      if (!group.isRetired()) group.retire(() -> {});
    });
  }

  @Override
  public void tick() { oracle.tick(); }

  @Override
  public boolean wantsTicks() { return oracle.wantsTicks(); }

  /** As the log keeper does it. */
  void compact(EngineReader flushed, boolean pressed) {
    long index = PlacementState.read(flushed, ReadTier.FLUSHED).index();
    store.loop().execute(() -> group.compact(index, Long.MAX_VALUE, pressed));
  }

  public PlacementGroup oracle() { return oracle; }

  public RaftGroup group() { return group; }

  PlacementSnapshots snapshots() { return snapshots; }

  TimestampSource timestamps() { return timestamps; }

  /** For operators. */
  public GroupMembers members() {
    return new GroupMembers(group, new GroupMembers.OnePeerEach(home -> home), group::transferLeader);
  }

  /** Where all stores get ids that nobody else has. */
  public IdClient ids() {
    return new IdClient(store.loop(), store.transport(), oracle.ids(), others);
  }
}
