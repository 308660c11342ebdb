package io.vertikv.sql.table;

import static io.vertikv.sql.pg.SqlCalls.answer;
import static io.vertikv.sql.pg.SqlCalls.answerLater;
import static io.vertikv.sql.pg.SqlCalls.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.sql.pg.MapServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class ConcurrentForeignKeysTest {
  private static final String ORPHANS = "select count(*) from child where parent not in (select id from parent)";

  @ParameterizedTest
  @CsvSource({"no action, ERROR 23503, 2|1", "restrict, ERROR 23503, 2|1", "cascade, OK, ''", "set null, OK, 2|null"})
  void theDeletionOfAParentFindsItsOnlyChildUnderANewPrimaryKey(String action, String outcome, String children)
      throws Exception {
    try (MapServer server = new MapServer(true);
        Connection mover = server.connect("");
        Connection deleter = server.connect("")) {
      run(mover, "create table parent (id int primary key)",
          "create table child (id int primary key, parent int unique references parent on delete " + action + ")",
          "insert into parent values (1)", "insert into child values (1, 1)", "begin", "update child set id = 2");
      CompletableFuture<String> deletion = answerLater(deleter, "delete from parent");
      server.storage().awaitFirstRowWait();
      run(mover, "commit");
      assertEquals(outcome, deletion.get());
      assertEquals(children, answer(mover, "select * from child"));
    }
  }

  @Test
  void aChildThatHasLeftItsParentCannotReturnBeforeTheParentsDeletionCommits() throws Exception {
    try (MapServer server = new MapServer(true);
        MapServer withoutLevels = new MapServer(false, server);
        Connection mover = server.connect("");
        Connection deleter = server.connect("");
        Connection returner = withoutLevels.connect("")) {
      run(mover, "create table parent (id int primary key)",
          "create table child (id int primary key, parent int references parent)", "insert into parent values (1)",
          "insert into child values (1, 1)", "begin", "delete from child");
      run(deleter, "begin");
      CompletableFuture<String> deletion = answerLater(deleter, "delete from parent");
      server.storage().awaitFirstRowWait();
      run(mover, "commit");
      assertEquals("OK", deletion.get());
      run(returner, "insert into child values (1, 1)");
      assertEquals("ERROR 40001", answer(deleter, "commit"));
      assertEquals("0", answer(mover, ORPHANS));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"read committed", "repeatable read", "serializable"})
  void aChildOfAnotherTypeCannotTurnToAParentWhoseDeletionThenCommits(String level) throws SQLException {
    try (MapServer server = new MapServer(true);
        MapServer withoutLevels = new MapServer(false, server);
        Connection deleter = server.connect("");
        Connection updater = withoutLevels.connect("")) {
      run(deleter, "create table parent (id numeric primary key)",
          "create table child (id int primary key, parent int references parent)", "insert into parent values (1), (2)",
          "insert into child values (1, 2)", "begin isolation level " + level, "delete from parent where id = 1");
      run(updater, "update child set parent = 1");
      assertEquals("ERROR 40001", answer(deleter, "commit"));
      assertEquals("0", answer(deleter, ORPHANS));
    }
  }

  @Test
  void theDeferredCheckOfASingleSerializableStatementWaitsForItsParentOnlyUntilTheLockTimeout() throws SQLException {
    try (MapServer server = new MapServer(true);
        Connection holder = server.connect("");
        Connection inserter = server.connect("")) {
      run(holder, "create table parent (id int primary key)",
          "create table child (id int primary key, parent int references parent initially deferred)",
          "insert into parent values (1)", "begin", "select * from parent for update");
      run(inserter, "set default_transaction_isolation = serializable", "set lock_timeout = 50",
          "set statement_timeout = 10000");
      assertEquals("ERROR 55P03", answer(inserter, "insert into child values (1, 1)"));
      run(holder, "commit");
      run(inserter, "insert into child values (1, 1)");
    }
  }
}
