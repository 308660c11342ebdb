package io.vertikv.txn.region.replica;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupHost;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.group.member.ReplicaRecord;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.DueIndexMigration;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.RegionMachine;
import io.vertikv.txn.region.apply.RowObservers;
import io.vertikv.txn.region.cache.CacheBudget;
import io.vertikv.txn.region.cache.RowHandovers;
import io.vertikv.txn.region.execute.ColdReader;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.execute.RoundOrder;
import io.vertikv.txn.region.execute.Rounds;
import io.vertikv.txn.region.execute.SplitHandler;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.merge.MergeCounters;
import io.vertikv.txn.region.merge.MergeHost;
import io.vertikv.txn.split.KeyCounting;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;

/**
 * The regions of which this store has a replica: opens them, also those that split off one here, and finds the one that a key
 * belongs to. A replica is added and removed on its own loop; any thread may look.
 */
public final class RegionHost {
  /**
   * What all regions of a store share.
   *
   * @param apply the apply thread of each loop
   * @param workers for short jobs, which others wait for
   * @param longWorkers for jobs that read or write much of a region
   * @param splitWorkers count the keys of a split's children
   * @param machine what a group drives that has this executor: the executor, or who watches what passes between them
   * @param breakdown takes replicas out of service that are broken
   * @param version   to be asked before anything is written that older programs do not know
   */
  public record Shared(Engine engine, SegmentedLog log, LogSink writer, Function<Loop, ApplyWorker> apply,
      Executor workers, Executor longWorkers, Executor splitWorkers, ClientWorkers clients, RaftConfig raft,
      GroupLimits limits,
      RegionConfig config, Function<RegionExecutor, RegionMachine> machine,
      ReplicaGuard.Breakdown breakdown, ClusterVersion version, MonotonicClocks clocks) {}

  /**
   * A replica's place in its group and on its store.
   *
   * @param wire       of the loop, to the other replicas
   * @param snapshots  how its state travels; see {@link RegionExecutor} for what a restoring one must do
   * @param timestamps on the same loop
   */
  public record Environment(RaftGroup.Identity identity, Loop loop, GroupWire wire, SnapshotPort snapshots,
      TimestampSource timestamps) {}

  /**
   * A region with the loop that it is pinned to.
   *
   * @param guard through which work is done for it that may find it broken
   */
  public record Hosted(Loop loop, RegionExecutor executor, RaftGroup group, ReplicaGuard guard) {
    /** As it was applied last. */
    public Region region() { return executor.region(); }

    public long id() { return group.id(); }

    public JointRegion joint() { return new GuardedJointRegion(executor, guard); }
  }

  /** The lists of replaced versions of all replicas may take one such part of the size of the cache. */
  private static final int GARBAGE_PARTS = 8;
  private static final int OPENED_PER_TASK = 256;

  final Shared shared;
  private final CacheBudget cache;
  private final Map<Loop, CacheBudget> cacheByLoop = new ConcurrentHashMap<>();
  private final Map<Loop, ColdReader> coldReaders = new ConcurrentHashMap<>();
  private final Map<Loop, Rounds> rounds = new ConcurrentHashMap<>();
  private final RoundOrder roundOrder = new RoundOrder();
  private final RowHandovers handovers = new RowHandovers();
  private final WorkBudget work;
  private final HistoryHolds holds;
  private final ChangeFormat format;
  private final Optional<KeyCounting> counting;
  private final CommittedChanges changes = new CommittedChanges();
  private final RowObservers observers = new RowObservers();
  private final RegionIndex index = new RegionIndex();
  private final MergeCounters mergeCounters = new MergeCounters();
  final RangeClaims claims = new RangeClaims();
  private Function<Hosted, MergeHost> mergeHosts = replica -> MergeHost.NONE;
  private ObjLongConsumer<Hosted> beforeCheck = (replica, index) -> {};

  public RegionHost(Shared shared, ChangeFormat format) { this(shared, format, Optional.empty()); }

  /** @param counting see {@link io.vertikv.txn.split.KeyUnits#counting} */
  public RegionHost(Shared shared, ChangeFormat format, Optional<KeyCounting> counting) {
    this.format = format;
    this.counting = counting;
    this.shared = shared;
    this.cache = new CacheBudget(shared.config().versionCacheBytesMax());
    this.work = new WorkBudget(shared.config().workBytesMax());
    this.holds = new HistoryHolds(shared.config().retentionMillis(),
        () -> shared.config().versionCacheBytesMax() / GARBAGE_PARTS / Math.max(1, index.count()));
  }

  /** Of all regions here, to be used on that loop. */
  public CacheBudget cache(Loop loop) {
    return cacheByLoop.computeIfAbsent(loop, absent -> cache.forAnotherLoop());
  }

