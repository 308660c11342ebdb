package io.vertikv.txn.region.replica;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogAdoption;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.NewPeers;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.RemovalNotices;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostMajority;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.Loop.Cancellable;
import io.vertikv.store.loop.SerialWorker;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.store.rpc.Transport.RequestFailure;
import io.vertikv.store.snapshot.SnapshotBudget;
import io.vertikv.store.snapshot.SnapshotConfig;
import io.vertikv.store.snapshot.SnapshotRecovery;
import io.vertikv.store.snapshot.SnapshotStore;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.ConnectedStores;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.RowObservers;
import io.vertikv.txn.region.execute.ColdReads;
import io.vertikv.txn.region.split.SplitRecovery;
import io.vertikv.txn.split.KeyCounting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/** A store whose replicas come and go, put together as the server does it. It can die at any moment and start again. */
final class PeerStore {
  private static final long TICK_MILLIS = 20;
  private static final long SECOND_MILLIS = 1000;
  private static final GroupLimits LIMITS = new GroupLimits(256, 1 << 20, 1 << 20, 1 << 20, 5, 0);
  static final SnapshotConfig SNAPSHOTS = new SnapshotConfig(1000, 500, 400, 0, 0, 2, 2, 50, 10, 500, 2_000, 0);

  private static final RaftLogConfig LOG = new RaftLogConfig(1 << 20, 1 << 20, 4 << 20, 4, 1 << 20);

  final long id;
  private final PeerStores all;
  private final Path folder;
  private final SimLogDevice device;
  MemoryEngine engine = new MemoryEngine();
  /** What the replicas use of the engine, from the next start on. */
  UnaryOperator<Engine> engineOfHost = UnaryOperator.identity();
  /** What breaks in its replicas. */
  final FailingMachine.Plan failing = new FailingMachine.Plan();
  /** What waits for the threads of scripts; the test runs it. */
  final List<Runnable> scriptJobs = new ArrayList<>();
  /** By region, the index of an entry that has ended the process twice. */
  final Map<Long, Long> fatalEntries = new HashMap<>();
  /** How its splits divide counters, from the next start on. */
  Optional<KeyCounting> counting = Optional.empty();
  /** While it is set, the test stands for another loop than that of the replicas. */
  boolean callsFromOtherLoop;
  /** Of the program that it runs. */
  String build = "1";
  /** Why the process would have ended; null: it has not. */
  RuntimeException ended;
  /** What the replicas and the quarantine use until the next crash; null: the engine itself. */
  boolean appliesPaused;
  private FaultyEngine faulty;
  /** Null: dead. */
  private Life life;

  PeerStore(PeerStores all, long id, Path folder) {
    this.all = all;
    this.id = id;
    this.folder = folder;
    this.device = new SimLogDevice(new SplittableRandom(id));
  }

  void start() throws IOException {
    life = new Life();
    life.begin();
  }

  /** With what the engine had not flushed. */
  void crash() {
    life.dead = true;
    life = null;
    faulty = null;
    device.restartProcess();
    engine = engine.crash(new SplittableRandom(id));
  }

  /** What an operator does to a store that is dead, after others were lost for good. */
  List<LostMajority> recover(Set<Long> lost) throws IOException {
    List<LostMajority> found = new ArrayList<>();
    EngineBatch batch = new EngineBatch();
    try (SegmentedLog log = SegmentedLog.open(device, LOG)) {
      for (long region : RegionHost.found(engine).keySet()) {
        LostMajority group = LostMajority.look(engine, log.group(region), new LostMajority.Replica(region,
            RegionHost.peer(engine, region, id), RegionHost.appliedIndex(engine, region)), Membership.UNINITIALISED,
            lost);
        found.add(group);
        if (group.standing() == LostMajority.Diagnosis.LOST) group.recover(batch);
      }
    }
    engine.write(batch);
    engine.flush();
    return found;
  }

  /** Starts again with a view of the engine whose faults the caller controls. */
  FaultyEngine restartFaulty() throws IOException {
    engine.flush();
    crash();
    faulty = new FaultyEngine(engine);
    start();
    return faulty;
  }

