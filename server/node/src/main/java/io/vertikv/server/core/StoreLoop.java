package io.vertikv.server.core;

import io.vertikv.placement.host.LeaderHandOver;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.LogRetention.StateSize;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.NewPeers;
import io.vertikv.store.group.OtherStores;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.RemovalNotices;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.member.CreatePeer;
import io.vertikv.store.group.member.CreatePeerAnswer;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.lease.KnownLeases;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.region.replica.EmptyReplicas;
import io.vertikv.txn.region.replica.GarbagePasses;
import io.vertikv.txn.region.replica.MergeQuestions;
import io.vertikv.txn.region.replica.MergedReplicas;
import io.vertikv.txn.region.replica.PreloadServer;
import io.vertikv.txn.region.replica.PreloadedTransfers;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.RegionSnapshotSource;
import io.vertikv.txn.region.replica.ReplicaAbsorber;
import io.vertikv.txn.region.replica.ReplicaDestroyer;
import io.vertikv.txn.region.replica.ReplicaFactory;
import io.vertikv.txn.region.replica.ReplicaRestore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * What belongs to one event loop: its Raft groups, its replicas of regions, and their clock. Replicas are found at the start, split off
 * another region, or are created and removed at the request of a leader. Used only on that loop, except by {@link NodeCore}'s constructor
 * and where a method says otherwise.
 */
public final class StoreLoop {

  /** The most changed replicas that are visited in one second, so that thousands do not stall the loop. */
  static final int GROUPS_PER_SECOND = 1000;
  /** The replicas that are visited in a second without a change. They find what time alone brings about, such as a lapsed lease. */
  static final int UNCHANGED_PER_SECOND = 16;
  /** The unchanged replicas that are visited in a second while the cache is nearly full, so that idle replicas give back their rows. */
  private static final int TRIMMED_PER_SECOND = 500;
  private static final int COLLECTED_PER_SECOND = 500;

  /** What decides how much of the change logs must stay. */
  private record ChangeLeases(long generation, long fromTs) {}

  private final SharedStore store;
  private final NodePorts ports;
  private final RegionHost host;
  private final int index;
  private final Loop loop;
  private final ReplicaDestroyer destroyer;
  private final ReplicaAbsorber absorber;
  private final MergedReplicas merged;
  private final RequestDispatcher dispatcher;
  private final Transport raftTransport;
  private final OtherStores otherStores;
  private final GroupWire wire;
  private final LoopGroups groups;
  private final SnapshotTransfer snapshots;
  private final GroupClock clock;
  private final RemovalNotices notices;
  private final NewPeers newPeers;
  private final GarbagePasses garbage;
  private final BusyTime busyTime;
  private final PreloadedTransfers transfers;
  private final Map<Long, RegionHost.Hosted> regions = new LinkedHashMap<>();
  private final ReplicaTurns<RegionHost.Hosted> turns = new ReplicaTurns<>();
  /** The replicas that have replaced versions or request ids to drop. */
  private final SequencedSet<RegionHost.Hosted> withGarbage = new LinkedHashSet<>();
  /** The replicas whose change logs had entries at their last visit. */
  private final Set<RegionHost.Hosted> withChanges = new LinkedHashSet<>();
  /** The leases for which those logs were last checked. */
  private ChangeLeases checkedLeases = new ChangeLeases(0, Long.MAX_VALUE);
  private final List<ReplicaObserver> observers = new ArrayList<>();
  private long secondsSinceCollection;
  private TimestampSource timestamps;
  /** Only the home loop has it. */
  private EmptyReplicas emptyReplicas;
  /** Null if the node has no placement. Its group is on the home loop. */
  private PlacementPeer placement;
  /** Null if the node has no front end. */
  private StoreReplicas replicas;

