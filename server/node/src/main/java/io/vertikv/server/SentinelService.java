package io.vertikv.server;

import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.AuditLog;
import io.vertikv.resp.admin.ServerFacts;
import io.vertikv.resp.admin.sentinel.MasterSwitches;
import io.vertikv.resp.admin.sentinel.SentinelFrontEnd;
import io.vertikv.resp.cluster.SentinelPorts;
import io.vertikv.resp.server.RespServer;
import io.vertikv.resp.server.SecurePort;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.Service;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The Sentinel port, on one event loop. */
final class SentinelService implements Service {
  private static final long LOOK_MILLIS = 100;
  /** Short, because the Redis port drains afterwards, under the same deadline. */
  private static final long DRAIN_MILLIS = 1_500;

  private final NodeContext context;
  private final ServerFacts facts;
  private final Access redisAccess;
  private final SentinelPorts ports;
  private final FrontEnd frontEnd;
  private final MasterSwitches switches;
  private long timer;
  private String deployment;

  SentinelService(NodeContext context, ServerFacts facts, FrontEnd redisPort) {
    this.context = context;
    this.facts = facts;
    redisAccess = redisPort.access();
    ports = context.config().sentinel().ports();
    frontEnd = new SentinelFrontEnd(facts::cluster, facts.sentinelMasters()).create(redisPort, ports.port(),
        context.config().sentinel().password());
    frontEnd.configure(config -> config.withDrainMillis(Math.min(config.drainMillis(), DRAIN_MILLIS)));
    frontEnd.access().acceptAlso(context.config().sentinel().passwordPrevious());
    frontEnd.access().auditTo(this::audit);
    switches = new MasterSwitches(facts.sentinelMasters(), frontEnd.channels(), true);
  }

  private void audit(AuditLog.Event event) {
    Map<String, String> details = new HashMap<>(event.details());
    details.put("context", "sentinel");
    redisAccess.audit(event.what(), event.user(), event.client(), details);
  }

  @Override
  public String name() { return "Sentinel port"; }

  @Override
  public Future<?> start() {
    look();
    timer = context.vertx().setPeriodic(LOOK_MILLIS, _ -> look());
    Optional<SecurePort> tls = ports.tls() ? FrontEndService.secure(context, ports.port(), false) : Optional.empty();
    Future<String> deployed = context.vertx().deployVerticle(new RespServer(frontEnd, _ -> new NoRegions(), tls));
    return Ports.explain(deployed.onSuccess(id -> deployment = id), "sentinel.port", frontEnd.config().host(),
        ports.port());
  }

  /** Without a password of its own, the port serves other machines only while the Redis port does. */
  private void look() {
    frontEnd.access().protect(redisAccess.turnsStrangersAway());
    switches.update(facts.cluster());
  }

  @Override
  public Future<?> stop() {
    context.vertx().cancelTimer(timer);
    return deployment == null ? Future.succeededFuture() : context.vertx().undeploy(deployment);
  }

  @Override
  public Optional<OpenPort> listening() {
    String host = frontEnd.config().host();
    return Optional.of(new OpenPort("Sentinel", host, ports.port(),
        "redis-cli" + (ports.tls() ? " --tls" : "") + " -h " + Ports.reachable(host) + " -p " + ports.port()));
  }

  private static final class NoRegions implements RegionGateway {
    @Override
    public void submit(RegionOperation operation) { throw new IllegalStateException("the Sentinel port has no data"); }

    @Override
    public void flush() {}
  }
}
