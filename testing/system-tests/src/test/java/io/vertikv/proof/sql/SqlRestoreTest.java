package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.proof.copy.BackupRun;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The numbers and the catalog that processes of SQL keep, when the stored keys are replaced under them. */
@Timeout(120)
@Tag("slow")
class SqlRestoreTest {
  private static final String[] SCHEMA = {"create table t (id serial primary key, n int)", "create table heap (n int)"};

  @TempDir
  private Path folder;
  private SqlNode node;
  /** To two processes of SQL. */
  private Connection one;
  private Connection other;

  @BeforeEach
  void start() throws SQLException {
    node = new SqlNode();
    one = node.connect();
    other = SqlNode.connect(node.startServer(new Random(1)), "");
    run(one, SCHEMA);
  }

  @AfterEach
  void stop() throws SQLException {
    other.close();
    node.close();
  }

  private void tool(String command, String... options) {
    BackupRun.start(command, folder, "-p", node.node().port(), List.of(options)).expect(0, "");
  }

  /** In a block, which the server does not repeat after a failure. */
  private static void insert(Connection sql, int rows) throws SQLException {
    for (int i = 0; i < rows; i++)
      run(sql, "begin", "insert into t (n) values (1)", "insert into heap values (1)", "commit");
  }

  private void assertRows(int rows) {
    assertEquals(rows + "|" + rows, ask(other, "select count(*), (select count(*) from heap) from t"));
  }

  @Test
  void noNumberComesTwiceAfterARestore() throws SQLException {
    insert(one, 1);
    tool("create");
    insert(one, 32);
    insert(other, 1);
    run(other, "alter table t add column late int");
    tool("restore", "--replace");
    assertEquals("ERROR 42703", ask(other, "select late from t"));
    insert(one, 40);
    insert(other, 40);
    insert(one, 40);
    assertRows(121);
  }

  @Test
  void aFullBackupEndsWhileATableIsTruncatedAllTheTime() throws Exception {
    run(one, "create table small (n int)", "create table total (n int)", "insert into total values (0)",
        "insert into small select 0 from generate_series(1, 10)",
        "insert into t (n) select g from generate_series(1, 5000) g");
    AtomicBoolean ends = new AtomicBoolean();
    FutureTask<Void> truncating = SqlNode.inBackground(() -> {
      for (int round = 1; !ends.get(); round++)
        run(one, "begin", "truncate small", "insert into small select " + round + " from generate_series(1, 10)",
            "update total set n = " + 10 * round, "commit");
      return null;
    });
    try {
      tool("create", "--threads", "1", "--mib-per-second", "0.1");
    } finally {
      ends.set(true);
    }
    truncating.get();
    tool("restore", "--replace");
    assertEquals("5000|10|0", ask(other,
        "select (select count(*) from t), count(*), sum(n) - (select n from total) from small"));
  }

  @Test
  void noNumberComesTwiceWhenTheSameTablesAreCreatedAgainAfterAllKeysWereDeleted() throws SQLException {
    insert(one, 1);
    node.store().deleteRange(RawRange.all());
    run(other, SCHEMA);
    insert(other, 3);
    insert(one, 3);
    assertRows(6);
  }

  @Test
  void setvalReachesAllProcessesAndADroppedTableLeavesNoMark() throws SQLException {
    insert(one, 1);
    run(other, "select setval(pg_get_serial_sequence('t', 'id'), 1000)");
    assertEquals("1001", ask(one, "insert into t (n) values (1) returning id"));
    assertEquals("1002", ask(one, "insert into t (n) values (1) returning id"));
    run(other, "drop table t, heap");
    assertEquals(List.of(Tuple.of("sql", "counter", 0L).pack()), node.store()
        .scan(Scan.of(RawRange.prefix(Tuple.of("sql", "counter")))).stream().map(KeyValue::key).toList());
  }
}
