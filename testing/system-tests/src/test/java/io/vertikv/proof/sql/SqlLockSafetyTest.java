package io.vertikv.proof.sql;

import java.sql.PreparedStatement;
import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.client.lock.LockOwner;
import io.vertikv.client.tuple.Tuple;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** READ COMMITTED where locks do not suffice: beside a server without the setting, beyond their limit, and after their loss. */
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SqlLockSafetyTest {
  private SqlNode node;
  private int second;
  private Connection here;
  /** Its inserts wait for no row, and its changes of the schema for no writer. */
  private Connection there;

  @BeforeAll
  void start() {
    node = new SqlNode("sql-read-committed", "true");
    second = node.startServer(new SecureRandom());
  }

  @AfterAll
  void stop() throws SQLException { node.close(); }

  @BeforeEach
  void connect() throws SQLException {
    here = node.connect();
    there = SqlNode.connect(second, "");
    run(here, "drop table if exists other, child, t", "create table t (id int primary key, v int)",
        "create table child (id int primary key, parent int references t)", "insert into t values (1, 0), (2, 0)");
  }

  @AfterEach
  void disconnect() throws SQLException {
    here.close();
    there.close();
  }

  @Test
  void preparingAStatementTakesTheSnapshotOfABlock() throws SQLException {
    run(here, "begin isolation level repeatable read");
    try (PreparedStatement count = here.prepareStatement("select count(*) from t")) {
      // The driver sends Parse and Describe.
      assertEquals(1, count.getMetaData().getColumnCount());
    }
    run(there, "insert into t values (3, 0)");
    assertEquals("2", ask(here, "select count(*) from t"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      insert into t values (3, 0)          | insert into t values (3, 1)
      delete from t where id = 1           | insert into child values (1, 1)
      insert into child values (1, 1)      | delete from t where id + 0 = 1
      update t set v = 1                   | create index on t (v)
      delete from t                        | create table other (id int references t)
      create view shown as select 1 as one | create table other (id int)
      """)
  void aWriterThatTakesNoLockFailsTheCommit(String own, String rival) throws SQLException {
    run(here, "begin", own);
    run(there, rival);
    assertEquals("ERROR 40001", ask(here, "commit"));
  }

  /** Every INSERT waits for a change of the schema, so the row is written as raw keys. */
  @ParameterizedTest
  @ValueSource(strings = {"alter table t alter v set not null", "create index on t (v)"})
  void aRowThatComesWithoutALockFailsAChangeOfTheSchema(String change) throws SQLException {
    Scan rows = Scan.of(new RawRange(Tuple.of("sql", 0).pack(), Tuple.of("sql").packEnd()));
    run(here, "insert into t values (3, null)");
    List<KeyValue> withRow = node.store().scan(rows);
    run(here, "delete from t where id = 3", "begin", change);
    for (KeyValue entry : withRow) node.store().put(entry.key(), entry.value());
    assertEquals("ERROR 40001", ask(here, "commit"));
  }

  @Test
  void aLockedRowThatHasChangedFailsTheCommit() throws SQLException {
    run(here, "begin", "update t set v = v + 1 where id = 1");
    node.store().deleteRange(new RawRange(Tuple.of("sql", 0).pack(), Tuple.of("sql").packEnd()));
    assertEquals("ERROR 40001", ask(here, "commit"));
  }

  @Test
  void aStatementDoesNotRepeatForEverIfItsLockWasIgnored() throws SQLException {
    List<KeyValue> older = node.store()
        .scan(Scan.of(new RawRange(Tuple.of("sql", 0).pack(), Tuple.of("sql").packEnd())));
    run(here, "update t set v = 5", "set statement_timeout = '10s'", "begin", "select * from t for update");
    for (KeyValue entry : older) node.store().put(entry.key(), entry.value());
    assertEquals("OK 1", ask(here, "update t set v = v + 1 where id = 1"));
    assertEquals("ERROR 40001", ask(here, "commit"));
  }

  /** LOCK TABLE holds back the last step of ALTER TABLE, so the key stays unfinished. */
  @Test
  void anUnfinishedPrimaryKeyRefusesADuplicate() throws Exception {
    run(here, "create table other as select 1000000 id", "begin", "lock other in access share mode", "savepoint s");
    FutureTask<String> change = SqlNode.inBackground(() -> ask(there, "alter table other add primary key (id)"));
    String answer;
    do {
      answer = ask(here, "insert into other values (1000000)");
      run(here, "rollback to s");
    } while (answer.equals("OK 1") && !change.isDone());
    run(here, "rollback");
    assertEquals("OK 0", change.get());
    assertEquals("ERROR 23505", answer);
  }

  @Test
  void aChildThatIsNewerThanTheSnapshotKeepsItsParent() throws SQLException {
    run(here, "begin isolation level repeatable read", "select * from t");
    run(there, "insert into child values (1, 1)");
    assertEquals("ERROR 23503", ask(here, "delete from t where id = 1"));
  }

  @Test
  void aChildThatHasMovedUnderAWeakLockKeepsItsParent() throws SQLException {
    run(here, "insert into child values (1, 1)", "begin", "select * from child for key share");
    run(there, "update child set parent = 2");
    assertEquals("ERROR 23503", ask(here, "delete from t where id = 2"));
  }

  @Test
  void changesOfTheSchemaThatCancelOutDoNotRestoreAnOldVersion() throws SQLException {
    run(here, "begin", "create schema passing", "drop schema passing");
    run(there, "create table other (id int)");
    assertEquals("ERROR 40001", ask(here, "commit"));
    assertEquals("0", ask(there, "select count(*) from other"));
  }

  @Test
  void aChangeOfTheSchemaDoesNotUseWhatACursorHasRead() throws SQLException {
    run(here, "begin isolation level repeatable read",
        "declare wide cursor for select repeat('x', 300000), case when g = 3 then (select sum(v) from t) end"
            + " from generate_series(1, 3) g");
    run(there, "insert into t values (0, null)");
    assertEquals("ERROR 23502", ask(here, "alter table t alter v set not null"));
  }

  @Test
  void aTransactionWithAnAdvisoryLockFollowsAMigration() throws SQLException {
    for (Connection holder : List.of(here, there)) {
      Connection migrator = holder == here ? there : here;
      run(holder, "begin", "select pg_advisory_xact_lock(1)", "update t set v = v + 1");
      assertEquals("f", ask(migrator, "select pg_try_advisory_lock(1)"));
      run(migrator, "create table other (id int)");
      assertEquals("1", ask(holder, "select count(*) from pg_class where relname = 'other'"));
      run(migrator, "drop table other");
      run(holder, "commit");
    }
    assertEquals("4", ask(here, "select sum(v) from t"));
  }

  @Test
  void aSessionLearnsThatItsLeaseHasEnded() throws SQLException {
    run(here, "begin", "select * from t for update");
    run(there, "select pg_advisory_lock(1)");
    VertikvClient admin = VertikvClient.create(node.node().vertx());
    admin.command("CLIENT", "PAUSE", "6000").await();
    admin.command("PING").await();
    assertEquals("ERROR 40001", ask(here, "commit"));
    assertEquals("ERROR 08006", ask(there, "select 1"));
    assertEquals("t", ask(here, "select pg_try_advisory_lock(1)"));
  }

  @Test
  void locksEndWithTheirConnection() throws SQLException {
    run(here, "select pg_advisory_lock(1)", "begin", "delete from t");
    here.abort(Runnable::run);
    run(there, "set lock_timeout = '4s'", "select pg_advisory_lock(1)");
    assertEquals("OK 1", ask(there, "delete from t where id = 1"));
  }

  @Test
  void aPortalKeepsItsSnapshotAndALargeChangeLocksItsTable() throws SQLException {
    run(here, "insert into t select g, 0 from generate_series(3, 22000) g");
    here.setAutoCommit(false);
    try (Statement statement = here.createStatement()) {
      statement.setFetchSize(1_000);
      ResultSet rows = statement.executeQuery("select v from t");
      run(there, "update t set v = 1 where id = 22000");
      assertEquals("1", ask(here, "select v from t where id = 22000"));
      assertEquals(Collections.nCopies(22_000, "0"), SqlNode.lines(rows));
    }
    run(here, "update t set v = 2 where id > 1");
    run(there, "set lock_timeout = '20ms'");
    assertEquals("ERROR 55P03", ask(there, "delete from t where id = 22000"));
  }

  @Test
  void aReaderMayTakeOnlyLocksThatStopNoWriter() throws SQLException {
    VertikvClient admin = VertikvClient.create(node.node().vertx());
    String reader = "ACL SETUSER shop on >secret ~* +@transaction +@read +@connection +sql.login";
    admin.command(reader.split(" ", -1)).await();
    Connection shop = node.connect("&user=shop&password=secret");
    run(shop, "select pg_advisory_xact_lock(1); lock t in access share mode");
    for (String sql : List.of("select 1; lock t", "select * from t for share", "delete from t"))
      assertEquals("ERROR 42501", ask(shop, sql), sql);
    admin.command((reader + " +raw.set +raw.del +raw.lock +raw.cas +raw.delrange").split(" ", -1)).await();
    run(node.connect("&user=shop&password=secret"),
        "lock t; update t set v = 1; insert into child values (1, 1); create index on t (v)");
    for (String locks : List.of("0", "0".repeat(16) + "8", "x".repeat(17), "0".repeat(17 * (LockOwner.LOCKS_MAX + 1))))
      assertThrows(VertikvException.class,
          () -> admin.command("SQL.LOGIN", "LOCKS", "1", "1", "0", "TRY", locks).await());
  }
}
