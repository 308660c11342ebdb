package io.vertikv.proof.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertikv.client.BlockingClient;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.RawRange;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.tcp.TcpOptions;
import io.vertikv.embedded.Vertikv;
import io.vertikv.embedded.VertikvOptions;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Poll;
import io.vertikv.server.SqlGate;
import io.vertikv.server.metrics.SqlMeters;
import io.vertikv.sql.login.RemoteCluster;
import io.vertikv.sql.pg.SqlOptions;
import io.vertikv.sql.pg.SqlServer;
import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** A node with SQL in this process, and JDBC connections to it. */
final class SqlNode implements AutoCloseable {
  private final Vertikv node;
  private final int port;
  private final List<Connection> connections = new CopyOnWriteArrayList<>();

  /** @param settings names and values by turns */
  SqlNode(String... settings) {
    port = freePort();
    VertikvOptions options = VertikvOptions.defaults().withEventBus().with("sql-port", Integer.toString(port));
    for (int i = 0; i < settings.length; i += 2) options = options.with(settings[i], settings[i + 1]);
    node = Vertikv.start(options);
  }

  static int freePort() {
    try {
      return ChaosPorts.free(1).getFirst().admin();
    } catch (IOException none) {
      throw new UncheckedIOException(none);
    }
  }

  int port() { return port; }

  /** Starts a server that reaches this node over TCP, as sql-server does, and returns its port. */
  int startServer(RandomGenerator random) {
    return startServer(node.vertx(), ClientOptions.defaults(), random, "127.0.0.1:" + node.port());
  }

  /** Starts a further SQL server with this admission, and returns its port. */
  int startServerBehind(Function<Context, SqlAdmission> admission) {
    return startServer(node.vertx(), ClientOptions.defaults(), new Random(1), admission, "127.0.0.1:" + node.port());
  }

  static int startServer(Vertx vertx, ClientOptions account, RandomGenerator random, String... nodes) {
    return startServer(vertx, account, random, loop -> SqlGate.on(loop, AdmissionPolicy.of(AdmissionLimits.DEFAULT)),
        nodes);
  }

  private static int startServer(Vertx vertx, ClientOptions account, RandomGenerator random,
      Function<Context, SqlAdmission> admission, String... nodes) {
    SqlServer server = new SqlServer(new SqlOptions("127.0.0.1", 0, 20, 60_000, 1 << 28, null, false, true, false),
        new RemoteCluster(vertx, TcpOptions.of(nodes), account),
        new SqlMeters(new SimpleMeterRegistry(), () -> -1, _ -> {}), random, admission);
    vertx.deployVerticle(server).await();
    return server.port();
  }

  Vertikv node() { return node; }

  BlockingClient store() { return VertikvClient.create(node.vertx()).blocking(); }

  Connection connect() throws SQLException { return connect(""); }

  /** It is closed with the node. @param options of the URL, each after an ampersand */
  Connection connect(String options) throws SQLException {
    Connection connection = connect(port, options);
    connections.add(connection);
    return connection;
  }

  static Connection connect(int port, String options) throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/vertikv?user=default" + options);
  }

  /** Rows as lines with bars between their values; or the number of changed rows; or ERROR and its SQLSTATE. */
  static String ask(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      return statement.execute(sql)
          ? String.join("\n", lines(statement.getResultSet()))
          : "OK " + statement.getUpdateCount();
    } catch (SQLException failure) {
      return "ERROR " + failure.getSQLState();
    }
  }

  static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) statement.execute(sql);
    }
  }

  /** @param columns none: all */
  static List<String> lines(ResultSet rows, String... columns) throws SQLException {
    List<String> lines = new ArrayList<>();
    while (rows.next()) {
      StringJoiner line = new StringJoiner("|");
      for (String column : columns) line.add(rows.getString(column));
      for (int i = 1; columns.length == 0 && i <= rows.getMetaData().getColumnCount(); i++) line.add(rows.getString(i));
      lines.add(line.toString());
    }
    return lines;
  }

  static <T> FutureTask<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** Closes the connections, and deletes all raw keys and all users but the default one. */
  void empty() throws SQLException, InterruptedException {
    for (Connection connection : connections) connection.close();
    connections.clear();
    BlockingClient store = store();
    awaitEndOfSessions(store);
    store.deleteRange(RawRange.all());
    for (Reply user : store.command("ACL", "USERS").items())
      if (!user.text().equals("default")) store.command("ACL", "DELUSER", user.text());
    // The server drops its cached catalog when a statement finds it outdated.
    try (Connection connection = connect(port, "")) {
      assertEquals("0", ask(connection, "select count(*) from pg_class where oid >= 16384"));
    }
    awaitEndOfSessions(store);
  }

  private static void awaitEndOfSessions(BlockingClient store) throws InterruptedException {
    assertTrue(
        Poll.until(Duration.ofMinutes(1), 5, () -> !store.command("CLIENT", "LIST").text().contains("lib-name=sql")),
        "a test has left a SQL session open");
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : connections) connection.close();
    node.close();
  }
}
