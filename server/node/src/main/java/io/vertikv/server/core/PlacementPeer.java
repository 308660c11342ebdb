package io.vertikv.server.core;

import io.vertikv.placement.host.LeaderHandOver;
import io.vertikv.placement.host.LeaderSighting;
import io.vertikv.placement.ids.IdClient;
import io.vertikv.placement.ids.IdServer;
import io.vertikv.placement.tso.OracleTransport;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementRaft;
import io.vertikv.placement.tso.PlacementState;
import io.vertikv.placement.tso.RelayedTimestamps;
import io.vertikv.placement.tso.TimestampClient;
import io.vertikv.placement.tso.TimestampServer;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.FullDiskRetry;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupHost;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.LogRetention.StateSize;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.member.Tombstone;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This store's replica of the placement group, and its clients for timestamps and ids. In a cluster, timestamps are asked for and answered on the
 * timestamp loop, so that they wait behind no other work. Used only on the home loop, except where a method says otherwise.
 */
public final class PlacementPeer {

  private static final Logger LOG = LoggerFactory.getLogger(PlacementPeer.class);
  private static final long ID = StoreGroups.PLACEMENT_GROUP;

  private final SharedStore store;
  private final StoreStorage storage;
  private final LoopGroups groups;
  private final Loop loop;
  private final PlacementGroup oracle;
  private final RaftGroup group;
  private final PlacementRaft replica;
  /** The home loop on a single node. */
  private final Loop clientLoop;
  private final TimestampClient client;
  private final TimestampSource timestamps;
  private final IdClient ids;
  private final LeaderSighting sighting = new LeaderSighting();
  private final NewPeerIds peerIds;
  /** Its own clock, so that its election does not wait behind thousands of regions that need its timestamps. */
  private final GroupClock clock;

  /** Blocks. */
  PlacementPeer(SharedStore store, StoreLoop home) {
    this.store = store;
    NodePorts ports = store.ports();
    CoreProbe probe = ports.probe();
    storage = ports.storage();
    groups = home.groups();
    loop = home.loop();
    Transport transport = ports.links().transport(loop);
    PlacementState found = PlacementState.read(storage.engine(), ReadTier.DISK);
    oracle = new PlacementGroup(loop, found,
        (target, entries) -> storage.apply(loop).submit(ID, target, loop, probe.placementEntries(entries, group())));
    GroupHost host = new GroupHost(loop, storage.writer(), storage.apply(loop), storage.engine(), home.newWire(),
        storage.workers(),
        ports.config().raft(), ports.config().limits());
    SnapshotPort snapshots = home.snapshots().port(store.groups().placementSource(), new Restore());
    group = new RaftGroup(host, store.groups().identityIn(ID),
        new RaftGroup.Machine(oracle, oracle, snapshots, found.index()),
        storage.log().group(ID), ports.fastRandom().get());
    replica = new PlacementRaft(group, loop);
    oracle.bind(probe.placementReplica(replica));
    oracle.keepTimeline(() -> ports.version().supports(Feature.TIMELINES), ports.secureRandom().get()::nextLong);
    Optional<TimestampLink> link = ports.links().timestampLink();
    clientLoop = link.map(TimestampLink::loop).orElse(loop);
    client = new TimestampClient(clientLoop,
        link.isPresent() ? new OracleTransport(link.get(), loop, transport) : transport, oracle,
        sighting.guesses(ports.store(), ports.member().others()));
    timestamps = probe.timestamps(client, oracle);
    ids = new IdClient(loop, transport, oracle.ids(), sighting.guesses(ports.store(), ports.member().others()));
    peerIds = new NewPeerIds(loop, ids, ports.secureRandom().get());
    clock = new GroupClock(loop, ports.config().tickMillis());
    store.handle(RequestKind.TIMESTAMPS, new TimestampServer(loop, transport, oracle));
    link.ifPresent(own -> own
        .answerWith(probe.handler(RequestKind.TIMESTAMPS, new TimestampServer(own.loop(), own.transport(), oracle))));
    store.handle(RequestKind.IDS, new IdServer(oracle.ids(), transport));
    if (store.tombstones().of(ID)) group.retire(() -> {});
    else open(home.snapshots());
  }

