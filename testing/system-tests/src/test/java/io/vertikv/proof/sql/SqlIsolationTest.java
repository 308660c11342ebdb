package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Interleaved transactions. A line of a case names a session, its statement, and after an arrow the answer, which otherwise is any but an
 * error. A, B and C begin in a transaction, and X outside. Slashes separate the answers of the three levels. PostgreSQL 15's answer is in
 * parentheses where it differs: {@code -Dsql.postgres=JDBC_URL} checks those, and drops the tables of {@link SessionSchedule} there.
 */
@Tag("slow")
@Timeout(120)
class SqlIsolationTest {
  private static final String POSTGRES = System.getProperty("sql.postgres");
  private static final List<String> LEVELS = SessionSchedule.LEVELS;
  /** The time for a statement to reach its lock. */
  private static final int WAIT_MILLIS = 250;

  private final List<String> differences = new ArrayList<>();

  @Test
  void theCasesHaveTheirOutcomes() throws Exception {
    try (SqlNode node = new SqlNode("sql-read-committed", "true")) {
      for (int level = 0; level < LEVELS.size(); level++) {
        playAll(node, "anomalies", level);
        playAll(node, "snapshots", level);
      }
      playAll(node, "locks", 0);
      playAll(node, "rechecks", 0);
    }
    try (SqlNode node = new SqlNode()) {
      playAll(node, "only-serializable", LEVELS.indexOf(SessionSchedule.SERIALIZABLE));
    }
    assertEquals("", String.join("\n", differences));
  }

  private void playAll(SqlNode node, String name, int level) throws Exception {
    for (String text : Files.readString(Path.of("src/test/resources/sql/isolation", name + ".txt")).split("\n\n", -1)) {
      if (text.startsWith("#")) continue;
      try (Connection a = connect(node, level);
          Connection b = connect(node, level);
          Connection c = connect(node, level);
          Connection x = connect(node, level)) {
        run(x,
            String.join(";", SessionSchedule.DROP_TABLES, SessionSchedule.CREATE_TABLES, SessionSchedule.FILL_TABLES));
        for (Connection each : List.of(a, b, c)) run(each, "begin");
        play(text.lines().toList(), Map.of('A', a, 'B', b, 'C', c, 'X', x), level);
      }
    }
  }

  private static Connection connect(SqlNode node, int level) throws SQLException {
    Connection connection = POSTGRES == null ? node.connect() : DriverManager.getConnection(POSTGRES);
    run(connection, "set statement_timeout = '20s'; set default_transaction_isolation = '" + LEVELS.get(level) + "'");
    return connection;
  }

  private void play(List<String> lines, Map<Character, Connection> sessions, int level) throws Exception {
    Map<Character, FutureTask<String>> running = new HashMap<>();
    for (String line : lines.subList(1, lines.size())) {
      char session = line.charAt(0);
      String[] sides = line.substring(2).split(" -> ", -1);
      String expected = sides.length == 1 ? null : expected(sides[1].split(" / ", -1), level);
      if (!sides[0].equals("resumes"))
        running.put(session, SqlNode.inBackground(() -> ask(sessions.get(session), sides[0])));
      String answer = answer(running.get(session), "waits".equals(expected));
      if (expected == null ? answer.startsWith("ERROR") : !answer.equals(expected))
        differences.add(lines.getFirst() + ", " + LEVELS.get(level) + ": " + line + ", but: " + answer);
    }
  }

  private static String expected(String[] byLevel, int level) {
    return byLevel[byLevel.length == 1 ? 0 : level].replaceFirst("(.*) \\((.*)\\)", POSTGRES == null ? "$1" : "$2");
  }

  private static String answer(FutureTask<String> statement, boolean waits) throws Exception {
    try {
      return statement.get(waits ? WAIT_MILLIS : Long.MAX_VALUE, TimeUnit.MILLISECONDS).replace('\n', ',');
    } catch (TimeoutException _) {
      return "waits";
    }
  }
}
