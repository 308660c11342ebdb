package io.vertikv.server;

import io.vertikv.redis.type.EventKind;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.admin.ConfigCommands;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.server.NetDialer;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.search.store.LocalStore;
import io.vertikv.server.acl.UsersService;
import io.vertikv.server.admin.AdminBackend;
import io.vertikv.server.admin.FollowPage;
import io.vertikv.server.admin.LogLevelPage;
import io.vertikv.server.admin.StandbyPages;
import io.vertikv.server.cluster.FoundedCluster;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.console.CommandPage;
import io.vertikv.server.console.SessionPage;
import io.vertikv.server.core.NodePorts;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.feature.ConfigFeature;
import io.vertikv.server.feature.JobsFeature;
import io.vertikv.server.feature.NodeFeatures;
import io.vertikv.server.insight.InsightService;
import io.vertikv.server.lease.LeaseLimit;
import io.vertikv.server.metrics.ServerMetrics;
import io.vertikv.server.metrics.ServerReadings;
import io.vertikv.server.metrics.SqlMeters;
import io.vertikv.server.node.DataFolder;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Readiness;
import io.vertikv.server.node.Service;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.shell.NodeServices;
import io.vertikv.server.store.StoreService;
import io.vertikv.server.store.StoreVolume;
import io.vertikv.server.support.SupportPages;
import io.vertikv.server.tikv.TikvPorts;
import io.vertikv.server.tracing.TraceCounts;
import io.vertikv.server.tracing.TraceExport;
import io.vertikv.store.loop.SystemClock;
import io.vertikv.transfer.backup.FolderOrigin;
import io.vertikv.transfer.backup.Restore;
import io.vertikv.transfer.job.JobNode;
import io.vertikv.transfer.job.JobService;
import io.vertikv.transfer.job.NodeStorages;
import io.vertikv.transfer.replication.ReplicationService;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** How a node is put together: the only place that knows every module. */
public final class NodeAssembly implements NodeServices {

  private final StoreVolume volume;
  private final boolean discovers;

  public NodeAssembly() { this(StoreVolume.FILES); }

  public NodeAssembly(StoreVolume volume) { this(volume, true); }

  private NodeAssembly(StoreVolume volume, boolean discovers) {
    this.volume = volume;
    this.discovers = discovers;
  }

  /** For the nodes of a {@link FoundedCluster}, whose addresses never change. */
  public static NodeAssembly withoutDiscovery() {
    return new NodeAssembly(StoreVolume.FILES, false);
  }

