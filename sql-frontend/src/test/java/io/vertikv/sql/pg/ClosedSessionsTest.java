package io.vertikv.sql.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Counts the sessions that a server keeps in memory after their clients have left. */
class ClosedSessionsTest {
  private static final int TABLES = 5;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static void run(MapServer server, String sql, int times) throws SQLException {
    try (Connection connection = server.connect(""); Statement statement = connection.createStatement()) {
      for (int i = 0; i < times; i++) statement.execute(sql);
    }
  }

  /** A session ends on its own thread, some time after its client has left. */
  private static void awaitNoSession(MapServer server) {
    long deadlineNanos = System.nanoTime() + PATIENCE_NANOS;
    while (server.sessionsInMemory() > 0 && System.nanoTime() - deadlineNanos < 0) LockSupport.parkNanos(LOOK_NANOS);
    assertEquals(0, server.sessionsInMemory());
  }

  @Test
  void aBlockOfNumbersDoesNotKeepTheSessionThatAskedForTheLease() throws SQLException {
    try (MapServer server = new MapServer(true)) {
      for (int table = 0; table < TABLES; table++) {
        run(server, "create table t" + table + " (id serial, n int)", 1);
        run(server, "insert into t" + table + " (n) values (1)", 20);
      }
      awaitNoSession(server);
    }
  }
}
