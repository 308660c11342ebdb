package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** GRANT and REVOKE, for a user who has all tables at first and for one who has none. */
@Timeout(60)
@ExtendWith(SqlNodeExtension.class)
class SqlPrivilegesTest {
  private final SqlNode node;
  private Connection admin;

  SqlPrivilegesTest(SqlNode node) { this.node = node; }

  @BeforeEach
  void createTable() throws SQLException {
    admin = node.connect();
    run(admin, "create table pay (id serial primary key, n int)", "insert into pay (n) values (7)");
  }

  private Connection user(String name, String rules) throws SQLException {
    node.store().command(("ACL SETUSER " + name + " on >secret " + rules).split(" ", -1));
    return node.connect("&user=" + name + "&password=secret");
  }

  private static void assertRefused(Connection user, String... statements) {
    for (String statement : statements) assertEquals("ERROR 42501", ask(user, statement), statement);
  }

  @Test
  void aUserHasAllTablesUntilTheyAreRevokedAndCannotTakeThemBack() throws SQLException {
    Connection shop = user("shop", "~* +@all -@admin");
    run(shop, "alter table pay add note text", "create view early as select n from pay", "grant all on early to shop",
        "create table own (a int)");
    assertEquals("7", ask(shop, "table early"));

    run(admin, "revoke select, delete on pay from shop", "create view later as select n from pay",
        "revoke insert on own from shop");

    assertEquals("OK 1", ask(shop, "insert into pay (n) values (8)"));
    assertRefused(shop, "table pay", "table early", "table later", "update pay set note = 'x' where n = 7",
        "update pay set note = 'x' returning n", "truncate pay",
        "create table t as table pay", "create table t (like pay)", "create table t (a int references pay)",
        "alter table pay add check (n > 7)",
        "alter table pay rename to t", "create unique index on pay (n)", "drop table pay cascade",
        "drop schema public cascade", "alter schema public rename to s",
        "grant select on pay to shop", "grant select on later to public", "alter view early owner to \"default\"",
        "create or replace view later as select 1 as n",
        "select setval('pay_id_seq', 1)", "alter sequence pay_id_seq restart", "insert into own values (1)",
        "grant insert on own to shop",
        "alter default privileges grant all on tables to shop");

    run(admin, "grant select on later to shop");
    assertEquals("15", ask(shop, "select sum(n) from later"));
    run(admin, "grant all on all tables in schema public to shop");
    run(shop, "drop table pay cascade");
  }

  @Test
  void publicAndDefaultPrivilegesCoverUsersAndTablesThatComeLater() throws SQLException {
    run(admin, "revoke all on pay from public", "alter default privileges revoke all on tables from public",
        "create table later (a int)", "table pay");
    Connection shop = user("shop", "~* +@all -@admin");
    assertRefused(shop, "table pay", "table later", "drop table later");
    run(shop, "create table own (a int)", "table own");

    run(admin, "begin", "grant select on pay to public", "rollback", "revoke create on schema public from shop");
    assertRefused(shop, "table pay", "create table t (a int)");
    run(admin, "grant select on pay to public");
    assertEquals("1|7", ask(shop, "table pay"));
    assertEquals("ERROR 42704", ask(admin, "revoke all on pay from shopp"));
  }

  @Test
  void aConfinedUserGetsTheCatalogWithItsFirstPrivilege() throws SQLException {
    Connection clerk = user("clerk", "+sql.login");
    run(admin, "create view v as table pay");
    String[] statements = {"drop table if exists absent", "select pg_get_viewdef('v')", "select pg_table_size('pay')",
        "select pg_database_size('vertikv')",
        "select obj_description('pay'::regclass)", "select col_description('pay'::regclass, 1)",
        "select pg_get_constraintdef(1)", "select pg_identify_object(1259, 1259, 0)", "create schema own"};
    assertRefused(clerk, statements);

    run(admin, "grant create on database vertikv to clerk");
    run(clerk, statements);
    assertRefused(clerk, "copy pay to stdout", "explain table pay", "declare c cursor with hold for table pay",
        "table pay_id_seq", "select pg_sequence_last_value('pay_id_seq')", "prepare p as table pay; execute p",
        "select n from pay where id = 1", "merge into pay using (select 1) s on n = 7 when matched then do nothing",
        "begin; lock pay in access share mode");
  }

  @Test
  void aConfinedUserWorksInItsOwnSchema() throws SQLException {
    Connection clerk = user("clerk", "+sql.login");
    run(admin, "create schema desk authorization clerk");
    run(clerk, "create table desk.t (id serial primary key)", "insert into desk.t default values",
        "alter table desk.t alter id type numeric",
        "create view desk.v as table pay", "grant all on desk.v to clerk");
    assertRefused(clerk, "table desk.v", "alter table desk.t set schema public",
        "alter table desk.t add p int references pay",
        "alter table desk.t add n int default nextval('pay_id_seq')", "alter table desk.t disable trigger all",
        "create extension pgcrypto", "comment on table pay is 'x'");

    run(admin, "alter default privileges in schema public grant insert on tables to clerk",
        "alter default privileges grant usage on sequences to clerk",
        "create table later (id serial)");
    assertEquals("OK 1", ask(clerk, "insert into later default values"));
  }
}
