package io.vertikv.server;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.SqlConfig;
import io.vertikv.server.metrics.SqlMeters;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.Service;
import io.vertikv.sql.pg.SqlOptions;
import io.vertikv.sql.pg.SqlServer;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertx.core.Future;
import io.vertx.core.net.ServerSSLOptions;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The SQL port. The layer is a client like any other, and reaches this node through {@link OwnNodeAccess}. */
final class SqlService implements Service {
  /** SLOWLOG cuts longer arguments. */
  private static final Pattern PIECE = Pattern.compile("(?s).{1,120}(?: |$)|.{1,120}");

  private final FrontEndService clients;
  private final SqlMeters meters;
  private final NodeContext context;
  private final NodeConfig config;
  private String deployment;

  SqlService(NodeContext context, FrontEndService clients, SqlMeters meters) {
    this.clients = clients;
    this.meters = meters;
    this.context = context;
    config = context.config();
  }

  /** Slow statements go to SLOWLOG. */
  static SqlMeters meters(NodeContext context, FrontEnd frontEnd) {
    return new SqlMeters(context.meters(), () -> frontEnd.config().slowMicros(), slow -> {
      byte[][] words = Stream
          .concat(Stream.of("SQL"), PIECE.matcher(slow.text()).results().map(piece -> piece.group().strip()))
          .map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);
      frontEnd.slowLog().add(Args.of(0, words), slow.micros(), System.currentTimeMillis(), slow.peerAddress(),
          slow.application());
    });
  }

  @Override
  public String name() { return "SQL"; }

  @Override
  public Future<?> start() {
    SqlConfig sql = config.sql();
    Supplier<ServerSSLOptions> tls = context.certificates().<Supplier<ServerSSLOptions>>map(files -> files::forClients)
        .orElse(null);
    SqlOptions options = new SqlOptions(config.listen().bind(), sql.port(), sql.connectionsMax(),
        sql.statementMillisMax(),
        sql.memoryBytes(), tls, !config.tls().plainPort(), sql.clearText(), sql.readCommitted());
    AdmissionPolicy admission = clients.loops().getFirst().frontEnd().admission();
    SecureRandom random = new SecureRandom();
    SqlServer server = new SqlServer(options, new OwnNodeAccess(context.vertx(), clients.loops(), random), meters,
        random, loop -> SqlGate.on(loop, admission));
    meters.watch(server);
    return Ports.explain(context.vertx().deployVerticle(server).onSuccess(id -> deployment = id), "sql-port",
        options.host(), sql.port());
  }

  @Override
  public Future<?> stop() {
    return deployment == null ? Future.succeededFuture() : context.vertx().undeploy(deployment);
  }

  @Override
  public Optional<OpenPort> listening() {
    String host = config.listen().bind();
    return Optional.of(new OpenPort("SQL", host, config.sql().port(),
        "psql -h " + Ports.reachable(host) + " -p " + config.sql().port() + " -U default"));
  }
}