  @Override
  public List<Service> assemble(NodeContext context, AdminBackend admin) {
    List<Service> services = new ArrayList<>();
    ClusterService cluster = ClusterService.wanted(context) ? ClusterService.open(context, discovers) : null;
    if (cluster != null) services.add(cluster);
    if (cluster == null && !context.embedded() && context.config().server().eventBus())
      throw new StartRefused("server.event-bus = true: a single node has no event bus; name its cluster with join");
    StoreMembership member = cluster == null
        ? StoreMembership.alone(context.config().cluster().name())
        : cluster.member();
    if (cluster != null) FrontEndService.announceStart(context, member);
    UsersService users = new UsersService(context, member.startsAlone());
    FolderOrigin origin = DataFolder.origin(context.data());
    StoreService store = StoreService.open(context, volume, member);
    store.serve(admin);
    Scripts scripts = new Scripts(SystemClock::nanos);
    // The front end answers REPLICAOF through the replication, which writes through the front end's loops.
    AtomicReference<FrontEndService> served = new AtomicReference<>();
    ReplicationService replication = new ReplicationService(context.vertx(), context.config().replication(),
        context.data(), member.store(), () -> served.get().loops(), store::appliedSettings,
        () -> store.seesLeases() ? Optional.of(store.leases().fromTsByName()) : Optional.empty(),
        () -> store.routes().map().count());
    TikvPorts tikv = new TikvPorts(context);
    AdminFeature adminCommands = new AdminFeature(store.facts(), new NetDialer(context.vertx()), replication,
        () -> tikv.withAccount(store.memoryAccounts()));
    PasswordCipher cipher = StoredConfigService.cipher(context);
    ConfigFeature directives = new ConfigFeature(new ConfigCommands(store.facts(), cipher));
    JobService jobService = new JobService(jobNode(context, store, replication, cipher, origin),
        replication.standbyWatch().primaryAccess());
    JobsFeature jobs = new JobsFeature(jobService);
    SearchService search = new SearchService(context, LocalStore.memoryOf(store.core().store().host()));
    VectorGraphsService graphs = new VectorGraphsService(context, LocalStore.memoryOf(store.core().store().host()));
    FrontEnd frontEnd = store.core().openFrontEnd(
        NodeFeatures.all(adminCommands, users.feature(), directives, scripts, jobs, search.feature(),
            graphs.feature()));
    users.serve(frontEnd.access(), store);
    admin.guardWith(frontEnd.access());
    if (cluster != null) cluster.admitThrough(store, frontEnd.access());
    scripts.limit(context.config().memory().scriptBytes(), context.config().memory().workBytes());
    scripts.clustered(store.facts().clustered() || frontEnd.config().clusterMode());
    frontEnd.events().tellOf(EventKind.parse(context.config().server().keyspaceEvents()));
    context.config().eviction().applyTo(frontEnd.eviction());
    frontEnd.busyReplyAfter(context.config().server().busyReplyMillis());
    frontEnd.slowLog().keep(context.config().watch().slowlogLength());
    frontEnd.latencyEvents().keepFrom(context.config().watch().latencyThresholdMillis());
    LeaseLimit leaseLimit = new LeaseLimit(store::leases, replication.ownNode());
    context.meters().getPrometheusRegistry().register(
        new ServerMetrics(() -> new ServerReadings(frontEnd.statistics(), frontEnd.stageTimes(), frontEnd.channels(),
            frontEnd.tracking().figures(), store.readings(), frontEnd.events().lost(), frontEnd.replyMemory().bytes(),
            frontEnd.scripts().figures(), frontEnd.memoryAccounts(), frontEnd.eviction(), replication.masters(),
            replication.standbyWatch().status(),
            store.leases(), leaseLimit.dropped(), tikv.readings(), frontEnd.access().state().budgets(),
            jobService.status())));
    trace(context, member, frontEnd).ifPresent(services::add);
    services.add(new ScriptService(context.vertx(), scripts));
    services.add(store);
    services.add(search);
    services.add(graphs);
    services.add(InsightService.open(context, store, frontEnd, jobService::status, search::indexes, admin));
    SupportPages.serve(context, store, frontEnd, directives::shown, admin);
    services.add(users);
    services.add(new StoredConfigService(directives, store));
    // Between the data and the clients: when no client waits any more, no endless script may hold up the data's stop.
    services.add(Service.of("running scripts", Future::succeededFuture, () -> {
      scripts.stop();
      return Future.succeededFuture();
    }));
    // Before the front end, which tells the other nodes when this one begins and ends to serve.
    services.addAll(tikv.services(store.core(), frontEnd));
    FrontEndService clients = new FrontEndService(context, frontEnd, store, member);
    served.set(clients);
    services.add(clients);
    if (context.config().sentinel().ports().port() != 0)
      services.add(new SentinelService(context, store.facts(), frontEnd));
    serveConsole(context, admin, frontEnd.access(), clients, replication);
    admin.open(new FollowPage(replication));
    StandbyPages.serve(admin, replication, frontEnd);
    context.readiness().check("copy", () -> copyReadiness(replication.incompleteCopy(), store));
    if (!context.embedded()) LogLevelPage.serve(admin);
    services.add(Service.of("replication", replication::start, replication::stop));
    services.add(serviceOf(jobs));
    services.add(leaseLimit);
    if (context.config().server().eventBus() && context.embedded())
      services.add(new LocalBusService(context.vertx(), clients));
    if (context.config().server().eventBus() && cluster != null)
      services.add(new EventBusService(cluster, clients, member.store(), context.config().listen().onlyThisMachine()));
    SqlMeters sql = SqlService.meters(context, frontEnd);
    if (context.config().sql().isOn()) services.add(new SqlService(context, clients, sql));
    if (member.growing()) services.add(new GrowthService(cluster, store));
    return services;
  }

  private static JobNode jobNode(NodeContext context, StoreService store, ReplicationService replication,
      PasswordCipher cipher, FolderOrigin origin) {
    NodePorts ports = store.core().store().ports();
    return new JobNode(ports.member().store(), replication.ownNode(),
        new NodeStorages(context.data(), context.embedded()),
        cipher,
        context.config().cluster().gateway(), Runtime.getRuntime().availableProcessors(),
        Runtime.getRuntime().maxMemory(), origin, ports.background());
  }

  private static Service serviceOf(JobsFeature jobs) {
    return Service.of("jobs", () -> {
      jobs.start();
      return Future.succeededFuture();
    }, () -> Future.future(stopped -> jobs.stop(stopped::complete)));
  }

  private static Optional<Service> trace(NodeContext context, StoreMembership member, FrontEnd frontEnd) {
    TraceCounts counts = TraceCounts.in(context.meters());
    NodeConfig config = context.config();
    if (!config.tracing().isOn()) return Optional.empty();
    Optional<TraceExport> export = TraceExport.open(config.tracing(), config.cluster().name(), member.store(), counts);
    export.ifPresent(frontEnd::traceTo);
    return export.map(Service.class::cast);
  }

  private static void serveConsole(NodeContext context, AdminBackend admin, Access access, FrontEndService clients,
      ReplicationService replication) {
    admin.get(SessionPage.PATH, new SessionPage(access, replication.standbyWatch()::status));
    admin.admitAllUsers(SessionPage.PATH);
    admin.post(CommandPage.PATH, new CommandPage(context.vertx(), context.config(), access.catalog(), clients::loops));
    admin.admitAllUsers(CommandPage.PATH);
    admin.leaveAuditToSession(CommandPage.PATH);
  }

  /** @param copy null: the data is complete */
  private static Readiness.Check copyReadiness(IncompleteCopy copy, StoreService store) {
    if (copy == null) return Readiness.Check.pass("no copy is incomplete");
    // A restore opens connections as it goes, which a load balancer passes only to ready nodes. A gateway is always ready for it.
    boolean mayBeRestoring = copy == IncompleteCopy.OF_BACKUP && (store.appliedSettings().isEmpty()
        || store.leases().fromTsByName().keySet().stream().anyMatch(Restore::isLease));
    return mayBeRestoring
        ? Readiness.Check.pass("only a restore is served; clients get LOADING")
        : Readiness.Check.fail(copy.cause());
  }
}
