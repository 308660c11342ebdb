package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.ledger.ForwardingGateway;
import io.vertikv.proof.sim.ledger.ServiceOrder;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.AuditLog;
import io.vertikv.resp.acl.SharedUsers;
import io.vertikv.resp.admin.AdminCommands;
import io.vertikv.resp.admin.ConfigCommands;
import io.vertikv.resp.admin.ServerCommands;
import io.vertikv.resp.admin.copy.CopyCommands;
import io.vertikv.resp.admin.copy.StandbyCommands;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.evict.Eviction;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.handler.ReplicaWait;
import io.vertikv.resp.session.stats.Statistics;
import io.vertikv.resp.shared.SharedRecord;
import io.vertikv.resp.shared.StoredConfig;
import io.vertikv.search.graph.GraphPorts;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.feature.ConfigFeature;
import io.vertikv.server.feature.NodeFeature;
import io.vertikv.server.feature.NodeFeatures;
import io.vertikv.server.feature.UsersFeature;
import io.vertikv.server.feature.VectorGraphsFeature;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.tikv.service.TikvCalls;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.region.DirectRead;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.route.ActionOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The Redis port of one incarnation of a store: its loops, and the clients' connections. */
public final class SimFront {
  private static final int USERS_WRITE_MICROS_MAX = 20_000;
  /** So little that the written rows sometimes overflow it. */
  private static final int EVICTION_BYTES = 16 << 10;
  /** More than the generated commands put into a set, because their replies must be exact. */
  private static final int GRAPH_SIZE_MIN = 8;
  private static final int GRAPH_BACKLOG_MAX = 20;

  /** What a server adds to a node's core, in place of the few server commands that a simulated node has otherwise. */
  public interface Shell extends NodeFeature {
    /** Makes the shell of each incarnation. */
    @FunctionalInterface
    interface Factory {
      Shell of(SimStore store, NodeCore core);
    }

    NodeFeature jobs();

    void start(FrontLoop loop);

    void die();
  }

  private final SimStore store;
  private final SimCluster cluster;
  private final SimNode node;
  private final List<SimLoop> loops;
  /** The first of the loops, which serves all that is not a Redis connection. */
  private final SimLoop loop;
  /** Without a clock: no script is slow by time. */
  private final Scripts scripts = new Scripts(() -> 0);
  private final List<SimConnection> connections = new ArrayList<>();
  private final SimSearch search;
  /** By loop; empty until the front end is open. */
  private final List<FrontLoop> frontLoops = new ArrayList<>();
  /** Null: the node has none. */
  private Shell shell;
  /** Null: the run has no clients for it, or the store runs an earlier program. */
  private SimTikvServer tikv;

  SimFront(SimStore store, SimCluster cluster, List<SimLoop> loops) {
    this.store = store;
    this.cluster = cluster;
    node = cluster.node(store.id());
    this.loops = loops;
    loop = loops.getFirst();
    search = new SimSearch(store, node);
  }

  void open(NodeCore core, ServiceOrder.Place waits) {
    UsersFeature users = new UsersFeature(null, node.frontRandom(), this::writeUsers, node.users(), access -> {});
    ConfigFeature config = new ConfigFeature(new ConfigCommands());
    if (cluster.shells() != null) shell = cluster.shells().of(store, core);
    VectorGraphsFeature graphs = new VectorGraphsFeature(
        new GraphPorts(node.graphs(), store.workers(), GRAPH_SIZE_MIN, GRAPH_BACKLOG_MAX));
    FrontEnd frontEnd = core.openFrontEnd(shell == null
        ? NodeFeatures.all(new Administration(), users, config, scripts, new WithoutJobs(), search.feature(), graphs)
        : NodeFeatures.all(shell, users, config, scripts, shell.jobs(), search.feature(), graphs));
    // Scripts then travel both with and without the list of their audited calls.
    if (store.id() % 2 == 1) frontEnd.access().auditTo(SimFront::checkAudited);
    frontEnd.eviction().useMemory(EVICTION_BYTES);
    frontEnd.eviction().limit(_ -> cluster.mutation().limit(cluster.sizeLimit()));
    frontEnd.traceTo(cluster.traces().of(store.id()));
    for (SimLoop each : loops) {
      frontLoops.add(new FrontLoop(frontEnd, each, waits.door(withDrawnDirectReads(core.routing().router(each))),
          RegionFacts.one()));
    }
    if (cluster.has(SimFeature.KEYSPACE_EVENTS)) cluster.toldKeys().listen(frontEnd, loop);
    if (cluster.has(SimFeature.USERS)) store.loop().execute(() -> users.users().start(() -> {}));
    if (cluster.has(SimFeature.STORED_CONFIG)) {
      SharedRecord<StoredConfig> record = config.open();
      if (cluster.mutation() == Mutation.STORED_CONFIG_NOT_SHARED) record.stop();
      else store.loop().execute(() -> record.start(() -> {}));
    }
    for (FrontLoop each : frontLoops) each.loop().execute(each::start);
    if (shell != null) loop.execute(() -> shell.start(frontLoops.getFirst()));
    if (cluster.has(SimFeature.TIKV) || cluster.has(SimFeature.ETCD)) {
      TikvCalls calls = core.routing().tikvCalls(loop, store::reaches);
      tikv = new SimTikvServer(loop, calls, core.routing().resolvedTimestamp(calls.sender()), frontEnd.admission());
      tikv.collect(cluster.tikv().lifeMillis());
    }
  }

