package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.lines;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.util.PGobject;

/** Enum types with drivers, several sessions and privileges. The script {@code enums.txt} has what one session can ask. */
@Timeout(60)
@ExtendWith(SqlNodeExtension.class)
class EnumTypesTest {
  private final SqlNode node;
  private Connection sql;

  EnumTypesTest(SqlNode node) { this.node = node; }

  @BeforeEach
  void createTable() throws SQLException {
    sql = node.connect("&prepareThreshold=1");
    run(sql, "create type mood as enum ('sad', 'happy')", "create table t (m mood primary key, ms mood[])");
  }

  private static PGobject mood(String label) throws SQLException {
    PGobject value = new PGobject();
    value.setType("mood");
    value.setValue(label);
    return value;
  }

  @Test
  void aStatementWithTheTypesOidOutlastsChangesOfTheType() throws SQLException {
    try (PreparedStatement insert = sql.prepareStatement("insert into t values (?, ?) returning *")) {
      for (String label : List.of("sad", "ok", "fine")) {
        run(node.connect(), "alter type mood add value if not exists '" + label + "' before 'happy'");
        insert.setObject(1, mood(label));
        insert.setArray(2, sql.createArrayOf("mood", new String[]{label, null}));
        ResultSet row = insert.executeQuery();
        assertTrue(row.next());
        assertEquals(label, row.getObject(1));
        assertArrayEquals(new String[]{label, null}, (Object[]) row.getArray(2).getArray());
        assertEquals("mood", row.getMetaData().getColumnTypeName(1));
      }
    }
    assertEquals(List.of("m|12|mood", "ms|2003|_mood"),
        lines(sql.getMetaData().getColumns(null, "public", "t", null), "COLUMN_NAME", "DATA_TYPE", "TYPE_NAME"));
  }

  @Test
  void copyReadsAndWritesLabels() throws SQLException, IOException {
    CopyManager copy = sql.unwrap(PGConnection.class).getCopyAPI();
    copy.copyIn("copy t from stdin", new StringReader("happy\t{sad}\nsad\t\\N\n"));
    StringWriter out = new StringWriter();
    copy.copyOut("copy t to stdout", out);
    assertEquals("sad\t\\N\nhappy\t{sad}\n", out.toString());
  }

  @Test
  void anotherServerSeesAValueOnceItIsCommitted() throws SQLException {
    try (Connection other = SqlNode.connect(node.startServer(new SplittableRandom(1)), "")) {
      run(sql, "begin", "alter type mood add value 'ok' after 'sad'");
      assertEquals("ERROR 22P02", ask(other, "select 'ok'::mood"));
      run(sql, "commit", "insert into t values ('happy'), ('ok'), ('sad')");
      assertEquals("sad\nok\nhappy", ask(other, "select m from t order by m"));
    }
  }

  @Test
  void temporaryObjectsFollowAnotherSessionsChangesOfTheirType() throws SQLException {
    run(sql, "create temp table own (m mood default 'sad', ms mood[] default '{sad,null}' check (ms <> '{happy}'))",
        "create temp view glad as select 'happy'::mood", "insert into own default values");
    Connection other = node.connect();
    run(other, "alter type mood rename value 'sad' to 'it''s $1'", "alter type mood add value 'sad'",
        "alter type mood rename to \"a::b.c\"");
    run(sql, "insert into own default values", "insert into own values ('sad', null)");
    String rows = "it's $1|{\"it's $1\",NULL}\nit's $1|{\"it's $1\",NULL}\nsad|null";
    assertEquals(rows, ask(sql, "select * from own order by m"));
    assertEquals("happy", ask(sql, "table glad"));
    run(other, "drop table t", "drop type \"a::b.c\"", "create type mood as enum ('x', 'y', 'z')");
    assertEquals(rows, ask(sql, "select * from own order by m"));
    assertEquals("ERROR 42P01", ask(sql, "table glad"));
    assertEquals("ERROR 42704", ask(sql, "create table kept as table own"));
    run(sql, "create temp table later (m mood default 'x')");
    run(other, "drop type mood", "create type mood as enum ('w')");
    assertEquals("0", ask(sql, "select count(*) from later"));
    run(other, "create table unrelated (a int)");
    assertEquals("OK 0", ask(sql, "drop table later"));
  }

  @Test
  void aConfinedUserUsesTypesThroughGrantedTablesAndCannotChangeThem() throws SQLException {
    node.store().command("ACL", "SETUSER", "clerk", "on", ">secret", "+sql.login");
    Connection clerk = node.connect("&user=clerk&password=secret");
    assertEquals("ERROR 42501", ask(clerk, "select enum_range(null::mood)"));
    run(sql, "create schema hidden", "create type hidden.level as enum ('low')",
        "alter table t add l hidden.level default 'low' check (l = 'low')", "grant select, insert on t to clerk");
    assertEquals("sad|low", ask(clerk, "insert into t values ('sad'::mood) returning m, l"));
    for (String refused : List.of("select 'low'::hidden.level", "alter type mood add value 'x'",
        "drop type mood cascade",
        "alter type mood rename to x", "comment on type mood is 'x'", "create type own as enum ()"))
      assertEquals("ERROR 42501", ask(clerk, refused), refused);
    run(sql, "grant create on schema public to clerk", "alter type mood owner to clerk");
    run(clerk, "alter type mood add value 'x'", "create type own as enum ()",
        "create view low as select m from t where l = 'low'");
    assertEquals("sad", ask(clerk, "table low"));
    assertEquals("ERROR 42501", ask(clerk, "drop type mood cascade"));
  }

  @Test
  void noTypeIsStoredWhileAnOlderNodeMayReadTheCatalog(@TempDir Path folder) throws IOException, SQLException {
    Files.writeString(folder.resolve("VERSION"), "vertikv data 27\n");
    try (SqlNode held = new SqlNode("data", folder.toString(), "cluster-version-max", "27")) {
      Connection old = held.connect();
      run(old, "create table t (a int)");
      assertEquals("ERROR 0A000", ask(old, "create type mood as enum ('sad')"));
    }
  }

  @Test
  void otherTypesAndBlocksAreRefused() {
    for (String missing : List.of("create type pair as (a int, b int)", "create type name as enum ()",
        "create type _mood as enum ()", "select null::t", "grant usage on type mood to public",
        "do $$ begin insert into t values ('sad'); exception when duplicate_object then null; end $$",
        "do $$ begin create type a as enum (); exception when others then null; end $$", "do $$ it's $$"))
      assertEquals("ERROR 0A000", ask(sql, missing), missing);
  }
}
