package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlClients.assertCanceledBy;
import static io.vertikv.proof.sql.SqlClients.awaitEnd;
import static io.vertikv.proof.sql.SqlClients.cancelRequest;
import static io.vertikv.proof.sql.SqlClients.heard;
import static io.vertikv.proof.sql.SqlClients.processId;
import static io.vertikv.proof.sql.SqlClients.warning;
import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.inBackground;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.BlockingClient;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.client.tcp.FailureKind;
import io.vertikv.client.tuple.Tuple;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGNotification;

/** LISTEN and NOTIFY between a node and a separate server. Without a note, the answers are those of PostgreSQL 15. */
@ExtendWith(SqlNodeExtension.class)
class SqlNotifyTest {
  private final SqlNode node;
  private final Connection sender;

  SqlNotifyTest(@SqlNodeExtension.Settings({"sql-read-committed", "true", "sql.memory", "16mb"}) SqlNode node)
      throws SQLException {
    this.node = node;
    sender = node.connect();
  }

  private Connection separate() throws SQLException {
    return SqlNode.connect(node.startServer(new SecureRandom()), "");
  }

  /** A last notification shows that no other is under way. */
  private void assertHears(Connection listener, String... expected) throws SQLException {
    run(sender, "notify a, 'last'");
    assertEquals(Stream.concat(Stream.of(expected), Stream.of("a:last")).toList(),
        heard(listener, expected.length + 1));
  }

  @Test
  void onlyCommittedNotificationsArriveAndDuplicatesAreFolded() throws SQLException {
    try (Connection listener = separate()) {
      run(sender, "create table t (n int primary key)", "notify a, 'early'");
      run(listener, "listen a", "listen \"B\"");
      run(sender, "notify A", "notify b, 'other'", "select pg_notify('B', null)");
      PGNotification first = SqlClients.notifications(listener, 2).getFirst();
      assertEquals(List.of("a", "", processId(sender)), List.of(first.getName(), first.getParameter(), first.getPID()));
      for (String mode : List.of("isolation level read committed", "isolation level repeatable read",
          "isolation level serializable", "isolation level serializable read only")) {
        run(sender, "begin", "notify a, 'gone'", "rollback");
        run(sender, "begin", "notify a, '1'", "set transaction " + mode, "savepoint s", "notify a, '2'",
            "select pg_notify('a', 'undone')", "notify a, '1'", "rollback to s", "select pg_notify('a', '3')",
            "notify a, '2'", "notify a, '1'", "commit");
        assertHears(listener, "a:1", "a:3", "a:2");
      }
      assertEquals("ERROR 22012", ask(sender, "notify a, 'failed'; select 1 / (count(*)) from t"));
      run(sender, "begin", "notify a, 'failed block'");
      assertEquals("ERROR 23505", ask(sender, "insert into t values (1), (1)"));
      assertEquals("ERROR 25P02", ask(sender, "notify a"));
      run(sender, "commit", "notify a, 'twice'", "notify a, 'twice'");
      assertHears(listener, "a:twice", "a:twice");
      run(sender, "select pg_notify('a', g || repeat('x', 4000)) from generate_series(1, 200) g");
      assertEquals(IntStream.rangeClosed(1, 200).mapToObj(i -> "a:" + i + "x".repeat(4000)).toList(),
          heard(listener, 200));
    }
  }

  /** Flush, Close, and what a client sends of a COPY that has failed. */
  @ParameterizedTest
  @ValueSource(chars = {'H', 'C', 'd', 'c', 'f'})
  void aListenerStillHearsAfterAMessageThatBeginsNoTransaction(char kind) throws SQLException, IOException {
    try (PgWire listener = new PgWire(URI.create("postgresql://default@127.0.0.1:" + node.port() + "/vertikv"))) {
      listener.run("listen a");
      assertEquals("42P01", listener.ask("copy missing from stdin").state());
      listener.send(kind, Buffer.buffer(kind == 'C' ? "Snone\0" : kind == 'd' || kind == 'f' ? "x\0" : ""));
      // The first notification may overtake the message.
      for (String payload : List.of("first", "second", "third")) {
        run(sender, "notify a, '" + payload + "'");
        PgWire.Message heard = listener.receive();
        if (heard.kind() == '3') heard = listener.receive();
        assertEquals('A', heard.kind());
        assertTrue(new String(heard.body().array(), StandardCharsets.UTF_8).endsWith("a\0" + payload + "\0"));
      }
    }
  }

