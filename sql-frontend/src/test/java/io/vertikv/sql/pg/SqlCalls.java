package io.vertikv.sql.pg;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs statements for tests that interleave several sessions. */
public final class SqlCalls {
  private SqlCalls() {}

  /** Runs statements that must succeed, each in a message of its own. */
  public static void run(Connection session, String... statements) {
    for (String sql : statements) {
      String answer = answer(session, sql);
      if (answer.startsWith("ERROR")) throw new AssertionError(sql + ": " + answer);
    }
  }

  /** Returns the rows with commas between them, "OK" if the statement has no result, or "ERROR" and the SQLSTATE. */
  public static String answer(Connection session, String sql) {
    try (Statement statement = session.createStatement()) {
      List<String> lines = statement.execute(sql) ? MapServer.lines(statement.getResultSet(), "|") : List.of("OK");
      return String.join(",", lines);
    } catch (SQLException failure) {
      return "ERROR " + failure.getSQLState();
    }
  }

  /** As {@link #answer}, for a statement that will wait. */
  public static CompletableFuture<String> answerLater(Connection session, String sql) {
    return CompletableFuture.supplyAsync(() -> answer(session, sql), Thread::startVirtualThread);
  }
}
