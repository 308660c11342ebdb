package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.BlockingClient;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.server.node.DataFolder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pins the stored keys of SQL. They must stay readable. {@code -Drewrite=true} writes the files of this release anew, which is only
 * right while no release has stored them.
 */
@Timeout(60)
class SqlFormatTest {
  private static final Path FOLDER = Path.of("src/test/resources/sql");
  private static final String SCHEMA = """
      create schema s;
      create sequence s.numbers start with 5;
      create table p (id serial primary key, name varchar(9) unique, price numeric(7,2) check (price <> 0), n bigint default nextval('s.numbers'));
      create table c (p int references p on delete cascade, t bool, d float8, y bytea, u uuid, j json, day date, tm time, ts timestamp, tz timestamptz);
      create index down on p (price desc, name);
      create view loud as select name || name as twice from p;
      insert into p (name, price) values ('é', -1.5), (null, 20);
      insert into c values (1, true, 0.5, '\\x00', '00000000-0000-0000-0000-000000000001', '[1]', '2027-01-02', '03:04:05.6', '1969-01-02 03:04:05', '2027-01-02 03:04:05+01');
      alter table c add column late text default 'old'""";

  @ParameterizedTest
  @ValueSource(strings = {"format-1", "format-2"})
  void whatWasStoredIsReadAndWrittenOn(String name) throws IOException, SQLException {
    try (SqlNode node = new SqlNode()) {
      Connection sql = open(node, name);
      run(sql, "set time zone 'UTC'");

      assertEquals("2|null|20.00|6\n1|é|-1.50|5", ask(sql, "select * from p where price < 99 order by price desc"));
      assertEquals(
          "1|t|0.5|\\x00|00000000-0000-0000-0000-000000000001|[1]|2027-01-02|03:04:05.6|1969-01-02 03:04:05|2027-01-02 02:04:05+00|old",
          ask(sql, "select * from c where p = 1"));
      assertEquals("éé", ask(sql, "select max(twice) from loud"));
      assertEquals("ERROR 23505", ask(sql, "insert into p (id, name, n) values (9, 'é', 0)"));
      assertEquals("ERROR 23514", ask(sql, "update p set price = 0"));
      assertEquals("33|37", ask(sql, "insert into p (name) values ('new') returning id, n"));
      run(sql, "delete from p where id = 1", "alter table p drop column n");
      assertEquals("0", ask(sql, "select count(*) from c"));
    }
  }

  @Test
  void theCatalogIsWrittenAsPinned() throws IOException, SQLException {
    try (SqlNode node = new SqlNode()) {
      run(node.connect(), SCHEMA.split(";\n"));
      run(node.connect(), "comment on column p.name is 'c'", "revoke delete on c from public", "create extension pgcrypto",
          "alter default privileges in schema s grant select on tables to public");
      assertPinned("format-2", node);
    }
  }

  /** The release before cluster version 20 has been seen to open these keys. Try that again if they change. */
  @Test
  void formatOneIsWrittenUntilTheClusterIsUpgraded(@TempDir Path data) throws IOException, SQLException {
    Files.writeString(data.resolve(DataFolder.VERSION), "vertikv data 19\n");
    try (SqlNode node = new SqlNode("cluster-version-max", "19", "data", data.toString())) {
      Connection sql = open(node, "format-1");
      run(sql, "create schema n", "create sequence n.few as smallint increment -3 minvalue -5 cycle", "create sequence n.down increment -1 cache 1",
          "create table n.t (id bigserial primary key, p int references p, s varchar(5) default 'é' check (s <> ''), at timestamptz default now(), j jsonb)",
          "create unique index on c (day desc)", "alter table c drop y, add z numeric default -1.5", "alter table c rename to d", "comment on table p is 'it''s'");
      for (String later : List.of("create table t (a int[])", "create view v as select 1", "alter table p rename to q", "revoke all on p from public",
          "create table t (a int references p deferrable)", "create table t (a text check (a ~ 'x'))", "alter table d add constraint p_pkey check (true)"))
        assertTrue(assertThrows(SQLException.class, () -> run(sql, later)).getMessage().contains("needs cluster version 20"), later);
      assertPinned("format-1-changed", node);
    }
  }

  @Test
  void rareDefinitionsOfFormatOneOpenAndOutlastItsConversion() throws IOException, SQLException {
    try (SqlNode node = new SqlNode()) {
      Connection sql = open(node, "format-1-rare");
      String oids = ask(sql, "select oid, relname from pg_class order by 1");
      for (int round = 0; round < 2; round++) {
        assertEquals(oids, ask(sql, "select oid, relname from pg_class order by 1"));
        assertEquals("{\"b\":1,\"aa\":2,\"a\":3}|object|{\"a\": 1, \"z\": 2}|t", ask(sql,
            "select j, json_typeof(j), jb || '{\"z\":2}', jb -> 'a' = '1' from c where p = 1 and jb @> '{}' and jb = '{\"a\": 1}'::json group by j, jb"));
        assertEquals("é'\\x|1.50|" + 2 * round, ask(sql, "insert into c (sm) values (" + round + ") returning tx, nu, g"));
        assertEquals("ERROR 23514", ask(sql, "insert into s.\"Größe\" (\"Ä\", l) values ('b', 1)"));
        assertEquals("parents|" + (7 - 2 * round), ask(sql, "select obj_description('p'::regclass), nextval('dn')"));
        assertEquals("0", ask(sql, "select count(x) from aloud"));
        assertTrue(ask(sql, "table odd").startsWith("ERROR"), "it calls h2version()");
        assertEquals("ERROR 2BP01", ask(sql, "drop table c3"));
        run(sql, "comment on schema s is 'converted'");
      }
      run(sql, "alter table p rename price to cost", "alter table c alter jb type jsonb", "alter table c3 drop constraint c3u, drop constraint c3u2", "drop index mineu",
          "drop schema s, public cascade");
    }
  }

  static Connection open(SqlNode node, String name) throws IOException, SQLException {
    BlockingClient store = node.store();
    for (String line : Files.readAllLines(FOLDER.resolve(name + ".hex"))) store.put(bytes(line.split(" ", -1)[0]), bytes(line.split(" ", -1)[1]));
    return node.connect();
  }

  private static Buffer bytes(String hex) { return Buffer.buffer(HexFormat.of().parseHex(hex)); }

  /** Without the leases, and the marks of blocks, which name a process. */
  private static void assertPinned(String name, SqlNode node) throws IOException {
    List<String> stored = node.store().scan(Scan.of(RawRange.all())).stream().filter(entry -> {
      Tuple key = Tuple.unpack(entry.key());
      return !key.get(1).equals("build") && !(key.get(1).equals("counter") && key.size() > 3);
    }).map(entry -> HexFormat.of().formatHex(entry.key().getBytes()) + " " + HexFormat.of().formatHex(entry.value().getBytes())).toList();
    if (Boolean.getBoolean("rewrite")) Files.write(FOLDER.resolve(name + ".hex"), stored);
    assertEquals(Files.readAllLines(FOLDER.resolve(name + ".hex")), stored);
  }
}
