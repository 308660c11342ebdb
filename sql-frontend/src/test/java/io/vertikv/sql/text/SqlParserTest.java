package io.vertikv.sql.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlParserTest {
  @Test
  void nestingWithoutBracketsEndsWithAnErrorOfSql() {
    for (String nested : List.of("not ", "- ", "~ ", "case when ", "t join ")) {
      String text = (nested.contains("join") ? "select * from " : "select ") + nested.repeat(200_000) + "a";
      assertEquals(SqlState.STATEMENT_TOO_COMPLEX,
          assertThrows(SqlError.class, () -> SqlParser.parse(text, _ -> {}), nested).state());
    }
  }

  private static long allocatedBytes(String text) {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    assertEquals(1, SqlParser.parse(text, _ -> {}).size());
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      select * from t                     | join t    | 1200
      select * from t left join t         | join t    | 1200
      select 1 group by a                 | ,a        | 10000
      select 1 group by cube(a,b,c,d,e,f) | ,abcde    | 2000
      select 1                            | ,1e131071 | 100
      select 1                            | ,-1e65536 | 100
      """)
  void theWorkIsLinearInTheText(String start, String part, int times) {
    assertTrue(allocatedBytes(start + " " + part) > 0, "the classes are loaded first");
    String text = start + (" " + part).repeat(times);
    long bytes = allocatedBytes(text);
    assertTrue(bytes < 1024L * text.length(), bytes + " bytes for " + text.length());
  }

  private static QuerySyntax.Select select(String text) {
    return (QuerySyntax.Select) new TokenReader(SqlLexer.tokens(text)).whole(QueryParser::query);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a join b join c                        | (a cross join b) cross join c
      a join b join c on x                   | (a cross join b) join c on x
      a join b join c on x on y              | a join (b join c on x) on y
      a join (b join c on x) join d using (e) | (a cross join (b join c on x)) join d using (e)
      a left join b join c join d on x       | a left join ((b cross join c) join d on x) on true
      a left join b natural join c           | a left join (b natural join c) on true
      """)
  void aJoinWithoutAConditionTakesOnlyTheNextTable(String from, String meaning) {
    assertEquals(select("select * from " + meaning), select("select * from " + from));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a, cube(b, c), d            | (a, b, c, d), (a, b, d), (a, c, d), (a, d)
      rollup(a, (b, c)), d        | (a, b, c, d), (a, d), (d)
      grouping sets (rollup(a), grouping sets (b, ())) | (a), (), (b), ()
      """)
  void groupingSetsAreExpandedInOrder(String items, String sets) {
    assertEquals(select("select group by grouping sets (" + sets + ")"), select("select group by " + items));
  }

  @Test
  void thereAreAtMost64GroupingSets() {
    assertEquals(64, select("select group by rollup(a" + ",a".repeat(62) + ")").groupingSets().size());
    for (String items : List.of("rollup(a" + ",a".repeat(63) + ")", "cube(a,b,c,d,e,f,g)", "cube(a,b,c), cube(a,b,c,d)",
        "grouping sets (cube(a,b,c,d,e,f), a)"))
      assertEquals(SqlState.FEATURE_NOT_SUPPORTED,
          assertThrows(SqlError.class, () -> select("select group by " + items)).state());
  }
}
