package io.vertikv.resp.session;

import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.CommandCatalog;
import io.vertikv.resp.cluster.ClusterClients;
import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.CommandTable;
import io.vertikv.resp.command.DatabaseMap;
import io.vertikv.resp.command.Databases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.client.ClientRegistry;
import io.vertikv.resp.session.handler.ClientHandlers;
import io.vertikv.resp.session.handler.ConnectionHandlers;
import io.vertikv.resp.session.handler.PubSubHandlers;
import io.vertikv.resp.session.handler.PubSubQueries;
import io.vertikv.resp.session.handler.TrackingHandlers;
import io.vertikv.resp.session.handler.TransactionHandlers;
import io.vertikv.resp.session.operation.WorkOperation;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.resp.session.stats.Latencies;
import io.vertikv.resp.session.stats.LatencyEvents;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.session.stats.ScriptReport;
import io.vertikv.resp.session.stats.SlowLog;
import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.session.stats.Statistics;
import io.vertikv.resp.tracking.Tracking;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.HdrHistogram.Histogram;

/**
 * What all loops of one server's front end share. The table must hold {@code ConnectionCommands} and
 * {@code TransactionCommands}, whose code is found here; the code of every other session command comes from outside, see
 * {@link SessionCommand}.
 */
public final class FrontEnd {
  /** What libraries switch their features by: the version whose commands and replies these are. */
  public static final String REDIS_VERSION = "7.2.4";

  private final AtomicReference<RespConfig> config;
  private final CommandTable table;
  private final BoundCommands routes;
  private final Access access;
  private final Databases databases;
  private final Databases storedDatabases;
  private final ClientRegistry clients = new ClientRegistry();
  private final Channels channels = new Channels();
  private final KeyspaceEvents events = new KeyspaceEvents(channels);
  private final Tracking tracking = new Tracking(() -> config().limits().subscribers().totalBytes());
  private final ReplyMemory replyMemory = new ReplyMemory(() -> config().limits().load().repliesBytesMax());
  private final SlowLog slowLog = new SlowLog();
  private final LatencyEvents latencyEvents = new LatencyEvents();
  private final LongAdder sweptKeys = new LongAdder();
  private Predicate<Feature> supported = feature -> true;
  private volatile ScriptReport scripts = ScriptReport.NONE;
  /** As in Redis. */
  private volatile long busyReplyMillis = 5_000;
  private volatile Supplier<List<MemoryAccount>> storeAccounts = List::of;
  private RedisReplication replication = RedisReplication.NONE;
  private ClusterClients clusterClients = ClusterClients.NONE;
  private volatile DiskRoom diskRoom = DiskRoom.ENOUGH;
  private volatile MapState mapState = MapState.KNOWN;
  /** Of the region, once this node has led it. */
  private volatile Loop regionLoop;
  private volatile RouteCache known = new RouteCache();
  /** Made last; operations of one moment want the same nearly always. */
  private volatile Settled settled;

  private record Settled(SharedSettings settings, Databases databases) {}

  /** What {@link #databases} is worth, while the regions have agreed on nothing, to an operation that runs on this node. */
  private enum MapState {
    /** It is what the data says: this node leads, or is alone. */
    KNOWN,
    /** This node leads, and the next operation on the region's loop makes it right. */
    DOUBTED,
    /** Another node leads and may swap databases at any time: each operation here looks for itself. */
    ELSEWHERE
  }

  public FrontEnd(RespConfig config, CommandTable table, Map<String, SessionCommand> sessionCommands,
      Databases databases) {
    this.config = new AtomicReference<>(config);
    this.table = table;
    this.databases = databases;
    this.storedDatabases = new Databases(databases.count());
    Map<String, SessionCommand> all = new HashMap<>(sessionCommands);
    all.putAll(ConnectionHandlers.all());
    all.putAll(TrackingHandlers.with(ClientHandlers.all()));
    all.putAll(TransactionHandlers.all());
    all.putAll(PubSubHandlers.all());
    all.putAll(PubSubQueries.all());
    routes = new BoundCommands(table, all, this::supports, () -> replication.dialect());
    access = new Access(new CommandCatalog(routes), config.password(), this::usersChanged);
  }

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

  /** From here on commands that may add data are refused while the disk lacks room for them. */
  public void askForRoom(DiskRoom diskRoom) {
    this.diskRoom = diskRoom;
  }

  /** Before the start: what is new is used only where this says that all nodes understand it. */
  public void upgradeWith(Predicate<Feature> supported) {
    this.supported = supported;
  }

  public boolean supports(Feature feature) { return supported.test(feature); }

  /** False: a node of the cluster would not understand the command, or what it leaves. */
  public boolean isUnderstood(CommandSpec command, Args args) {
    return command.isUnderstood(supported, args);
  }

  /** True: scripts that begin now are to list their calls, for MONITOR. */
  public boolean monitorsScripts() {
    return clients.isMonitored() && supports(Feature.MONITORED_SCRIPTS);
  }

  public RedisReplication replication() { return replication; }

  /** Before the start. */
  public void replicateWith(RedisReplication node) { replication = node; }

  public ClusterClients clusterClients() { return clusterClients; }

  /** Before the start. */
  public void serve(ClusterClients rules) { clusterClients = rules; }

  public ScriptReport scripts() { return scripts; }

