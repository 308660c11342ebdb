package io.vertikv.server.store;

import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.placement.version.VersionRecord;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.server.core.StoreStorage;
import io.vertikv.server.metrics.RetentionReadings;
import io.vertikv.server.metrics.StoreReadings;
import io.vertikv.server.node.DataFolder;
import io.vertikv.server.node.DiskReserve;
import io.vertikv.server.node.FullDiskStart;
import io.vertikv.server.node.ModuleConfigs;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.node.StartRefused;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.ReclaimOutcome;
import io.vertikv.store.engine.TableIngestion;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertikv.store.engine.rocks.RocksNatives;
import io.vertikv.store.group.ApplyMarks;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.LogAdoption;
import io.vertikv.store.group.LogBounds;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.group.catchup.CatchUpProgress;
import io.vertikv.store.health.RollbackCheck;
import io.vertikv.store.loop.Durations;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.SystemClock;
import io.vertikv.store.loop.ThreadWorker;
import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.GroupHealth;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.RecoveryReport;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.device.LogDevice;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.snapshot.SnapshotRecovery;
import io.vertikv.store.snapshot.SnapshotStore;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.store.version.Release;
import io.vertikv.txn.coordinate.BlockingWorkers;
import io.vertikv.txn.region.replica.ClientWorkers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a store has on disk, and the threads that touch it: the Raft log with its writer, the engine with an apply thread for each loop,
 * and the {@link StoreThreads}.
 *
 * <pre>
 * DATA/log        segments of the Raft log
 * DATA/engine     RocksDB
 * DATA/snapshots  of regions, coming and going
 * DATA/APPLYING   the entries that the apply threads are working on
 * </pre>
 */
public final class StoreDisk implements StoreStorage {
  /** In the data folder. */
  public static final String LOG_FOLDER = "log";
  public static final String ENGINE_FOLDER = "engine";
  public static final String SNAPSHOT_FOLDER = "snapshots";
  private static final Logger LOG = LoggerFactory.getLogger(StoreDisk.class);
  private static final int WORKERS_MIN = 4;
  private static final int WORKERS_END_SECONDS = 5;
  /** The log may go so far below the free space at which data is refused: a node must start on a disk that is full. */
  private static final int LOG_FREE_PART = 2;

  private final NodeContext context;
  private final RocksEngine engine;
  private final LogDevice device;
  private final SegmentedLog log;
  private final SnapshotStore snapshots;
  private final ApplyMarksFile marksFile;
  private final Map<Loop, ApplyWorker> applies = new ConcurrentHashMap<>();
  private final StoreThreads pools;
  private final ExecutorService workers;
  private final ScriptWorkers scriptWorkers;
  private final LogCompactor keeper;
  private final StoreVolume volume;
  private final DiskWatch watch;
  private final DiskReserve reserve;
  private final AtomicBoolean looking = new AtomicBoolean();
  private final AtomicBoolean givingBack = new AtomicBoolean();
  /** The engine may be compacting in small steps only: it begins so where there is little room. */
  private boolean saving = true;
  private LogWriter writer;
  /** Of the log writer's thread. */
  private final Durations syncs = new Durations();
  private volatile EngineStats engineStats;
  private volatile long logBytes;
  private volatile StoreReport.Disk space = new StoreReport.Disk(0, 0, 0);
  /** Unlike in {@link #space}, also while the disk counts as full. */
  private volatile long lastFreeBytes;
  private volatile boolean roomToFlush = true;

  private StoreDisk(NodeContext context, StoreVolume volume, RocksEngine engine, LogDevice device, SegmentedLog log,
      SnapshotStore snapshots, DiskReserve reserve) {
    this.volume = volume;
    this.reserve = reserve;
    this.snapshots = snapshots;
    this.marksFile = new ApplyMarksFile(context.data());
    this.watch = new DiskWatch(context.config().storage().freeBytesMin(), () -> writer.spaceLow());
    this.context = context;
    this.engine = engine;
    this.device = device;
    this.log = log;
    int threads = Math.max(WORKERS_MIN, context.config().server().eventLoops());
    this.pools = new StoreThreads(engine, threads, context.config().engine().readDepth(), context.fatal());
    this.workers = pools.shortJobs();
    this.scriptWorkers = new ScriptWorkers(threads, context.fatal());
    this.keeper = new LogCompactor(engine, workers, log, this::logBounds, () -> roomToFlush);
  }

