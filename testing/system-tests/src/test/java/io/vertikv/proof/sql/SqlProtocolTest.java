package io.vertikv.proof.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * Prepared statements, descriptions of rows and COPY, message by message. {@code -Dsql.record=JDBC_URL} records the
 * {@linkplain ProtocolScript scripts} as it does for {@link SqlScriptsTest}.
 */
@Timeout(120)
@ExtendWith(SqlNodeExtension.class)
class SqlProtocolTest {
  private static final Path FOLDER = Path.of("src/test/resources/sql/protocol");
  private static final int WHOLE = 1 << 20;
  private static final String BINARY_HEADER = "0x5047434f50590aff0d0a00 00000000 00000000";

  private final SqlNode node;

  SqlProtocolTest(SqlNode node) { this.node = node; }

  @BeforeAll
  static void recordIfAsked() throws IOException, SQLException {
    String postgres = System.getProperty("sql.record");
    if (postgres == null) return;
    try (Stream<Path> files = Files.list(FOLDER); Connection catalog = DriverManager.getConnection(postgres)) {
      URI server = URI.create(
          postgres.replaceFirst("jdbc:postgresql://", "postgresql://" + catalog.getMetaData().getUserName() + "@"));
      for (Path file : files.toList()) {
        SqlNode.run(catalog, "drop schema public cascade", "create schema public");
        try (ProtocolScript script = new ProtocolScript(server, catalog, WHOLE)) {
          Files.write(file, script.play(Files.readAllLines(file)));
        }
      }
    }
  }

  private ProtocolScript script(int port, int pieceBytes) throws IOException, SQLException {
    return new ProtocolScript(URI.create("postgresql://default@127.0.0.1:" + port + "/vertikv"), node.connect(),
        pieceBytes);
  }

  @ParameterizedTest
  @CsvSource({"prepared, 1", "origins, 1", "copy-text, 1", "copy-text, 1000", "copy-binary, 1", "copy-binary, 1000"})
  void repliesAreThoseOfPostgresql(String name, int pieceBytes) throws IOException, SQLException {
    List<String> expected = Files.readAllLines(FOLDER.resolve(name + ".txt"));
    try (ProtocolScript script = script(node.port(), pieceBytes)) {
      String[] wanted = String.join("\n", expected).split("\n(?=>)");
      String[] played = String.join("\n", script.play(expected)).split("\n(?=>)");
      assertEquals("", IntStream.range(0, wanted.length).filter(i -> !wanted[i].equals(played[i]))
          .mapToObj(i -> "\n" + wanted[i] + "\nand here:" + played[i].replaceFirst(".*", ""))
          .collect(Collectors.joining()));
    }
  }

  @Test
  void anOutdatedCatalogOfAnotherServerFixesNothing() throws IOException, SQLException {
    Connection sql = node.connect();
    try (ProtocolScript other = script(node.startServer(new SplittableRandom(1)), WHOLE)) {
      other.exchange("> create table t (a int); insert into t values (1)");
      SqlNode.run(sql, "alter table t add b int default 2");
      assertEquals(List.of("parsed", "bound", "'1' '2'", "SELECT 1"),
          other.exchange(">> Parse - table t; Bind -; Execute"));
      SqlNode.run(sql, "alter table t drop a");
      assertEquals(List.of("parsed", "bound", "'2'", "SELECT 1"),
          other.exchange(">> Parse s table t; Bind s; Execute"));
      SqlNode.run(sql, "drop table t");
      assertEquals(List.of("ERROR 42P01"), other.exchange(">> Parse - table t; Bind -; Execute"));
    }
  }

  @Test
  void copyRefusesWhatIsTooLargeOrMissingHere() throws IOException, SQLException {
    try (ProtocolScript script = script(node.port(), WHOLE)) {
      script.exchange("> create table t (a bytea, b bytea, n numeric, l int[])");
      Map<String, String> states = Map.of("(a) from stdin binary << %s 0001 7fffffff", "54000",
          "(a, b) from stdin binary << %s 0002 00000001 00 01000000", "54000",
          "(l) from stdin binary << %s 0001 00000014 00000001 00000000 00000017 00100001 00000001", "54000",
          "(l) from stdin binary << %s 0001 0000000c 00000002 00000000 00000017", "0A000",
          "(n) from stdin binary << %s 0001 00000008 0000 0000 c000 0000", "0A000", "to stdout encoding 'SJIS'",
          "0A000");
      for (Map.Entry<String, String> each : states.entrySet())
        assertEquals("ERROR " + each.getValue(),
            script.exchange("> copy t " + each.getKey().replace("%s", BINARY_HEADER)).getLast(), each.getKey());
    }
  }

  @Test
  void largeValuesPassBinaryCopyInBothDirections() throws IOException, SQLException {
    Connection sql = node.connect();
    SqlNode.run(sql, "create table t (id int primary key, v text)", "create table u (like t)",
        "insert into t select g, repeat(md5(g::text), 100000) from generate_series(1, 2) g");
    CopyManager copy = sql.unwrap(PGConnection.class).getCopyAPI();
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    assertEquals(2, copy.copyOut("copy t to stdout binary", data));
    assertEquals(2, copy.copyIn("copy u from stdin binary", new ByteArrayInputStream(data.toByteArray())));
    assertEquals("2", SqlNode.ask(sql, "select count(*) from t join u using (id) where t.v = u.v"));
  }

  @Test
  void jdbcPreparesAgainAfterAlterTable() throws SQLException {
    Connection sql = node.connect("&prepareThreshold=1");
    SqlNode.run(sql, "create table t (a int)", "insert into t values (1)");
    try (PreparedStatement select = sql.prepareStatement("select * from t where a = ?")) {
      select.setInt(1, 1);
      assertEquals(List.of("1"), SqlNode.lines(select.executeQuery()));
      SqlNode.run(node.connect(), "alter table t add b int default 2");
      assertEquals(List.of("1|2"), SqlNode.lines(select.executeQuery()));
    }
  }

  @Test
  void jdbcFindsTheColumnsOfAResultInTheCatalog() throws SQLException {
    Connection sql = node.connect();
    SqlNode.run(sql, "create table t (gone int, id serial primary key, n bigint generated always as identity, v text)",
        "alter table t drop gone");
    try (Statement statement = sql.createStatement()) {
      ResultSetMetaData columns = statement.executeQuery("select id as key, n, v, v || '' from t").getMetaData();
      List<String> found = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++)
        found.add(columns.getTableName(i) + "|" + columns.isNullable(i) + "|" + columns.isAutoIncrement(i) + "|"
            + columns.getColumnTypeName(i));
      assertEquals(List.of("t|0|true|serial", "t|0|true|bigserial", "t|1|false|text", "|2|false|text"), found);
    }
  }

  @Test
  void jdbcChangesRowsThroughAResultSet() throws SQLException {
    Connection sql = node.connect();
    SqlNode.run(sql, "create table t (id serial primary key, v text)", "insert into t (v) values ('a'), ('b')");
    try (Statement statement = sql.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_UPDATABLE)) {
      ResultSet rows = statement.executeQuery("select id, v from t order by id");
      assertTrue(rows.next());
      rows.updateString("v", "changed");
      rows.updateRow();
      rows.refreshRow();
      assertEquals("changed", rows.getString(2));
      assertTrue(rows.next());
      rows.deleteRow();
      rows.moveToInsertRow();
      rows.updateString("v", "new");
      rows.insertRow();
    }
    assertEquals("1|changed\n3|new", SqlNode.ask(sql, "select * from t order by id"));
  }
}