  /** Mutations of reads wrap operations, and a direct read is none, so their runs do not draw the feature. */
  private RegionGateway withDrawnDirectReads(RegionGateway router) {
    return new ForwardingGateway(router) {
      @Override
      public boolean readNow(DirectRead read) {
        boolean answered = cluster.has(SimFeature.DIRECT_READS) && super.readNow(read);
        if (answered) cluster.acts(SimFeature.DIRECT_READS);
        return answered;
      }
    };
  }

  private static void checkAudited(AuditLog.Event event) {
    if (event.what().equals("change") && "lua".equals(event.details().get("context")))
      throw new IllegalStateException("no workload's script makes this call: " + event);
  }

  private void writeUsers(byte[] table, Runnable written) {
    cluster.time().after(node.frontRandom().nextLong(USERS_WRITE_MICROS_MAX) * SimScheduler.MICRO,
        () -> loop.execute(() -> {
          if (cluster.mutation() != Mutation.COPY_OF_USERS_KEPT || Arrays.equals(node.users(), SharedUsers.none()))
            node.keepUsers(table);
          written.run();
        }));
  }

  /** The mutation that rolls back prepared transactions without asking for their outcome. */
  void rollBackAll(RegionGateway router) {
    for (SimReplica replica : List.copyOf(store.replicas().all())) {
      if (!replica.executor().serving()) continue;
      for (byte[] record : replica.executor().runner().silentTransactions(0))
        router.submit(new ActionOperation(new Decision(Decision.Intent.ROLLBACK, record), over -> {}));
    }
    router.flush();
  }

  SimLoop loop() { return loop; }

  private FrontEnd frontEnd() { return frontLoops.getFirst().frontEnd(); }

  public Eviction eviction() { return frontEnd().eviction(); }

  Scripts scripts() { return scripts; }

  public SimSearch search() { return search; }

  public Statistics statistics() { return frontEnd().statistics(); }

  boolean delaysWriters() { return frontEnd().writeDelays().isActive(); }

  SimTikvServer tikv() { return tikv; }

  /** A client connects. The loops get connections in turns. */
  public SimConnection connect(SimConnection.Peer peer) {
    int index = connections.size() % loops.size();
    SimConnection connection = new SimConnection(cluster.time(), loops.get(index), node.frontRandom(), peer);
    cluster.acts(SimFeature.FRONT_END);
    if (cluster.has(SimFeature.TIGHT_ADMISSION) && frontEnd().admission().waits().ended() > 0)
      cluster.acts(SimFeature.TIGHT_ADMISSION);
    if (cluster.isGateway(store.id())) cluster.acts(SimFeature.GATEWAY);
    connections.add(connection);
    connection.open(frontLoops.get(index));
    return connection;
  }

  void disconnected(long lost) {
    for (SimLoop each : loops) each.executeRead(() -> store.transport(each).disconnected(lost));
  }

  void die() {
    if (!frontLoops.isEmpty()) for (Statistics.CommandStatistics each : statistics().byCommand()) {
      if (each.calls() > each.failed()) cluster.commands().add(each.name().toUpperCase(Locale.ROOT));
    }
    loops.forEach(SimLoop::die);
    search.die();
    if (shell != null) shell.die();
    connections.forEach(SimConnection::breaks);
    if (tikv != null) tikv.breakConnections();
  }

  /** Jobs need threads, which only a node with a {@link Shell} has. */
  private static final class WithoutJobs implements NodeFeature {
    @Override
    public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
      RequestDispatcher.RequestHandler unexpected = (from, _, _) -> {
        throw new IllegalStateException("store " + from + " tells of a job, though no client can submit one");
      };
      return Map.of(RequestKind.JOBS, unexpected, RequestKind.JOB_WORK, unexpected);
    }
  }

  /** The server commands that need few facts of a process. */
  private final class Administration implements NodeFeature {
    @Override
    public List<CommandSpec> commands(Databases databases) {
      Set<String> handled = sessionCommands().keySet().stream().map(name -> name.split("\\|", -1)[0])
          .collect(Collectors.toSet());
      return ServerCommands.table(databases).stream().filter(
          command -> handled.contains(command.name())
              || command.name().matches("SWAPDB|ACL|SQL.SESSION|SQL.USERS|CONFIG|REPLAY|RESTORE-PART|RESTORE-KEYS"))
          .toList();
    }

    @Override
    public Map<String, SessionCommand> sessionCommands() {
      Map<String, SessionCommand> all = new HashMap<>(CopyCommands.code());
      if (cluster.has(SimFeature.WRITE_FENCE)) all.putAll(StandbyCommands.code(() -> {
        throw new IllegalStateException("no workload sends STANDBY NODES");
      }));
      Map<String, SessionCommand> admin = AdminCommands.all(new SimFacts(store, "node"));
      for (String name : List.of("INFO", "DEBUG")) all.put(name, admin.get(name));
      // As with sync = interval, so that the other stores are asked to sync.
      all.put("WAITAOF", (session, args) -> ReplicaWait.of(session,
          new ReplicaWait.Requirement(ReplicaWait.Where.DISKS, 1 + args.integer(2), 0, RespReply::integer),
          args.integer(3)));
      return all;
    }
  }
}
