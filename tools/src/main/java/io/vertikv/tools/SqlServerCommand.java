package io.vertikv.tools;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.tcp.TcpOptions;
import io.vertikv.server.SqlGate;
import io.vertikv.server.config.Variables;
import io.vertikv.server.metrics.SqlMeters;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.sql.login.RemoteCluster;
import io.vertikv.sql.pg.SqlOptions;
import io.vertikv.sql.pg.SqlServer;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.bytes.Printable;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv sql-server}: the SQL layer in a process of its own. */
@Command(name = "sql-server", sortOptions = false, header = "Serve SQL for a cluster, in a process without data.",
    description = "Clients log in as users of the cluster. Any number of these servers may run.")
final class SqlServerCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;

  static final class OwnCertificate {
    @Option(names = "--tls-cert-file", required = true, paramLabel = "FILE",
        description = "Certificate for SQL clients, as PEM. They must then use TLS.")
    private Path certificate;
    @Option(names = "--tls-key-file", required = true, paramLabel = "FILE", description = "Its private key.")
    private Path key;
  }

  static final class ClientCertificate {
    @Option(names = "--cert", required = true, paramLabel = "FILE",
        description = "Certificate for nodes that ask for one.")
    private Path certificate;
    @Option(names = "--key", required = true, paramLabel = "FILE", description = "Its private key.")
    private Path key;
  }

  @CommandLine.Spec
  private CommandSpec spec;
  @Option(names = "--nodes", required = true, split = ",", paramLabel = "HOST:PORT",
      description = "Redis ports of some nodes.")
  private List<String> nodes;
  @Option(names = {"--port", "--sql-port"}, defaultValue = "5432",
      description = "Port for PostgreSQL clients, by default ${DEFAULT-VALUE}. 0: any free one.")
  private int port;
  @Option(names = "--bind", paramLabel = "HOST", defaultValue = "127.0.0.1",
      description = "Address to listen on, by default ${DEFAULT-VALUE}.")
  private String bind;
  @Option(names = "--connections-max", paramLabel = "N", defaultValue = "" + SqlOptions.CONNECTIONS_MAX,
      description = "Connections at once, by default ${DEFAULT-VALUE}.")
  private int connectionsMax;
  @Option(names = "--statement-timeout", paramLabel = "SECONDS", defaultValue = "" + SqlOptions.STATEMENT_SECONDS_MAX,
      description = "A statement is stopped after this time, by default ${DEFAULT-VALUE}.")
  private int statementSeconds;
  @Option(names = "--queue-millis", paramLabel = "N", defaultValue = "" + AdmissionLimits.QUEUE_MILLIS,
      description = "As a node's limits.queue-time, by default ${DEFAULT-VALUE}. 0: all statements run at once.")
  private int queueMillis;
  @Option(names = "--read-committed",
      description = "READ COMMITTED is the default, and requested isolation levels count. Else all transactions are serializable.")
  private boolean readCommitted;
  @Option(names = "--user", paramLabel = "NAME", defaultValue = "",
      description = "The server's own user, with which it works for users without a right to raw keys. Its password is "
          + Variables.CTL_PASSWORD + ".")
  private String user;

  @Option(names = "--no-clear-text-passwords",
      description = "Use SCRAM even for a password that is known only by its hash, which then cannot log in.")
  private boolean onlyScram;

  @Option(names = "--admin-port", paramLabel = "PORT",
      description = "Port for /metrics; by default none. 0: any free one.")
  private Integer adminPort;

  @Option(names = "--slow-millis", paramLabel = "N", defaultValue = "1000",
      description = "Print statements that take this long, by default ${DEFAULT-VALUE}. Negative: none.")
  private int slowMillis;

  @ArgGroup(exclusive = false)
  private OwnCertificate own;
  @Option(names = "--tls", description = "Connect to the nodes over TLS. --cacert and --cert imply it.")
  private boolean tls;
  @Option(names = "--cacert", paramLabel = "FILE",
      description = "CA certificates that verify the nodes; by default Java's trust store.")
  private Path authorities;
  @ArgGroup(exclusive = false)
  private ClientCertificate forNodes;
  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Override
  public Integer call() throws InterruptedException {
    if (port < 0 || port > PORT_MAX) throw refused("--port = " + port + ": must be from 0 to " + PORT_MAX);
    if (adminPort != null && (adminPort < 0 || adminPort > PORT_MAX))
      throw refused("--admin-port must be from 0 to " + PORT_MAX);
    if (connectionsMax < 1 || statementSeconds < 1)
      throw refused("--connections-max and --statement-timeout must be at least 1");
    if (queueMillis < 0) throw refused("--queue-millis = " + queueMillis + ": must not be negative");
    TcpOptions cluster = cluster();
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true)
        .setEventLoopPoolSize(Runtime.getRuntime().availableProcessors()));
    ServerSSLOptions certificate = own == null
        ? null
        : new ServerSSLOptions().setKeyCertOptions(identity(vertx, own.certificate, own.key));
    TcpOptions secured = cluster.withNet(towardsNodes(vertx, cluster.net()));
    SqlOptions options = new SqlOptions(bind, port, connectionsMax, TimeUnit.SECONDS.toMillis(statementSeconds),
        Runtime.getRuntime().maxMemory() / SqlOptions.HEAP_PARTS, own == null ? null : () -> certificate, own != null,
        !onlyScram, readCommitted);
    PrintWriter out = spec.commandLine().getOut();
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    SqlMeters meters = new SqlMeters(registry, () -> TimeUnit.MILLISECONDS.toMicros(slowMillis), slow -> {
      out.println(Printable.line(Instant.now() + " slow statement, " + TimeUnit.MICROSECONDS.toMillis(slow.micros())
          + " ms, " + slow.peerAddress() + ": " + slow.text()));
      out.flush();
    });
    ClientOptions account = ClientOptions.defaults().withUser(user)
        .withPassword(System.getenv().getOrDefault(Variables.CTL_PASSWORD, ""));
    AdmissionPolicy admission = AdmissionPolicy.of(AdmissionLimits.DEFAULT.withQueueMillis(queueMillis));
    SqlServer server = new SqlServer(options, new RemoteCluster(vertx, secured, account), meters, new SecureRandom(),
        loop -> SqlGate.on(loop, admission));
    meters.watch(admission.waits());
    meters.watch(server);
    String metrics = adminPort == null ? "" : "; metrics on " + Ports.reachable(bind, serveMetrics(vertx, registry));
    String deployment = Ports.explain(vertx.deployVerticle(server), "port", bind, port).await();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      vertx.undeploy(deployment).await();
      Runtime.getRuntime().halt(ExitCode.OK);
    }));
    out.println("SQL on " + Ports.reachable(bind, server.port()) + ", for the cluster at " + String.join(", ", nodes)
        + metrics);
    out.flush();
    // Only a signal ends it.
    new CountDownLatch(1).await();
    return ExitCode.OK;
  }

  private int serveMetrics(Vertx vertx, PrometheusMeterRegistry registry) {
    return Ports.explain(vertx.createHttpServer().requestHandler(request -> {
      if (request.path().equals("/metrics"))
        request.response().putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8").end(registry.scrape());
      else request.response().setStatusCode(HttpURLConnection.HTTP_NOT_FOUND).end();
    }).listen(adminPort, bind), "admin-port", bind, adminPort).await().actualPort();
  }

  private CommandLine.ParameterException refused(String why) {
    return new CommandLine.ParameterException(spec.commandLine(), why);
  }

  private TcpOptions cluster() {
    try {
      return TcpOptions.of(nodes.toArray(String[]::new));
    } catch (IllegalArgumentException malformed) {
      throw refused("--nodes: " + malformed.getMessage());
    }
  }

  private NetClientOptions towardsNodes(Vertx vertx, NetClientOptions net) {
    if (authorities != null) net.setTrustOptions(new PemTrustOptions().addCertValue(read(authorities)));
    if (forNodes != null) net.setKeyCertOptions(identity(vertx, forNodes.certificate, forNodes.key));
    return net.setSsl(tls || authorities != null || forNodes != null);
  }

  private static PemKeyCertOptions identity(Vertx vertx, Path certificate, Path key) {
    PemKeyCertOptions identity = new PemKeyCertOptions().setCertValue(read(certificate)).setKeyValue(read(key));
    try {
      identity.getKeyManagerFactory(vertx);
      return identity;
    } catch (Exception unusable) {
      throw new StartRefused(
          certificate + " and " + key + " are not a certificate with its key: " + unusable.getMessage(), unusable);
    }
  }

  private static Buffer read(Path file) {
    try {
      return Buffer.buffer(Files.readAllBytes(file));
    } catch (IOException unreadable) {
      throw new StartRefused(file + " cannot be read: " + unreadable, unreadable);
    }
  }
}
