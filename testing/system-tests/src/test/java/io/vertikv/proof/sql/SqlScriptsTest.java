package io.vertikv.proof.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Statements with what PostgreSQL 15 answers. {@code RecordedScriptsTest} of the module sql-frontend plays all scripts on a map, and this
 * test plays on a node those that depend most on the store. {@code -Dsql.record=JDBC_URL} empties the schema public of that PostgreSQL,
 * and writes its answers into all scripts.
 */
@Timeout(120)
@ExtendWith(SqlNodeExtension.class)
class SqlScriptsTest {
  private static final Path FOLDER = Path.of("../../sql-frontend/src/test/resources/scripts");

  static List<Path> scripts() {
    return Stream.of("rows", "alter", "transactions").map(name -> FOLDER.resolve(name + ".txt")).toList();
  }

  @BeforeAll
  static void recordIfAsked() throws IOException, SQLException {
    String postgres = System.getProperty("sql.record");
    if (postgres == null) return;
    try (Stream<Path> all = Files.list(FOLDER)) {
      for (Path file : all.toList()) {
        try (Connection connection = DriverManager.getConnection(postgres + "&preferQueryMode=simple")) {
          SqlNode.run(connection, "drop schema public cascade", "create schema public");
          Files.write(file, play(Files.readAllLines(file), connection));
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void answersAreThoseOfPostgresql(Path file, SqlNode node) throws IOException, SQLException {
    List<String> expected = Files.readAllLines(file);
    String[] wanted = String.join("\n", expected).split("\n(?=> )");
    String[] played = String.join("\n", play(expected, node.connect("&preferQueryMode=simple"))).split("\n(?=> )");
    assertEquals("", IntStream.range(0, wanted.length).filter(i -> !wanted[i].equals(played[i]))
        .mapToObj(i -> "\n" + wanted[i] + "\nand here:" + played[i].replaceFirst(".*", ""))
        .collect(Collectors.joining()));
  }

  @Test
  void whatIsMissingSaysSo(SqlNode node) throws SQLException {
    Connection sql = node.connect();
    SqlNode.run(sql, "create table t (a int primary key, b text)", "insert into t (a) values (1)");
    for (String missing : List.of("create index on t (a) where a > 0",
        "select json_populate_record(null::t, '{}')",
        "set datestyle = 'ISO, DMY'; select '1/2/2003'::date", "create index on t (lower(b))",
        "create index on t using gin (b)", "create index on t (a) include (b)",
        "alter table t add unique (b) deferrable", "create view v as select date 'today'"))
      assertEquals("ERROR 0A000", SqlNode.ask(sql, missing), missing);
  }

  private static List<String> play(List<String> script, Connection connection) {
    List<String> played = new ArrayList<>();
    for (String line : script) {
      if (line.startsWith("#") || line.startsWith("> ")) played.add(line);
      if (line.startsWith("> ")) played.addAll(answer(connection, line.substring(2)));
    }
    return played;
  }

  private static List<String> answer(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      if (!statement.execute(sql))
        return sql.matches("(insert|update|delete).*") ? List.of("OK " + statement.getUpdateCount()) : List.of();
      ResultSet rows = statement.getResultSet();
      StringJoiner names = new StringJoiner("|", "(", ")");
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) names.add(rows.getMetaData().getColumnLabel(i));
      return Stream.concat(Stream.of(names.toString()), SqlNode.lines(rows).stream()).toList();
    } catch (SQLException failure) {
      return List.of("ERROR " + failure.getSQLState());
    }
  }
}
