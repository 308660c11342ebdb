package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.sql.SqlNodeExtension.Settings;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** Temporary tables beside other sessions, and their limits. The script temporary.txt has what one session sees. */
@Timeout(60)
@ExtendWith(SqlNodeExtension.class)
class SqlTemporaryTablesTest {
  private final SqlNode node;
  private final Connection own;
  private final Connection other;

  SqlTemporaryTablesTest(@Settings({"sql-read-committed", "true", "sql.memory", "16mb"}) SqlNode node)
      throws SQLException {
    this.node = node;
    own = node.connect();
    other = node.connect();
    run(other, "create table p (id int primary key, n int)", "insert into p values (1, 0), (2, 0)");
  }

  @Test
  void theClusterAndOtherSessionsSeeNothing() throws SQLException {
    List<?> before = node.store().scan(Scan.of(RawRange.all()));
    run(own, "create temp table t (id serial primary key, b text)", "create index on t (b)",
        "insert into t (b) select repeat('x', 100) from generate_series(1, 1000)",
        "alter table t alter b type char(100)");
    assertEquals(before, node.store().scan(Scan.of(RawRange.all())));
    // This commit hands its catalog to the other sessions.
    run(own, "create table q (a int)");
    assertEquals("ERROR 42P01", ask(other, "select * from t"));
    assertEquals("0", ask(other, "select count(*) from pg_namespace where nspname like 'pg_temp%'"));
    assertEquals("1000", ask(own, "select count(*) from t"));
  }

  @Test
  void temporaryObjectsTakeNoLocks() throws SQLException {
    for (Connection each : List.of(own, other))
      run(each, "set lock_timeout = '2s'", "begin", "create temp table t as select * from p",
          "alter table t add primary key (id)", "update t set n = 1", "lock table t");
    run(other, "update p set n = 2", "create table q (a int)", "commit");
    assertEquals("1|2\n1|2", ask(own, "select t.n, p.n from t join p using (id)"));
    run(own, "commit");
  }

  @Test
  void aTransactionKeepsItsTemporaryObjectsWhenItFollowsTheCatalog() throws SQLException {
    run(own, "begin", "create temp table t as select 1 as a", "savepoint one", "drop table t",
        "create temp table u as select 2 as a");
    run(other, "create table q (a int)");
    assertEquals("2", ask(own, "select a from u left join q using (a)"));
    run(own, "rollback to one", "commit");
    assertEquals("1|null", ask(own, "select a, to_regclass('u') from t left join q using (a)"));
  }

  @Test
  void aRepeatedStatementWritesItsTemporaryRowsOnce() throws Exception {
    run(own, "create temp table t (a int)", "begin");
    run(other, "begin", "update p set n = 10 where id = 1");
    String lock = "select pg_try_advisory_lock(85)";
    FutureTask<String> repeated = SqlNode.inBackground(() -> ask(own, "with noted as (insert into t select 1 from p "
        + "where id = 1 and pg_advisory_lock(85 + n - n) is not null returning a) "
        + "update p set n = n + (select sum(a) from noted)"));
    // The statement has read the old row when it has the advisory lock.
    assertTrue(Poll.until(Duration.ofSeconds(30), 5,
        () -> ask(other, lock).equals("f") || ask(other, "select pg_advisory_unlock(85)").equals("f")));
    run(other, "commit");
    assertEquals("OK 2", repeated.get());
    run(own, "commit");
    assertEquals("1|12", ask(own, "select (select count(*) from t), sum(n) from p"));
  }

  @Test
  void aFailedCommitKeepsNeitherKind() throws SQLException {
    run(own, "create temp table t (a int)", "begin isolation level serializable", "select * from p where id = 1",
        "insert into t values (1)", "create temp table u (a int)", "insert into p values (3, 0)");
    run(other, "update p set n = 1 where id = 1");
    assertEquals("ERROR 40001", ask(own, "commit"));
    assertEquals("0|null|2", ask(own, "select (select count(*) from t), to_regclass('u'), count(*) from p"));
  }

  @Test
  void aViewGoesWhenAnotherSessionBreaksIt() throws SQLException {
    run(own, "create temp view ids as select id from p", "create temp view ns as select n from p",
        "create view above as select * from ns");
    run(other, "alter table p rename to q");
    assertEquals("2", ask(own, "select count(*) from above"));
    run(other, "alter table q alter n type text");
    assertEquals("2|null|null", ask(own, "select count(*), to_regclass('ns'), to_regclass('above') from ids"));
    run(other, "drop table q", "create table r (id int primary key)");
    assertEquals("ERROR 42P01", ask(own, "select * from ids"));
  }

