package io.vertikv.proof.benchmark;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.folder.Folders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Starts and stops the servers of a run, on loopback and on new data. A node's output stays in the run's folder. All methods block. */
final class Contenders {
  /** A hash tag of slot 0, so its keys are in the first region. */
  static final String FIRST_REGION = "{3560}";
  private static final int NODES = 3;
  /** Redis, node, discovery, event bus, admin, cluster clients. */
  private static final int PORTS_PER_NODE = 6;
  private static final int SPARE_CONNECTIONS = 1_000;
  private static final int POLL_MILLIS = 20;
  private static final int WAIT_MINUTES = 5;
  /** The most that etcd advises. It keeps every revision, so a run may pass its default of 2 GiB. */
  private static final long ETCD_QUOTA_BYTES = 8L << 30;

  private final Path folder;
  private final int firstPort;
  private final int connectionsMax;
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<RedisProcess> peers = new ArrayList<>();
  /** The command line of each node, by its process id. */
  private final Map<Long, List<String>> commands = new HashMap<>();
  /** Members of etcd, and Kvrocks. */
  private final List<Process> otherServers = new ArrayList<>();
  /** The nodes of each cluster of VertiKV or etcd, by its process ids. */
  private final Map<List<Long>, List<ChaosPorts>> clusters = new HashMap<>();
  private int portsUsed;
  private boolean aborted;

  /** @param firstPort 0: free ports are chosen. @param connections that a server must accept; 0: its default */
  Contenders(Path folder, int firstPort, int connections) {
    this.folder = folder;
    this.firstPort = firstPort;
    this.connectionsMax = connections == 0 ? 0 : connections + SPARE_CONNECTIONS;
  }

  /** A new folder, which {@link #stopAll} deletes. */
  synchronized Path newFolder() throws IOException {
    requireRunning();
    return Files.createTempDirectory(Files.createDirectories(folder.resolve("data")), "");
  }

  /** @param settings further options of this kind of server */
  Contender single(Competitor competitor, String sync, String... settings) throws IOException, InterruptedException {
    if (competitor.isPeer()) {
      RedisProcess peer = startPeer(competitor, sync, List.of(settings));
      return new Contender(competitor.name(), true, peer.port(), peer.port(), List.of(peer.pid()));
    }
    return node(competitor, newFolder(), sync, settings);
  }

  /** A single node of VertiKV on this data. */
  Contender node(Competitor competitor, Path data, String sync, String... settings)
      throws IOException, InterruptedException {
    int port = ports(1).redis();
    List<String> options = new ArrayList<>(List.of("--port=" + port, "--node-port=0", "--sync=" + sync));
    options.addAll(List.of(settings));
    if (options.stream().noneMatch(option -> option.startsWith("--admin-port="))) options.add("--admin-port=0");
    NodeProcess node = startNode(competitor, data, options);
    node.awaitPort();
    return new Contender(competitor.name(), false, port, port, List.of(node.pid()));
  }

  /** One node or three that sync every write, in the production shape without a password or a lease. A peer is one plain server. */
  Contender shaped(Competitor competitor, int nodeCount, int regions) throws IOException, InterruptedException {
    return shaped(competitor, nodeCount, regions, _ -> List.of());
  }

  /** @param further flags of each node, by its number from 0 */
  Contender shaped(Competitor competitor, int nodeCount, int regions, IntFunction<List<String>> further)
      throws IOException, InterruptedException {
    if (competitor.isPeer()) return single(competitor, "always");
    Shape shape = Shape.OPEN.withoutLease().withRegions(regions);
    Contender started = launch(competitor, nodeCount, shape, further);
    establish(competitor, started, shape);
    return started;
  }

  /** One server that syncs every write and asks for a password; a node has this shape. */
  Contender withPassword(Competitor competitor, Shape shape) throws IOException, InterruptedException {
    if (competitor.kind() == Competitor.Kind.KVROCKS) return kvrocks(competitor);
    if (competitor.isPeer()) return requireLogin(single(competitor, "always"));
    Contender node = launch(competitor, 1, shape, _ -> List.of());
    establish(competitor, node, shape);
    return node;
  }

