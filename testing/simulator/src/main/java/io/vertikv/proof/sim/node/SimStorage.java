package io.vertikv.proof.sim.node;

import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.proof.sim.kernel.SimRefusal;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.server.core.StoreStorage;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyMarks;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.LogAdoption;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.health.RollbackCheck;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.SerialWorker;
import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.device.LogDevice;
import io.vertikv.store.raftlog.writer.AckTarget;
import io.vertikv.store.raftlog.writer.LogAdmission;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.txn.coordinate.BlockingWorkers;
import io.vertikv.txn.region.execute.ColdReads;
import io.vertikv.txn.region.replica.ClientWorkers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The storage of one incarnation of a store. Each step of a thread is an event, delayed by the simulated disk. */
final class SimStorage implements StoreStorage {
  private static final StoreReport.Disk SPACE = new StoreReport.Disk(1L << 40, 1L << 30, 1L << 39);
  private static final int READ_DEPTH = 16;

  private final SimNode node;
  private final SimCluster cluster;
  private final SimEngine engine;
  private final SimLoop loop;
  private final SegmentedLog log;
  private final SimLogKeeper keeper;
  private final Consumer<Throwable> failed;
  private final SimBlockingWorkers wideScripts;
  private final ClientWorkers clientWorkers;
  private final List<SimWorker> lanes = new ArrayList<>();
  private LogWriter writer;
  /** How long the log's next step waits for a processor, and the sum of such waits within syncs. */
  private long stepProcessorWaitNanos;
  private long syncProcessorWaitNanos;
  /** The count of the log device at the last sync that the disk has queued. */
  private long syncedBytes;
  private LogSink sink;
  private final Map<Loop, ApplyWorker> applies = new HashMap<>();
  private boolean dead;

  /** @throws SimRefusal if the log cannot be opened */
  SimStorage(SimNode node, SimCluster cluster, SimEngine engine, SimLoop loop, Consumer<Throwable> failed) {
    this.node = node;
    this.cluster = cluster;
    this.engine = engine;
    this.loop = loop;
    this.failed = failed;
    log = open(cluster.mutation().device(node.device()), cluster.profile().log(), cluster.mutation());
    syncedBytes = node.device().writtenBytes();
    clientWorkers = new ClientWorkers(new ColdReads(engine, workers(), READ_DEPTH, loop::nanoTime), workers(),
        workers());
    keeper = new SimLogKeeper(node.id(), cluster, engine, log, workers());
    wideScripts = new SimBlockingWorkers(cluster.time(), node.cpu(), node.frontRandom(),
        what -> cluster.trace().note(node.id(), what, 0, 0));
  }

