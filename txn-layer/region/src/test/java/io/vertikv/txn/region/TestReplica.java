package io.vertikv.txn.region;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.log.SimLogDevice;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.SnapshotNeed;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogAdoption;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.Succession;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.snapshot.RestoreOutcome;
import io.vertikv.store.snapshot.SendOutcome;
import io.vertikv.store.snapshot.SnapshotArrival;
import io.vertikv.store.snapshot.SnapshotBudget;
import io.vertikv.store.snapshot.SnapshotConfig;
import io.vertikv.store.snapshot.SnapshotHost;
import io.vertikv.store.snapshot.SnapshotId;
import io.vertikv.store.snapshot.SnapshotReceiver;
import io.vertikv.store.snapshot.SnapshotSender;
import io.vertikv.store.snapshot.SnapshotStore;
import io.vertikv.store.snapshot.SnapshotTask;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import io.vertikv.txn.Tx;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.direct.DirectReader;
import io.vertikv.txn.region.execute.ColdReads;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.ClientWorkers;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.RegionSnapshotSource;
import io.vertikv.txn.region.replica.ReplicaFactory;
import io.vertikv.txn.region.replica.ReplicaGuard;
import io.vertikv.txn.region.replica.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A store with one replica, all of it on the loop of {@link TestReplicas}; also how a server has to wire snapshots. */
public final class TestReplica implements Transport, SnapshotHost, SnapshotPort, ReplicaFactory {
  private static final long TICK_MILLIS = 20;
  private static final SnapshotConfig SNAPSHOTS = new SnapshotConfig(1000, 500, 400, 0, 0, 2, 2, 50, 10, 500, 2_000, 0);

  public final long store;
  public final Succession succession;
  public RegionExecutor region;
  public RaftGroup group;
  public RegionHost host;
  private GroupWire wire;
  public MemoryEngine engine = new MemoryEngine();
  /** A process that is alive and does not notice the time. */
  public boolean asleep;
  /** Neither log nor engine is written. */
  public boolean disksPaused;
  private final TestReplicas all;
  private final Path folder;
  private final SimLogDevice device;
  private SegmentedLog log;
  private SnapshotSender sender;
  private SnapshotReceiver receiver;
  /** Where jobs for workers go instead; null: to workers. */
  private List<Runnable> jobs;
  /** What waits for the threads of scripts; the test runs it. */
  public final List<Runnable> scriptJobs = new ArrayList<>();
  private int life;
  private boolean up;

  TestReplica(TestReplicas all, long store, Path folder) throws IOException {
    this.all = all;
    this.store = store;
    succession = new Succession(store);
    this.folder = folder;
    this.device = new SimLogDevice(new SplittableRandom(store));
    start();
  }

  public void start() throws IOException {
    int mine = ++life;
    up = true;
    log = SegmentedLog.open(device, new RaftLogConfig(1 << 20, 1 << 20, 4 << 20, 4, 1 << 20));
    for (long id : RegionHost.found(engine).keySet()) {
      LogAdoption.adopt(log, id, RegionHost.appliedIndex(engine, id), RegionHost.appliedTerm(engine, id));
    }
    var lanes = all.loop.lanes(() -> up && life == mine, () -> disksPaused);
    LogWriter writer = LogWriter.start(lanes, log, LogWriterConfig.defaults(SyncMode.ALWAYS), all.loop::nanoTime,
        nanos -> {}, TestReplica::fail);
    ApplyWorker apply = new ApplyWorker(lanes, engine, all.behind, TestReplica::fail);
    apply.start("apply");
    SnapshotStore snapshots = new SnapshotStore(DiskSnapshots.open(folder.resolve("life" + life)));
    sender = new SnapshotSender(
        new SnapshotSender.Environment(all.loop, all.loop.workers(), this, engine, snapshots),
        new SnapshotBudget(SNAPSHOTS));
    receiver = new SnapshotReceiver(
        new SnapshotReceiver.Environment(all.loop, all.loop.workers(), engine, snapshots, this),
        new SnapshotBudget(SNAPSHOTS));
    GroupLimits limits = new GroupLimits(256, 1 << 20, 1 << 20, 1 << 20, 5, all.quiesceAfterMillis);
    MonotonicClocks clocks = new MonotonicClocks(0, all.loop::nanoTime, 0);
    host = new RegionHost(new RegionHost.Shared(engine, log, writer, _ -> apply, this::work, this::work, this::work,
        new ClientWorkers(new ColdReads(engine, this::work, 4, all.loop::nanoTime), this::work, scriptJobs::add),
        TestReplicas.raft(), limits, all.config, executor -> executor, ReplicaGuard.Breakdown.NOBODY,
        all.version, clocks), ChangeFormat.NOTHING);
    RaftGroup.Identity identity = new RaftGroup.Identity(TestReplicas.REGION, store, all.region.membership(),
        all.addresses);
    wire = new GroupWire(all.loop, this, ConnectedStores.create(succession));
    RegionHost.Hosted hosted = open(all.region, identity);
    for (Map.Entry<Long, RegionRecord> found : RegionHost.found(engine).entrySet()) {
      if (found.getKey() == TestReplicas.REGION) continue;
      RaftGroup.Identity ours = RegionHost.identity(engine, found.getKey(), store);
      open(new Region(ours.group(), found.getValue().range(), found.getValue().epoch(), ours.founders()), ours);
    }
    region = hosted.executor();
    group = hosted.group();
    for (RegionHost.Hosted each : host.all()) each.group().start();
    tick(mine);
  }

