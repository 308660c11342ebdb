package io.vertikv.server;

import io.vertikv.resp.cluster.SentinelPorts;
import io.vertikv.resp.database.SwapMigration;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.server.ClientListener;
import io.vertikv.resp.server.RespServer;
import io.vertikv.resp.server.SecurePort;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.cluster.ClusterClientPorts;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.TlsConfig;
import io.vertikv.server.config.UnixSocketConfig;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.node.Certificates;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.Service;
import io.vertikv.server.node.UnixSocketFile;
import io.vertikv.server.store.StoreDisk;
import io.vertikv.server.store.StoreService;
import io.vertikv.store.loop.SystemClock;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetServerOptions;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The Redis ports and the Unix socket: one verticle per event loop. */
final class FrontEndService implements Service {
  private final NodeContext context;
  private final FrontEnd frontEnd;
  private final StoreService store;
  private final String host;
  private final StoreMembership member;
  private final List<RespServer> servers = new ArrayList<>();
  private final RegionFacts regions;
  private final SwapMigration oldSwaps;
  private volatile List<FrontLoop> loops = List.of();
  private String deployment;
  private int clusterClientOffset;
  /** Null: there is none. */
  private UnixSocketFile socket;

  FrontEndService(NodeContext context, FrontEnd frontEnd, StoreService store, StoreMembership member) {
    this.member = member;
    this.context = context;
    this.frontEnd = frontEnd;
    this.store = store;
    regions = new RegionFacts(store.routes(), new SecureRandom());
    host = ClientAddress.hostOf(context.config());
    oldSwaps = new SwapMigration(store.loop(), store.core().routing().home());
  }

  /**
   * Before the store is opened. Tells the other nodes that this one does not serve clients yet, which ends the seniority of its last
   * run, and which ports for cluster clients it wants, so that nodes that join meanwhile can follow. Blocks.
   */
  static void announceStart(NodeContext context, StoreMembership member) {
    NodeConfig config = context.config();
    ClusterClientPorts ports = new ClusterClientPorts(config, context.data());
    boolean founds = member.isFounder() && !Files.exists(context.data().resolve(StoreDisk.ENGINE_FOLDER));
    if (founds || member.growing()) ports.enable();
    if (config.listen().port() == 0 && config.tls().plainPort()) return;
    int port = config.tls().plainPort() ? config.listen().port() : config.tls().port();
    ClientAddress address = ClientAddress.of(config, ClientAddress.hostOf(config), port);
    member.clients().open().accept(address.with(ports.wanted(), ClientAddress.NOT_SERVING));
  }

  @Override
  public String name() { return "front end"; }

  @Override
  public Future<?> start() {
    return settleOldSwaps().compose(tried -> chooseClusterClientPorts()).compose(chosen -> openWithSocket());
  }

  private Future<?> openWithSocket() {
    UnixSocketConfig config = context.config().unixSocket();
    if (config.path().isEmpty()) return open();
    return context.vertx().executeBlocking(() -> socket = UnixSocketFile.prepare(config)).compose(_ -> open())
        .compose(_ -> context.vertx().executeBlocking(Executors.callable(socket::publish)));
  }

  private Future<?> chooseClusterClientPorts() {
    if (member.isAlone()) return Future.succeededFuture();
    ClusterClientPorts ports = new ClusterClientPorts(context.config(), context.data());
    return context.vertx()
        .executeBlocking(() -> clusterClientOffset = ports.choose(member.clients().known().get().values()));
  }

  /** Who is alone has nobody to wait for: no client comes before. */
  private Future<Void> settleOldSwaps() {
    Promise<Void> tried = Promise.promise();
    store.loop().execute(() -> oldSwaps.settle(tried::complete));
    return store.startsAlone() ? tried.future() : Future.succeededFuture();
  }

  private Future<?> open() {
    int loops = context.config().server().eventLoops();
    Future<String> deployed = context.vertx()
        .deployVerticle(this::server, new DeploymentOptions().setInstances(loops)).onSuccess(id -> {
          deployment = id;
          this.loops = servers.stream().map(RespServer::frontLoop).toList();
          int port = servers.getFirst().port();
          // Any free one was taken: clients that ask are told which.
          if (context.config().listen().port() == 0 && context.config().tls().plainPort())
            frontEnd.configure(config -> config.listeningOn(config.host(), port));
          store.openTo(
              ClientAddress.of(context.config(), host, port).with(clusterClientOffset, store.loop().wallMillis()));
        });
    return Ports.explain(deployed, "port", context.config().listen().bind(), context.config().listen().port());
  }

  private RespServer server() {
    TlsConfig tls = context.config().tls();
    Optional<SecurePort> secure = secure(context, tls.port(), tls.plainPort());
    SentinelPorts sentinel = context.config().sentinel().ports();
    List<ClientListener> others = new ArrayList<>();
    if (socket != null) others.add(socket.listener());
    if (sentinel.replicaPort() != 0)
      others.add(ClientListener.onPort(frontEnd.config().host(), sentinel.replicaPort(),
          ClientListener.Audience.REPLICA_CLIENTS, sentinel.tls() ? secure : Optional.empty()));
    RespServer server = new RespServer(frontEnd, store.core().routing()::router, regions, secure, clusterClientOffset,
        others);
    server.useClock(store.core().store().ports().links().clock());
    servers.add(server);
    return server;
  }

  /** Empty until it has started. Any thread. */
  List<FrontLoop> loops() { return loops; }

  /** Empty for port 0. */
  static Optional<SecurePort> secure(NodeContext context, int port, boolean plainToo) {
    if (port == 0) return Optional.empty();
    Certificates certificates = context.certificates().orElseThrow();
    NetServerOptions options = new NetServerOptions();
    certificates.applyTo(options);
    return Optional.of(new SecurePort(port, plainToo, options, certificates::renewed));
  }

  @Override
  public Future<?> stop() {
    if (context.lifetime().hasFailed()) frontEnd.configure(config -> config.withDrainMillis(0));
    store.closeToClients();
    store.loop().execute(store.core()::stopHousekeeping);
    store.loop().execute(oldSwaps::stop);
    if (socket == null) return close();
    return context.vertx().executeBlocking(() -> {
      socket.remove();
      return null;
    }).eventually(this::close);
  }

  /** The verticles' loops coordinate transactions, also of other nodes, and need their timers for the last commits. */
  private Future<?> close() {
    if (deployment == null) return Future.succeededFuture();
    long endNanos = SystemClock.nanos() + TimeUnit.MILLISECONDS.toNanos(frontEnd.config().drainMillis());
    return Future.join(servers.stream().map(RespServer::drain).toList())
        .eventually(() -> store.awaitLastAnswers(TimeUnit.NANOSECONDS.toMillis(endNanos - SystemClock.nanos())))
        .eventually(() -> context.vertx().undeploy(deployment));
  }

  @Override
  public Optional<OpenPort> listening() {
    String host = context.config().listen().bind();
    int port = servers.getFirst().port();
    if (!context.config().tls().plainPort())
      return Optional.of(new OpenPort("Redis protocol over TLS", host, port,
          "redis-cli --tls -h " + Ports.reachable(host) + " -p " + port));
    return Optional
        .of(new OpenPort("Redis protocol", host, port, "redis-cli -h " + Ports.reachable(host) + " -p " + port));
  }
}