  /** Gives Redis or Valkey the users of the production shape. Replicas stay connected. */
  static Contender requireLogin(Contender peer) throws IOException {
    peer.ask("ACL", "SETUSER", Credentials.APP.user(), "on", ">" + Credentials.APP.password(), "~*", "&*", "+@all");
    peer.ask("CONFIG", "SET", "requirepass", Credentials.DEFAULT.password());
    return peer.withLogin(Credentials.APP);
  }

  /** Kvrocks has a password, but no users. */
  private Contender kvrocks(Competitor competitor) throws IOException, InterruptedException {
    int port = ports(1).redis();
    // The enqueue script writes a key that it does not declare.
    Process process = startOther("kvrocks-",
        competitor.command(List.of("--port", "" + port, "--bind", "127.0.0.1", "--dir", newFolder().toString(),
            "--requirepass", Credentials.DEFAULT.password(), "--rocksdb.write_options.sync", "yes",
            "--lua-strict-key-accessing", "no")));
    Contender server = new Contender(competitor.name(), true, port, port, List.of(process.pid()))
        .withLogin(Credentials.DEFAULT);
    await(competitor.name() + " to serve", () -> {
      try {
        server.ask("PING");
        return true;
      } catch (IOException refused) {
        if (!process.isAlive()) throw new TrialFailed(competitor.name() + " has ended at its start", refused);
        return false;
      }
    });
    return server;
  }

  /** Starts one node or three that sync every write. Clients can log in after {@link #establish}. */
  Contender launch(Competitor competitor, int nodeCount, Shape shape, IntFunction<List<String>> further)
      throws IOException, InterruptedException {
    List<ChaosPorts> ports = new ArrayList<>();
    while (ports.size() < nodeCount) ports.add(ports(PORTS_PER_NODE));
    IntFunction<List<String>> flags = index -> shape.flags(further.apply(index));
    ChaosPorts first = ports.getFirst();
    List<Long> pids;
    if (nodeCount == 1) {
      List<String> options = new ArrayList<>(flags.apply(0));
      options.addAll(
          List.of("--port=" + first.redis(), "--node-port=0", "--admin-port=" + first.admin(), "--sync=always"));
      NodeProcess node = startNode(competitor, newFolder(), options);
      node.awaitPort();
      pids = List.of(node.pid());
    } else {
      pids = startCluster(competitor, ports, flags);
    }
    List<Integer> redisPorts = ports.stream().map(ChaosPorts::redis).toList();
    clusters.put(pids, ports);
    return new Contender(competitor.name(), false, first.redis(), redisPorts.getLast(), pids, redisPorts,
        shape.login());
  }

  void establish(Competitor competitor, Contender launched, Shape shape) throws InterruptedException {
    shape.establish(launched.allPorts(), clusters.get(launched.pids()).getFirst().admin(), competitor.clusterVersion());
  }

  /** Three nodes in this shape that sync every write, each with these further flags. */
  Contender established(Competitor competitor, Shape shape, List<String> further)
      throws IOException, InterruptedException {
    Contender cluster = launch(competitor, NODES, shape, _ -> further);
    establish(competitor, cluster, shape);
    return cluster;
  }

  /** Starts a further node that joins the cluster, and waits until it listens. The contender does not include that node. */
  void addNode(Competitor competitor, Contender cluster, Shape shape) throws IOException, InterruptedException {
    startMember(competitor, clusters.get(cluster.pids()), ports(PORTS_PER_NODE), shape.flags(List.of())).awaitPort();
  }

  /** Waits until this node, counted from 0, passes /readyz. */
  void awaitReady(Contender launched, int node) throws IOException, InterruptedException {
    try (AdminPort admin = new AdminPort(clusters.get(launched.pids()).get(node).admin())) {
      await("/readyz of node " + (node + 1) + " of " + launched.name(), admin::isReady);
    }
  }