  private RegionHost.Hosted open(Region founded, RaftGroup.Identity identity) {
    Assignment assignment = assign(founded, identity);
    return TestHosts.open(host, founded, assignment, this);
  }

  @Override
  public long store() { return store; }

  @Override
  public Assignment assign(Region founded, RaftGroup.Identity identity) {
    return new Assignment(new RegionHost.Environment(identity, all.loop, wire, this, all.clock), RegionTimings.NONE,
        new SplittableRandom(17 * store * (identity.group() - 1)));
  }

  @Override
  public void opened(RegionHost.Hosted child) { child.group().start(); }

  /** Null: not here. */
  public RegionExecutor executor(long id) {
    RegionHost.Hosted hosted = up ? host.region(id) : null;
    return hosted == null ? null : hosted.executor();
  }

  /** The entries behind this index that the region's log has on its device. */
  public List<LogEntry> logged(long id, long afterIndex) {
    GroupLog ofRegion = log.group(id);
    return ofRegion.entries(afterIndex + 1, ofRegion.lastIndex() + 1, Long.MAX_VALUE).stream().map(EntryCodec::entry)
        .toList();
  }

  private void work(Runnable job) {
    if (jobs == null) all.loop.execute(job);
    else jobs.add(job);
  }

  public void holdWorkers(List<Runnable> held) { jobs = held; }

  public void releaseWorkers() { jobs = null; }

  private static void fail(Throwable failure) { throw new AssertionError(failure); }

  private void tick(int inLife) {
    if (!up || life != inLife) return;
    if (!asleep) for (RegionHost.Hosted each : host.all()) each.executor().tick();
    all.loop.schedule(TICK_MILLIS, () -> tick(inLife));
  }

  /** The process is gone, its engine with what was not flushed. */
  public void crash() {
    up = false;
    device.restartProcess();
    engine = engine.crash(new SplittableRandom(store));
  }

  public boolean alive() { return up; }

  public boolean serves() { return up && region.serving(); }

  /** Runs the body as a direct read of these keys. False: it is not answered. */
  public boolean readNow(Consumer<Tx> body, String... keys) {
    return TestDirectRead.run(new DirectReader(all.loop, _ -> region.runner().sharedRows(), new Random(1)), all.loop,
        body,
        keys);
  }

  /** Submits without waiting. */
  public void submit(TestOperation... operations) {
    for (TestOperation operation : operations) region.submit(operation);
    region.flush();
  }

  /** Submits and waits for all. */
  public void run(TestOperation... operations) {
    submit(operations);
    for (TestOperation operation : operations) all.loop.until(operation::isDone);
  }

  /** What the engine has survives a crash, and the log forgets it, whoever may still want it. */
  public void compact() {
    engine.flush();
    group.compact(RegionHost.flushedIndex(engine, TestReplicas.REGION), Long.MAX_VALUE, true);
  }

  void receive(long from, GroupMessage message) {
    if (!up) return;
    RegionHost.Hosted to = host.region(message.group());
    if (to == null || to.group().peer() != message.toPeer()) return;
    to.group().step(from, message.message());
    to.group().pump();
  }

  // ---- the wire

  @Override
  public void send(long to, GroupMessage message) { all.send(store, to, message); }

  @Override
  public void flush() {}

  @Override
  public void request(long to, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    if (!all.reaches(store, to)) {
      all.loop.execute(() -> reply.failed(RequestFailure.NOT_SENT));
      return;
    }
    all.loop.execute(() -> all.replica(to).receiver.asked(store, payload,
        answer -> all.loop.execute(() -> reply.answered(answer))));
  }

  // ---- snapshots

  @Override
  public void send(RaftGroup from, SnapshotNeed need, long to) {
    SnapshotTask task = new SnapshotTask(from.id(), need.term(), from.peer(), to, need.peer(), need.atLeast(),
        new RegionSnapshotSource(all.region, all.addresses));
    sender.send(task, outcome -> from.snapshotSent(need.peer(), outcome instanceof SendOutcome.Sent));
  }

  @Override
  public Optional<String> refusal(SnapshotArrival offered) { return Optional.empty(); }

  @Override
  public void arrived(SnapshotArrival arrival) {
    SnapshotMark mark = GroupSnapshots.mark(arrival.manifest().point());
    group.step(arrival.fromStore(), new InstallSnapshot(arrival.fromPeer(), arrival.raftTerm(), mark));
    group.pump();
  }

  @Override
  public void restore(RaftGroup into, SnapshotMark mark, RestoreListener done) {
    region.suspend(() -> receiver.restore(new SnapshotId(into.id(), mark.last()), false, outcome -> {
      switch (outcome) {
        case RestoreOutcome.Restored restored -> all.loop.workers().execute(() -> restored(done));
        case RestoreOutcome.Unchanged unchanged -> {
          region.applied().resume();
          done.restored(false);
        }
        case RestoreOutcome.Halfway _, RestoreOutcome.Damaged _ -> throw new AssertionError(outcome);
      }
    }));
  }

  private void restored(RestoreListener done) {
    LoadedRegion memory = region.applied().reread();
    all.loop.execute(() -> {
      region.applied().replaced(memory);
      done.restored(true);
    });
  }
}