  /** As on the server, damage in any place keeps the store down. */
  private static SegmentedLog open(LogDevice device, RaftLogConfig config, Mutation mutation) {
    try {
      SegmentedLog opened = SegmentedLog.open(device, config);
      if (!opened.recovery().damage().isEmpty() && mutation != Mutation.DAMAGE_IGNORED) throw SimRefusal.damaged();
      return opened;
    } catch (CorruptLog damage) {
      throw SimRefusal.damaged();
    } catch (LogDevice.NoSpace full) {
      throw SimRefusal.full();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  @Override
  public Engine engine() { return engine; }

  @Override
  public SegmentedLog log() { return log; }

  @Override
  public void adopt(long group, long appliedIndex, long appliedTerm) {
    LogAdoption.adopt(log, group, appliedIndex, appliedTerm);
  }

  @Override
  public void startWriting() {
    writer = LogWriter.start(lanes(true), log, cluster.profile().writer(), loop::nanoTime, nanos -> {}, failed);
    sink = reportingJointAppends(cluster.mutation().sink(writer, log));
  }

  private LogSink reportingJointAppends(LogSink next) {
    return new LogSink() {
      @Override
      public LogAdmission append(LogOperation operation, Loop at, AckTarget target) {
        if (operation.joint() != null) cluster.faultPoints().appendsJointly(node);
        return next.append(operation, at, target);
      }

      @Override
      public void whenRoom(Loop at, Runnable task) { next.whenRoom(at, task); }
    };
  }

  private SerialWorker.Factory lanes(boolean ofLog) {
    return (_, work, laneFailed) -> {
      Executor thread = node.cpu().newThread();
      SimWorker lane = new SimWorker(cluster.time(), work, cluster.mutation() != Mutation.SLEEPING_THREAD_NOT_WOKEN,
          ofLog ? this::logStepNanos : this::applyStepNanos,
          step -> runStep(thread, ofLog, step), laneFailed);
      lanes.add(lane);
      return lane;
    };
  }

  private void runStep(Executor thread, boolean ofLog, Runnable step) {
    long dueNanos = cluster.time().nowNanos();
    thread.execute(() -> {
      long coreWaitNanos = cluster.time().nowNanos() - dueNanos;
      node.ailments().access(ofLog, ofLog ? () -> runLogStep(step, coreWaitNanos) : step);
    });
  }

  private long applyStepNanos() { return node.diskNanos() + node.disk().engineWaitNanos(); }

  private long logStepNanos() {
    stepProcessorWaitNanos = node.ailments().processorWaitNanos();
    return node.diskNanos() + node.ailments().logDelayNanos() + (log.unsynced() ? queueSync() : 0);
  }

  /** The step after a write syncs and acknowledges it, so that step waits for the disk. */
  private long queueSync() {
    long bytes = node.device().writtenBytes() - syncedBytes;
    syncedBytes += bytes;
    node.cpu().spend(CpuCost.LOG_SYNC, 1);
    node.cpu().spend(CpuCost.BYTE, bytes);
    return node.disk().sync(bytes);
  }

  private void runLogStep(Runnable step, long coreWaitNanos) {
    long waitNanos = stepProcessorWaitNanos + coreWaitNanos;
    long syncNanos = writer.progress().syncNanos();
    step.run();
    syncProcessorWaitNanos += Math.min(waitNanos, writer.progress().syncNanos() - syncNanos);
  }

  @Override
  public LogSink writer() { return sink; }

  @Override
  public void whenSynced(Loop at, Consumer<Boolean> told) { writer.whenSynced(at, told); }

  @Override
  public boolean syncsLater() { return writer.syncsLater(); }

  @Override
  public ApplyWorker apply(Loop at) {
    return applies.computeIfAbsent(at, absent -> {
      ApplyWorker apply = new ApplyWorker(lanes(false), engine, cluster.profile().writeBehind(), failed::accept);
      apply.start("apply");
      return apply;
    });
  }

  /** A simulated crash never interrupts the apply of an entry. */
  @Override
  public List<ApplyMarks.Mark> fatalEntries() { return List.of(); }

  @Override
  public Executor workers() {
    return task -> cluster.time().after(node.diskNanos(), () -> node.runOnWorker(() -> {
      if (!dead) task.run();
    }));
  }

  @Override
  public Executor longWorkers() { return workers(); }

  @Override
  public Executor splitWorkers() { return workers(); }

  @Override
  public ClientWorkers clientWorkers() { return clientWorkers; }

  @Override
  public BlockingWorkers wideScriptWorkers() { return wideScripts; }

  /** The nemesis decides when the engine is flushed and logs are compacted, by this or by {@link SimReplicas#compact}. */
  SimLogKeeper keeper() {
    return keeper;
  }

  @Override
  public void keep(LogCompactor.Replica replica) { keeper.add(replica); }

  @Override
  public void forget(RaftGroup group) { keeper.remove(group); }

  @Override
  public void newRegions() {}

  @Override
  public DiskRoom room() { return () -> node.diskFull() ? "The disk of this node is full." : null; }

  @Override
  public StoreReport.Disk space() { return SPACE; }

  /**
   * The disk's part of a sync is timed by the clock of periodic work, as stalls are. A wait for a processor counts as it does in the loops'
   * lag, because a store compares the two.
   */
  @Override
  public LogWriter.Progress logProgress() {
    LogWriter.Progress sums = writer.progress();
    return new LogWriter.Progress(sums.waits(), sums.batches(), sums.syncs(),
        (sums.syncNanos() - syncProcessorWaitNanos) * cluster.profile().backgroundSpeed() + syncProcessorWaitNanos);
  }

  @Override
  public List<RegionSize> sizes(List<KeyRange> ranges) { return ranges.stream().map(this::size).toList(); }

  private RegionSize size(KeyRange range) {
    long bytes = 0;
    long keys = 0;
    try (EngineCursor cursor = node.engine().cursor(Family.WRITE, range, ReadTier.DISK)) {
      for (; cursor.next(); keys++) bytes += cursor.key().length + cursor.value().length;
    }
    return new RegionSize(bytes, keys);
  }

  @Override
  public int folderFormat() { return cluster.programs().format(node.id()); }

  @Override
  public StoreVersion.Disk versions() { return cluster.programs().disk(node.id()); }

  @Override
  public RollbackCheck.Disk generations() { return node.generations(); }

  /** Ends all work, and the real threads of slow scripts. */
  void die() {
    dead = true;
    wideScripts.die();
    lanes.forEach(SimWorker::die);
  }
}