  /** The admin port of this node, counted from 0. The caller closes it. */
  AdminPort admin(Contender launched, int node) {
    return new AdminPort(clusters.get(launched.pids()).get(node).admin(),
        launched.login().isNeeded() ? Credentials.DEFAULT : Credentials.NONE);
  }

  synchronized NodeProcess process(Contender launched, int node) {
    return nodes.stream().filter(each -> each.pid() == launched.pids().get(node)).toList().getLast();
  }

  /** Starts a node that has ended, on its data and ports, and waits until it listens. Returns the servers with the new process. */
  Contender startAgain(Contender launched, int node) throws IOException, InterruptedException {
    NodeProcess process = startNode(commands.get(launched.pids().get(node)));
    List<Long> pids = new ArrayList<>(launched.pids());
    pids.set(node, process.pid());
    clusters.put(pids, clusters.remove(launched.pids()));
    process.awaitPort();
    return launched.withPids(pids);
  }

  /** Of one that is {@link #shaped}, as placement knows them. */
  int regions(Contender contender) throws IOException, InterruptedException {
    try (AdminPort admin = new AdminPort(clusters.get(contender.pids()).getFirst().admin())) {
      return new JsonObject(admin.page("/placement/regions")).getJsonArray("regions", new JsonArray()).size();
    }
  }

  /** Pins a boundary in one that is {@link #shaped}. @param space raw or tikv */
  void splitAt(Contender contender, String space, String key) throws IOException, InterruptedException {
    try (AdminPort admin = new AdminPort(clusters.get(contender.pids()).getFirst().admin())) {
      await("a split at " + key,
          () -> new JsonObject(admin.changeOnce("regions/split?" + space + "=" + key)).getBoolean("done", false));
    }
  }

  /** Three processes that sync every write: a master with two replicas, or a cluster with one region. */
  Contender replicated(Competitor competitor) throws IOException, InterruptedException {
    if (!competitor.isPeer()) return cluster(competitor);
    List<RedisProcess> all = new ArrayList<>(
        List.of(startPeer(competitor, "always", List.of("--repl-diskless-sync-delay", "0"))));
    while (all.size() < NODES)
      all.add(startPeer(competitor, "always", List.of("--replicaof", "127.0.0.1", "" + all.getFirst().port())));
    Contender master = new Contender(competitor.name(), true, all.getFirst().port(), all.getLast().port(),
        all.stream().map(RedisProcess::pid).toList());
    await("the replicas of " + master.name(),
        () -> master.info("replication").split("state=online", -1).length == NODES);
    return master;
  }

  private Contender cluster(Competitor competitor) throws IOException, InterruptedException {
    List<ChaosPorts> ports = new ArrayList<>();
    while (ports.size() < NODES) ports.add(ports(PORTS_PER_NODE));
    Contender cluster = new Contender(competitor.name(), false, 0, 0, startCluster(competitor, ports, _ -> List.of()));
    clusters.put(cluster.pids(), ports);
    return split(cluster, 1);
  }

  /** Returns the process ids. */
  private List<Long> startCluster(Competitor competitor, List<ChaosPorts> ports, IntFunction<List<String>> flags)
      throws IOException, InterruptedException {
    List<NodeProcess> started = new ArrayList<>();
    for (ChaosPorts own : ports) started.add(startMember(competitor, ports, own, flags.apply(started.size())));
    for (NodeProcess node : started) node.awaitPort();
    return started.stream().map(NodeProcess::pid).toList();
  }

