package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Look-ups share requests, and no request grows beyond what a node answers. */
@Timeout(120)
@ExtendWith(SqlNodeExtension.class)
class SqlBatchesTest {
  @Test
  void joinsAndListsTakeFewRequests(SqlNode node) throws SQLException {
    Connection sql = node.connect();
    run(sql, "create table item (id int primary key, code text unique, price int)",
        "create table line (item int, code text)",
        "insert into item select g, 'c' || g, 2 * g from generate_series(1, 2000) g",
        "insert into line select 2001 - g, 'c' || (2001 - g) from generate_series(0, 1000) g");
    String ids = IntStream.rangeClosed(1001, 2001).mapToObj(Integer::toString).collect(Collectors.joining(", "));
    for (String begin : List.of("begin", "begin read only")) {
      for (String rows : List.of("line left join item on id = item", "line left join item using (code)",
          "item where id in (" + ids + ")")) {
        run(sql, begin);
        long before = requests(node);
        assertEquals("3001000", ask(sql, "select sum(price) from " + rows));
        long taken = requests(node) - before;
        assertTrue(taken > 0 && taken < 50, taken + " requests for " + rows);
        run(sql, "commit");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"false, serializable", "true, serializable", "true, read committed"})
  void tenRowsTakeTheRoundTripsOfOne(String levelsCount, String level) throws SQLException {
    try (SqlNode node = new SqlNode("sql-read-committed", levelsCount)) {
      Connection sql = node.connect();
      run(sql, "create table shop (id int primary key); insert into shop select generate_series(0, 999);"
          + "create table item (id serial primary key, code int unique, shop int references shop, n int default 0)",
          "set default_transaction_isolation = '" + level + "'");
      // Every read then goes through a session, which counts it.
      node.store().command("CONFIG", "SET", "slowlog-log-slower-than", "0");
      int first = 0;
      for (String clause : List.of("", "on conflict do nothing", "on conflict (code) do update set n = item.n + 1")) {
        // The second time, all rows conflict.
        for (int time = 0; time < (clause.isEmpty() ? 1 : 2); time++) {
          int one = roundTrips(sql, node, first, 1, clause);
          assertTrue(one > 0);
          assertEquals(one, roundTrips(sql, node, first + 100, 10, clause), clause);
        }
        first += 200;
      }
    }
  }

  /** The least of several inserts, because a new block of the sequence and a renewal of the lease add requests to some. */
  private static int roundTrips(Connection sql, SqlNode node, int first, int rows, String clause)
      throws SQLException {
    int[] taken = new int[9];
    for (int i = 0; i < taken.length; i++) {
      long before = exchanges(node);
      run(sql,
          IntStream.range(first + i * rows, first + (i + 1) * rows).mapToObj(code -> "(" + code + ", " + code + ")")
              .collect(Collectors.joining(", ", "insert into item (code, shop) values ", " " + clause)));
      // One exchange is that of INFO.
      taken[i] = (int) (exchanges(node) - before - 1);
    }
    return Arrays.stream(taken).min().orElseThrow();
  }

  /** A session counts each group of commands that it is given as one read. */
  private static long exchanges(SqlNode node) {
    return Long.parseLong(
        node.store().command("INFO", "stats").text().replaceFirst("(?s).*total_reads_processed:(\\d+).*", "$1"));
  }

  @Test
  void parseAndBindAddNoRequests(SqlNode node) throws SQLException {
    Connection simple = node.connect("&preferQueryMode=simple");
    Connection extended = node.connect("&prepareThreshold=0");
    run(simple, "create table t (a int primary key)", "insert into t values (1)");
    List<Long> taken = new ArrayList<>();
    for (Connection sql : List.of(simple, extended)) {
      assertEquals("1", ask(sql, "select a from t where a = 1"));
      long before = requests(node);
      for (int i = 0; i < 20; i++) assertEquals("1", ask(sql, "select a from t where a = 1"));
      // A few requests of the background do not change the quotient.
      taken.add((requests(node) - before) / 20);
    }
    assertEquals(List.of(1L, 1L), taken);
  }

  @Test
  void anEqualityJoinWithoutAnIndexIsLinear(SqlNode node) throws SQLException {
    Connection sql = node.connect();
    run(sql,
        "create sequence pairs; create table a as select generate_series(1, 2000) as k; create table b as select k::bigint from a");
    // The first condition counts the pairs of rows that are looked at, as a join without an equality shows.
    String counted = "nextval('pairs') + a.k + b.k > 0 and ";
    assertEquals(10_000, pairs(sql,
        "(select * from a limit 100) a, (select * from b limit 100) b where " + counted + "a.k - b.k = 0", 100));
    for (String join : List.of("a join b on %s a.k = b.k", "a left join b on %s a.k + 1 = b.k + 1",
        "a, b where %s b.k = a.k",
        "a where exists (select from b where %s a.k = b.k)")) {
      long before = requests(node);
      long pairs = pairs(sql, join.formatted(counted), 2_000);
      assertTrue(pairs >= 2_000 && pairs <= 4_000, pairs + " pairs for " + join);
      assertTrue(requests(node) - before < 100, join);
    }
  }

  private static long pairs(Connection sql, String join, int rows) {
    long before = Long.parseLong(ask(sql, "select nextval('pairs')"));
    assertEquals(Integer.toString(rows), ask(sql, "select count(*) from " + join));
    return Long.parseLong(ask(sql, "select lastval()")) - before;
  }

  private static long requests(SqlNode node) {
    return Pattern.compile("cmdstat_raw\\.\\w+:calls=(\\d+)")
        .matcher(node.store().command("INFO", "commandstats").bytes().toString())
        .results().mapToLong(calls -> Long.parseLong(calls.group(1))).sum();
  }

  @Test
  @Tag("slow")
  void largeRowsAreIndexedAndFound() throws SQLException {
    try (SqlNode node = new SqlNode()) {
      Connection sql = node.connect();
      run(sql, "create table file (id serial primary key, folder int, content text)");
      for (int i = 0; i < 70; i++) run(sql, "insert into file (folder, content) values (1, repeat('x', 1100000))");
      run(sql, "create index on file (folder)");
      assertEquals("77000000", ask(sql, "select sum(length(content)) from file where folder = 1"));
    }
  }
}