  /** Blocks. */
  static StoreDisk open(NodeContext context, StoreVolume volume, DamagedStore lost) {
    Deque<Runnable> undo = new ArrayDeque<>();
    try {
      checkVersionMax(context);
      String natives = System.getProperty("vertikv.native.dir");
      if (natives != null) RocksNatives.load(Path.of(natives));
      Path data = context.data();
      long lowBytes = context.config().storage().freeBytesMin() / LOG_FREE_PART;
      DiskReserve reserve = new DiskReserve(data, lowBytes);
      // On a disk that is full already the log may have half of what is left.
      LogDevice device = volume.log(data.resolve(LOG_FOLDER),
          Math.min(lowBytes, volume.freeBytes(data) / LOG_FREE_PART));
      undo.push(() -> close(device));
      SegmentedLog log = SegmentedLog.open(device, ModuleConfigs.log(context.config()));
      undo.push(log::closeFiles);
      refuseDamage(log.recovery(), device, lost);
      RocksEngine engine = RocksEngine.open(data.resolve(ENGINE_FOLDER), ModuleConfigs.engine(context.config()),
          new Health(context));
      undo.push(engine::close);
      TableIngestion.recover(engine);
      SnapshotStore snapshots = new SnapshotStore(DiskSnapshots.open(data.resolve(SNAPSHOT_FOLDER)));
      refuseBroken(SnapshotRecovery.run(engine, snapshots), lost);
      undo.clear();
      return new StoreDisk(context, volume, engine, device, log, snapshots, reserve);
    } catch (CorruptLog damage) {
      throw lost.refused("the Raft log is damaged: " + damage.getMessage(), damage);
    } catch (EngineFailure failure) {
      if (failure.kind() == EngineFailure.Kind.DISK_FULL) throw FullDiskStart.refused(failure.getMessage(), failure);
      if (failure.kind() != EngineFailure.Kind.CORRUPTION) throw failure;
      throw lost.refused(
          "the engine in " + context.data().resolve(ENGINE_FOLDER) + " is damaged: " + failure.getMessage(),
          failure);
    } catch (IOException failure) {
      throw FullDiskStart.refused("the data in " + context.data() + " cannot be opened: " + failure.getMessage(),
          failure);
    } finally {
      undo.forEach(Runnable::run);
    }
  }

  /** What was synced is gone, and with it perhaps what this store has voted or acknowledged. */
  private static void refuseDamage(RecoveryReport report, LogDevice device, DamagedStore lost) {
    if (report.tailBytesCut() > 0)
      LOG.info("the log ended in {} bytes that were never acknowledged: truncated", report.tailBytesCut());
    if (report.damage().isEmpty()) return;
    List<String> places = new ArrayList<>();
    for (RecoveryReport.Damage damage : report.damage()) {
      places.add(String.format(Locale.ROOT, "%s, bytes %,d to %,d: %s", device.name(damage.segment()), damage.from(),
          damage.to(),
          damage.what()));
      LOG.error("damage in the Raft log: {}", places.getLast());
    }
    report.quarantined().forEach((group, verdict) -> LOG.error("group {} ({}): {}", group, DamagedStore.name(group),
        verdict.reason()));
    String touched = report.quarantined().isEmpty()
        ? "any group may be touched"
        : report.quarantined().keySet().stream().map(group -> DamagedStore.name(group) + " (group " + group + ")")
            .collect(Collectors.joining(" and ", "", " may be touched"));
    throw lost.refused("the Raft log is damaged in %s places; %s; the first is %s".formatted(places.size(), touched,
        places.getFirst()), null);
  }

  /** A replica that holds neither its old state nor the new one must not take part. */
  private static void refuseBroken(SnapshotRecovery recovery, DamagedStore lost) {
    recovery.restored().forEach(
        id -> LOG.info("{} was being installed when this store stopped: the installation is now complete", id));
    if (recovery.broken().isEmpty()) return;
    recovery.broken().forEach(broken -> LOG.error("{} is damaged: {}", broken.id(), broken.reason()));
    throw lost.refused("a snapshot that was being installed is damaged (see the log above)", null);
  }