  private NodeProcess startMember(Competitor competitor, List<ChaosPorts> founders, ChaosPorts own, List<String> flags)
      throws IOException {
    String join = founders.stream().map(each -> "127.0.0.1:" + each.node()).collect(Collectors.joining(","));
    List<String> options = new ArrayList<>(List.of("--cluster=compare-" + founders.getFirst().node(), "--join=" + join,
        "--port=" + own.redis(), "--node-port=" + own.node(), "--admin-port=" + own.admin(), "--sync=always"));
    options.addAll(flags);
    if (firstPort != 0)
      options.addAll(List.of("--discovery-port=" + (own.node() + 1), "--discovery-bus-port=" + (own.node() + 2),
          "--server-cluster-client-offset=" + (PORTS_PER_NODE - 1)));
    return startNode(competitor, newFolder(), options);
  }

  /** Three members of etcd, which sync every write. They may have no leader yet. */
  synchronized Contender etcd(Path program) throws IOException, InterruptedException {
    String name = Executables.output(List.of(program.toString(), "--version")).lines().findFirst().orElse("etcd")
        .replace(" Version:", "");
    List<ChaosPorts> ports = ChaosPorts.free(NODES);
    String members = ports.stream().map(each -> each.node() + "=http://127.0.0.1:" + each.node())
        .collect(Collectors.joining(","));
    List<Long> pids = new ArrayList<>();
    for (ChaosPorts own : ports) {
      String clientUrl = "http://127.0.0.1:" + own.redis();
      String peerUrl = "http://127.0.0.1:" + own.node();
      pids.add(startOther("etcd-", List.of(program.toString(), "--name=" + own.node(), "--data-dir=" + newFolder(),
          "--listen-client-urls=" + clientUrl, "--advertise-client-urls=" + clientUrl, "--listen-peer-urls=" + peerUrl,
          "--initial-advertise-peer-urls=" + peerUrl, "--initial-cluster=" + members,
          "--quota-backend-bytes=" + ETCD_QUOTA_BYTES)).pid());
    }
    clusters.put(pids, ports);
    return new Contender(name, true, ports.getFirst().redis(), ports.getLast().redis(), pids);
  }

  /** Of all nodes of a cluster of VertiKV or etcd. */
  List<Integer> clientPorts(Contender cluster) {
    return clusters.get(cluster.pids()).stream().map(ChaosPorts::redis).toList();
  }

  /**
   * Divides a cluster of VertiKV evenly, waits for balanced leaders, and keeps placement from changing either.
   *
   * @return the cluster with its load at the leader of the first region
   */
  Contender split(Contender cluster, int regions) throws IOException, InterruptedException {
    List<ChaosPorts> ports = clusters.get(cluster.pids());
    List<JsonObject> rows = new ArrayList<>();
    try (AdminPort admin = new AdminPort(ports.getFirst().admin())) {
      for (String scheduler : List.of("split", "hot-regions")) admin.change("schedulers/pause?name=" + scheduler);
      new LeaderWatch(admin).forceSpread();
      admin.change("schedulers/resume?name=balance-leaders");
      await(regions + " regions with balanced leaders", () -> {
        rows.clear();
        new JsonObject(admin.page("/placement/regions")).getJsonArray("regions", new JsonArray())
            .forEach(row -> rows.add((JsonObject) row));
        if (!rows.isEmpty() && rows.size() < regions) admin.change("regions/split?even=" + regions);
        return rows.size() == regions && rows.stream()
            .collect(Collectors.groupingBy(row -> row.getLong("leaderStore"), Collectors.counting())).values().stream()
            .allMatch(led -> led <= Math.ceilDiv(regions, NODES));
      });
      admin.change("schedulers/pause?name=balance-leaders");
    }
    long leader = rows.stream().filter(row -> row.getString("slots").startsWith("0-")).findFirst().orElseThrow()
        .getLong("leaderStore");
    for (int i = 0; i < NODES; i++) {
      Contender at = new Contender(cluster.name(), false, ports.get(i).redis(), ports.get((i + 1) % NODES).redis(),
          cluster.pids());
      if (at.info("replication").lines().anyMatch(("raft_store:" + leader)::equals)) return at;
    }
    throw new TrialFailed("no node is store " + leader + ", which leads the first region");
  }

