package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.proof.doubles.snapshot.MemorySnapshots;
import io.vertikv.proof.doubles.snapshot.PowerSwitch;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipCodec;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.FailingEngine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.catchup.CatchUpBudget;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.raftlog.Logs;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.snapshot.RegionPoint;
import io.vertikv.store.snapshot.SnapshotBudget;
import io.vertikv.store.snapshot.SnapshotConfig;
import io.vertikv.store.snapshot.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One group on four stores in the heap, on one loop. Peers have the numbers of their stores; 1 to 3 are the founders, and 1 leads first. */
final class GroupCluster {
  static final long GROUP = 4;
  static final Membership FOUNDERS = Membership.of(PeerSet.of(1, 2, 3));
  static final RegionEpoch EPOCH = new RegionEpoch(1, 1);
  private static final PeerAddresses HOMES = PeerAddresses.of(Map.of(1L, 1L, 2L, 2L, 3L, 3L));
  private static final GroupLimits NEVER_IDLE = new GroupLimits(64, 1 << 20, 1 << 20, 1 << 16, 1 << 20, 0);
  private static final SnapshotConfig TRANSFERS = new SnapshotConfig(700, 300, 100, 0, 0, 2, 2, 500, 100, 5_000,
      1_000_000, 0);
  private static final RaftLogConfig UNCACHED = new RaftLogConfig(1 << 16, 4096, 0, 4, 4096);
  private static final byte[] APPLIED = {'a'};
  private static final int STEP_MILLIS = 100;
  private static final int STEPS_MAX = 300;

  final HandLoop loop = new HandLoop();
  private final List<Store> stores = new ArrayList<>();
  private final SyncMode mode;
  private final long catchUpBytesPerSecond;

  GroupCluster() { this(SyncMode.ALWAYS); }

  GroupCluster(SyncMode mode) { this(mode, 0); }

  /** @param catchUpBytesPerSecond 0: no limit */
  GroupCluster(SyncMode mode, long catchUpBytesPerSecond) {
    this.mode = mode;
    this.catchUpBytesPerSecond = catchUpBytesPerSecond;
    for (long id = 1; id <= 4; id++) stores.add(new Store(id, Logs.device()));
    store(1).group.campaign();
    until(() -> stores.subList(0, 3).stream().allMatch(store -> store.group.appliedIndex() > 0));
    assertTrue(store(1).group.leads());
  }

  Store store(long id) { return stores.get((int) id - 1); }

  /** Starts all stores again, disconnected, with only the synced part of their logs and with empty engines. */
  void cutPower() {
    stores.replaceAll(old -> new Store(old.id, old.device.copy(new SplittableRandom(1))));
    for (Store store : stores) store.connected = false;
  }

  /** Store 1 commits and applies so many commands, each of which adds a row. */
  void write(int commands) {
    RaftGroup leader = store(1).group;
    for (int i = 0; i < commands; i++)
      assertInstanceOf(ProposeOutcome.Proposed.class, leader.propose(new EntryBytes(Bytes.utf8("row " + i))));
    leader.pump();
    until(() -> leader.appliedIndex() == leader.status().lastIndex());
  }

  void until(BooleanSupplier done) {
    for (int steps = 0; !done.getAsBoolean(); steps++) {
      assertTrue(steps < STEPS_MAX, "the condition was never met");
      step();
    }
  }

  void runSeconds(int seconds) {
    for (int millis = 0; millis < 1000 * seconds; millis += STEP_MILLIS) step();
  }

  private void step() {
    loop.advance(STEP_MILLIS);
    for (Store store : stores) {
      store.group.tick();
      store.snapshots.tick();
      store.lanes.run("log-writer");
      store.lanes.run("apply");
      loop.run();
    }
  }

  private static void fail(Throwable failure) { throw new AssertionError(failure); }

  /** A store with its replica and that replica's state machine. */
  final class Store implements Transport, GroupListener, ApplyTarget, GroupSnapshots.Replica {
    final long id;
    final FailingEngine engine = new FailingEngine(new MemoryEngine());
    final SimLogDevice device;
    final MemorySnapshots disk = new MemorySnapshots(new PowerSwitch(), new SplittableRandom(1));
    final List<RuntimeException> fatal = new ArrayList<>();
    final List<RuntimeException> breakdowns = new ArrayList<>();
    final SegmentedLog log;
    final LoopGroups groups;
    final GroupSnapshots snapshots;
    final RaftGroup group;
    private final HandLanes lanes = new HandLanes();
    private final ApplyWorker apply;
    boolean connected = true;
    boolean suspended;
    Consumer<Consumer<Boolean>> onMakeRoom = made -> made.accept(true);
    Runnable onExport = () -> {};
    /** Runs after the store has taken a request of a snapshot. */
    Runnable onRequest = () -> {};

