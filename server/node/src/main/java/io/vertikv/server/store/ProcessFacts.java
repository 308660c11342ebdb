package io.vertikv.server.store;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocatorMetric;
import io.vertikv.resp.admin.ServerFacts;
import io.vertikv.resp.admin.copy.PlacementCommands;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.server.config.choice.ClusterMode;
import io.vertikv.server.node.LogLevels;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.group.catchup.CatchUpProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** What INFO and its like are told of this process: a shell around the JVM, the operating system and the disk. */
public final class ProcessFacts implements ServerFacts {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessFacts.class);
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final int RUN_ID_BYTES = 20;
  private static final double TICKS_PER_SECOND = 100;

  private final NodeContext context;
  private final Identity identity;
  private final Supplier<EngineStats> engine;
  private final LongSupplier logBytes;
  private final StoreGauges gauges;
  private final Supplier<ClusterMap> cluster;
  private final boolean clustered;
  private final IntSupplier clusterVersion;
  private final PlacementCommands.Pages placement;

  ProcessFacts(NodeContext context, Supplier<EngineStats> engine, LongSupplier logBytes,
      StoreGauges gauges, Supplier<ClusterMap> cluster, boolean clustered,
      IntSupplier clusterVersion, PlacementCommands.Pages placement) {
    this.placement = placement;
    this.gauges = gauges;
    this.cluster = cluster;
    this.clustered = clustered;
    this.clusterVersion = clusterVersion;
    this.context = context;
    this.engine = engine;
    this.logBytes = logBytes;
    byte[] runId = new byte[RUN_ID_BYTES];
    new SecureRandom().nextBytes(runId);
    ProcessHandle process = ProcessHandle.current();
    identity = new Identity(ProductVersion.number(), ProductVersion.commit(), HexFormat.of().formatHex(runId),
        System.getProperty("os.name") + " " + System.getProperty("os.version") + " " + System.getProperty("os.arch"),
        process.pid(), process.info().command().orElse("java"), System.getProperty("vertikv.config.file", ""),
        process.info().startInstant().orElseGet(Instant::now).toEpochMilli());
  }

  @Override
  public Identity identity() { return identity; }

  @Override
  public int clusterVersion() { return clusterVersion.getAsInt(); }

  @Override
  public Memory memory() {
    Runtime runtime = Runtime.getRuntime();
    PooledByteBufAllocatorMetric buffers = PooledByteBufAllocator.DEFAULT.metric();
    List<String> status = lines(STATUS);
    return new Memory(runtime.totalMemory() - runtime.freeMemory(), runtime.totalMemory(), runtime.maxMemory(),
        buffers.usedDirectMemory(), engineBytes(), kilobytes(status, "VmRSS:"), kilobytes(status, "VmHWM:"),
        machineBytes());
  }

  private long engineBytes() {
    EngineStats stats = engine.get();
    return stats.memtableBytes() + stats.cacheBytes() + stats.tableReaderBytes();
  }

  @Override
  public Optional<EngineStats> engine() { return Optional.of(engine.get()); }

  private static long machineBytes() {
    return kilobytes(lines(Path.of("/proc/meminfo")), "MemTotal:");
  }

  /** The kernel's own files, made in memory: reading one does not wait for a disk. Elsewhere than on Linux: nothing. */
  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException failure) {
      LOG.debug("{} cannot be read", file, failure);
      return List.of();
    }
  }

  private static long kilobytes(List<String> lines, String name) {
    for (String line : lines) {
      if (line.startsWith(name)) return Long.parseLong(line.substring(name.length(), line.length() - 2).strip()) << 10;
    }
    return 0;
  }

  /** Fields 14 and 15 of /proc/self/stat, counted behind the name, which may contain anything. */
  @Override
  public Processor processor() {
    List<String> stat = lines(Path.of("/proc/self/stat"));
    if (stat.isEmpty()) // other systems tell only the sum
      return new Processor(ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3, 0);
    String[] fields = stat.getFirst().substring(stat.getFirst().lastIndexOf(')') + 2).split(" ");
    return new Processor(Long.parseLong(fields[11]) / TICKS_PER_SECOND, Long.parseLong(fields[12]) / TICKS_PER_SECOND);
  }

  @Override
  public Storage storage() {
    return new Storage(context.data().toAbsolutePath().toString(),
        context.config().storage().sync().name().toLowerCase(Locale.ROOT), logBytes.getAsLong());
  }

  @Override
  public Replication replication() { return gauges.replication(); }

  @Override
  public CatchUpProgress catchUp() { return gauges.catchUp(); }

  @Override
  public ClusterMap cluster() { return cluster.get(); }

  @Override
  public UnixSocket unixSocket() {
    return new UnixSocket(context.config().unixSocket().path(), context.config().unixSocket().mode());
  }

  @Override
  public PlacementCommands.Pages placement() { return placement; }

  @Override
  public List<String> sentinelMasters() { return context.config().server().sentinelMasters(); }

  @Override
  public boolean clustered() { return clustered; }

  @Override
  public boolean answersCluster() { return context.config().server().clusterMode() != ClusterMode.DISABLED; }

  @Override
  public Level logLevel() {
    Logger node = LoggerFactory.getLogger(LogLevels.NODE);
    if (node.isDebugEnabled()) return node.isTraceEnabled() ? Level.TRACE : Level.DEBUG;
    if (node.isInfoEnabled()) return Level.INFO;
    return node.isWarnEnabled() ? Level.WARN : Level.ERROR;
  }

  @Override
  public Optional<Consumer<Level>> logLevelSetter() {
    if (context.embedded()) return Optional.empty();
    return Optional.of(level -> LogLevels.ofThisProcess().set(LogLevels.NODE, level.name()));
  }

  @Override
  public void shutDown() {
    LOG.info("stopping on SHUTDOWN");
    context.lifetime().shutDown();
  }
}
