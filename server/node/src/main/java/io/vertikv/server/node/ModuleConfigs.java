package io.vertikv.server.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.protocol.RespDecoder;
import io.vertikv.server.config.EngineConfig;
import io.vertikv.server.config.LimitsConfig;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.StorageConfig;
import io.vertikv.server.config.choice.ClusterMode;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.snapshot.SnapshotConfig;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.route.RouteConfig;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** What each module is told, from the node's configuration. */
public final class ModuleConfigs {
  /** One flush and two compactions, so that a long compaction does not hold up level 0. */
  private static final int ENGINE_JOBS_MIN = 3;
  private static final int ENGINE_FILES_MIN = 256;
  /** For segments of the log, snapshots and other stores. */
  private static final int OTHER_FILES = 4096;

  private ModuleConfigs() {}

  public static RespConfig resp(NodeConfig node) {
    LimitsConfig limits = node.limits();
    RespConfig.Limits defaults = RespConfig.Limits.defaults();
    RespConfig.Limits mapped = new RespConfig.Limits(limits.connections(), (int) limits.bulkBytes(),
        limits.multibulkCount(),
        (int) limits.inlineBytes(), (int) Math.max(limits.bulkBytes(), limits.pipelineBytes()), limits.pipelineBytes(),
        limits.pipelineCommands(), defaults.inputBytesMax(), defaults.outputBytesHigh(),
        Math.max(defaults.outputBytesHigh(), limits.outputBytes()),
        new RespDecoder.UnauthenticatedLimits(limits.unauthenticatedMultibulkCount(),
            (int) limits.unauthenticatedBulkBytes()),
        new RespConfig.Load(limits.pipelineBytes(), limits.pipelinesBytes(), limits.inputsBytes(),
            limits.repliesBytes(), node.memory().socketBytes()),
        subscribers(limits.subscribers()));
    return new RespConfig(node.listen().bind(), node.listen().port(), node.server().backlog(),
        node.server().databases(),
        node.server().requirepass(), (int) (node.server().idleMillis() / 1000), node.server().drainMillis(),
        node.watch().slowlogThresholdMicros(),
        mapped.withAdmission(AdmissionLimits.DEFAULT.withQueueMillis(limits.queueMillis())),
        node.server().clusterMode() == ClusterMode.TRUE, (int) (node.server().keepAliveMillis() / 1000));
  }

  private static RespConfig.Subscribers subscribers(LimitsConfig.Subscribers config) {
    return new RespConfig.Subscribers(config.outputBytes(), config.softOutputBytes(), config.softMillis() / 1000,
        config.totalOutputBytes());
  }

  public static RocksConfig engine(NodeConfig node) {
    RocksConfig defaults = RocksConfig.defaults(Math.max(RocksConfig.MEMORY_BYTES_MIN,
        node.memory().blockCacheBytes() + node.memory().memtableBytes()));
    long memtables = node.memory().memtableBytes();
    int loops = node.server().eventLoops();
    int jobs = Math.clamp(2L * loops, ENGINE_JOBS_MIN, RocksConfig.BACKGROUND_JOBS_MAX);
    EngineConfig engine = node.engine();
    return new RocksConfig(defaults.cacheBytes(), memtables, memtables / 2, defaults.blockBytes(),
        defaults.bloomBitsPerKey(), engine.tableBytes(), jobs,
        engineFiles(openFilesOfProcess(), node.limits().connections()),
        engine.writeBytesPerSecondMax(), loops,
        new RocksConfig.Growth(node.memory().grownMemtableBytes(), engine.blobBytesMin(), engine.blobsFromBytes()));
  }

  /** The files that clients' connections leave, but at least a quarter: few nodes have as many clients as they allow. */
  static int engineFiles(long processLimit, int connections) {
    return Math.clamp(Math.max(processLimit / 4, processLimit - connections - OTHER_FILES), ENGINE_FILES_MIN,
        RocksConfig.OPEN_FILES_MAX);
  }

  /** Java has raised the soft limit to the hard one. Windows has no limit. */
  private static long openFilesOfProcess() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? system.getMaxFileDescriptorCount()
        : RocksConfig.OPEN_FILES_MAX;
  }

  /** A snapshot must not take the disk to where writes are refused. */
  public static SnapshotConfig snapshots(NodeConfig node) {
    return SnapshotConfig.of(node.snapshot().bytesPerSecond(), node.snapshot().transfers(),
        2 * node.storage().freeBytesMin());
  }

  public static RaftLogConfig log(NodeConfig node) {
    RaftLogConfig defaults = RaftLogConfig.defaults();
    return new RaftLogConfig((int) node.storage().logSegmentBytes(), defaults.bufferBytes(),
        node.region().pendingBytes() / 2,
        defaults.rewriteAboveSegments(), defaults.rewriteBytesMax());
  }

  public static LogWriterConfig writer(NodeConfig node) {
    StorageConfig storage = node.storage();
    LogWriterConfig defaults = LogWriterConfig.defaults(switch (storage.sync()) {
      case ALWAYS -> SyncMode.ALWAYS;
      case INTERVAL -> new SyncMode.Interval(storage.syncIntervalMillis());
      case NEVER -> SyncMode.NEVER;
    });
    return new LogWriterConfig(defaults.mode(), 2 * node.region().pendingBytes(), defaults.batchBytesMax(),
        defaults.retryMillis());
  }

  public static RegionConfig region(NodeConfig node) {
    RegionConfig defaults = RegionConfig.defaults();
    return new RegionConfig(node.memory().versionCacheBytes(), defaults.batchBytesMax(), defaults.entryBytesMax(),
        node.region().pendingBytes(), defaults.runOperationsMax(), defaults.loadRoundsMax(),
        TimeUnit.MILLISECONDS.toNanos(node.region().leaderWaitMillis()), node.cleaning().gcRetentionMillis(),
        defaults.garbageEntriesMax()).withWork(node.memory().workBytes());
  }

  public static RouteConfig route(NodeConfig node) {
    RouteConfig defaults = RouteConfig.defaults();
    return new RouteConfig(defaults.requestIds(), TimeUnit.MILLISECONDS.toNanos(node.region().leaderWaitMillis()),
        defaults.answerWaitNanos(), defaults.retryMillis(), defaults.busyRegionNanos(), defaults.alwaysTriesLocks(),
        defaults.limits());
  }
}
