package io.vertikv.sql.store;

import static io.vertikv.sql.pg.SqlCalls.answer;
import static io.vertikv.sql.pg.SqlCalls.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.pg.MapServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SingleStatementTest {
  @Test
  void anUpdateIsNoDuplicateOfTheSameUpdateThatHasCommittedBetweenItsReads() throws SQLException {
    try (MapServer server = new MapServer(false);
        Connection one = server.connect("");
        Connection other = server.connect("")) {
      run(one, "create table t (id int primary key, n int unique, name text)", "insert into t values (1, 100, 'a')");
      String update = "update t set n = 200 where name = 'a'";
      AtomicBoolean isDue = new AtomicBoolean(true);
      server.storage().beforeEachRead(keys -> {
        boolean readsEntry = keys.stream().map(Tuple::unpack)
            .anyMatch(key -> key.size() == 3 && key.get(2).equals(200L));
        if (readsEntry && isDue.getAndSet(false)) run(other, update);
      });
      assertEquals("OK", answer(one, update));
      assertFalse(isDue.get());
      assertEquals("1|200|a", answer(one, "select * from t"));
    }
  }

  @Test
  void aStatementThatFailsAfterSeveralReadsDrawsOnlyOneNumber() throws SQLException {
    try (MapServer server = new MapServer(false); Connection sql = server.connect("")) {
      run(sql, "create table t (id serial primary key, n int unique)", "insert into t (n) values (1)");
      assertEquals("ERROR 23505", answer(sql, "insert into t (n) select n from t"));
      assertEquals("3", answer(sql, "insert into t (n) values (2) returning id"));
    }
  }
}
