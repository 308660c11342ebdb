package io.vertikv.proof.sim.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.RawLine;
import io.vertikv.client.Reply;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.sql.error.SqlError;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the round trips between nodes for which a lone client waits, while one store leads all regions and has the oracle. */
class SqlRoundTripsTest {
  private static final long LEADING = 1;
  /** Far above the time of a sync and of all work on a node. */
  private static final long ROUND_TRIP_NANOS = 60 * SimScheduler.MILLI;
  /** After this time the later phases of a commit have ended, and no region has gone to sleep yet. */
  private static final long REST_MILLIS = 400;
  private static final List<String> WARM_UP = List.of("begin", "update plain set n = n + 1 where id = 9",
      "update indexed set n = n + 1 where id = 9", "commit");
  private static final int TRANSFERS_MAX = 20;

  private final QuietCluster quiet = new QuietCluster(2);
  private final SimCluster cluster = quiet.cluster();
  private final List<SqlProcess> processes = new ArrayList<>();

  @BeforeEach
  void createTablesAndGatherLeaders() {
    run(process(LEADING, true), sql -> {
      sql.run("create table plain (id int primary key, n int)");
      sql.run("create table indexed (id int primary key, n int)");
      sql.run("create index on indexed (n)");
      for (String table : List.of("plain", "indexed"))
        sql.run("insert into " + table + " select g, 0 from generate_series(1, 9) g");
    });
    quiet.beginSplit(List.of(OrderedKeys.RAW.place(Tuple.of("sql", 3L).toByteArray())));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    for (int tries = 0; !isGathered(); tries++) {
      assertTrue(tries < TRANSFERS_MAX, "the leaders do not gather");
      for (long store = 1; store <= QuietCluster.STORES; store++)
        if (store != LEADING) cluster.store(store).placement().transferLeaders(LEADING);
      quiet.pass(500);
    }
    for (long store = 1; store <= QuietCluster.STORES; store++) cluster.network().delay(store, ROUND_TRIP_NANOS / 4);
    quiet.pass(QuietCluster.SETTLING_MILLIS);
  }

  private boolean isGathered() {
    return cluster.store(LEADING).placement().overview().isPresent()
        && cluster.replicas().stream().allMatch(each -> each.group().leads() == (each.store().id() == LEADING));
  }

  @AfterEach
  void close() {
    assertTrue(isGathered(), "a leader has moved");
    processes.forEach(SqlProcess::kill);
    quiet.close();
  }

  private SqlProcess process(long store, boolean readsCommitted) {
    processes.add(new SqlProcess(cluster, new SplittableRandom(processes.size()), readsCommitted,
        () -> List.of(cluster.node(store))));
    return processes.getLast();
  }

  private static void start(SqlProcess process, Consumer<SimSqlSession> work) {
    new SessionThread(process, scheduler -> {
      SimSqlSession sql = new SimSqlSession(process, scheduler);
      work.accept(sql);
      sql.close();
    });
  }

  private void run(SqlProcess process, Consumer<SimSqlSession> work) {
    start(process, work);
    quiet.runUntil(() -> !process.isBusy());
  }

  private long roundTrips(Runnable request) {
    long beganNanos = cluster.time().nowNanos();
    request.run();
    return Math.round((double) (cluster.time().nowNanos() - beganNanos) / ROUND_TRIP_NANOS);
  }

  /** The counts of the statements, after the process has its catalog, its lease and the ranges of the regions. */
  private String roundTrips(long store, boolean readsCommitted, String... statements) {
    List<String> counts = new ArrayList<>();
    run(process(store, readsCommitted), sql -> {
      WARM_UP.forEach(sql::run);
      sql.sleep(REST_MILLIS);
      for (String statement : statements) counts.add(Long.toString(roundTrips(() -> sql.run(statement))));
    });
    return String.join(" ", counts);
  }

  @ParameterizedTest
  @CsvSource({"1, false, 0 1 1 1 1 1", "1, true, 0 1 1 1 1 1", "2, false, 1 2 2 2 2 2", "2, true, 1 2 2 2 2 2"})
  void aStatementOnOneRow(long store, boolean readsCommitted, String expected) {
    assertEquals(expected,
        roundTrips(store, readsCommitted, "select n from plain where id = 1", "update plain set n = n + 1 where id = 1",
            "update plain set n = n + 1 where id = 1", "insert into plain values (10, 0)",
            "delete from plain where id = 2", "update indexed set n = n + 1 where id = 1"));
  }

