package io.vertikv.server;

import io.vertikv.client.VertikvClient;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.config.SqlConfig;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.Service;
import io.vertikv.sql.pg.SqlOptions;
import io.vertikv.sql.pg.SqlServer;
import io.vertx.core.Future;
import io.vertx.core.net.ServerSSLOptions;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;

/** The SQL port. The layer is a client like any other, and reaches this node over its {@linkplain LocalBusService local event bus}. */
final class SqlService implements Service {
  private final NodeContext context;
  private final NodeConfig config;
  private String deployment;

  SqlService(NodeContext context) {
    this.context = context;
    config = context.config();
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
        sql.memoryBytes(), tls, !config.tls().plainPort(), sql.readCommitted(), System::nanoTime);
    SqlServer server = new SqlServer(options,
        user -> Future.succeededFuture(VertikvClient.create(context.vertx(), user)),
        new SecureRandom());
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
        "psql -h " + host + " -p " + config.sql().port() + " -U default"));
  }
}