  private NodeProcess startNode(Competitor competitor, Path data, List<String> options)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of("start", "--bind=127.0.0.1", "--data=" + data));
    arguments.addAll(options);
    if (connectionsMax != 0) arguments.add("--limits-connections=" + connectionsMax);
    return startNode(competitor.command(arguments));
  }

  private synchronized NodeProcess startNode(List<String> command) throws IOException {
    requireRunning();
    nodes.add(NodeProcess.launch(command, Files.createTempFile(folder, "node-", ".log")));
    commands.put(nodes.getLast().pid(), command);
    return nodes.getLast();
  }

  private synchronized Process startOther(String logPrefix, List<String> command) throws IOException {
    requireRunning();
    otherServers.add(new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(Files.createTempFile(folder, logPrefix, ".log").toFile()).start());
    return otherServers.getLast();
  }

  /** Returns when the peer has loaded its data. */
  private synchronized RedisProcess startPeer(Competitor competitor, String sync, List<String> settings)
      throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of("--dir", newFolder().toString()));
    if (!sync.equals("never"))
      options.addAll(List.of("--appendonly", "yes", "--appendfsync", sync.equals("always") ? "always" : "everysec",
          "--auto-aof-rewrite-percentage", "0"));
    if (connectionsMax != 0) options.addAll(List.of("--maxclients", "" + connectionsMax));
    options.addAll(settings);
    RedisProcess peer = RedisProcess.start(Path.of(competitor.program().getFirst()), ports(1).redis(),
        options.toArray(String[]::new));
    peers.add(peer);
    Contender loading = new Contender(competitor.name(), true, peer.port(), peer.port(), List.of());
    await(competitor.name() + " to load", () -> loading.info("persistence").lines().anyMatch("loading:0"::equals));
    return peer;
  }

  private void requireRunning() {
    if (aborted) throw new TrialFailed("the run was stopped");
  }

  private ChaosPorts ports(int count) throws IOException {
    if (firstPort == 0) return ChaosPorts.free(1).getFirst();
    int first = firstPort + portsUsed;
    portsUsed += count;
    return new ChaosPorts(first, first + 1, first + 4);
  }

  static void await(String what, Poll.Condition<IOException> condition) throws IOException, InterruptedException {
    if (!Poll.until(Duration.ofMinutes(WAIT_MINUTES), POLL_MILLIS, condition))
      throw new TrialFailed("waited " + WAIT_MINUTES + " minutes for " + what);
  }

  /** Stops the newest node cleanly, so that its next start has no log to replay. */
  synchronized void stopLastNode() throws InterruptedException {
    nodes.getLast().terminate();
  }

  /** Runs a measurement and returns its result. The servers stop afterwards, and also if a signal ends this process. */
  boolean stoppingAfter(Poll.Condition<IOException> measurement) throws IOException, InterruptedException {
    Thread onSignal = new Thread(this::abort);
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      return measurement.holds();
    } finally {
      stopAll();
      Runtime.getRuntime().removeShutdownHook(onSignal);
    }
  }

  /** Ends all child processes and deletes the data. No server starts afterwards. Any thread. */
  private void abort() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    synchronized (this) {
      aborted = true;
      try {
        stopAll();
      } catch (IOException | InterruptedException failed) {
        throw new TrialFailed("the data in " + folder + " could not be deleted", failed);
      }
    }
  }

  synchronized void stopAll() throws IOException, InterruptedException {
    for (NodeProcess node : nodes) node.kill();
    // Replicas first, because a master that stops waits for them.
    for (RedisProcess peer : peers.reversed()) peer.close();
    for (Process server : otherServers) server.destroyForcibly().waitFor();
    otherServers.clear();
    commands.clear();
    nodes.clear();
    peers.clear();
    clusters.clear();
    portsUsed = 0;
    Folders.delete(folder.resolve("data"));
  }
}
