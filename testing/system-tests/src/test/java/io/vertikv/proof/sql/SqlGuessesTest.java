package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.inBackground;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.Expectation;
import io.vertikv.client.Expectation.State;
import io.vertikv.client.FailureCode;
import io.vertikv.client.RawClient;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawTransaction;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.client.tcp.FailureKind;
import io.vertikv.client.tuple.Tuple;
import io.vertx.core.buffer.Buffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single statements that take no locks, and the expectations that their commits carry. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SqlGuessesTest {
  private static final Buffer KEY = Tuple.of("sql", 1_000L, 1L).pack();
  private static final Buffer WRITTEN = Tuple.of("sql", 1_000L, 2L).pack();
  private static final Buffer VALUE = Buffer.buffer("value");

  private SqlNode node;
  private RawClient raw;
  private Connection sql;

  @BeforeAll
  void start() throws SQLException {
    node = new SqlNode("sql-read-committed", "true");
    raw = VertikvClient.create(node.node().vertx()).raw();
    sql = node.connect();
    run(sql, "create table t (id int primary key, v int)");
  }

  @AfterAll
  void stop() throws SQLException { node.close(); }

  @BeforeEach
  void reset() throws SQLException {
    run(sql, "delete from t", "insert into t values (1, 0)");
    raw.deleteAll(List.of(KEY, WRITTEN)).await();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      select * from t where id = 1 for update;    update t set v = 1 where id = 1; ERROR 55P03
      select * from t for share;                  update t set v = 1 where id = 1; ERROR 55P03
      select * from t for key share;              update t set v = 1 where id = 1; OK 1
      select * from t for key share;              delete from t where id = 1;      ERROR 55P03
      insert into t values (2, 0);                insert into t values (2, 1);     ERROR 55P03
      lock t in share mode;                       update t set v = 1 where id = 1; ERROR 55P03
      """)
  void aSingleStatementWaitsForTheLocksOfABlock(String held, String statement, String expected) throws SQLException {
    try (Connection holder = node.connect(); Connection other = node.connect()) {
      run(other, "set lock_timeout = '20ms'");
      run(holder, "begin", held);
      assertEquals(expected, ask(other, statement));
      run(holder, "rollback");
    }
  }

  /** A block at READ COMMITTED would fail if it read its locked row before a commit without locks had taken effect. */
  @Test
  void singleStatementsAndBlocksLoseNoUpdateAndFailNoBlock() throws Exception {
    int rows = 40;
    int clients = 4;
    run(sql, "insert into t select g, 0 from generate_series(2, " + rows + ") g");
    List<FutureTask<Void>> all = new ArrayList<>();
    for (int client = 0; client < clients; client++) {
      boolean usesBlocks = client % 2 == 0;
      Connection own = node.connect();
      all.add(inBackground(() -> {
        for (int i = 0; i < 5 * rows; i++) {
          String update = "update t set v = v + 1 where id = " + (1 + i / 5);
          run(own, usesBlocks ? "begin; " + update + "; commit" : update);
        }
        return null;
      }));
    }
    for (FutureTask<Void> client : all) client.get();
    assertEquals("20|20", ask(sql, "select min(v), max(v) from t"));
  }

  /** The undone row has text in the field that the next new column gets. */
  @Test
  void aRowThatASavepointHasUndoneFailsNoLaterStatement() throws SQLException {
    run(sql, "create table undone (id int primary key)", "insert into undone values (1)", "begin", "savepoint s",
        "alter table undone add note text", "update undone set note = 'text'", "rollback to s",
        "alter table undone add n int default 0", "commit");
    // Statements guess only when the process has the lease on the new schema.
    for (int i = 0; i < 20; i++) run(sql, "update t set v = v + 1 where id = 1", "select pg_sleep(0.05)");
    assertEquals("1", ask(sql, "update undone set n = n + 1 where id = 1 returning n"));
  }

  @Test
  void aUserWhoMayOnlyReadChangesNothing() throws SQLException {
    node.store().command("ACL SETUSER shop on >secret ~* +@transaction +@read +@connection +sql.login".split(" ", -1));
    Connection shop = node.connect("&user=shop&password=secret");
    for (String change : List.of("update t set v = 1 where id = 1", "delete from t where id = 1",
        "insert into t values (2, 0)"))
      assertEquals("ERROR 42501", ask(shop, change), change);
    assertEquals("1|0", ask(shop, "select * from t"));
  }

  /** The outcome of a commit shows what the expected keys hold. */
  @Test
  void aUserExpectsOnlyKeysThatItMayRead() {
    node.store().command("ACL SETUSER narrow on >secret ~?sql? ~own +@all".split(" ", -1));
    RawClient narrow = VertikvClient
        .create(node.node().vertx(), ClientOptions.defaults().withUser("narrow").withPassword("secret")).raw();
    raw.put(KEY, VALUE).await();
    assertThrows(VertikvException.class, () -> narrow.get(KEY).await());
    for (Buffer guess : List.of(VALUE, Buffer.buffer("other"))) {
      RawTransaction probe = narrow.begin();
      probe.expect(List.of(new Expectation(KEY, State.IS, guess, 0)));
      probe.put(Buffer.buffer("own"), VALUE);
      VertikvException refusal = assertThrows(VertikvException.class, () -> probe.commit().await());
      assertEquals(FailureKind.NO_PERMISSION, refusal.kind());
    }
  }

  /** Null if the transaction has committed. */
  private FailureCode commit(RawTransaction transaction, List<Expectation> expectations) {
    transaction.expect(expectations);
    transaction.put(WRITTEN, VALUE);
    FailureCode code = transaction.commit().<FailureCode>mapEmpty()
        .otherwise(failure -> ((VertikvException) failure).code()).await();
    assertEquals(code == null ? VALUE : null, raw.get(WRITTEN).await());
    return code;
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      ABSENT, , 0, true
      ABSENT, value, 0, false
      IS, value, 0, true
      IS, values, 0, false
      IS, , 0, false
      IS, value, 60000, false
      PRESENT, other, 0, true
      PRESENT, , 0, false
      ANY, , 0, true
      ANY, other, 0, true
      ANY, other, 60000, false
      """)
  void aCommitNeedsItsExpectations(State state, String stored, long ttlMillis, boolean holds) {
    if (ttlMillis > 0) raw.put(KEY, Buffer.buffer(stored), ttlMillis).await();
    else if (stored != null) raw.put(KEY, Buffer.buffer(stored)).await();
    assertEquals(holds ? null : FailureCode.CONFLICT,
        commit(raw.begin(), List.of(new Expectation(KEY, state, state == State.IS ? VALUE : null, 0))));
  }

  @Test
  void refusedExpectationsSpoilTheirTransaction() {
    Expectation absent = new Expectation(KEY, State.ABSENT, null, 0);
    for (List<Expectation> wrong : List.of(List.of(absent, absent), List.of(new Expectation(KEY, State.ANY, VALUE, 0)),
        List.of(new Expectation(VALUE, State.ABSENT, null, 0)),
        IntStream.range(0, 257).mapToObj(i -> new Expectation(KEY.copy().appendInt(i), State.ABSENT, null, 0))
            .toList()))
      assertEquals(FailureCode.ERROR, commit(raw.begin(), wrong));
    assertEquals(FailureCode.ERROR, commit(raw.begin(RawMode.SNAPSHOT), List.of(absent)));
    RawTransaction late = raw.begin();
    late.get(KEY).await();
    assertEquals(FailureCode.ERROR, commit(late, List.of(absent)));
  }

  @Test
  void aTransactionWithoutWritesCannotConfirmExpectations() {
    RawTransaction transaction = raw.begin();
    transaction.expect(List.of(new Expectation(KEY, State.IS, VALUE, 0)));
    transaction.get(WRITTEN).await();
    assertEquals(FailureCode.CONFLICT, assertThrows(VertikvException.class, () -> transaction.commit().await()).code());
  }
}