  private void open(SnapshotTransfer snapshots) {
    GroupClock.Ticked ticked = new Ticks();
    group.onStir(() -> clock.wake(ticked));
    groups.add(group);
    storage.keep(new LogCompactor.Replica(group, loop, engine -> PlacementState.read(engine, ReadTier.FLUSHED).index(),
        _ -> StateSize.SMALL, () -> snapshots.cutLimit(ID)));
  }

  /** The store that leads this store's only region; 0: it has more, or knows no leader. */
  long firstRegionLeader() {
    RegionHost.Hosted region = store.host().count() == 1 ? store.host().region(StoreGroups.FIRST_REGION) : null;
    return region == null || !region.loop().equals(loop) ? 0 : region.group().leaderStore();
  }

  /** The order matters: first the tombstone, then the group stops, and only then its state is deleted. */
  void retire(Runnable buried) {
    if (group.isRetired()) return;
    LOG.warn("this store was removed from the placement group: its copy is being deleted");
    store.tombstones().put(new Tombstone(ID, group.peer()), storage.workers(), loop, () -> {
      buried.run();
      groups.remove(ID);
      replica.retire(this::destroy);
    });
  }

  /** After a crash, the next start finds the tombstone and deletes the rest. */
  private void destroy() {
    FullDiskRetry.run(storage.workers(), loop, () -> {
      store.groups().erasePlacement();
      return () -> storage.writer().append(new LogOperation.Remove(ID), loop, removed -> storage.forget(group));
    });
  }

  void stop() { clock.stop(); }

  /** Changes the placement group's members. Their ids are fixed, because this group issues all other ids. */
  public GroupMembers members() {
    return new GroupMembers(group, new GroupMembers.OnePeerEach(store.groups()::placementPeerOn),
        group::transferLeader);
  }

  /** Changes a region's members, on the region's loop. Any thread. */
  public GroupMembers membersOf(RegionHost.Hosted region) {
    return new GroupMembers(region.group(), peerIds, region.executor().reconfiguration()::transferLeader);
  }

  public PlacementGroup oracle() { return oracle; }

  public RaftGroup group() { return group; }

  /** The placement group, if it is led here. */
  List<LeaderHandOver.Led> led() {
    return group.leads() ? List.of(new LeaderHandOver.Led(group, group::transferLeader)) : List.of();
  }

  /** See {@link TimestampClient#fetchRun}. Any thread; {@code first} runs on another one, and must only pass the timestamp on. */
  public void fetchTimestamps(int count, LongConsumer first) {
    clientLoop.execute(() -> client.fetchRun(count, first));
  }

  boolean waitsForTimestamps() { return client.isWaiting(); }

  /** See {@link TimestampClient#received}. */
  long timestampsReceived() { return client.received(); }

  public IdClient ids() { return ids; }

  /** @param taker gets 0 if the group gives no id in time */
  void newId(LongConsumer taker) { peerIds.allocate(taker); }

  LeaderSighting sighting() { return sighting; }

  /** Creates the source of timestamps for a loop. */
  TimestampSource timestampsFor(Loop at) {
    if (at.equals(clientLoop)) return timestamps;
    CoreProbe probe = store.ports().probe();
    LongSupplier direct = store.ports().member().isAlone()
        ? oracle::nextOnSingleNode
        : probe.timestamps(oracle, oracle)::next;
    return probe.relayedTimestamps(new RelayedTimestamps(at, clientLoop, timestamps, direct));
  }

  private final class Ticks implements GroupClock.Ticked {
    @Override
    public void tick() { oracle.tick(); }

    @Override
    public boolean wantsTicks() { return oracle.wantsTicks(); }
  }

  private final class Restore implements GroupSnapshots.Replica {
    @Override
    public void suspend(Runnable quiet) { loop.execute(quiet); }

    @Override
    public Runnable reread() {
      oracle.reload(storage.engine());
      return () -> {};
    }

    @Override
    public void resume() {}
  }
}
