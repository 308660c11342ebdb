package io.vertikv.proof.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.server.store.StoreVolume;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A {@link TestNode} in the production shape, with a SQL port. */
final class ShapedNode implements AutoCloseable {
  private final TestNode node;
  private final int sqlPort;

  ShapedNode(Path folder, StoreVolume volume, Map<String, String> settings) throws IOException, InterruptedException {
    sqlPort = ChaosPorts.free(1).getFirst().admin();
    Map<String, String> all = new HashMap<>(Map.of("sync", "never", "sql-port", Integer.toString(sqlPort)));
    all.putAll(settings);
    node = TestNode.start(folder, volume, Shape.PRODUCTION.settings(all));
    Shape.PRODUCTION.establish(List.of(node.port()), node.adminPort());
  }

  RespWire connect() throws IOException { return connect(Credentials.APP); }

  RespWire connect(Credentials login) throws IOException { return login.connect(node.port()); }

  Connection sql() throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + sqlPort + "/vertikv", Credentials.APP.user(),
        Credentials.APP.password());
  }

  void splitAtRawKey(String key) throws IOException, InterruptedException {
    String path = "/placement/regions/split?raw=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request = Credentials.APP.request(node.adminPort(), path).POST(HttpRequest.BodyPublishers.noBody())
          .build();
      HttpResponse<String> answer;
      // A region that has just been split is busy.
      do
        answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      while (answer.statusCode() == 503);
      assertEquals(200, answer.statusCode(), answer::body);
    }
  }

  /** The Raft entries that all regions have committed for commands. */
  long dataEntries() throws IOException, InterruptedException {
    try (AdminPort admin = new AdminPort(node.adminPort(), Credentials.APP)) {
      return (long) admin.figure("vertikv_region_commit_seconds_count");
    }
  }

  /** The reply's scalars with spaces between them; an error is its message. */
  static String ask(RespWire wire, String... command) throws IOException {
    return flat(wire.ask(command));
  }

  static String flat(WireReply reply) {
    return switch (reply) {
      case WireReply.Text(String value) -> value;
      case WireReply.Number(long value) -> Long.toString(value);
      case WireReply.Items(List<WireReply> values) -> String.join(" ", values.stream().map(ShapedNode::flat).toList());
      case WireReply.Failure(String message) -> message;
      case WireReply.Nil _ -> "nil";
    };
  }

  static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) statement.execute(sql);
    }
  }

  static long count(Connection connection, String table) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select count(*) from " + table)) {
      rows.next();
      return rows.getLong(1);
    }
  }

  @Override
  public void close() { node.close(); }
}