  StoreLoop(SharedStore store, int index, Loop loop, ReplicaDestroyer destroyer, ReplicaAbsorber absorber,
      MergeQuestions questions) {
    this.store = store;
    this.index = index;
    this.loop = loop;
    this.destroyer = destroyer;
    this.absorber = absorber;
    ports = store.ports();
    host = store.host();
    dispatcher = index == 0 ? store.dispatcher() : new RequestDispatcher();
    Transport transport = ports.links().transport(loop);
    boolean awaitsGenerations = ports.probe().performs(CoreProbe.Duty.AWAIT_GENERATIONS);
    raftTransport = ports.probe().raftTransport(awaitsGenerations ? store.rollbackCheck().guard(transport) : transport);
    otherStores = new OtherStores(other -> ports.links().reaches(loop, other), store.supports(), store.succession());
    wire = newWire();
    groups = new LoopGroups(loop, dispatcher, this::unknownGroup, otherStores);
    groups.onBreakdown(this::broke);
    if (awaitsGenerations) {
      groups.admit(store.rollbackCheck()::admits);
      wire.leadAloneOnly(store.rollbackCheck()::isWaitOver);
    }
    snapshots = ports.snapshots().open(loop, groups, this::region);
    clock = new GroupClock(loop, ports.config().tickMillis());
    notices = new RemovalNotices(loop, transport, groups, new Removal());
    groups.tellDeparted(notices);
    newPeers = new NewPeers(new NewPeers.Environment(loop, transport, groups), host::known, this::createPeer);
    garbage = new GarbagePasses(loop, host);
    merged = new MergedReplicas(loop, host, questions, absorber, destroyer);
    busyTime = new BusyTime(loop, () -> ports.links().busyNanos(loop),
        new CommitFeed(ports.background().newCommitHistogram(), ports.timings().apply(loop)));
    transfers = new PreloadedTransfers(transport, ports.version());
    handle(RequestKind.PRELOAD, new PreloadServer(transport, regions::get));
    handle(RequestKind.SNAPSHOT, snapshots);
    handle(RequestKind.DEPARTURE, notices);
  }

  /** Registers this loop's handler of a kind of request that is for one region. Before the start. */
  void handle(RequestKind kind, RequestDispatcher.RequestHandler handler) {
    dispatcher.place(kind, ports.probe().handler(kind, handler));
  }

  /** One loop creates all replicas, so that no two of them overlap. */
  void createPeersWith(EmptyReplicas creator) {
    emptyReplicas = creator;
    handle(RequestKind.CREATE_PEER, newPeers);
  }

  private void createPeer(CreatePeer request, Consumer<CreatePeerAnswer> answer) {
    String lacking = ports.storage().room().lacking();
    if (lacking == null) emptyReplicas.create(request, answer);
    else answer.accept(new CreatePeerAnswer.Refused(lacking));
  }

  /** Before replicas are opened. */
  void bind(PlacementPeer placement, StoreReplicas replicas) {
    this.placement = placement;
    this.replicas = replicas;
  }

  /** Before replicas are opened. */
  void takeTimestampsFrom(TimestampSource source) { timestamps = source; }

  /** Any thread. */
  ReplicaFactory.Assignment assign(Region region, RaftGroup.Identity identity) {
    SnapshotPort port = snapshots.port(new RegionSnapshotSource(region, identity.addresses()),
        new ReplicaRestore(ports.storage().engine(), host, absorber, region.id()));
    return new ReplicaFactory.Assignment(
        new RegionHost.Environment(ports.probe().identity(identity), loop, wire, port, timestamps), busyTime,
        ports.fastRandom().get());
  }

  void add(RegionHost.Hosted hosted) {
    regions.put(hosted.id(), hosted);
    if (replicas != null) replicas.add(hosted);
    GroupClock.Ticked ticked = hosted.guard().ticked(hosted.executor());
    Runnable changed = turns.add(hosted);
    hosted.executor().onChange(changed);
    hosted.group().onStir(() -> {
      clock.wake(ticked);
      changed.run();
    });
    hosted.group().onPeerReturned(() -> observers.forEach(observer -> observer.peerReturned(hosted)));
    groups.add(hosted.group());
    ports.storage().keep(new LogCompactor.Replica(hosted.group(), loop,
        engine -> RegionHost.flushedIndex(engine, hosted.id()), engine -> stateSize(engine, hosted.region()),
        () -> snapshots.cutLimit(hosted.id())));
  }

