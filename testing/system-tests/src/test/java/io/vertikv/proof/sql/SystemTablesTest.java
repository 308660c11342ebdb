package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** What PostgreSQL cannot be asked about. Its own answers are in the script catalog.txt. */
@Timeout(120)
@ExtendWith(SqlNodeExtension.class)
class SystemTablesTest {
  @Test
  void everyTableIsReadOrRefused(SqlNode node) throws IOException, SQLException {
    Connection sql = node.connect("&preferQueryMode=simple");
    SqlNode.run(sql, Files.readString(Path.of("src/test/resources/sql/every-object.sql")).split(";\n"));
    List<String> queries = ask(sql,
        """
            select format('select count(row(%s)::text) from %s', string_agg(quote_ident(attname), ', '), attrelid::regclass)
            from pg_attribute where attrelid < 16384 and atttypid <> 705 group by attrelid""")
        .lines().toList();
    assertTrue(queries.size() > 80, queries::toString);
    for (String query : queries) assertTrue(ask(sql, query).matches("\\d+"), query);
    for (String query : List.of("select pid from pg_stat_activity", "select n_live_tup from pg_stat_user_tables",
        "select * from pg_settings", "select pg_get_viewdef('pg_tables')", "delete from pg_class",
        "select idx_scan from pg_stat_user_indexes", "select pg_identify_object('pg_proc'::regclass, 750, 0)",
        "select pg_identify_object('pg_class'::regclass, 'users'::regclass, 2)",
        "select information_schema._pg_char_max_length(1560, 8)"))
      assertEquals("ERROR 0A000", ask(sql, query), query);
    assertEquals("age|DESC\nname|ASC", ask(sql,
        """
            select column_name, ordering_specification from information_schema.indexes natural join information_schema.index_columns
            where index_name = 'users_age' order by ordinal_position"""));
  }

  @Test
  void theTextOfAnExpressionIsBounded(SqlNode node) throws SQLException {
    String check = "(".repeat(14) + "a = '" + "x".repeat(100_000) + "'" + ") between false and true".repeat(14);
    assertEquals("ERROR 54001", ask(node.connect(), "create table t (a text check (" + check + "))"));
  }
}