  RegionHost host() { return life.host; }

  boolean alive() { return life != null; }

  /** Whether its log gets no further segment. */
  void logFull(boolean full) {
    device.full(full);
  }

  /** Null: not here. */
  RegionHost.Hosted replica(long region) {
    return life == null ? null : life.host.region(region);
  }

  EmptyReplicas peerFactory() { return life.peerFactory; }

  ReplicaAbsorber absorber() { return life.absorber; }

  ReplicaDestroyer destroyer() { return life.destroyer; }

  /** Whether no replica is being destroyed or taken over. */
  boolean isIdle() {
    return life.destroyer.isIdle() && life.absorber.isIdle();
  }

  ChildOpener newChildOpener() { return new ChildOpener(life.host, life.host.shared, life); }

  ReplicaMover newMover() { return new ReplicaMover(life.host, life.destroyer, life); }

  /** Moves the replica to the loop that it is on. */
  void move(ReplicaMover mover, long region) {
    mover.move(replica(region), life::assign);
  }

  /** Closes the replica, which keeps its data and log. Returns the task that opens it again. */
  Runnable close(long region) {
    RegionHost.Hosted closed = replica(region);
    life.destroyer.takeOutOfService(closed, () -> life.destroyer.release(closed));
    all.loop.until(() -> replica(region) == null);
    return () -> {
      RegionHost.Hosted opened = life.host.build(region, RegionRecord.read(engine, region).orElseThrow(), life::assign,
          life);
      life.host.add(opened);
      life.opened(opened);
    };
  }

  int snapshotsUnderWay() { return life.snapshots.underWay(); }

  boolean hasLog(long region) { return life.host.shared.log().group(region).lastIndex() > 0; }

  CommittedChanges changes() { return life.host.changes(); }

  RowObservers observers() { return life.host.observers(); }

  ReplicaRestore newRestore(long region) { return new ReplicaRestore(engine, life.host, life.absorber, region); }

  HistoryHolds holds() { return life.host.holds(); }

  void admit(LongPredicate stores) { life.groups.admit(stores); }

  Tombstones tombstones() { return life.tombstones; }

  ReplicaQuarantine quarantine() { return life.quarantine; }

  private void ended(RuntimeException evidence) { ended = evidence; }

  /** What the engine has survives a crash, and the log forgets it, whoever may still want it. */
  void compact(long region) {
    engine.flush();
    replica(region).group().compact(RegionHost.flushedIndex(engine, region), Long.MAX_VALUE, true);
  }

  /** Every key of a family, as text; of reminders those that they remind of. */
  List<String> keys(Family family) {
    List<String> found = new ArrayList<>();
    try (EngineCursor cursor = engine.cursor(family, KeyRange.ALL, ReadTier.DISK)) {
      while (cursor.next())
        found.add(TestOperation.text(family == Family.TTL ? RegionKeys.reminded(cursor.key()) : cursor.key()));
    }
    return found;
  }

  void received(long from, GroupMessage message) {
    if (life != null) life.groups.received(from, List.of(message));
  }

  void asked(long from, byte[] payload, Consumer<byte[]> answer) {
    if (life != null) life.groups.asked(from, payload, answer);
  }

