package io.vertikv.sql.pg;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements with what PostgreSQL 15 answers, on a map. {@code SqlScriptsTest} of the system tests records the answers. */
@Timeout(120)
class RecordedScriptsTest {
  private static final Path FOLDER = Path.of("src/test/resources/scripts");

  static List<Path> scripts() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void answersAreThoseOfPostgresql(Path file) throws IOException, SQLException {
    play(file, false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rows", "changes", "constraints", "alter", "temporary"})
  void answersAreTheSameAtReadCommitted(String name) throws IOException, SQLException {
    play(FOLDER.resolve(name + ".txt"), true);
  }

  private static void play(Path file, boolean readCommitted) throws IOException, SQLException {
    String script = String.join("\n", Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).toList());
    try (MapServer server = new MapServer(readCommitted); Connection sql = server.connect("&preferQueryMode=simple")) {
      assertAll(file.toString(), Stream.of(script.split("\n(?=> )", -1)).map(recorded -> () -> {
        String statement = recorded.lines().findFirst().orElseThrow();
        List<String> played = new ArrayList<>(List.of(statement));
        played.addAll(answer(sql, statement.substring("> ".length())));
        assertEquals(recorded, String.join("\n", played));
      }));
    }
  }

  private static List<String> answer(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      if (!statement.execute(sql))
        return sql.matches("(insert|update|delete).*") ? List.of("OK " + statement.getUpdateCount()) : List.of();
      ResultSet rows = statement.getResultSet();
      StringJoiner names = new StringJoiner("|", "(", ")");
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) names.add(rows.getMetaData().getColumnLabel(i));
      return Stream.concat(Stream.of(names.toString()), MapServer.lines(rows, "|").stream()).toList();
    } catch (SQLException failure) {
      return List.of("ERROR " + failure.getSQLState());
    }
  }
}
