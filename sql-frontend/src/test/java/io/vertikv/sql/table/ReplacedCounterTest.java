package io.vertikv.sql.table;

import static io.vertikv.sql.pg.SqlCalls.answer;
import static io.vertikv.sql.pg.SqlCalls.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.sql.pg.MapServer;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ALTER SEQUENCE gives a sequence a new counter, while an open transaction still has the catalog with the old one. */
@Timeout(30)
class ReplacedCounterTest {
  @ParameterizedTest
  @ValueSource(strings = {"select nextval('s')", "select setval('s', 100)"})
  void anOpenTransactionCannotUseACounterThatWasReplaced(String use) throws SQLException {
    try (MapServer server = new MapServer(false);
        Connection open = server.connect("");
        Connection changer = server.connect("")) {
      run(changer, "create sequence s", "create table t (id int)");
      assertEquals("1", answer(changer, "select nextval('s')"));
      run(open, "begin", "select * from t");
      run(changer, "alter sequence s increment by 50");
      assertEquals("ERROR 40001", answer(open, use));
      run(open, "rollback");
      assertEquals("51", answer(open, "select nextval('s')"));
    }
  }

  @Test
  void anOpenTransactionUsesItsCounterAfterAnotherChangeOfTheSchema() throws SQLException {
    try (MapServer server = new MapServer(false);
        Connection open = server.connect("");
        Connection changer = server.connect("")) {
      run(changer, "create table t (id serial)");
      run(open, "begin", "select * from t");
      run(changer, "create table other (id int)");
      run(open, "insert into t default values", "commit");
      assertEquals("1", answer(changer, "select * from t"));
    }
  }
}