  /** From a start to a crash. */
  private final class Life
      implements
        ReplicaFactory,
        ReplicaDestroyer.Listener,
        RemovalNotices.Retirement,
        Transport,
        Loop {
    final Tombstones tombstones;
    final RegionHost host;
    final LoopGroups groups;
    final GroupSnapshots snapshots;
    final EmptyReplicas peerFactory;
    final ReplicaDestroyer destroyer;
    final ReplicaQuarantine quarantine;
    final ReplicaAbsorber absorber;
    private final MergedReplicas merged;
    private final RemovalNotices notices;
    private final NewPeers newPeers;
    private final GroupWire wire = new GroupWire(this, this, ConnectedStores.create());
    boolean dead;

    Life() throws IOException {
      SegmentedLog log = SegmentedLog.open(device, LOG);
      SnapshotStore files = new SnapshotStore(DiskSnapshots.open(folder));
      if (!SnapshotRecovery.run(engine, files).broken().isEmpty()) throw new AssertionError("a broken snapshot");
      ReplicaAbsorber.removeCovered(engine);
      tombstones = Tombstones.read(engine);
      Engine used = faulty == null ? engine : faulty;
      quarantine = ReplicaQuarantine
          .read(new ReplicaQuarantine.Environment(id, used, workers(), this, PeerStore.this::ended, build));
      fatalEntries.forEach(quarantine::endedProcess);
      ReplicaDestroyer.resume(engine, log, tombstones, id, quarantine::holds);
      SplitRecovery.remember(engine, log);
      found();
      for (long region : RegionHost.found(engine).keySet()) {
        if (!quarantine.admits(region, () -> RegionHost.appliedIndex(engine, region))) continue;
        LogAdoption.adopt(log, region, RegionHost.appliedIndex(engine, region), RegionHost.appliedTerm(engine, region));
      }
      SerialWorker.Factory lanes = all.loop.lanes(() -> !dead, () -> false);
      LogWriter writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(SyncMode.ALWAYS), all.loop::nanoTime,
          nanos -> {}, Life::fail);
      ApplyWorker apply = new ApplyWorker(all.loop.lanes(() -> !dead, () -> appliesPaused), engine, WriteBehind.NONE,
          Life::fail);
      apply.start("apply");
      RequestDispatcher dispatcher = new RequestDispatcher();
      groups = new LoopGroups(this, dispatcher, (from, message) -> {
        if (tombstones.has(message.group(), message.toPeer()))
          notices().addressed(from, message.group(), message.toPeer());
        if (quarantine.holds(message.group(), message.toPeer()))
          notices().broken(from, message.group(), message.toPeer());
        return null;
      }, ConnectedStores.create());
      snapshots = new GroupSnapshots(new GroupSnapshots.Environment(this, workers(), this, engine, files),
          new SnapshotBudget(SNAPSHOTS),
          groups,
          Life::fail);
      dispatcher.place(RequestKind.SNAPSHOT, snapshots);
      host = new RegionHost(
          new RegionHost.Shared(engineOfHost.apply(used), log, writer, loop -> apply, workers(), workers(), workers(),
              new ClientWorkers(new ColdReads(engine, workers(), 4, this::nanoTime), workers(), scriptJobs::add),
              RaftConfig.defaults(),
              LIMITS, RegionConfig.defaults(), executor -> new FailingMachine(executor, failing), quarantine,
              ClusterVersion.newest(), new MonotonicClocks(0, this::nanoTime, 0)),
          (write, records) -> {
            if (!write.rows().isEmpty()) records.accept(write.rows().firstKey());
          }, counting);
      groups.onBreakdown((group, evidence) -> host.region(group.id()).guard().broke(evidence));
      destroyer = new ReplicaDestroyer(host, tombstones, this);
      peerFactory = new EmptyReplicas(host, this, tombstones, this);
      absorber = new ReplicaAbsorber(host, destroyer, this, tombstones, quarantine::holds);
      MergeQuestions questions = new MergeQuestions(new MergeQuestions.Environment(id, this, loop -> this,
          () -> all.all().stream().map(store -> store.id).toList()), host);
      dispatcher.place(RequestKind.MERGE, questions);
      host.mergeThrough(replica -> questions.hostOf(replica, absorber));
      merged = new MergedReplicas(this, host, questions, absorber, destroyer);
      snapshots.confine(region -> host.region(region) == null ? null : host.region(region).region());
      notices = new RemovalNotices(this, this, groups, this);
      groups.tellDeparted(notices);
      quarantine.serve(new ReplicaQuarantine.Store(host, destroyer, tombstones, notices::broken));
      dispatcher.place(RequestKind.DEPARTURE, notices);
      newPeers = new NewPeers(new NewPeers.Environment(this, this, groups), host::known, peerFactory);
      dispatcher.place(RequestKind.CREATE_PEER, newPeers);
    }

