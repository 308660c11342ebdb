package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.lines;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two SQL processes take turns on few rows, so their guesses are often wrong. Each single statement must do what it does in a block, which
 * never guesses.
 */
@Timeout(120)
class SqlWrongGuessesTest {
  private static final int STEPS = 1_000;
  /** After two wrong guesses a row takes locks for a while, so the steps move on to other rows. */
  private static final int STEPS_PER_KEY = 50;
  private static final int KEYS_AT_ONCE = 2;
  private static final List<String> SCHEMA = List.of(
      "create table t (id int primary key, v int default 1 check (v < 4), twice int generated always as (2 * v) stored)",
      "create index on t (v)", "create table u (id int primary key, code int unique)",
      "create table parent (id int primary key, v int)",
      "create table child (id int primary key references parent on update cascade on delete cascade, v int)",
      "create table kept (id int primary key references parent)");
  /** Each parameter is a key. */
  private static final List<String> CHANGES = List.of("insert into t (id) values (?) returning *",
      "insert into t (id, v) values (?, 0), (?, 2) on conflict do nothing returning *",
      "insert into t (id) values (?) on conflict (id) do update set v = t.v + 1 returning *",
      "insert into t (id) values (?), (?) on conflict (id) do update set v = 0 where t.v > 1",
      "update t set v = v + 1 where id = ? returning *", "update t set v = v where id = ? returning *",
      "update t set v = default where id = ? and v = 2", "update t set v = 2 / v where id = ? returning twice",
      "update t set id = ? where id = ? returning *", "delete from t where id = ? returning *",
      "update t set v = (select (v + ?) % 3) where id = ? returning *",
      "update t set v = (select max(?::int) % 3) where id = ? returning (select 2 / v)",
      "update t set v = (select (? + floor(random())::int) % 3) where id = ? returning *",
      "insert into t (id, v) values (?, (select ? % 2 union select 1 order by 1 limit 1)) returning *",
      "update t set v = (select count(*) from u where id = ?) where id = ? returning *",
      "insert into u values (?, ?)", "insert into u values (?, ?) on conflict (code) do update set id = excluded.id",
      "insert into u values (?, ?) on conflict do nothing", "update u set code = ? where id = ? returning *",
      "update u set code = null where id = ?", "delete from u where id = ? returning *",
      "insert into parent values (?, 0)", "update parent set v = v + 1 where id = ? returning *",
      "update parent set id = ? where id = ?", "delete from parent where id = ?", "insert into child values (?, 0)",
      "update child set v = v + 1 where id = ? returning *", "update child set id = ? where id = ?",
      "insert into kept values (?)", "delete from kept where id = ?");

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void singleStatementsDoWhatBlocksDo(String readsCommitted) throws SQLException {
    SplittableRandom random = new SplittableRandom(1);
    try (SqlNode node = new SqlNode("sql-read-committed", readsCommitted);
        Connection ofServer = SqlNode.connect(node.startServer(new SplittableRandom(2)), "")) {
      List<Connection> singles = List.of(node.connect(), ofServer);
      Connection blocks = node.connect();
      run(blocks, "create schema blocks", "set search_path = blocks");
      for (Connection each : List.of(ofServer, blocks)) run(each, SCHEMA.toArray(String[]::new));
      for (int step = 0; step < STEPS; step++) {
        String change = CHANGES.get(random.nextInt(CHANGES.size()));
        int first = step / STEPS_PER_KEY;
        int[] keys = random.ints(change.chars().filter(c -> c == '?').count(), first, first + KEYS_AT_ONCE).toArray();
        run(blocks, "begin");
        String expected = outcome(blocks, change, keys);
        run(blocks, "commit");
        assertEquals(expected, outcome(singles.get(random.nextInt(2)), change, keys), step + ": " + change);
      }
      for (String query : List.of("table t", "table u", "table parent", "table child", "table kept",
          "select id from t where v >= 0 order by v, id", "select id from u where code >= 0 order by code"))
        assertEquals(ask(blocks, query), ask(ofServer, query), query);
    }
  }

  private static String outcome(Connection connection, String change, int[] keys) {
    try (PreparedStatement statement = connection.prepareStatement(change)) {
      for (int i = 0; i < keys.length; i++) statement.setInt(i + 1, keys[i]);
      return statement.execute() ? lines(statement.getResultSet()).toString() : "OK " + statement.getUpdateCount();
    } catch (SQLException failure) {
      return "ERROR " + failure.getSQLState();
    }
  }
}
