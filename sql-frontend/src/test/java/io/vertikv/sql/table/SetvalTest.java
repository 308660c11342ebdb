package io.vertikv.sql.table;

import static io.vertikv.sql.pg.SqlCalls.answer;
import static io.vertikv.sql.pg.SqlCalls.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.sql.pg.MapServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class SetvalTest {
  /** The first write of setval stores the value, and the second revokes the blocks. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      select setval('s', 100)                                  | 1 | true  | ERROR 40003
      select setval('s', 100)                                  | 2 | true  | 100
      insert into log select setval('s', 100) + n from counted | 2 | false | ERROR 40001
      """)
  void aValueIsNotSetAgainAfterOthersHaveDrawn(String statement, int write, boolean losesAnswer, String expected)
      throws SQLException {
    try (MapServer server = new MapServer(false);
        MapServer second = new MapServer(false, server);
        Connection setter = server.connect("");
        Connection other = second.connect("")) {
      run(setter, "create sequence s", "create table counted (n int)", "insert into counted values (0)",
          "create table log (n bigint)", "select nextval('s')");
      AtomicInteger writes = new AtomicInteger();
      AtomicReference<String> drawn = new AtomicReference<>();
      server.storage().loseAnswersOfWrites(_ -> {
        if (writes.incrementAndGet() != write) return false;
        drawn.set(answer(other, "select nextval('s')"));
        run(other, "update counted set n = n + 1");
        return losesAnswer;
      });
      String answer = answer(setter, statement);
      assertEquals("101", drawn.get());
      assertTrue(Long.parseLong(answer(other, "select nextval('s')")) > 101, "a number was given twice");
      assertEquals(expected, answer);
    }
  }

  /** The statement finds its row changed, and begins again. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      setval('s', 100)                   | 2 | 1
      setval('s', 100 - n)               | 2 | ERROR 40001
      setval('s', 50) + setval('s', 100) | 3 | ERROR 40001
      """)
  void aRestartOfAStatementSetsNoValueAgain(String call, int lastWrite, String expected) throws SQLException {
    try (MapServer server = new MapServer(false);
        MapServer second = new MapServer(false, server);
        Connection setter = server.connect("");
        Connection other = second.connect("")) {
      run(setter, "create sequence s", "create table counted (id int primary key, n int)",
          "insert into counted values (1, 0)", "select nextval('s')");
      run(setter, "begin isolation level read committed");
      AtomicInteger writes = new AtomicInteger();
      AtomicReference<String> drawn = new AtomicReference<>();
      server.storage().loseAnswersOfWrites(_ -> {
        if (writes.incrementAndGet() != lastWrite) return false;
        drawn.set(answer(other, "select nextval('s')"));
        run(other, "update counted set n = n + 1");
        return false;
      });
      String answer = answer(setter, "select n from counted where " + call + " > n for update");
      assertEquals("101", drawn.get());
      assertTrue(Long.parseLong(answer(other, "select nextval('s')")) > 101, "a number was given twice");
      assertEquals(expected, answer);
      run(setter, "rollback", "select setval('s', 100)");
      assertEquals("101", answer(other, "select nextval('s')"));
    }
  }

  /** No session can draw from the new counter before the change has committed. */
  @Test
  void aRestartOfUnknownOutcomeIsRepeated() throws SQLException {
    try (MapServer server = new MapServer(false); Connection session = server.connect("")) {
      run(session, "create sequence s");
      AtomicInteger writes = new AtomicInteger();
      server.storage().loseAnswersOfWrites(_ -> writes.incrementAndGet() == 1);
      run(session, "alter sequence s restart with 7");
      assertEquals("7", answer(session, "select nextval('s')"));
    }
  }
}