    private RemovalNotices notices() { return notices; }

    private void found() {
      boolean founds = id < PeerStores.COUNT && !tombstones.of(PeerStores.REGION)
          && GroupRecord.membership(engine, PeerStores.REGION).isEmpty();
      if (!founds) return;
      EngineBatch batch = new EngineBatch();
      GroupRecord.put(PeerStores.REGION,
          new MembershipPayload(all.founded.membership(), all.founders.attachment()), batch);
      new RegionRecord(all.founded.range(), all.founded.epoch()).put(PeerStores.REGION, batch);
      engine.write(batch);
      engine.flush();
    }

    void begin() {
      host.openFound(this, quarantine, tasks -> tasks.forEach(Runnable::run)).forEach(this::opened);
      schedule(TICK_MILLIS, this::tick);
      schedule(SECOND_MILLIS, this::everySecond);
    }

    private void tick() {
      for (RegionHost.Hosted each : List.copyOf(host.all())) each.guard().ticked(each.executor()).tick();
      schedule(TICK_MILLIS, this::tick);
    }

    private void everySecond() {
      snapshots.tick();
      notices.tick(groups.all());
      quarantine.everySecond();
      merged.look(host.all());
      merged.lookAtBroken(quarantine.all());
      for (RegionHost.Hosted each : List.copyOf(host.all())) each.executor().reconfiguration().gatherReminders();
      newPeers.tick(groups.all(), store -> all.reaches(id, store));
      schedule(SECOND_MILLIS, this::everySecond);
    }

    private static void fail(Throwable failure) { throw new AssertionError(failure); }

    private Executor workers() { return this::execute; }

    // ---- replicas

    @Override
    public long store() { return id; }

    @Override
    public Assignment assign(Region region, RaftGroup.Identity identity) {
      RegionSnapshotSource source = new RegionSnapshotSource(region, identity.addresses());
      return new Assignment(new RegionHost.Environment(identity, this, wire,
          snapshots.port(source, new ReplicaRestore(faulty == null ? engine : faulty, host, absorber, region.id())),
          all.clock),
          RegionTimings.NONE, new SplittableRandom(31 * id + identity.group()));
    }

    @Override
    public void opened(RegionHost.Hosted child) {
      groups.add(child.group());
      if (tombstones.has(child.id(), child.group().peer())) destroyer.bury(child, () -> {});
      else child.group().start();
    }

    @Override
    public void silenced(RaftGroup group) { groups.remove(group.id()); }

    @Override
    public void still(RaftGroup group) { snapshots.forget(group.id()); }

    @Override
    public void gone(RegionHost.Hosted replica) {}

    @Override
    public void retire(RaftGroup group, Runnable buried) { destroyer.bury(host.region(group.id()), buried); }

    @Override
    public void exclude(long group, long peer, Runnable noted) { destroyer.exclude(group, peer, this, noted); }

    // ---- the wire

    @Override
    public void send(long to, GroupMessage message) {
      if (!dead) all.send(id, to, message);
    }

    @Override
    public void request(long to, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      all.request(id, to, payload, deadlineNanos, new ReplyTarget() {
        @Override
        public void answered(byte[] answer) {
          if (!dead) reply.answered(answer);
        }

        @Override
        public void failed(RequestFailure failure) {
          if (!dead) reply.failed(failure);
        }
      });
    }

    @Override
    public void flush() {}

    // ---- the loop, as long as it lives

    private Runnable mortal(Runnable task) {
      return () -> {
        if (!dead) task.run();
      };
    }

    @Override
    public void execute(Runnable task) { all.loop.execute(mortal(task)); }

    @Override
    public Cancellable schedule(long delayMillis, Runnable task) {
      return all.loop.schedule(delayMillis, mortal(task));
    }

    @Override
    public long nanoTime() { return all.loop.nanoTime(); }

    @Override
    public long wallMillis() { return all.loop.wallMillis(); }

    @Override
    public boolean inLoop() { return !callsFromOtherLoop; }
  }
}