  /**
   * The cluster version as this store knew it last. A store that is alone has that of its program from the first moment, and a new
   * one the floor. The folder refuses releases before 1.0.0 when this returns. Blocks.
   *
   * @param alone there are no others to wait for
   */
  ClusterVersion clusterVersion(boolean alone, boolean isNew) {
    refuseBelowFloor();
    int known = VersionRecord.read(engine);
    int max = context.config().cluster().versionMax();
    int agreed = max == 0 ? Feature.NEWEST : Math.min(Feature.NEWEST, max);
    // What the folder is ready for is agreed to, whatever the settings say since.
    int newest = Math.max(agreed, Math.max(known, folderFormat()));
    int wanted = alone ? newest : isNew ? Feature.FLOOR : known;
    if (known < wanted && raise(wanted)) known = wanted;
    // Members with such data accept only each other, and tell each other by this version.
    if (!alone && known < Feature.FLOOR) newest = Math.max(newest, ClusterVersion.ABOVE_FLOOR);
    return new ClusterVersion(new NodeVersion(ProductVersion.number(), newest), known);
  }

  private void refuseBelowFloor() {
    try {
      versions().refuseOlder(Feature.FLOOR);
    } catch (UncheckedIOException failed) {
      throw FullDiskStart.refused(failed.getMessage() + ": " + failed.getCause(), failed.getCause());
    }
  }

  /** This program cannot hold a folder below the floor, and says so before it opens the log or the engine. */
  private static void checkVersionMax(NodeContext context) throws IOException {
    int max = context.config().cluster().versionMax();
    if (max == 0 || max >= Feature.FLOOR) return;
    if (DataFolder.format(context.data()) < Feature.FLOOR)
      throw new StartRefused("cluster-version-max = " + max + ": this release works at cluster version " + Feature.FLOOR
          + " or above. Use release " + Release.FLOOR.number() + " to stay at " + max
          + ", or remove the setting to upgrade the data");
    LOG.warn("cluster-version-max = {} counts as {}, the lowest cluster version of this release", max, Feature.FLOOR);
  }

  /** False: not now. Placement asks again. */
  private boolean raise(int version) {
    try {
      versions().refuseOlder(version);
      versions().remember(version);
      return true;
    } catch (UncheckedIOException failed) {
      LOG.warn("the cluster version cannot be saved yet: {}", failed.getMessage());
      return false;
    }
  }

  @Override
  public int folderFormat() {
    try {
      return DataFolder.format(context.data());
    } catch (IOException failed) {
      throw new StartRefused("the data folder " + context.data() + " cannot be read: " + failed.getMessage(), failed);
    }
  }

  @Override
  public StoreVersion.Disk versions() {
    return new StoreVersion.Disk() {
      @Override
      public void refuseOlder(int version) { DataFolder.refuseOlder(context.data(), version); }

      @Override
      public void remember(int version) {
        try {
          VersionRecord.write(version, engine);
        } catch (EngineFailure failure) {
          if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
          throw new UncheckedIOException("the disk is full", new IOException(failure));
        }
      }
    };
  }

  @Override
  public RollbackCheck.Disk generations() { return new GenerationsFile(context.data()); }

  @Override
  public void adopt(long group, long appliedIndex, long appliedTerm) {
    GroupLog stored = log.group(group);
    if (log.recovery().health(group) instanceof GroupHealth.Quarantined quarantined) {
      throw new StartRefused("the Raft log of group " + group + " is damaged: " + quarantined.reason());
    }
    long end = stored.lastIndex();
    if (!LogAdoption.adopt(log, group, appliedIndex, appliedTerm)) return;
    LOG.warn("group {}: the engine has entry {}, the log ends at {}: the log restarts after that entry", group,
        appliedIndex, end);
  }

  @Override
  public void startWriting() {
    writer = LogWriter.start(log, ModuleConfigs.writer(context.config()), SystemClock::nanos, syncs::record,
        context.fatal());
    look();
    saveSpace();
  }

