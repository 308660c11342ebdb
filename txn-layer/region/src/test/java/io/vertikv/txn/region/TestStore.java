package io.vertikv.txn.region;

import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementRaft;
import io.vertikv.placement.tso.PlacementState;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupHost;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.ThreadWorker;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.device.FileLogDevice;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.NoTransport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.execute.ColdReads;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.ClientWorkers;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaFactory;
import io.vertikv.txn.region.replica.ReplicaGuard;
import io.vertikv.txn.region.replica.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Executor;

/** One store with one region, as the server puts it together, on a loop that the test turns. */
public final class TestStore implements AutoCloseable {
  private static final long ORACLE = 1;
  private static final long REGION = 2;
  private static final long PEER = 1;

  public final ManualLoop loop = new ManualLoop();
  final SegmentedLog log;
  final LogWriter writer;
  final ApplyWorker apply;
  final PlacementGroup oracle;
  public final RegionExecutor region;
  private final RaftGroup placementGroup;
  private final RaftGroup regionGroup;

  public TestStore(Path folder, Engine engine, RegionConfig config, Executor workers)
      throws IOException, InterruptedException {
    this(folder, engine, config, workers, true);
  }

  public TestStore(Path folder, Engine engine, RegionConfig config, Executor workers, KeyRange range)
      throws IOException, InterruptedException {
    this(folder, engine, config, workers, range, true);
  }

  /** @param elected whether the region's only replica leads before this returns */
  public TestStore(Path folder, Engine engine, RegionConfig config, Executor workers, boolean elected)
      throws IOException, InterruptedException {
    this(folder, engine, config, workers, KeyRange.ALL, elected);
  }

  private TestStore(Path folder, Engine engine, RegionConfig config, Executor workers, KeyRange range, boolean elected)
      throws IOException, InterruptedException {
    log = SegmentedLog.open(FileLogDevice.open(folder, 0), new RaftLogConfig(1 << 20, 1 << 20, 4 << 20, 4, 1 << 20));
    writer = LogWriter.start(log, LogWriterConfig.defaults(SyncMode.NEVER), loop::nanoTime, nanos -> {},
        TestStore::fail);
    apply = new ApplyWorker(ThreadWorker::start, engine, WriteBehind.within(config.unappliedBytesMax(), 1),
        TestStore::fail);
    apply.start("apply");
    Membership alone = Membership.of(PeerSet.of(PEER));
    PlacementState found = PlacementState.read(engine, ReadTier.DISK);
    oracle = new PlacementGroup(loop, found, (target, entries) -> apply.submit(ORACLE, target, loop, entries));
    GroupHost oracleHost = new GroupHost(loop, writer, apply, engine,
        new GroupWire(loop, new NoTransport(loop), ConnectedStores.create()),
        workers,
        RaftConfig.defaults(), GroupLimits.defaults());
    placementGroup = new RaftGroup(oracleHost, RaftGroup.Identity.alone(ORACLE, PEER),
        new RaftGroup.Machine(oracle, oracle, SnapshotPort.NONE, found.index()), log.group(ORACLE), new Random(1));
    oracle.bind(new PlacementRaft(placementGroup, loop));
    RegionHost host = new RegionHost(new RegionHost.Shared(engine, log, writer, _ -> apply, workers, workers, workers,
        new ClientWorkers(new ColdReads(engine, workers, 4, loop::nanoTime), workers, workers),
        RaftConfig.defaults(), GroupLimits.defaults(), config, executor -> executor, ReplicaGuard.Breakdown.NOBODY,
        ClusterVersion.newest(), new MonotonicClocks(0, loop::nanoTime, 0)), ChangeFormat.NOTHING);
    RegionHost.Environment place = new RegionHost.Environment(RaftGroup.Identity.alone(REGION, PEER), loop,
        new GroupWire(loop, new NoTransport(loop), ConnectedStores.create()), SnapshotPort.NONE, oracle);
    RegionHost.Hosted hosted = TestHosts.open(host, new Region(REGION, range, RegionEpoch.FIRST, alone),
        new ReplicaFactory.Assignment(place, RegionTimings.NONE, new Random(2)));
    region = hosted.executor();
    regionGroup = hosted.group();
    if (elected) elect();
  }

  public void elect() throws InterruptedException {
    placementGroup.start();
    regionGroup.start();
    loop.until(region::serving);
  }

  private static void fail(Throwable failure) { throw new AssertionError(failure); }

  /** Submits, runs until all have an outcome. */
  public void run(TestOperation... operations) throws InterruptedException {
    for (TestOperation operation : operations) region.submit(operation);
    region.flush();
    for (TestOperation operation : operations) loop.until(operation::isDone);
  }

  @Override
  public void close() {
    writer.close();
    apply.close();
  }
}