  /** The second commit waits for the later phases of the first, which hold the row and its entry. */
  @Test
  void aStatementOverTwoRegionsDoesNotConflictWithItsPredecessor() {
    String update = "update indexed set n = n + 1 where id = 1";
    assertEquals("2 4", roundTrips(2, true, update, update));
  }

  @Test
  void aNumberOfASequenceIsNotDrawnOnAGuess() {
    run(process(2, true), sql -> {
      sql.run("create table numbered (id serial primary key, code int unique)");
      sql.run("create sequence numbers");
      sql.sleep(QuietCluster.SETTLING_MILLIS);
      WARM_UP.forEach(sql::run);
      sql.run("insert into numbered (code) values (1)");
      assertThrows(SqlError.class, () -> sql.run("insert into numbered (code) values (1)"));
      assertEquals(List.of("3"), sql.run("insert into numbered (code) values (2) returning id"));
      assertThrows(SqlError.class, () -> sql.run("insert into plain values (1, nextval('numbers'))"));
      assertEquals(List.of("2"), sql.run("select nextval('numbers')"));
    });
  }

  /** The process remembers that it has written 0, while the row has 5. */
  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      update plain set n = n + 1 where id = 9 returning n;           6;    6
      update plain set n = 10 / n where id = 9 returning n;          2;    5
      update plain set n = 7 where id = 9 and n = 5 returning n;     7;    5
      delete from plain where id = 9 and n = 0 returning n;          none; 4
      delete from plain where id = 9 returning n;                    5;    6
      insert into plain values (9, 1) on conflict (id) do update set n = plain.n + 1 returning n; 6; 7
      """)
  void aWrongGuessIsNeverShown(String statement, String result, long roundTrips) {
    boolean[] hasWritten = {false, false};
    start(process(LEADING, true), sql -> {
      WARM_UP.forEach(sql::run);
      while (!hasWritten[0]) sql.sleep(10);
      sql.run("update plain set n = 5 where id = 9");
      hasWritten[1] = true;
    });
    run(process(2, true), sql -> {
      sql.sleep(QuietCluster.SETTLING_MILLIS);
      WARM_UP.forEach(sql::run);
      sql.run("update plain set n = 0 where id = 9");
      hasWritten[0] = true;
      while (!hasWritten[1]) sql.sleep(10);
      assertEquals(roundTrips,
          roundTrips(() -> assertEquals(result, sql.run(statement).stream().findFirst().orElse("none"))));
    });
  }

  @ParameterizedTest
  @CsvSource({"1, false, 0 0 0 1", "1, true, 0 0 0 1", "2, false, 0 2 2 3", "2, true, 0 2 2 3"})
  void aBlockOfSql(long store, boolean readsCommitted, String expected) {
    assertEquals(expected, roundTrips(store, readsCommitted, "begin", "update plain set n = n + 1 where id = 1",
        "update plain set n = n - 1 where id = 2", "commit"));
  }

  /** Each command needs at most one request, so an open transaction would gain nothing at the leading node. */
  @ParameterizedTest
  @CsvSource({"1, 0 0 0 1", "2, 0 1 1 2"})
  void anOpenTransactionOfRedis(long store, String expected) {
    List<String> counts = new ArrayList<>();
    List<String> commands = List.of("BEGIN", "INCR a", "INCR b", "COMMIT");
    quiet.send(store, commands).await();
    quiet.pass(REST_MILLIS);
    RawLine.Link link = process(store, true).line.link();
    for (String command : commands) {
      List<Buffer> words = Stream.of(command.split(" ")).map(Buffer::buffer).toList();
      Future<List<Reply>> replies = link.exchange(List.of(words), false, false);
      counts.add(Long.toString(roundTrips(() -> quiet.runUntil(replies::isComplete))));
      assertFalse(replies.result().getFirst() instanceof Reply.Failure);
    }
    assertEquals(expected, String.join(" ", counts));
  }
}
