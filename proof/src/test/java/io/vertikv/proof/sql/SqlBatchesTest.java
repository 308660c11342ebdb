package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Look-ups share requests, and no request grows beyond what a node answers. */
@Timeout(120)
class SqlBatchesTest {
  @Test
  void joinsAndListsTakeFewRequests() throws SQLException {
    try (SqlNode node = new SqlNode()) {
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
