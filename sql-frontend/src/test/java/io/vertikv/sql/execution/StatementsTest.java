package io.vertikv.sql.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.sql.pg.MapServer;
import java.sql.Connection;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Queries that use no table, from their text to their rows. The answers are those of PostgreSQL 15. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StatementsTest {
  private static final String TABLE = "with t(id, boss, total) as (values (1, null, 10.50), (2, 1, 0.05), (3, 1, 100), (4, 3, null)) ";

  @AutoClose
  private final MapServer server = new MapServer(false);
  @AutoClose
  private final Connection sql = server.connect("&prepareThreshold=1&binaryTransfer=false");

  StatementsTest() throws SQLException {}

  private String ask(String query, Object... parameters) {
    try (PreparedStatement statement = sql.prepareStatement(TABLE + query)) {
      for (int i = 0; i < parameters.length; i++) statement.setObject(i + 1, parameters[i]);
      return String.join("; ", MapServer.lines(statement.executeQuery(), " "));
    } catch (SQLException failure) {
      return failure.getSQLState();
    }
  }

  @Test
  void typesDecideTheOperator() {
    assertEquals("1.00 1.00", ask("select min(n), max(n) from (values (1.0), (1.00)) v(n)"));
    assertEquals("3", ask("select id from t where total % 1 = 0"));
    assertEquals("3 3.5000000000000000 100", ask("select 7 / 2, 7 / 2.0, 100::numeric::varchar"));
    assertEquals("2024-02-01 12:00:00", ask("select date '2024-01-31' + interval '36 hours'"));
    assertEquals("{} 2 11", ask("select coalesce(null::jsonb, '{}'), '1' + 1, 1 || '1'"));
    assertEquals("3 2 double precision", ask("select round(2.5), round(2.5::float8), pg_typeof(round(2))"));
    assertEquals("f t", ask("select 1.1::real = 1.1, 1.1::real in (1.1, 2)"));
    assertEquals("t f", ask("select 'a '::char(2) = 'a'::varchar, 'a '::char(2) = 'a '::text"));
    assertEquals("t", ask("select chr(128512) > chr(65313)"));
    assertEquals("4 t integer", ask("select - 2 ^ 2, not 1 = 2 is true, pg_typeof(-2147483648)"));
  }

  @Test
  void aLiteralWithAnExponentIsAWholeNumeric() {
    assertEquals("1200 -1200 0 1800.0 131072",
        ask("select 1.2e3, -12e2, scale(1e3), 12e2 * 1.5, length(1e131071::text)"));
    assertEquals("22003", ask("select 1e131072"));
  }

  @Test
  void nullsMakeConditionsUnknown() {
    assertEquals("f; null; f; null", ask("select id not in (select boss from t) from t order by id"));
    assertEquals("null f",
        ask("select (1, 2) in (select id, boss from t), (9, null::int) in (select id, boss from t)"));
    assertEquals("t null f", ask("select (1, null) < (2, 1), (1, null) = (1, null), (1, null) is not null"));
    assertEquals("t null", ask("select null = all (select 1 where false), 3 > any ('{null,4}')"));
  }

  @Test
  void joinsAndSubqueriesSeeTheirRows() {
    assertEquals("1",
        ask("select count(*) from t where id in (with t as (select * from t where id = 1) select id from t)"));
    assertEquals("4 5 6", ask("select count(a.id), count(b.id), count(*) from t a full join t b on a.boss = b.id"));
    assertEquals("5 6",
        ask("select count(b), count(*) from t a left join (t b join t c on c.boss = b.id) on a.boss = b.id"));
    assertEquals("9", ask("select sum(n) from t a, lateral (select id n from t where id > a.id order by 1 limit 1) x"));
    assertEquals("1; null", ask("select boss from t except all select id from t order by 1"));
    assertEquals("5", ask(
        "select (with recursive r(n) as (select 1 union all select n + 1 from r) select n from r offset 4 limit 1)"));
  }

  @Test
  void groupsWindowsAndSetsComeInThisOrder() {
    assertEquals("1 100.05; 3 null; null 100.05",
        ask("select boss, sum(total) from t where id > 1 group by rollup (boss) order by 1"));
    assertEquals("1; 2; 2; 1", ask("select count(*) over (partition by id / 2) from t order by id"));
    assertEquals("{2,3,4}; {3,4}; {4}; null",
        ask("select array_agg(id) over (order by id rows between 1 following and unbounded following) from t"));
    assertEquals("2; 3; 4; null", ask("select lag(id, -1) over (order by id) from t order by id"));
    assertEquals("1; 3; 6; 10", ask("select sum(id) over (rows 9223372036854775807 preceding) from t"));
    assertEquals("1 8; 2 4", ask("select unnest(array[1, 1, 2]), count(*) from t group by 1 order by 1"));
    assertEquals("1; 2; 3", ask("select generate_series(1, 9) from t order by id desc limit 3"));
  }

  @Test
  void mistakesHaveTheirStates() {
    assertEquals("0A000", ask("select extract(hour from date 'infinity')"));
    assertEquals("42883", ask("select array[1] || ?::text", "{2}"));
    assertEquals("42803", ask("select id from t group by boss"));
    assertEquals("42702", ask("select id from t a, t b"));
    assertEquals("21000", ask("select (select id from t)"));
    assertEquals("42804", ask("select 1 from t where id"));
    assertEquals("42883", ask("select 'a'::text + 1"));
    assertEquals("22003", ask("select 2147483647 + id from t"));
  }

  /** PostgreSQL 15 has no such functions. */
  @Test
  void theEngineBuildsJsonFromCountedArguments() {
    assertEquals("[{\"n\":2,\"l\":[\"a\",null,{}]},{\"n\":1,\"l\":[\"a\",null,{}]}] {\"1\":false,\"2\":true}",
        ask("""
            select json_arrayagg(json_object('n': g, key 'l' value json_array('a', null, '{}'::json null on null)) order by g desc),
              json_objectagg(g::text: g > 1) from generate_series(1, 2) g"""));
  }

  /** The calls are in H2's spelling, so the states are not PostgreSQL's. */
  @Test
  void unsupportedAndMistakenCallsOfH2Fail() {
    for (String refused : List.of("x'ff'", "soundex(repeat('a', 100000))", "ora_hash(array[1])", "space(5)"))
      assertEquals("0A000", ask("select " + refused), refused);
    assertEquals("22023", ask("select dateadd('day'', 1, now()), (''', 1, now())"));
  }

  @Test
  void aKeptPlanForgetsTheValuesOfItsLastRun() {
    String query = "select count(*) from t a join t b on a.boss = b.id where b.id in (select ? + 0)";
    assertEquals(List.of("2", "0", "1"), List.of(ask(query, 1L), ask(query, 2L), ask(query, 3L)));
  }

  @Test
  void parametersTakeTheirTypesFromTheirPlaces() throws SQLException {
    try (PreparedStatement query = sql
        .prepareStatement(TABLE + "select total * ?, ? from t where id = any(?) limit ?")) {
      ParameterMetaData parameters = query.getParameterMetaData();
      List<String> types = new ArrayList<>();
      for (int i = 1; i <= parameters.getParameterCount(); i++) types.add(parameters.getParameterTypeName(i));
      assertEquals(List.of("numeric", "text", "_int4", "int8"), types);
    }
  }
}