  /** From here on these are told of. */
  public void reportScripts(ScriptReport of) { scripts = of; }

  /** A script that has run on this node for so long keeps nobody waiting any more: who would is told BUSY. */
  public long busyReplyMillis() {
    return busyReplyMillis;
  }

  public void busyReplyAfter(long millis) { busyReplyMillis = millis; }

  /** Null: there is room. */
  public String roomLacking() { return diskRoom.lacking(); }

  public CommandTable table() { return table; }

  /** As far as this process has heard: where an operation goes. What it does there is for {@link #databasesFor} to say. */
  public Databases databases() {
    return databasesOf(known.settings());
  }

  /** For an operation that names them as they are stored. */
  public Databases storedDatabases() {
    return storedDatabases;
  }

  /** From here on this is what the process knows of the regions. */
  public void lookAt(RouteCache regions) {
    known = regions;
  }

  /** The latest that was heard of. */
  public SharedSettings settings() {
    return known.settings();
  }

  /** Walks may say which database is stored: every program of the cluster understands that. */
  public boolean settles() {
    return databases.settles() || known.settings().number() != 0;
  }

  /** A region has them. */
  public void learn(SharedSettings current) {
    known.learn(current);
  }

  public Databases databasesOf(SharedSettings settings) {
    if (settings.number() == 0) return databases;
    Settled last = settled;
    if (last == null || !last.settings.equals(settings)) {
      last = new Settled(settings, DatabaseMap.of(settings, databases.count()));
      settled = last;
    }
    return last.databases;
  }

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

  /** Of long replies that clients have not taken yet. Any thread. */
  public long replyBytes() {
    return replyMemory.bytes();
  }

  /** From here on these are told of beside the front end's own. */
  public void reportMemory(Supplier<List<MemoryAccount>> ofStore) {
    storeAccounts = ofStore;
  }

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
    all.addAll(scripts.memoryAccounts());
    all.addAll(storeAccounts.get());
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

  /** LATENCY RESET, as far as it concerns {@link #latencies}. */
  public void forgetLatencies() {
    for (FrontLoop each : clients.loops()) each.loop().execute(each.statistics()::forgetLatencies);
  }

  /**
   * This node's replica is about to lead the region: to be said on the region's loop before the first operation is run. Other
   * nodes may have swapped databases, so the first one takes the map from the data.
   */
  public void regionLed(Loop loop) {
    regionLoop = loop;
    mapState = MapState.DOUBTED;
  }

  /** This node's replica does not lead, or no longer; on the region's loop. Until the first of both is said, it does. */
  public void regionFollowed() {
    mapState = MapState.ELSEWHERE;
  }

  /** A swap that came from another node may yet fail, and nobody here would be told. */
  public void doubtDatabases() {
    if (mapState == MapState.KNOWN && regionLoop != null) mapState = MapState.DOUBTED;
  }

  /** The map of the databases for an operation that runs, as its region has it. */
  public Databases databasesFor(Tx tx) {
    SharedSettings settings = tx.region().settings();
    return settings.number() == 0 ? databasesOfRecord(tx) : databasesOf(settings);
  }

  /** Where the map here is not certain, from the data that the operation sees. */
  private Databases databasesOfRecord(Tx tx) {
    MapState known = mapState;
    if (known == MapState.KNOWN || !DatabaseMap.isIn(tx.region().range())) return databases;
    if (known == MapState.DOUBTED && regionLoop.inLoop()) {
      // Nothing else runs on this loop, and what runs beside it does not write the map.
      DatabaseMap.load(tx, databases);
      mapState = MapState.KNOWN;
      return databases;
    }
    Databases seen = new Databases(databases.count());
    DatabaseMap.load(tx, seen);
    return seen;
  }

  /** For an operation that runs alone at the leader and may swap databases: the map that SWAPDB changes, made right. */
  public Databases databasesReloaded(Tx tx) {
    if (tx.region().settings().number() != 0) return databasesOf(tx.region().settings());
    if (DatabaseMap.isIn(tx.region().range())) DatabaseMap.load(tx, databases);
    return databases;
  }

  /** The data may have another map of the databases than {@link #databases}: a swap was not completed. */
  public void reloadDatabases(FrontLoop loop, Lane lane) {
    loop.submit(new WorkOperation(lane, Mode.READ, null, tx -> {
      if (mapState == MapState.KNOWN) DatabaseMap.load(tx, databases);
      return RespReply.OK;
    }, reply -> {}));
  }

  public BoundCommands routes() { return routes; }

  /** Sums of all loops, for INFO: a moment's view, not a snapshot. */
  public Statistics statistics() {
    return Statistics.of(routes, clients, sweptKeys.sum());
  }

  /** Told by whoever removes them in the background. */
  public ExpiredKeys expired() {
    return new ExpiredKeys(this);
  }

  void swept(int keys) { sweptKeys.add(keys); }

  /** CONFIG RESETSTAT: everything but what the stages took, which nobody but a metrics system reads. */
  public void resetStatistics() {
    sweptKeys.reset();
    clients.resetStatistics();
  }

  /** What the stages of operations took on all loops since the start: a moment's view, not a snapshot. */
  public StageTimes stageTimes() {
    StageTimes sum = new StageTimes();
    for (FrontLoop loop : clients.loops()) sum.add(loop.stageTimes());
    return sum;
  }
}
