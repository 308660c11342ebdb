package io.vertikv.proof.node;

import static io.vertikv.proof.node.ShapedNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.store.StoreVolume;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SQL where the catalog and the rows of a table lie in different regions. The rows of t from 100 on have a region of their own. */
@Timeout(120)
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SqlOverRegionsTest {
  /** The keys of the first table's rows begin so, and end with the byte of their primary key. */
  private static final String ROW_OF_T = "\2sql\0\25\1\25";
  private static final int INSERTS = 200;

  private ShapedNode node;
  private int lastId = 1_000;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    node = new ShapedNode(folder, StoreVolume.FILES, Map.of("sql-read-committed", "true"));
    try (Connection sql = node.sql()) {
      run(sql, "create table t (id int primary key, v int)", "create table log (v int)",
          "insert into t values (1, 0), (60, 0), (101, 0)");
    }
    node.splitAtRawKey(ROW_OF_T + (char) 1);
    node.splitAtRawKey(ROW_OF_T + (char) 100);
  }

  @AfterAll
  void stop() { node.close(); }

  @ParameterizedTest
  @ValueSource(strings = {"read committed", "repeatable read", "serializable"})
  void anInsertOfOneRowIsOneRaftEntry(String level) throws Exception {
    try (Connection sql = node.sql()) {
      run(sql, "set default_transaction_isolation = '" + level + "'", "insert into log values (0)");
      long before = node.dataEntries();
      for (int i = 0; i < INSERTS / 2; i++)
        run(sql, "insert into t values (" + ++lastId + ", 0)", "insert into log values (1)");
      long entries = node.dataEntries() - before;
      System.out.printf("%d inserts at %s: %d entries%n", INSERTS, level, entries);
      // The regions write a few entries of their own, such as those that tell the time.
      assertTrue(entries >= INSERTS && entries < INSERTS * 5 / 4, entries + " entries");
    }
  }

  @Test
  void locksOnRowsOutlastASplitBetweenThem() throws Exception {
    try (Connection holder = node.sql(); Connection other = node.sql()) {
      run(holder, "begin", "select * from t where id in (1, 60) for update");
      node.splitAtRawKey(ROW_OF_T + (char) 50);
      for (int id : List.of(1, 60))
        assertEquals("55P03", assertThrows(SQLException.class,
            () -> run(other, "select * from t where id = " + id + " for update nowait")).getSQLState());
      run(holder, "update t set v = 1 where id in (1, 60)", "commit");
      run(other, "select * from t where id in (1, 60) for update nowait");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"update t set v = 2 where id = 101", "select pg_advisory_xact_lock(1)", "lock table log"})
  void oneTransactionOfACycleOverRegionsFails(String second) throws Exception {
    String first = "update t set v = 2 where id = 1";
    try (Connection a = node.sql(); Connection b = node.sql()) {
      run(a, "begin", first);
      run(b, "begin", second);
      FutureTask<String> ofA = new FutureTask<>(() -> outcome(a, second));
      Thread.ofPlatform().daemon().start(ofA);
      String ofB = outcome(b, first);
      assertEquals(List.of("40P01", "done"), Stream.of(ofA.get(), ofB).sorted().toList());
    }
  }

  private static String outcome(Connection sql, String statement) {
    try {
      run(sql, statement, "commit");
      return "done";
    } catch (SQLException failure) {
      return failure.getSQLState();
    }
  }
}
