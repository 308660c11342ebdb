package io.vertikv.server.core;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.NewPeers;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.RemovalNotices;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.member.CreatePeerAnswer;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.replica.EmptyReplicas;
import io.vertikv.txn.region.replica.GarbagePasses;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.RegionSnapshotSource;
import io.vertikv.txn.region.replica.ReplicaDestroyer;
import io.vertikv.txn.region.replica.ReplicaFactory;
import io.vertikv.txn.region.replica.ReplicaQuarantine;
import io.vertikv.txn.region.replica.ReplicaRestore;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;

/**
 * What belongs to one event loop: its Raft groups, its replicas of regions, and their clock. Replicas are found at the start, split off
 * another region, or are created and removed at the request of a leader. Used only on that loop, except by {@link NodeCore}'s constructor.
 */
public final class StoreLoop {

  /** The most groups that are checked in one second, so that thousands do not stall the loop. */
  static final int GROUPS_PER_SECOND = 1000;

  private final SharedStore store;
  private final NodePorts ports;
  private final RegionHost host;
  private final Loop loop;
  private final Transport raftTransport;
  private final GroupWire wire;
  private final LoopGroups groups;
  private final SnapshotTransfer snapshots;
  private final GroupClock clock;
  private final Lifecycle lifecycle = new Lifecycle();
  private final ReplicaDestroyer destroyer;
  private final EmptyReplicas emptyReplicas;
  private final RemovalNotices notices;
  private final NewPeers newPeers;
  private final GarbagePasses garbage;
  private TimestampSource timestamps;
  /** Null if the placement group is not on this loop. */
  private PlacementPeer placement;
  /** Null if the node has no front end. */
  private StoreReplicas replicas;

  StoreLoop(SharedStore store, Loop loop) {
    this.store = store;
    this.loop = loop;
    ports = store.ports();
    host = store.host();
    Transport transport = ports.links().transport(loop);
    raftTransport = ports.probe().raftTransport(transport);
    wire = newWire();
    groups = new LoopGroups(store.dispatcher(), this::unknownGroup);
    groups.onBreakdown(this::broke);
    snapshots = ports.snapshots().open(loop, groups, this::range);
    clock = new GroupClock(loop, ports.config().tickMillis());
    destroyer = new ReplicaDestroyer(host, store.tombstones(), lifecycle, loop);
    emptyReplicas = new EmptyReplicas(host, lifecycle, store.tombstones(), loop);
    notices = new RemovalNotices(loop, transport, groups, lifecycle);
    groups.tellDeparted(notices);
    newPeers = new NewPeers(new NewPeers.Environment(loop, transport, groups), host::known, (request, answer) -> {
      String lacking = ports.storage().room().lacking();
      if (lacking == null) emptyReplicas.create(request, answer);
      else answer.accept(new CreatePeerAnswer.Refused(lacking));
    });
    garbage = new GarbagePasses(loop, host);
    store.quarantine()
        .serve(new ReplicaQuarantine.Store(host, destroyer, store.tombstones(), lifecycle, notices::broken));
    store.handle(RequestKind.SNAPSHOT, snapshots);
    store.handle(RequestKind.DEPARTURE, notices);
    store.handle(RequestKind.CREATE_PEER, newPeers);
  }

  /** Opens the replicas that the engine holds. Blocks. */
  void open(TimestampSource timestamps, PlacementPeer placement, StoreReplicas replicas) {
    this.timestamps = timestamps;
    this.placement = placement;
    this.replicas = replicas;
    host.openFound(lifecycle, store.quarantine()).forEach(this::add);
  }

  private void add(RegionHost.Hosted hosted) {
    if (replicas != null) replicas.add(hosted);
    GroupClock.Ticked ticked = hosted.guard().ticked(hosted.executor());
    hosted.group().onStir(() -> clock.wake(ticked));
    groups.add(hosted.group());
    ports.storage().keep(new LogCompactor.Replica(hosted.group(), loop,
        engine -> RegionHost.flushedIndex(engine, hosted.id()), () -> snapshots.cutLimit(hosted.id())));
  }

  private KeyRange range(long region) {
    RegionHost.Hosted hosted = host.region(region);
    return hosted == null ? null : hosted.region().range();
  }