  /** Blocks. */
  private static StateSize stateSize(Engine engine, Region region) {
    long bytes = engine.approximateBytes(Family.WRITE, region.range())
        + engine.approximateBytes(Family.HISTORY, region.range());
    return new StateSize(bytes, region.epoch().version());
  }

  /** Adds and starts a replica while the store runs. */
  void opened(RegionHost.Hosted replica) {
    add(replica);
    ports.probe().starting(replica);
    if (store.tombstones().has(replica.id(), replica.group().peer())) {
      destroyer.bury(replica, () -> {});
      return;
    }
    ports.storage().newRegions();
    if (replicas != null) replicas.opened(replica.id());
    start(replica.group());
  }

  void silenced(RaftGroup group) {
    groups.remove(group.id());
    turns.remove(regions.get(group.id()));
    if (replicas != null) replicas.remove(group.id());
    ports.probe().silenced(group.id());
  }

  void gone(RegionHost.Hosted replica) {
    regions.remove(replica.id());
    turns.remove(replica);
    withGarbage.remove(replica);
    withChanges.remove(replica);
    garbage.forget(replica);
    observers.forEach(observer -> observer.gone(this, replica));
    ports.storage().forget(replica.group());
    ports.probe().closed(replica.id());
  }

  private Region region(long id) {
    RegionHost.Hosted hosted = regions.get(id);
    return hosted == null ? null : hosted.region();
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
    RegionHost.Hosted region = regions.get(group.id());
    if (group.id() == StoreGroups.PLACEMENT_GROUP) ports.fatal().accept(evidence);
    else if (region != null) region.guard().broke(evidence);
  }

  void start() {
    regions.values().forEach(ports.probe()::starting);
    groups.all().forEach(StoreLoop::start);
  }

  private static void start(RaftGroup group) {
    group.stir();
    group.start();
  }

  /** Before the start. */
  public void observeWith(ReplicaObserver observer) { observers.add(observer); }

  /** Does the background work of the replicas that have changed and of a few others, and returns all of these. */
  List<RegionHost.Hosted> everySecond() {
    busyTime.everySecond();
    secondsSinceCollection++;
    List<RegionHost.Hosted> due = takeTurns();
    List<RaftGroup> some = Stream
        .concat(Stream.ofNullable(groups.group(StoreGroups.PLACEMENT_GROUP)),
            due.stream().map(RegionHost.Hosted::group))
        .toList();
    LongPredicate reaches = other -> ports.links().reaches(loop, other);
    snapshots.tick();
    if (ports.probe().performs(CoreProbe.Duty.CHECK_LIVENESS)) groups.checkLinks();
    if (ports.probe().performs(CoreProbe.Duty.NOTIFY_REMOVED_PEERS)) notices.tick(some);
    if (ports.probe().performs(CoreProbe.Duty.CREATE_PEERS)) newPeers.tick(some, reaches);
    if (ports.probe().performs(CoreProbe.Duty.REMOVE_MERGED_REPLICAS)) merged.look(due);
    if (index == 0) merged.lookAtBroken(store.quarantine().all());
    for (RegionHost.Hosted region : due) region.guard().run(() -> visit(region));
    if (ports.probe().performs(CoreProbe.Duty.SCAN_FOR_GARBAGE)) garbage.look(due);
    observers.forEach(observer -> observer.visit(this, due));
    return due;
  }

  private List<RegionHost.Hosted> takeTurns() {
    boolean trims = host.cache(loop).isTight();
    SequencedSet<RegionHost.Hosted> due = new LinkedHashSet<>(
        turns.rotate(trims ? TRIMMED_PER_SECOND : UNCHANGED_PER_SECOND));
    if (trims) due.forEach(region -> region.guard().run(region.executor()::trim));
    due.addAll(turns.takeChanged(GROUPS_PER_SECOND));
    return List.copyOf(due);
  }