  private LogBounds logBounds() {
    return new LogRoom(context.config().storage(), Runtime.getRuntime().maxMemory()).bounds(space.capacity(),
        lastFreeBytes, log.usage().fileBytes(), writer.spaceLow());
  }

  /** Any thread. */
  RetentionReadings retention(CatchUpProgress catchUp) {
    return new RetentionReadings(log.usage().fileBytes(), logBounds().fileBytes(), keeper.retainedBytes(),
        keeper.abandonments(), catchUp);
  }

  @Override
  public Engine engine() { return engine; }

  @Override
  public SegmentedLog log() { return log; }

  SnapshotStore snapshots() { return snapshots; }

  @Override
  public LogWriter writer() { return writer; }

  @Override
  public synchronized ApplyWorker apply(Loop loop) {
    return applies.computeIfAbsent(loop, absent -> {
      ApplyWorker apply = new ApplyWorker(ThreadWorker::start, engine,
          WriteBehind.within(context.config().region().pendingBytes(), context.config().server().eventLoops()),
          marksFile.marks(), context.fatal()::accept);
      apply.start("apply-" + applies.size());
      return apply;
    });
  }

  @Override
  public List<ApplyMarks.Mark> fatalEntries() { return marksFile.marks().fatal(); }

  @Override
  public ExecutorService workers() { return workers; }

