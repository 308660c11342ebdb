package io.vertikv.sql.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script shapes.txt has the answers of statements that share a shape. */
class StatementShapeTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`',
      textBlock = """
          UPDATE t SET v = v + -12 WHERE id=007;                 | UPDATE t SET v = v + -$1 WHERE id=$2; [12, 7]
          insert into t1 (a, b) values (1, f(2)), (3, '4, 5')    | insert into t1 (a, b) values ($1, f(2)), ($2, '4, 5') [1, 3]
          delete from t where a in (1, 2) and b between 3 and 4   | delete from t where a in ($1, $2) and b between $3 and $4 [1, 2, 3, 4]
          select a + 1 from t where "a=2" = 3 group by a + 1     | select a + 1 from t where "a=2" = $1 group by a + 1 [3]
          select a from t where a > 1 order by a, 1 limit 2      | select a from t where a > $1 order by a, 1 limit 2 [1]
          select a values, t.where, b + 1 from t where c = 2     | select a values, t.where, b + 1 from t where c = $1 [2]
          insert into t select a as where, b + 1 where c = 2     | insert into t select a as where, b + 1 where c = $1 [2]
          select count(*) filter (where a = 1) where b = 2       | select count(*) filter (where a = 1) where b = $1 [2]
          select 1 where a = 1 and b in (select 2 order by a, 1) | select 1 where a = $1 and b in (select 2 order by a, 1) [1]
          update t set a = 1.5, b = 1e+5, c = 2147483648, d = 4  | update t set a = 1.5, b = 1e+5, c = 2147483648, d = $1 [4]
          update t set a = b::numeric(5, 2), c = .5 * (6)        | update t set a = b::numeric(5, 2), c = .5 * ($1) [6]
          """)
  void onlyOperandsBecomeParameters(String text, String expected) {
    StatementShape shape = StatementShape.of(text);
    assertEquals(expected, shape.text() + " " + shape.values());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "select 1", "set a = 1", "(select 1 where a = 1)", "explain select 1 where a = 1",
      "select 1 where a = 1; select 2", "select 1 where a = 1 -- = 2", "select 1 where a = 1 /* ' */",
      "select 1 where a = 1 and b = $1", "select 1 where a = 1 and b = $$ = 2$$",
      "select 1 where a = 1 and b = e'\\' = 2'",
      "select 1 where a = 1 and b = 'open", "select 1 where a[1] = 1", "select 1 where a > 1 or (a = 1 and b > 2)",
      "select a, b where a > 0 \uFEFForder by a, 2", "update t set a = b from values 2 v"})
  void otherTextsHaveNoShape(String text) {
    assertNull(StatementShape.of(text));
  }
}