  private void visit(RegionHost.Hosted region) {
    region.executor().reconfiguration().gatherReminders();
    if (region.executor().hasGarbage()) withGarbage.add(region);
    if (region.executor().applied().hasChanges()) withChanges.add(region);
    RaftGroup group = region.group();
    // What is under way may need another visit, and may end without a further change.
    if (region.executor().wantsTicks() || group.leads() && !group.peers().untold().isEmpty()) turns.repeat(region);
  }

  /** A change of the leases wakes no region, so the replicas that may have changes to drop are found here. */
  private void findReleasedChanges() {
    KnownLeases.View known = host.holds().leases().view();
    ChangeLeases now = new ChangeLeases(known.notice().generation(),
        known.leases().keptFrom(RetentionLease.Kind.CHANGES));
    if (now.equals(checkedLeases)) return;
    checkedLeases = now;
    withChanges.removeIf(region -> !region.executor().applied().hasChanges());
    withGarbage.addAll(withChanges);
  }

  void collectGarbage() {
    findReleasedChanges();
    long most = COLLECTED_PER_SECOND * Math.max(1, secondsSinceCollection);
    secondsSinceCollection = 0;
    for (long left = Math.min(most, withGarbage.size()); left > 0; left--) {
      RegionHost.Hosted region = withGarbage.removeFirst();
      region.guard().run(() -> {
        if (!region.executor().hasGarbage()) return;
        region.executor().forgetOldRequests();
        region.executor().applied().collectGarbage();
        if (regions.get(region.id()) == region) withGarbage.add(region);
      });
    }
  }

  void stop() {
    clock.stop();
    snapshots.stop();
  }

  /** The position among the store's loops; 0 for the home loop. Any thread. */
  public int index() { return index; }

  /** Any thread. */
  public Loop loop() { return loop; }

  /** The replicas on this loop, including those that are being destroyed. */
  public Collection<RegionHost.Hosted> regions() {
    return regions.values();
  }

  /** The regions that are led here, for a hand-over that cannot wait. */
  List<LeaderHandOver.Led> led() {
    return led(region -> region.executor().reconfiguration()::transferLeader);
  }

  /** The regions that are led here, for a hand-over whose targets may load their rows until a deadline for each region. */
  List<LeaderHandOver.Led> ledWithPreload(LongUnaryOperator deadlineNanos) {
    return led(region -> peer -> transfers.begin(region, peer, deadlineNanos.applyAsLong(region.id()),
        region.executor().reconfiguration()::transferLeader));
  }

  private List<LeaderHandOver.Led> led(Function<RegionHost.Hosted, GroupMembers.HandOver> handOver) {
    return regions.values().stream().filter(region -> region.group().leads())
        .map(region -> new LeaderHandOver.Led(region.group(), handOver.apply(region))).toList();
  }

  public PreloadedTransfers transfers() { return transfers; }

  /** Those of the regions that this loop has. */
  List<RegionHost.Hosted> held(Collection<Long> ids) {
    return ids.stream().map(regions::get).filter(Objects::nonNull).toList();
  }

  boolean holds(RegionHost.Hosted replica) { return replica.equals(regions.get(replica.id())); }

  RequestDispatcher dispatcher() { return dispatcher; }

  LoopGroups groups() { return groups; }

  SnapshotTransfer snapshots() { return snapshots; }

  RemovalNotices notices() { return notices; }

  BusyTime busyTime() { return busyTime; }

  public TimestampSource timestamps() { return timestamps; }

  GroupWire newWire() {
    return new GroupWire(loop, raftTransport, otherStores, store.catchUpBudget(),
        () -> ports.version().supports(Feature.LOG_RETENTION));
  }

  private final class Removal implements RemovalNotices.Retirement {

    @Override
    public void retire(RaftGroup group, Runnable buried) {
      if (group.id() == StoreGroups.PLACEMENT_GROUP) placement.retire(buried);
      else destroyer.bury(regions.get(group.id()), buried);
    }

    @Override
    public void exclude(long group, long peer, Runnable noted) { destroyer.exclude(group, peer, loop, noted); }
  }
}