    private Store(long id, SimLogDevice device) {
      this.id = id;
      this.device = device;
      log = openLog();
      LogWriter writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(mode), loop::nanoTime, _ -> {},
          GroupCluster::fail);
      apply = new ApplyWorker(lanes, engine, WriteBehind.NONE, GroupCluster::fail);
      apply.start("apply");
      OtherStores others = new OtherStores(other -> other != 0, new StoreSupports(id), new Succession(id));
      groups = new LoopGroups(loop, new RequestDispatcher(), (_, _) -> null, others);
      groups.onBreakdown((_, evidence) -> breakdowns.add(evidence));
      snapshots = new GroupSnapshots(new GroupSnapshots.Environment(loop, loop::execute, this, engine,
          new SnapshotStore(disk)), new SnapshotBudget(TRANSFERS), groups, fatal::add);
      GroupWire wire = new GroupWire(loop, this, others,
          new CatchUpBudget(catchUpBytesPerSecond, RaftConfig.defaults().inflightBytesMax()), () -> true);
      GroupHost host = new GroupHost(loop, writer, apply, engine, wire, this::work, RaftConfig.defaults(), NEVER_IDLE);
      RaftGroup.Identity identity = FOUNDERS.contains(id)
          ? new RaftGroup.Identity(GROUP, id, FOUNDERS, HOMES)
          : new RaftGroup.Identity(GROUP, id, Membership.UNINITIALISED, PeerAddresses.NONE);
      group = new RaftGroup(host, identity, new RaftGroup.Machine(this, this, snapshots.port(this::describe, this), 0),
          log.group(GROUP), new SplittableRandom(id));
      groups.add(group);
    }

    private SegmentedLog openLog() {
      try {
        return SegmentedLog.open(device, UNCACHED);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    /** What a worker throws stops a node. */
    private void work(Runnable job) {
      try {
        job.run();
      } catch (RuntimeException failure) {
        fatal.add(failure);
      }
    }

    List<Bytes> rows() {
      List<Bytes> rows = new ArrayList<>();
      try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK)) {
        while (cursor.next()) rows.add(Bytes.of(cursor.value()));
      }
      return rows;
    }

    RegionPoint describe(EngineReader state) {
      onExport.run();
      ByteReader applied = new ByteReader(state.get(Family.META, APPLIED, ReadTier.DISK));
      MembershipPayload members = new MembershipPayload(GroupRecord.membership(state, GROUP).orElse(FOUNDERS),
          group.addresses().attachment());
      return new RegionPoint(GROUP, EPOCH, KeyRange.ALL, new LogMark(applied.u64(), applied.u64()),
          Bytes.of(MembershipCodec.encode(members)),
          List.of(new FamilyRange(Family.META, KeyRange.prefix(APPLIED)),
              new FamilyRange(Family.META, GroupRecord.records(GROUP)), new FamilyRange(Family.WRITE, KeyRange.ALL)));
    }

    private boolean reaches(long other) { return connected && store(other).connected; }

    @Override
    public void send(long to, GroupMessage message) {
      if (reaches(to)) loop.execute(() -> store(to).groups.received(id, List.of(message)));
    }

    @Override
    public void request(long to, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      loop.execute(() -> {
        if (reaches(to)) {
          store(to).snapshots.asked(id, payload, answer -> loop.execute(() -> reply.answered(answer)));
          store(to).onRequest.run();
        } else {
          reply.failed(RequestFailure.NOT_SENT);
        }
      });
    }

    @Override
    public void flush() {}

    @Override
    public void roleChanged(SoftState state) {}

    @Override
    public void committed(long index) {}

    @Override
    public void apply(List<LogEntry> entries) { apply.submit(GROUP, this, loop, entries); }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {
      for (LogEntry entry : entries) {
        if (entry.kind() == EntryKind.COMMAND)
          batch.put(Family.WRITE, new ByteWriter().u64(entry.index()).toByteArray(),
              ((EntryBytes) entry.payload()).bytes().array());
        batch.put(Family.META, APPLIED, new ByteWriter().u64(entry.index()).u64(entry.term()).toByteArray());
      }
    }

    @Override
    public void applied(List<LogEntry> entries) { group.applied(entries.getLast().index()); }

    @Override
    public void restored(SnapshotMark snapshot) { suspended = false; }

    @Override
    public void makeRoom(RegionRecord wanted, Consumer<Boolean> made) { onMakeRoom.accept(made); }

    @Override
    public void suspend(Runnable quiet) {
      suspended = true;
      loop.execute(quiet);
    }

    @Override
    public Runnable reread() { return () -> {}; }

    @Override
    public void resume() { suspended = false; }
  }
}