  @Test
  void listeningChangesAtCommitAndDeliveryWaitsForTheEndOfATransaction() throws SQLException {
    Connection listener = node.connect();
    String channels = "select string_agg(c, ',') from pg_listening_channels() c";
    run(listener, "begin", "listen x", "rollback", "begin", "listen b", "listen a", "listen b");
    assertEquals("null", ask(listener, channels));
    run(sender, "notify a, 'before the commit'");
    run(listener, "savepoint s", "unlisten *", "listen y", "rollback to s", "notify c, 'own'", "listen c", "commit");
    assertEquals(List.of("c:own"), heard(listener, 0));
    assertEquals("b,a,c", ask(listener, channels));
    run(listener, "begin", "unlisten b");
    run(sender, "notify a, 'held'", "notify b, 'dropped'");
    run(listener, "select 1");
    assertEquals(List.of(), heard(listener, 0));
    run(listener, "commit");
    assertHears(listener, "a:held");
    run(listener, "discard all");
    assertEquals("null", ask(listener, channels));
    run(sender, "notify a, 'discarded'");
    run(listener, "listen a");
    assertHears(listener);
  }

  @Test
  void aRepeatedStatementNotifiesOnceAndItsRowsAreVisible() throws Exception {
    run(sender, "create table t (id int primary key, n int)", "insert into t values (1, 0)", "create sequence s");
    try (Connection listener = separate(); Connection serializable = separate()) {
      run(listener, "listen a");
      List<FutureTask<Void>> writers = new ArrayList<>();
      for (Connection writer : List.of(serializable, node.connect(), node.connect()))
        writers.add(inBackground(() -> {
          for (int i = 0; i < 10; i++)
            run(writer, "update t set n = n + 1 where n >= 0 returning pg_notify('a', n || ' ' || nextval('s'))");
          return null;
        }));
      List<Integer> numbers = new ArrayList<>();
      while (numbers.size() < 30) {
        for (String each : heard(listener, 1)) {
          numbers.add(Integer.valueOf(each.split("[: ]", -1)[1]));
          assertTrue(Integer.parseInt(ask(listener, "select n from t")) >= numbers.getLast());
        }
      }
      for (FutureTask<Void> writer : writers) writer.get();
      assertEquals(IntStream.rangeClosed(1, 30).boxed().toList(), numbers.stream().sorted().toList());
      // The other server finds its catalog outdated after it has computed the result.
      run(sender, "create table u (n int)");
      run(serializable, "select pg_notify('a', random()::text)");
      run(sender, "notify a, 'last'");
      assertEquals("a:last", heard(listener, 2).get(1));
    }
  }

  @Test
  void namesAndPayloadsHavePostgresLimits() throws SQLException {
    for (String refused : List.of("null, 'x'", "'', 'x'", "repeat('a', 64), ''", "'a', repeat('é', 4000)"))
      assertEquals("ERROR 22023", ask(sender, "select pg_notify(" + refused + ")"), refused);
    for (String malformed : List.of("listen a.b", "listen user", "listen *", "notify a, 1", "notify a, null",
        "unlisten"))
      assertEquals("ERROR 42601", ask(sender, malformed), malformed);
    run(sender, "listen " + "é".repeat(40), "select pg_notify(repeat('é', 31), repeat('x', 7999))");
    assertEquals(List.of("é".repeat(31) + ":" + "x".repeat(7_999)), heard(sender, 0));
    // These two limits are ours.
    assertEquals("ERROR 54000", ask(sender, "select count(pg_notify('a', g::text)) from generate_series(1, 100000) g"));
    run(sender, "begin", IntStream.range(0, 10_000).mapToObj(i -> "listen c" + i).collect(Collectors.joining(";")));
    assertEquals("ERROR 54000", ask(sender, "commit"));
    assertEquals("1", ask(sender, "select count(*) from pg_listening_channels()"));
  }

  @Test
  void aListenerThatTakesNothingIsEndedAndStopsNobody() throws Exception {
    Connection stuck = node.connect();
    Connection reader = node.connect();
    run(stuck, "listen a", "begin");
    run(reader, "listen a");
    for (int round = 0; round < 5; round++) {
      run(sender, "select pg_notify('a', g || repeat('x', 7000)) from generate_series(1, 100) g");
      assertEquals(100, heard(reader, 100).size());
    }
    SQLException end = assertThrows(SQLException.class, () -> run(stuck, "commit"));
    assertEquals("08006", end.getSQLState());
    assertHears(reader);
  }