  /** Tells the sender of a message if its addressee was removed or is broken. A message never creates a replica. */
  private RaftGroup unknownGroup(long fromStore, GroupMessage message) {
    if (store.tombstones().has(message.group(), message.toPeer()))
      notices.addressed(fromStore, message.group(), message.toPeer());
    if (store.quarantine().holds(message.group(), message.toPeer()))
      notices.broken(fromStore, message.group(), message.toPeer());
    return null;
  }

  /** A region's replica is quarantined, but a store cannot run with a broken replica of the placement group. */
  private void broke(RaftGroup group, RuntimeException evidence) {
    RegionHost.Hosted region = host.region(group.id());
    if (group.id() == StoreGroups.PLACEMENT_GROUP) ports.fatal().accept(evidence);
    else if (region != null) region.guard().broke(evidence);
  }

  void start() {
    host.all().forEach(ports.probe()::starting);
    groups.all().forEach(StoreLoop::start);
  }

  private static void start(RaftGroup group) {
    group.stir();
    group.start();
  }

  /** Checks the next groups in turn, and returns the regions among them. */
  List<RegionHost.Hosted> everySecond() {
    List<RaftGroup> some = groups.next(GROUPS_PER_SECOND);
    List<RegionHost.Hosted> regions = some.stream().map(group -> host.region(group.id())).filter(Objects::nonNull)
        .toList();
    LongPredicate reaches = ports.links()::reaches;
    snapshots.tick();
    if (ports.probe().performs(CoreProbe.Duty.CHECK_LIVENESS)) groups.look(some, reaches);
    if (ports.probe().performs(CoreProbe.Duty.NOTIFY_REMOVED_PEERS)) notices.tick(some);
    if (ports.probe().performs(CoreProbe.Duty.CREATE_PEERS)) newPeers.tick(some, reaches);
    garbage.look(regions);
    return regions;
  }

  void trimCaches() {
    if (host.cache().isTight()) host.all().forEach(region -> region.guard().run(region.executor()::trim));
  }

  void collectGarbage() {
    for (RegionHost.Hosted region : host.all()) {
      region.guard().run(region.executor()::forgetOldRequests);
      region.guard().run(region.executor()::collectGarbage);
    }
  }

  void stop() {
    clock.stop();
    snapshots.stop();
  }

  /** Whether no replica is being destroyed. */
  public boolean isIdle() { return destroyer.isIdle(); }

  Loop loop() { return loop; }

  LoopGroups groups() { return groups; }

  SnapshotTransfer snapshots() { return snapshots; }

  GroupWire newWire() { return new GroupWire(loop, raftTransport); }

  /** The steps of a replica's creation and removal. */
  private final class Lifecycle implements ReplicaFactory, ReplicaDestroyer.Listener, RemovalNotices.Retirement {

    @Override
    public long store() { return ports.store(); }

    @Override
    public Assignment assign(Region region, RaftGroup.Identity identity) {
      SnapshotPort port = snapshots.port(new RegionSnapshotSource(region, identity.addresses()),
          new ReplicaRestore(ports.storage().engine(), host, region.id()));
      return new Assignment(new RegionHost.Environment(ports.probe().identity(identity), loop, wire, port, timestamps),
          ports.timings(), ports.fastRandom().get());
    }

    @Override
    public void opened(RegionHost.Hosted child) {
      add(child);
      ports.probe().starting(child);
      if (store.tombstones().has(child.id(), child.group().peer())) {
        destroyer.bury(child, () -> {});
        return;
      }
      ports.storage().newRegions();
      if (replicas != null) replicas.opened(child.id());
      start(child.group());
    }

    @Override
    public void retire(RaftGroup group, Runnable buried) {
      if (group.id() == StoreGroups.PLACEMENT_GROUP) placement.retire(buried);
      else destroyer.bury(host.region(group.id()), buried);
    }

    @Override
    public void exclude(long group, long peer, Runnable noted) { destroyer.exclude(group, peer, noted); }

    @Override
    public void silenced(RaftGroup group) {
      groups.remove(group.id());
      if (replicas != null) replicas.remove(group.id());
      ports.probe().silenced(group.id());
    }

    @Override
    public void still(RaftGroup group) { snapshots.forget(group.id()); }

    @Override
    public void gone(RegionHost.Hosted replica) {
      ports.storage().forget(replica.group());
      ports.probe().destroyed(replica.id());
    }
  }
}
