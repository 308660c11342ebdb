package io.vertikv.resp.session;

import io.vertikv.placement.timeline.Timelines;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Errors;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.CommandCatalog;
import io.vertikv.resp.cluster.ClusterClients;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.ExpiredKeys;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.evict.Eviction;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.resp.session.stats.Latencies;
import io.vertikv.resp.session.stats.LatencyEvents;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.session.stats.ScriptReport;
import io.vertikv.resp.session.stats.SlowLog;
import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.session.stats.Statistics;
import io.vertikv.resp.signal.SqlProcesses;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommands;
import io.vertikv.resp.trace.TraceSink;
import io.vertikv.resp.tracking.Tracking;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.admission.AdmissionWaits;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.fanout.StoreCounters;
import io.vertikv.txn.retention.ClusterLeases;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** What all loops of one node's front end share. {@code FrontEnds} builds it. Any thread. */
public final class FrontEnd {
  private final AtomicReference<RespConfig> config;
  private final AdmissionPolicy admission;
  private final CommandTable table;
  private final BoundCommands routes;
  private final Access access;
  private final FrontPorts ports;
  private Optional<ClusterLeases> clusterLeases = Optional.empty();
  private Optional<SqlProcesses> sqlProcesses = Optional.empty();
  /** By {@link BoundCommand#index}; null for a data command. */
  private final SessionCommand[] code;
  private final Function<FrontLoop, Dispatch> dispatch;
  private final NodeDatabases databases;
  private final WriteDelays writeDelays = new WriteDelays();
  private final ExpiredKeys expired;
  private final ClientRegistry clients = new ClientRegistry();
  private final Channels channels = new Channels();
  private final KeyspaceEvents events = new KeyspaceEvents(channels);
  private final Tracking tracking = new Tracking(() -> config().limits().subscribers().totalBytes());
  private final ReplyMemory replyMemory = new ReplyMemory(() -> config().limits().load().repliesBytesMax());
  private final Eviction eviction = new Eviction();
  private final SlowLog slowLog = new SlowLog();
  private final LatencyEvents latencyEvents = new LatencyEvents();
  /** As in Redis. */
  private volatile long busyReplyMillis = 5_000;
  private volatile TraceSink traces = TraceSink.NONE;
  private volatile BooleanSupplier storedConfigRead = () -> true;

  /** @param sessionCommands the code of all commands of the table that a session answers, see {@link SessionCommand} */
  public FrontEnd(RespConfig config, CommandTable table, Map<String, SessionCommand> sessionCommands,
      Function<FrontLoop, Dispatch> dispatch, Databases databases, FrontPorts ports) {
    this.config = new AtomicReference<>(config);
    admission = new AdmissionPolicy(() -> config().limits().load().admission(), ports.replicationMillis(),
        new AdmissionWaits());
    this.table = table;
    this.dispatch = dispatch;
    this.ports = ports;
    this.databases = new NodeDatabases(databases, ports.routes());
    expired = new ExpiredKeys(events, this.databases);
    routes = new BoundCommands(table, sessionCommands.keySet(), ports.supported(), ports.replication()::dialect,
        ports.clocks());
    code = IntStream.range(0, routes.count()).mapToObj(routes::at).map(route -> codeOf(route, sessionCommands))
        .toArray(SessionCommand[]::new);
    access = new Access(new CommandCatalog(routes), config.password(), this::usersChanged);
  }

  /** A container without code of its own runs only when its subcommand is missing. */
  private static SessionCommand codeOf(BoundCommand route, Map<String, SessionCommand> all) {
    if (route.codeName == null) return null;
    return all.getOrDefault(route.codeName, (session, args) -> { throw Errors.arity(route.codeName); });
  }

  /** Null for a data command. */
  public SessionCommand code(BoundCommand route) { return code[route.index]; }

  Dispatch dispatchFor(FrontLoop loop) { return dispatch.apply(loop); }

  public MonotonicClocks clocks() { return ports.clocks(); }

  public NodeDatabases databases() { return databases; }

  public WriteDelays writeDelays() { return writeDelays; }

  public Eviction eviction() { return eviction; }

  public ExpiredKeys expired() { return expired; }

  private void usersChanged() {
    for (FrontLoop each : clients.loops()) each.loop().execute(each::followUsers);
  }

  /** Who the users are, and what they may do. */
  public Access access() { return access; }

  public RespConfig config() { return config.get(); }

  /** CONFIG SET: replaces the configuration; what was read before a command began stays for that command. */
  public void configure(UnaryOperator<RespConfig> change) {
    String before = config().password();
    String after = config.updateAndGet(change).password();
    if (!after.equals(before)) access.password(after);
  }

  /** False from the node's start until it has read and applied the directives that are stored for the cluster. */
  public boolean hasStoredConfig() {
    return storedConfigRead.getAsBoolean();
  }

  /** Before the node starts. */
  public void awaitStoredConfig(BooleanSupplier read) { storedConfigRead = read; }

  public boolean supports(Feature feature) { return ports.supported().test(feature); }

  /** False: a node of the cluster would not understand the command, or what it leaves. */
  public boolean isUnderstood(CommandSpec command, Args args) {
    return command.isUnderstood(ports.supported(), args);
  }

  /** True: scripts that begin now are to list their calls, for MONITOR. */
  public boolean monitorsScripts() {
    return clients.isMonitored();
  }

  public RedisReplication replication() { return ports.replication(); }