  /** The test writes what a sender leaves if it dies right after its commit, and so also pins the stored form. */
  @Test
  void whatADeadSenderHasCommittedArrivesAndAGapEndsTheListener() throws SQLException {
    Connection listener = node.connect();
    run(listener, "listen a");
    Map<Buffer, Buffer> left = new HashMap<>();
    for (long slot = 0; slot < 300; slot++)
      left.put(Tuple.packed("sql", "notify", "outbox", 7L, slot), Tuple.packed(1L, 42L, slot, "a", "n" + slot));
    node.store().putAll(left);
    assertEquals(IntStream.range(0, 300).mapToObj(i -> "a:n" + i).toList(), heard(listener, 300));
    assertEquals(Tuple.packed(1L, 42L, 299L, "a", "n299"),
        node.store().get(Tuple.packed("sql", "notify", "log", 299L)));
    node.store().put(Tuple.packed("sql", "notify", "end"), Tuple.packed(301L));
    SQLException end = awaitEnd(listener);
    assertEquals("08006", end.getSQLState());
    assertTrue(end.getMessage().contains("notifications may be lost"), end.getMessage());
  }

  @Test
  void onlyUsersOfSqlReachNotifications() throws SQLException {
    BlockingClient store = node.store();
    store.command("ACL", "SETUSER", "cache", "on", ">pw", "~*", "&*", "+@all", "-sql.login");
    store.command("ACL", "SETUSER", "clerk", "on", ">pw", "+sql.login");
    Connection clerk = node.connect("&user=clerk&password=pw");
    for (String statement : List.of("listen a", "notify a", "select pg_notify('a', '')"))
      assertEquals("ERROR 42501", ask(clerk, statement), statement);
    run(sender, "create table t (n int)", "grant select on t to clerk");
    run(clerk, "listen a", "notify a, 'confined'");
    assertHears(clerk, "a:confined");
    BlockingClient cache = VertikvClient
        .create(node.node().vertx(), ClientOptions.defaults().withUser("cache").withPassword("pw")).blocking();
    for (Executable use : List.<Executable>of(() -> cache.get(Tuple.packed("sql", "notify", "log", 0L)),
        () -> cache.put(Tuple.packed("sql", "notify", "outbox", 1L, 0L), Tuple.packed(1L, 1L, 0L, "a", "forged"))))
      assertEquals(FailureKind.NO_PERMISSION, assertThrows(VertikvException.class, use).kind());
  }

  @Test
  void unlistenWithoutListenSendsNoRequest() throws SQLException {
    node.store().command("CONFIG", "RESETSTAT");
    run(sender, "unlisten *", "unlisten a", "discard all");
    String commands = node.store().command("INFO", "commandstats").text();
    assertFalse(commands.contains("cmdstat_raw") || commands.contains("cmdstat_begin"), commands);
    run(sender, "listen a");
    assertTrue(node.store().command("INFO", "commandstats").text().contains("cmdstat_raw"));
  }

  @Test
  void aCancelRequestAtAnotherServerNeedsTheSecret() throws Exception {
    int port = node.startServer(new SecureRandom());
    int secret = SqlClients.secret(sender);
    FutureTask<String> sleeping = inBackground(() -> ask(sender, "select 1 from pg_sleep(0.5)"));
    while (!sleeping.isDone()) cancelRequest(port, processId(sender), secret + 1);
    assertEquals("1", sleeping.get());
    assertCanceledBy(sender, () -> {
      cancelRequest(port, processId(sender), secret);
      return null;
    });
  }

  @Test
  void onlyTheSameUserOrAnAdministratorSignalsASession() throws Exception {
    for (String user : List.of("ada", "bob")) node.store().command("ACL", "SETUSER", user, "on", ">pw", "+sql.login");
    Connection ada = node.connect("&user=ada&password=pw");
    Connection again = node.connect("&user=ada&password=pw");
    Connection bob = node.connect("&user=bob&password=pw");
    for (String function : List.of("pg_cancel_backend", "pg_terminate_backend")) {
      assertEquals("ERROR 42501", ask(bob, "select " + function + "(" + processId(ada) + ")"));
      assertEquals("ERROR 42501", ask(bob, "select " + function + "(" + processId(sender) + ")"));
      assertEquals("f PID 1 is not a PostgreSQL backend process", warning(bob, "select " + function + "(1)"));
    }
    assertEquals("ERROR 22003", ask(bob, "select pg_terminate_backend(1, -1)"));
    assertEquals("ERROR 57014", ask(bob, "select pg_cancel_backend(pg_backend_pid())"));
    assertEquals("ERROR 57P01", ask(bob, "select pg_terminate_backend(pg_backend_pid())"));
    String cancel = "select pg_cancel_backend(" + processId(ada) + ")";
    assertCanceledBy(ada, () -> ask(again, cancel));
    try (Connection administrator = separate()) {
      run(sender, "select pg_advisory_lock(1)");
      assertEquals("t", ask(administrator, "select pg_terminate_backend(" + processId(sender) + ", 50000)"));
      assertEquals("t", ask(administrator, "select pg_try_advisory_lock(1)"));
      assertEquals("t", ask(administrator, "select pg_terminate_backend(" + processId(ada) + ")"));
    }
    assertEquals("57P01", awaitEnd(ada).getSQLState());
  }
}