  @Test
  void noPermanentObjectDependsOnATemporaryOne() throws SQLException {
    run(own, "create temp table t (id serial)");
    for (String refused : List.of("create table q (like t including defaults)",
        "alter table p alter n set default nextval('t_id_seq')", "create view v as select nextval('t_id_seq')",
        "alter table p add check ('t'::regclass is not null)", "drop schema pg_temp_1 cascade",
        "alter schema pg_temp_1 rename to mine"))
      assertEquals("ERROR 0A000", ask(own, refused), refused);
  }

  @Test
  void copyLoadsAndReadsInAReadOnlyTransaction() throws SQLException, IOException {
    run(own, "create temp table t (id serial primary key, b text)", "insert into t (b) values ('a')",
        "begin read only");
    CopyManager copy = own.unwrap(PGConnection.class).getCopyAPI();
    assertEquals(2, copy.copyIn("copy t (b) from stdin", new StringReader("b\nc\n")));
    StringWriter rows = new StringWriter();
    copy.copyOut("copy t to stdout", rows);
    assertEquals("1\ta\n2\tb\n3\tc\n", rows.toString());
    run(own, "rollback");
    assertEquals("1", ask(own, "select count(*) from t"));
  }

  @Test
  void copyFreezeNeedsANewTable() throws SQLException, IOException {
    run(own, "create temp table t (a int)");
    CopyManager copy = own.unwrap(PGConnection.class).getCopyAPI();
    String frozen = "copy t from stdin (freeze)";
    assertEquals("55000",
        assertThrows(SQLException.class, () -> copy.copyIn(frozen, new StringReader("1\n"))).getSQLState());
    run(own, "begin", "truncate t");
    assertEquals(1, copy.copyIn(frozen, new StringReader("1\n")));
    run(own, "commit");
  }

  @Test
  void aTemporaryDefinitionFixesTheSnapshot() throws SQLException {
    run(own, "begin isolation level repeatable read", "create temp table t (a int)");
    run(other, "insert into p values (3, 0)");
    assertEquals("2", ask(own, "select count(*) from p"));
    run(own, "commit");
  }

  @Test
  void theRowsHaveALimitAndFreeTheirMemory() throws SQLException {
    String megabytes = "insert into t select repeat('x', 1000000) from generate_series(1, 3)";
    run(own, "create temp table t (b text)");
    for (String emptying : List.of("delete from t", "truncate t", "update t set b = ''",
        "drop table t; create temp table t (b text)", "discard temp; create temp table t (b text)")) {
      run(own, megabytes);
      assertEquals("ERROR 53200", ask(own, megabytes), emptying);
      assertEquals("3", ask(own, "select count(*) from t where b > ''"));
      run(own, emptying);
    }
  }

  @Test
  void idleSessionsLeaveMemoryForTheTablesOfOthers() throws SQLException {
    for (int i = 0; i < 12; i++) {
      Connection idle = node.connect();
      run(idle, "create temp table t (b text)");
      for (int length : List.of(1_000_000, 30_000, 1_000)) {
        String insert = "insert into t values (repeat('x', " + length + "))";
        for (String answer; !(answer = ask(idle, insert)).equals("ERROR 53200");) assertEquals("OK 1", answer);
      }
    }
    run(own, "create temp table t as select g from generate_series(1, 100) g");
    assertEquals("100", ask(own, "select count(*) from t"));
  }

  @Test
  void aConfinedUserGetsTemporaryTablesWithItsFirstPrivilege() throws SQLException {
    node.store().command("ACL", "SETUSER", "clerk", "on", ">secret", "+sql.login");
    try (Connection clerk = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + node.port() + "/vertikv",
        "clerk", "secret")) {
      assertEquals("ERROR 42501", ask(clerk, "create temp table t (a int)"));
      run(other, "grant insert on p to clerk");
      run(clerk, "create temp table t (id serial)", "insert into t default values", "create temp view v as table p");
      assertEquals("1", ask(clerk, "table t"));
      assertEquals("ERROR 42501", ask(clerk, "table v"));
      assertEquals("ERROR 42501", ask(clerk, "create temp table stolen as table p"));
      run(other, "revoke all on p from clerk");
      assertEquals("ERROR 42501", ask(clerk, "table pg_class"));
      run(clerk, "discard all");
    }
  }
}
