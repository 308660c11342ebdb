package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.BlockingClient;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.client.tcp.FailureKind;
import io.vertikv.proof.copy.BackupRun;
import io.vertikv.store.bytes.Digest;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How clients of SQL log in, and what an operator sees of their sessions. */
@Timeout(120)
class SqlAccessTest {
  private static final int CLEAR_TEXT = 3;
  private static final int SCRAM = 10;
  private static final String ALL = " on ~* +@all ";

  private final List<Connection> connections = new ArrayList<>();
  private SqlNode node;
  private int port;

  private void start(boolean separately, String... settings) {
    node = new SqlNode(settings);
    port = separately ? node.startServer(new Random(1)) : node.port();
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : connections) connection.close();
    node.close();
  }

  private Reply redis(String command) { return node.store().command(command.split(" ", -1)); }

  private Connection logIn(String user, String password) throws SQLException {
    connections.add(SqlNode.connect(port, "&assumeMinServerVersion=15&ApplicationName=till&user=" + user + "&password="
        + URLEncoder.encode(password, UTF_8)));
    return connections.getLast();
  }

  private String refusal(String user, String password) {
    return assertThrows(SQLException.class, () -> logIn(user, password)).getSQLState();
  }

  private static String hash(String password) { return Digest.SHA_256.hex(password.getBytes(UTF_8)); }

  /** The code of the server's first question. */
  private int question(String user) throws IOException {
    byte[] body = ("\0\3\0\0user\0" + user + "\0\0").getBytes(UTF_8);
    try (Socket socket = new Socket("127.0.0.1", port)) {
      socket.getOutputStream().write(ByteBuffer.allocate(4 + body.length).putInt(4 + body.length).put(body).array());
      return ByteBuffer.wrap(socket.getInputStream().readNBytes(9)).getInt(5);
    }
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      if (Thread.interrupted()) throw new InterruptedException();
      LockSupport.parkNanos(10_000_000);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyPasswordLogsInByScramAndNothingStoredDoes(boolean separately) throws Exception {
    start(separately);
    redis("ACL SETUSER shop" + ALL + ">one >two >ﬁné");
    assertEquals(List.of(SCRAM, SCRAM), List.of(question("shop"), question("unknown")));
    for (String password : List.of("one", "two", "ﬁné"))
      assertEquals("shop", ask(logIn("shop", password), "show session_authorization"));
    PgConnection.connect(node.node().vertx(), new PgConnectOptions().setHost("127.0.0.1").setPort(port)
        .setDatabase("vertikv").setUser("shop").setPassword("two")).await().close().await();
    redis("ACL SETUSER shop <two");
    for (String wrong : List.of("two", hash("one"))) assertEquals("28P01", refusal("shop", wrong));
    assertEquals("28P01", refusal("unknown", "one"));
    assertEquals(List.of(1L, 2L),
        redis("ACL LOG").items().stream().map(entry -> entry.items().get(1).integer()).toList());
    assertFalse(redis("ACL LIST").toString().contains("$"));
    byte[] stored = HexFormat.of()
        .parseHex(redis("SQL.USERS").items().getLast().text().split(":", -1)[1].substring(0, 64));
    assertThrows(VertikvException.class,
        () -> redis("AUTH shop sql-session:" + "0".repeat(32) + ":k" + Base64.getEncoder().encodeToString(stored)));
    redis("ACL SETUSER shop off");
    assertEquals("28P01", refusal("shop", "one"));
    redis("CONFIG SET requirepass word");
    assertEquals(SCRAM, question("default"));
    assertEquals("on", ask(logIn("default", "word"), "show is_superuser"));
  }

  @Test
  void aHashIsAskedForInClearTextOnceAndBackupsKeepTheKeys(@TempDir Path backup) throws Exception {
    start(false);
    redis("ACL SETUSER old" + ALL + "#" + hash("one") + " #" + hash("two"));
    assertEquals("28P01", refusal("old", hash("one")));
    logIn("old", "one");
    assertEquals(List.of(CLEAR_TEXT, CLEAR_TEXT), List.of(question("old"), question("unknown")));
    logIn("old", "two");
    await(() -> question("old") == SCRAM);
    BackupRun.start("create", backup, "-p", node.node().port()).expect(0, "");
    close();
    start(false, "sql.clear-text-passwords", "false");
    BackupRun.start("restore", backup, "-p", node.node().port()).expect(0, "");
    redis("ACL SETUSER old #" + hash("three"));
    assertEquals(SCRAM, question("old"));
    logIn("old", "one");
    assertEquals("28P01", refusal("old", "three"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sessionsAreListedAndFollowTheirUser(boolean separately) throws Exception {
    start(separately);
    redis("ACL SETUSER shop" + ALL + ">one");
    Connection first = logIn("shop", "one");
    String line = redis("CLIENT LIST").text().lines().filter(each -> each.contains("lib-name=sql")).findFirst()
        .orElseThrow();
    assertTrue(line.matches(".* laddr=127.0.0.1:" + port + " .* name=till .* user=shop .*"), line);
    Connection second = logIn("shop", "one");
    redis("ACL SETUSER shop resetpass >two");
    run(first, "create table t (a int primary key)", "begin", "insert into t values (1)");
    FutureTask<String> sleeps = SqlNode.inBackground(() -> ask(first, "select pg_sleep(100)"));
    assertEquals(1, redis("CLIENT KILL ADDR " + line.split("[ =]", -1)[3]).integer());
    assertTrue(sleeps.get().matches("ERROR (57P01|08006)"), sleeps.get());
    assertEquals("OK 1", ask(second, "insert into t values (1)"));
    redis("ACL SETUSER shop -sql.login");
    assertEquals("ERROR 42501", ask(second, "select * from t"));
    redis("ACL DELUSER shop");
    await(() -> ask(second, "show timezone").equals("ERROR 08003"));
    logIn("default", "").close();
    await(() -> !redis("CLIENT LIST").text().contains("lib-name=sql"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConfinedUserHasOnlyWhatWasGrantedAndNoRawKeys(boolean separately) throws SQLException {
    start(separately);
    redis("ACL SETUSER clerk on >one ~clerk:* +@all -@dangerous");
    for (String early : List.of("select pg_advisory_lock(1)", "table pg_class"))
      assertEquals("ERROR 42501", ask(logIn("clerk", "one"), early));
    run(node.connect(), "create table open (a int)", "create table secret (a serial)",
        "create view shown as select * from secret", "grant select, insert on open to clerk");
    Connection clerk = logIn("clerk", "one");
    assertEquals("OK 1", ask(clerk, "insert into open values (1)"));
    assertEquals("1", ask(clerk, "select * from open"));
    for (String refused : List.of("table secret", "table shown", "select count(*) from secret", "delete from open",
        "truncate open", "drop table open", "copy secret from stdin",
        "select nextval('secret_a_seq')", "create table own (a int)", "create schema own", "create index on open (a)",
        "alter table secret add b int",
        "alter table secret owner to clerk", "grant all on secret to clerk", "drop schema public cascade"))
      assertEquals("ERROR 42501", ask(clerk, refused), refused);
    BlockingClient raw = VertikvClient
        .create(node.node().vertx(), ClientOptions.defaults().withUser("clerk").withPassword("one")).blocking();
    assertEquals(FailureKind.NO_PERMISSION,
        assertThrows(VertikvException.class, () -> raw.command("RAW.GET", "\2sql\0\2version\0")).kind());
    run(node.connect(), "revoke select on open from clerk");
    assertEquals("ERROR 42501", ask(clerk, "select * from open"));
  }

  @Test
  void theSlowLogShowsTheParametersOfASharedPlan() throws SQLException {
    start(false);
    try (Connection sql = node.connect("&preferQueryMode=simple")) {
      for (int i = 1; i <= 2; i++) run(sql, "select pg_sleep(0.02) where 0 < " + i);
    }
    String logged = redis("SLOWLOG GET").toString();
    assertTrue(logged.contains("where ? < ?") && logged.contains("where $1 < $2"), logged);
  }

  @Test
  void statementsAreCountedAndSlowOnesAreLoggedWithoutTheirValues() throws SQLException, IOException {
    start(false);
    Connection sql = logIn("default", "");
    run(sql, "select pg_sleep(0.02), 'it''s secret' as c1");
    assertEquals("ERROR 22012", ask(sql, "select 1 / 0"));
    assertTrue(redis("SLOWLOG GET").toString().contains("select pg_sleep (?), ? as c1"));
    try (InputStream page = URI.create("http://127.0.0.1:" + node.node().adminPort() + "/metrics").toURL()
        .openStream()) {
      List<String> lines = new String(page.readAllBytes(), UTF_8).lines().filter(line -> line.startsWith("vertikv_sql"))
          .toList();
      assertTrue(lines.containsAll(List.of("vertikv_sql_statement_seconds_count{kind=\"select\"} 2",
          "vertikv_sql_errors_total{sqlstate=\"22012\"} 1.0", "vertikv_sql_connections 1.0")), lines.toString());
    }
  }

  @Test
  void aTransactionThatIsIdleForTooLongEndsItsSession() throws Exception {
    start(false);
    Connection sql = logIn("default", "");
    run(sql, "set idle_in_transaction_session_timeout = 50", "begin");
    await(() -> !redis("CLIENT LIST").text().contains("lib-name=sql"));
    assertTrue(ask(sql, "commit").matches("ERROR (25P03|08006)"));
  }
}