  private ColdReader coldReader(Loop loop) {
    return coldReaders.computeIfAbsent(loop, absent -> new ColdReader(shared.clients().coldReads(), loop));
  }

  /** Of all regions here. */
  public RoundOrder roundOrder() { return roundOrder; }

  public WorkBudget work() {
    return work;
  }

  /** Of all regions here. */
  public HistoryHolds holds() {
    return holds;
  }

  /** Of all regions here. */
  public CommittedChanges changes() {
    return changes;
  }

  /** Of all regions here. */
  public MergeCounters mergeCounters() {
    return mergeCounters;
  }

  /** Of all regions here. */
  public RowObservers observers() { return observers; }

  /** Before anything is opened. */
  public void mergeThrough(Function<Hosted, MergeHost> hosts) { mergeHosts = hosts; }

  /** Before anything is opened; see {@code Reconfiguration.beforeCheck}. */
  public void beforeCheck(ObjLongConsumer<Hosted> task) {
    beforeCheck = task;
  }

  /**
   * Opens every replica that was {@link #found}, except those that are quarantined or turn out to be broken. Blocks.
   *
   * @param runAll runs the tasks, in any order and on any threads, and returns when all have ended
   */
  public List<Hosted> openFound(ReplicaFactory replicaFactory, ReplicaQuarantine quarantine,
      Consumer<List<Runnable>> runAll) {
    SortedMap<Long, Hosted> opened = new ConcurrentSkipListMap<>();
    boolean migrates = DueIndexMigration.mayBeNeeded(shared.engine());
    SplitHandler children = new ChildOpener(this, shared, replicaFactory);
    Consumer<List<Map.Entry<Long, RegionRecord>>> open = some -> {
      try (RecordScan records = new RecordScan(shared.engine(), some.getLast().getKey())) {
        for (Map.Entry<Long, RegionRecord> found : some) quarantine.admits(found.getKey(), () -> {
          records.advanceTo(found.getKey());
          RaftGroup.Identity identity = identity(records, found.getKey(), replicaFactory.store());
          Region region = regionOf(found.getValue(), identity);
          if (migrates) DueIndexMigration.move(shared.engine(), region);
          opened.put(region.id(), build(records, region, replicaFactory.assign(region, identity), children));
        });
      }
    };
    runAll.accept(found(shared.engine()).entrySet().stream().gather(Gatherers.windowFixed(OPENED_PER_TASK))
        .<Runnable>map(some -> () -> open.accept(some)).toList());
    opened.values().forEach(index::add);
    return List.copyOf(opened.values());
  }

  /** Builds a replica that the engine holds, without adding it. Blocks. */
  Hosted build(long id, RegionRecord record, BiFunction<Region, RaftGroup.Identity, ReplicaFactory.Assignment> assign,
      ReplicaFactory replicaFactory) {
    RaftGroup.Identity identity = identity(shared.engine(), id, replicaFactory.store());
    Region region = regionOf(record, identity);
    DueIndexMigration.move(shared.engine(), region);
    return build(region, assign.apply(region, identity), replicaFactory);
  }

  private static Region regionOf(RegionRecord record, RaftGroup.Identity identity) {
    return new Region(identity.group(), record.range(), record.epoch(), identity.founders());
  }

  /** The regions of which the engine holds a replica, as far as they were ever written down. Blocks. */
  public static SortedMap<Long, RegionRecord> found(Engine engine) {
    return RegionRecord.all(engine);
  }

  /** This store's part in a region that was {@link #found}. Blocks. */
  public static RaftGroup.Identity identity(EngineReader engine, long region, long store) {
    Membership members = GroupRecord.membership(engine, region).orElse(Membership.UNINITIALISED);
    PeerAddresses homes = GroupRecord.addresses(engine, region).orElse(PeerAddresses.NONE);
    long peer = peer(engine, region, store, () -> homes);
    if (peer == 0)
      throw new IllegalStateException("region " + region + " is here, and store " + store + " not its peer");
    return new RaftGroup.Identity(region, peer, members, homes);
  }

  /** The peer as which this store takes part in a region that was {@link #found}; 0: nothing says so. Blocks. */
  public static long peer(Engine engine, long region, long store) {
    return peer(engine, region, store, () -> GroupRecord.addresses(engine, region).orElse(PeerAddresses.NONE));
  }

  private static long peer(EngineReader engine, long region, long store, Supplier<PeerAddresses> homes) {
    long peer = ReplicaRecord.peer(engine, region);
    if (peer != 0) return peer;
    for (Map.Entry<Long, Long> assignment : homes.get().storeOfPeer().entrySet()) {
      if (assignment.getValue() == store) peer = assignment.getKey();
    }
    return peer;
  }

