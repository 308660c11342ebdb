package io.vertikv.proof.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Poll;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.QueryExecutorBase;

/** What the tests of notifications and signals do with connections of pgjdbc. */
final class SqlClients {
  private static final int PATIENCE_MILLIS = 60_000;
  private static final int CANCEL_REQUEST = 80_877_102;

  private SqlClients() {}

  static int processId(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class).getBackendPID();
  }

  /** Waits, without a query, for so many notifications. Returns all that have come, each as channel:payload. */
  static List<String> heard(Connection listener, int count) throws SQLException {
    return notifications(listener, count).stream().map(each -> each.getName() + ":" + each.getParameter()).toList();
  }

  static List<PGNotification> notifications(Connection listener, int count) throws SQLException {
    PGConnection driver = listener.unwrap(PGConnection.class);
    List<PGNotification> all = new ArrayList<>(List.of(driver.getNotifications()));
    while (all.size() < count) {
      PGNotification[] more = driver.getNotifications(PATIENCE_MILLIS);
      assertNotEquals(0, more.length, () -> "only " + all.size() + " of " + count + " notifications have come");
      Collections.addAll(all, more);
    }
    return all;
  }

  /** Reads until the server ends the connection, and returns the server's error. */
  static SQLException awaitEnd(Connection connection) {
    return assertThrows(SQLException.class, () -> notifications(connection, Integer.MAX_VALUE));
  }

  /** The result of the query, and its warning. */
  static String warning(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return SqlNode.lines(statement.executeQuery(query)).getFirst() + " " + statement.getWarnings().getMessage();
    }
  }

  /** Sends a CancelRequest, and waits until the server closes the connection. */
  static void cancelRequest(int port, int processId, int secret) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.getOutputStream()
          .write(ByteBuffer.allocate(16).putInt(16).putInt(CANCEL_REQUEST).putInt(processId).putInt(secret).array());
      assertEquals(-1, socket.getInputStream().read());
    }
  }

  /** The second half of the key that the server has given at the login. pgjdbc has no method for it. */
  static int secret(Connection connection) throws SQLException, ReflectiveOperationException {
    Field key = QueryExecutorBase.class.getDeclaredField("cancelKey");
    key.setAccessible(true);
    return ByteBuffer.wrap((byte[]) key.get(connection.unwrap(BaseConnection.class).getQueryExecutor())).getInt();
  }

  /** Repeats the action, because a cancel that arrives before its statement is lost, as in PostgreSQL. */
  static void assertCanceledBy(Connection target, Callable<?> action) throws Exception {
    FutureTask<String> sleeping = SqlNode.inBackground(() -> SqlNode.ask(target, "select pg_sleep(50)"));
    assertTrue(Poll.until(Duration.ofSeconds(40), 50, () -> {
      if (!sleeping.isDone()) action.call();
      return sleeping.isDone();
    }));
    assertEquals("ERROR 57014", sleeping.get());
  }
}
