package io.vertikv.sql.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqlParserTest {
  @Test
  void nestingWithoutBracketsEndsWithAnErrorOfSql() {
    for (String nested : List.of("not ", "- ", "~ ", "case when ", "t join ")) {
      String text = (nested.contains("join") ? "select * from " : "select ") + nested.repeat(200_000) + "a";
      assertEquals(SqlState.STATEMENT_TOO_COMPLEX,
          assertThrows(SqlError.class, () -> SqlParser.parse(text, _ -> {}), nested).state());
    }
  }
}