  /** Blocks. */
  Hosted build(Region founded, ReplicaFactory.Assignment assignment, ReplicaFactory replicaFactory) {
    return build(founded, assignment, new ChildOpener(this, shared, replicaFactory));
  }

  /** Blocks. @param founded what it is unless the engine knows better, which then is told */
  Hosted build(Region founded, ReplicaFactory.Assignment assignment, SplitHandler splitHandler) {
    if (RegionRecord.read(shared.engine(), founded.id()).isEmpty()) record(founded);
    return build(shared.engine(), founded, assignment, splitHandler);
  }

  /** Blocks. @param records the engine, or a quicker way to what the engine holds of this region */
  private Hosted build(EngineReader records, Region founded, ReplicaFactory.Assignment assignment,
      SplitHandler splitHandler) {
    Environment place = assignment.place();
    RandomGenerator random = assignment.random();
    ApplyWorker apply = shared.apply().apply(place.loop());
    ReplicaGuard guard = new ReplicaGuard(founded.id(), place.loop(), shared.breakdown());
    Loop loop = guard.loop();
    Executor workers = guard.workers(shared.workers());
    RegionExecutor executor = new RegionExecutor(new RegionExecutor.Parts(founded, loop, shared.engine(),
        place.timestamps(), workers, guard.workers(shared.splitWorkers()), coldReader(place.loop()),
        rounds.computeIfAbsent(place.loop(), own -> new Rounds(own, roundOrder)),
        guard.workers(shared.clients().commands()),
        guard.workers(shared.clients().scripts()), assignment.timings(), random, cache(place.loop()),
        handovers, work, holds, shared.version(), shared.clocks(), changes, observers, format, counting),
        shared.config(), records, (target, entries) -> apply.submit(founded.id(), target, place.loop(), entries));
    GuardedMachine machine = new GuardedMachine(shared.machine().apply(executor), guard);
    executor.applied().through(machine);
    GroupHost host = new GroupHost(loop, guard.log(shared.writer()), apply, records, place.wire(), workers,
        shared.raft(), shared.limits());
    RaftGroup group = new RaftGroup(host, place.identity(),
        new RaftGroup.Machine(machine, machine, place.snapshots(), executor.applied().appliedIndex()),
        shared.log().group(founded.id()), random);
    group.peers().outgrowDeparted();
    machine.bind(group);
    executor.bind(group);
    if (!group.membership().isInitialised()) executor.awaitSnapshot();
    executor.reconfiguration().onSplit(splitHandler);
    Hosted hosted = new Hosted(place.loop(), executor, group, guard);
    executor.merges().mergeThrough(mergeHosts.apply(hosted), mergeCounters);
    executor.reconfiguration().beforeCheck(index -> beforeCheck.accept(hosted, index));
    return hosted;
  }

  private void record(Region region) {
    EngineBatch batch = new EngineBatch();
    new RegionRecord(region.range(), region.epoch()).put(region.id(), batch);
    shared.engine().write(batch);
  }

  void add(Hosted hosted) { index.add(hosted); }

  /** The replica is destroyed. */
  public void remove(long region) { index.remove(region); }

  /** Null: not on this store. */
  public Hosted regionOf(byte[] key) {
    return index.regionOf(key);
  }

  /** The replica with the greatest first key below this one; null: there is none. */
  public Hosted before(byte[] key) {
    return index.before(key);
  }

  /** Null: not on this store. */
  public Hosted region(long id) {
    return index.region(id);
  }

  /** What the region is; null: it is not on this store, or its leader here does not know yet. */
  public Region known(long id) {
    Hosted hosted = region(id);
    boolean behind = hosted == null || hosted.group().leads() && !hosted.executor().serving();
    return behind ? null : hosted.region();
  }

  /** Those that have a part of the range. */
  public List<Hosted> overlapping(KeyRange range) {
    return index.overlapping(range);
  }

  public int count() { return index.count(); }

  /** In the order of their keys. */
  public Collection<Hosted> all() {
    return index.all();
  }

  /** The index up to which a region's writes survive a crash in the engine. Blocks. */
  public static long flushedIndex(Engine engine, long region) {
    return AppliedState.read(engine, region, ReadTier.FLUSHED).index;
  }

  /** What a region's replica has applied, as the engine holds it now. Blocks. */
  public static long appliedIndex(Engine engine, long region) {
    return AppliedState.read(engine, region, ReadTier.DISK).index;
  }

  public static long appliedTerm(Engine engine, long region) {
    return AppliedState.read(engine, region, ReadTier.DISK).term;
  }
}
