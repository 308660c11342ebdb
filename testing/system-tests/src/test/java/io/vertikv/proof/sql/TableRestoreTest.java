package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.proof.copy.BackupRun;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code vertikv restore --table}. */
@Timeout(240)
@Tag("slow")
class TableRestoreTest {
  private static final String[] SHOP = {"create table customers (id int primary key)",
      "insert into customers values (1), (2)", """
          create table orders (id serial primary key, gone int, customer int references customers, code text unique,
          price numeric check (price > 0), twice numeric generated always as (price * 2) stored,
          n bigint generated always as identity, previous int references orders)""",
      "create index by_price on orders (price desc)", "comment on index by_price is 'c'",
      "comment on column orders.code is 'd'", "grant select on orders to public",
      "insert into orders (customer, code, price) select 1, g, g * 1.50 from generate_series(1, 3000) g"};

  @TempDir
  private Path folder;

  private BackupRun tool(SqlNode node, String command, Object... options) {
    return BackupRun.start(command, folder, "-p", node.node().port(), List.of(options));
  }

  private static String image(Connection sql) {
    String image = Stream.of("select * from orders order by id",
        "select indexdef from pg_indexes where tablename = 'orders' order by 1",
        "select conname, pg_get_constraintdef(oid) from pg_constraint where conrelid = 'orders'::regclass order by 1",
        "select * from information_schema.columns where table_name = 'orders' order by column_name",
        "select relacl, col_description(oid, 4), obj_description('by_price'::regclass) from pg_class where relname = 'orders'",
        "select id from orders where code = '7'").map(query -> ask(sql, query)).collect(Collectors.joining("\n"));
    assertFalse(image.contains("ERROR"), image);
    return image;
  }

  @Test
  void aDroppedTableComesBackAsItWasAtAMoment() throws IOException, SQLException {
    try (SqlNode node = new SqlNode();
        ClusterLink link = new ClusterLink(new RedisServer("127.0.0.1", node.node().port(), "", "", null))) {
      Connection sql = node.connect();
      run(sql, SHOP);
      tool(node, "create", "--incremental").expect(0, "");
      run(sql, "alter table orders drop column gone", "alter table orders alter column previous type smallint",
          "alter table orders add column late text default 'x'", "update orders set previous = 2 where id = 1");
      String image = image(sql);
      long before = link.now();
      run(sql, "truncate orders", "drop table orders", "insert into customers values (3)",
          "create table newer as select 1 n");
      tool(node, "create", "--incremental").expect(0, "");

      tool(node, "restore", "--table", "orders").expect(1, "has no table public.orders");
      tool(node, "restore", "--table", "orders", "--at", before, "--to-table", "\"Copy\"").expect(0, "3,000 rows");
      tool(node, "restore", "--table", "public.orders", "--at", before).expect(0, "3,000 rows");
      assertEquals(image, image(sql));
      assertEquals("t|t", ask(sql, "insert into orders (price) values (1) returning id > 3000, n > 3000"));
      assertEquals("ERROR 23505", ask(sql, "insert into orders (code) values ('7')"));
      assertEquals("ERROR 23503", ask(sql, "delete from customers"));
      run(sql, "drop table orders", "insert into \"Copy\" (price) values (1)");
      assertEquals("3|1", ask(sql, "select count(*), (select n from newer) from customers"));

      String longest = "é".repeat(31) + "x";
      tool(node, "restore", "--table", "orders", "--at", before, "--to-table", longest).expect(0, "3,000 rows");
      assertEquals("3|63", ask(sql, "select count(distinct indexname), max(octet_length(indexname::text))"
          + " from pg_indexes where tablename = '" + longest + "'"));
    }
  }

  @Test
  void anOverwrittenTableKeepsItsViewsAndChildrenAndBrokenKeysAreNamed() throws SQLException {
    try (SqlNode node = new SqlNode("sql-read-committed", "true")) {
      Connection sql = node.connect();
      run(sql, SHOP);
      tool(node, "create").expect(0, "");
      String image = image(sql);
      run(sql, "truncate orders restart identity", "select setval('orders_id_seq', 9000)",
          "insert into orders (price) values (1)", "create table items (o int references orders)",
          "insert into items values (9001)", "alter table orders add column extra serial",
          "create view total as select count(code) from orders", "create view extras as select extra from orders");
      tool(node, "restore", "--table", "orders").expect(1, "see --to-table and --overwrite");
      tool(node, "restore", "--table", "orders", "--overwrite").expect(1, "the view public.extras does not fit");
      assertEquals("9001", ask(sql, "select id from orders"));
      run(sql, "drop view extras");
      tool(node, "restore", "--table", "orders", "--overwrite").expect(4, "VALIDATE CONSTRAINT items_o_fkey");
      assertEquals(image, image(sql));
      assertEquals("3000|null", ask(sql, "select *, to_regclass('orders_extra_seq') from total"));
      assertEquals("t|t", ask(sql, "insert into orders (price) values (1) returning id > 9001, n > 3000"));
      assertEquals("ERROR 23503", ask(sql, "insert into items values (5000)"));
    }
  }

  @Test
  void aTableBringsItsEnumTypesOrTakesThoseOfTheirNames() throws SQLException {
    try (SqlNode node = new SqlNode()) {
      Connection sql = node.connect();
      run(sql, "create schema s", "create type s.mood as enum ('sad', 'happy')", "create type size as enum ('big')",
          "alter type s.mood add value 'ok' before 'happy'", "comment on type size is 'c'",
          "create table t (m s.mood primary key default 'ok', ms s.mood[], z text check (z::size = 'big'))",
          "insert into t values ('happy', '{ok}'), ('sad', null)");
      tool(node, "create").expect(0, "");
      run(sql, "drop table t", "drop schema s cascade", "drop type size");
      tool(node, "restore", "--table", "t").expect(0, "2 rows");
      run(sql, "insert into t default values");
      assertEquals("sad|null\nok|null\nhappy|{ok}", ask(sql, "select m, ms from t order by m"));
      assertEquals("c", ask(sql, "select obj_description('size'::regtype)"));
      run(sql, "drop table t", "drop type s.mood", "create type s.mood as enum ('happy', 'ok')");
      tool(node, "restore", "--table", "t").expect(1, "invalid input value for enum mood: \"sad\"");
      run(sql, "alter type s.mood add value 'sad'");
      tool(node, "restore", "--table", "t").expect(0, "2 rows");
      assertEquals("happy|{ok}\nsad|null", ask(sql, "select m, ms from t order by m"));
    }
  }

  @Test
  void tablesOfTheFirstFormatComeBack() throws IOException, SQLException {
    String query = "select * from p left join c on c.p = p.id order by id";
    String rows;
    try (SqlNode old = new SqlNode()) {
      rows = ask(SqlFormatTest.open(old, "format-1"), query);
      tool(old, "create").expect(0, "");
    }
    try (SqlNode node = new SqlNode()) {
      Connection sql = node.connect();
      tool(node, "restore", "--table", "c").expect(4, "left out: the foreign key");
      tool(node, "restore", "--table", "p").expect(0, "2 rows");
      tool(node, "restore", "--table", "c", "--overwrite").expect(0, "1 rows");
      assertEquals(rows, ask(sql, query));
      assertEquals("33|37", ask(sql, "insert into p (name) values ('new') returning id, n"));
      assertEquals("ERROR 23514", ask(sql, "update p set price = 0"));
      run(sql, "delete from p where id = 1");
      assertEquals("0", ask(sql, "select count(*) from c"));
    }
  }
}