  /** All tasks have ended also when one fails, so that the engine can be closed. */
  @Override
  public void runAll(List<Runnable> tasks) {
    try {
      CompletableFuture.allOf(
          tasks.stream().map(task -> CompletableFuture.runAsync(task, workers)).toArray(CompletableFuture<?>[]::new))
          .join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  @Override
  public Executor longWorkers() { return pools.longJobs(); }

  @Override
  public Executor splitWorkers() { return pools.splits(); }

  @Override
  public ClientWorkers clientWorkers() {
    return new ClientWorkers(pools.coldReads(), pools.commands(), scriptWorkers.oneRegion());
  }

  @Override
  public BlockingWorkers wideScriptWorkers() { return scriptWorkers; }

  @Override
  public void whenSynced(Loop loop, Consumer<Boolean> told) { writer.whenSynced(loop, told); }

  @Override
  public boolean syncsLater() { return writer.syncsLater(); }

  @Override
  public void keep(LogCompactor.Replica replica) {
    keeper.add(replica);
  }

  @Override
  public void newRegions() {
    keeper.newRegions();
  }

  @Override
  public void forget(RaftGroup group) {
    keeper.remove(group);
  }

  /** Once a second. */
  void check() {
    keeper.check();
    if (looking.compareAndSet(false, true)) workers.execute(this::look);
    saveSpace();
  }

  private void look() {
    try {
      engineStats = engine.stats();
      logBytes = log.liveBytes();
      long freeBytes = volume.freeBytes(context.data());
      lastFreeBytes = freeBytes;
      seen(freeBytes);
      space = new StoreReport.Disk(volume.totalBytes(context.data()), engineStats.tableFileBytes() + logBytes,
          watch.lacking() == null ? freeBytes : 0);
      roomToFlush = freeBytes > engineStats.memtableBytes();
    } catch (IOException failure) {
      LOG.error("the free space of {} cannot be read", context.data(), failure);
    } finally {
      looking.set(false);
    }
  }

  /** What was deleted is to give back its space; on a full disk, in steps that fit into what is left. */
  private void saveSpace() {
    boolean lacks = watch.lacking() != null;
    if (!givingBack.compareAndSet(false, true)) return;
    boolean lacked = saving;
    saving = lacks;
    pools.space().execute(() -> {
      try {
        if (lacks) giveBack();
        else if (lacked) engine.hasRoom();
        else engine.compactDeleted();
      } catch (IOException failure) {
        LOG.error("the free space of {} cannot be read", context.data(), failure);
      } finally {
        givingBack.set(false);
      }
    });
  }

  private void giveBack() throws IOException {
    while (watch.lacking() != null && !workers.isShutdown()) {
      ReclaimOutcome given = engine.giveBack();
      if (given == ReclaimOutcome.NOTHING || given == ReclaimOutcome.NO_ROOM && reserve.bytes() == 0) return;
      if (given == ReclaimOutcome.NO_ROOM) reserve.release();
      seen(volume.freeBytes(context.data()));
    }
  }

  private void seen(long freeBytes) throws IOException {
    watch.seen(freeBytes, reserve.lentBytes());
    if (freeBytes < reserve.fullBytes() / 2) reserve.release();
    else if (watch.lacking() == null && freeBytes >= context.config().storage().freeBytesMin() + reserve.fullBytes())
      reserve.take();
  }

  /** As of a moment ago. Any thread. */
  StoreReadings.OfDisk readings(int slowScore) {
    StoreReport.Disk now = space;
    return new StoreReadings.OfDisk(now.capacity(), now.used(), lastFreeBytes,
        context.config().storage().freeBytesMin(), watch.lacking() != null, slowScore,
        ModuleConfigs.engine(context.config()).openFilesMax(), pools.coldReads().readings());
  }

  /** The engine's gauges, as of a moment ago. */
  EngineStats engineStats() {
    return engineStats;
  }

  /** What the log's syncs took. */
  Durations syncs() {
    return syncs;
  }

  @Override
  public DiskRoom room() {
    return watch;
  }

  /** @see DiskWatch#explainWith */
  void explainFullWith(String hint) { watch.explainWith(hint); }

  /** About what a range of the family HISTORY takes. Blocks. */
  long historyBytes(KeyRange range) {
    return engine.approximateBytes(Family.HISTORY, range);
  }

  @Override
  public StoreReport.Disk space() {
    return space;
  }

  @Override
  public LogWriter.Progress logProgress() { return writer.progress(); }

  @Override
  public List<RegionSize> sizes(List<KeyRange> ranges) {
    List<RegionSize> sizes = new ArrayList<>();
    for (KeyRange range : ranges) {
      long bytes = engine.approximateBytes(Family.WRITE, range) + engine.approximateBytes(Family.HISTORY, range);
      sizes.add(new RegionSize(bytes, engine.approximateKeys(Family.WRITE, range)));
    }
    return sizes;
  }

  /** What the Raft log still needs on disk, as of a moment ago. */
  long logBytes() {
    return logBytes;
  }

  /** Everything accepted is written and applied; blocks. */
  void close(List<Executor> loops) throws InterruptedException {
    if (writer != null) {
      writer.close();
      CountDownLatch acknowledged = new CountDownLatch(loops.size());
      loops.forEach(loop -> loop.execute(acknowledged::countDown));
      acknowledged.await();
      applies.values().forEach(ApplyWorker::close);
    }
    marksFile.close();
    engine.endCompactions();
    if (!scriptWorkers.close(WORKERS_END_SECONDS))
      LOG.warn("scripts still run {} s after the end of the service", WORKERS_END_SECONDS);
    if (!pools.close(WORKERS_END_SECONDS))
      LOG.warn("workers are still running {} s after the service stopped", WORKERS_END_SECONDS);
    try (engine) {
      if (!context.lifetime().hasFailed()) flush("the next start replays the log");
    } finally {
      // A writer that ends in order has closed them.
      log.closeFiles();
      close(device);
    }
  }

  /** Nothing but spare segments depends on it. */
  private static void close(LogDevice device) {
    try {
      device.close();
    } catch (IOException failure) {
      LOG.warn("the log's folder was not closed in order", failure);
    }
  }

  /** The store could not be opened; the process may go on. Blocks. */
  void closeAfter(RuntimeException failure) {
    try {
      close(List.of());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException also) {
      failure.addSuppressed(also);
    }
  }

  /** @param otherwise what it means that the disk has no room for that */
  private void flush(String otherwise) {
    try {
      engine.flush();
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
      LOG.warn("the disk has no room for what the engine holds in memory: {}", otherwise);
    }
  }

  private record Health(NodeContext context) implements HealthListener {
    @Override
    public void flushed() {}

    @Override
    public void stallChanged(WriteStall stall) {
      if (stall == WriteStall.NONE) LOG.info("the engine's write stall has ended");
      else LOG.warn("the engine stalls writes: {}", stall);
    }

    @Override
    public void failed(EngineFailure failure) { context.fatal().accept(failure); }
  }
}