  public ClusterClients clusterClients() { return ports.clusterClients(); }

  /** Shared with the node's other protocols. */
  public AdmissionPolicy admission() { return admission; }

  public Timelines timelines() { return ports.timelines(); }

  /** Before the start. */
  public void keepLeasesIn(ClusterLeases record) { clusterLeases = Optional.of(record); }

  /** Empty at a node without a placement group, as in tests: the regions keep their own leases there. */
  public Optional<ClusterLeases> clusterLeases() {
    return clusterLeases;
  }

  /** Before the start. */
  public void listSqlProcessesIn(SqlProcesses processes) {
    sqlProcesses = Optional.of(processes);
  }

  /** Empty at a front end without a node, as in tests. */
  public Optional<SqlProcesses> sqlProcesses() {
    return sqlProcesses;
  }

  /** What the node knows of the regions. */
  public RouteCache regionRoutes() { return ports.routes().get(); }

  /** Call it on the loop that is to use the result. */
  public StoreCounters storeCounters(Loop loop) {
    return ports.counters().apply(loop);
  }

  /** Call it on the loop that is to use the result. */
  public StoreFeeds storeFeeds(Loop loop) {
    return ports.feeds().apply(loop);
  }

  public ScriptReport scripts() { return ports.scripts(); }

  /** A script that has run on this node for so long keeps nobody waiting any more: who would is told BUSY. */
  public long busyReplyMillis() {
    return busyReplyMillis;
  }

  public void busyReplyAfter(long millis) { busyReplyMillis = millis; }

  public TraceSink traces() { return traces; }

  /** Before its loops are made. */
  public void traceTo(TraceSink sink) { traces = sink; }

  /** Null: there is room. */
  public String roomLacking() { return ports.diskRoom().lacking(); }

  public CommandTable table() { return table; }

  public ClientRegistry clients() { return clients; }

  /** What the clients of this node have subscribed to. */
  public Channels channels() {
    return channels;
  }

  /** What commands that run here have done to keys. */
  public KeyspaceEvents events() {
    return events;
  }

  /** Who caches what he reads, and is told of changes. */
  public Tracking tracking() {
    return tracking;
  }

  /** Event loops that serve connections. */
  public int loops() { return clients.loops().size(); }

  public ReplyMemory replyMemory() { return replyMemory; }

  /** Any thread. */
  public List<MemoryAccount> memoryAccounts() {
    RespConfig.Load limits = config().limits().load();
    long listenersMax = config().limits().subscribers().totalBytes();
    List<MemoryAccount> all = new ArrayList<>(List.of(
        new MemoryAccount("input", ofLoops(LoopLoad::inputBytes), limits.inputsBytesMax()),
        new MemoryAccount("pipelines", ofLoops(LoopLoad::outstandingBytes), limits.pipelinesBytesMax()),
        new MemoryAccount("replies", replyMemory.bytes(), limits.repliesBytesMax()),
        new MemoryAccount("sockets", ofLoops(LoopLoad::unsentBytes), limits.socketsBytesMax()),
        new MemoryAccount("messages", clients.loops().stream().mapToLong(loop -> loop.backlog().bytes()).sum(),
            listenersMax),
        new MemoryAccount("subscriptions", channels.bytes() + channels.remoteBytes(), listenersMax),
        new MemoryAccount("tracking", tracking.figures().bytes(), listenersMax)));
    all.add(eviction.memoryAccount());
    all.addAll(scripts().memoryAccounts());
    all.addAll(ports.storeAccounts().get());
    return all;
  }

  private long ofLoops(ToLongFunction<LoopLoad> bytes) {
    return clients.loops().stream().map(FrontLoop::load).mapToLong(bytes).sum();
  }

  public SlowLog slowLog() { return slowLog; }

  public LatencyEvents latencyEvents() { return latencyEvents; }

  /** What the commands of all loops took, by name; those that never ran are left out. Told on the caller's loop. */
  public void latencies(Loop caller, Consumer<SortedMap<String, Histogram>> then) {
    clients.askLoops(caller, loop -> Latencies.copyOf(routes, loop.statistics()),
        parts -> then.accept(Latencies.sum(parts)));
  }

  /** The same at once, from any thread: a moment's view, not a snapshot. */
  public SortedMap<String, Histogram> latencies() {
    return Latencies.sum(clients.loops().stream().map(loop -> Latencies.copyOf(routes, loop.statistics())).toList());
  }

  public BoundCommands routes() { return routes; }

  /** Of all loops, in the last whole second. Any thread. */
  public long commandsPerSecond() {
    return clients.loops().stream().mapToLong(loop -> loop.statistics().commandsPerSecond).sum();
  }

  /** Sums of all loops, for INFO: a moment's view, not a snapshot. */
  public Statistics statistics() {
    return Statistics.of(routes, clients.loops().stream().map(FrontLoop::statistics).toList(), clients.connected(),
        clients.refused(), expired.count(), admission.waits());
  }

  /** CONFIG RESETSTAT: everything but what the stages took, which nobody but a metrics system reads. */
  public void resetStatistics() {
    expired.resetCount();
    eviction.resetCount();
    clients.resetStatistics();
  }

  /** What the stages of operations took on all loops since the start: a moment's view, not a snapshot. */
  public StageTimes stageTimes() {
    StageTimes sum = new StageTimes();
    for (FrontLoop loop : clients.loops()) sum.add(loop.stageTimes());
    return sum;
  }
}
