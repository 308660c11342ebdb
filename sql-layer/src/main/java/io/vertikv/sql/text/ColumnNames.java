package io.vertikv.sql.text;

import io.vertikv.sql.type.PgType;
import java.util.List;

/** PostgreSQL names the column of a call after its function, and that of a cast after its operand or type. The engine does not. */
final class ColumnNames {
  private ColumnNames() {}

  /** One for each item of the select list or of RETURNING; empty where the engine's name holds. None if an item is a star. */
  static List<String> of(List<SqlToken> statement) {
    int start = Math.min(Tokens.find(statement, 0, "returning"),
        Tokens.has(statement, 0, "insert") ? statement.size() : Tokens.find(statement, 0, "select")) + 1;
    if (start >= statement.size()) return List.of();
    if (statement.get(start).is("distinct") || statement.get(start).is("all")) start++;
    int end = Tokens.find(statement, start, "from");
    List<List<SqlToken>> items = Tokens.split(statement.subList(start, end), ",");
    if (items.stream().anyMatch(item -> item.isEmpty() || item.getLast().is("*"))) return List.of();
    return items.stream().map(ColumnNames::nameOf).toList();
  }

  private static String nameOf(List<SqlToken> item) {
    if (item.getFirst().is("case") || Operands.end(item, 0) < item.size()) return "";
    int cast = Tokens.find(item, 0, "::");
    int first = 0;
    while (Tokens.has(item, first + 1, ".")) first += 2;
    SqlToken name = Tokens.at(item, first);
    if (name.is("cast")) {
      List<SqlToken> inner = Tokens.at(item, 1).inner();
      int as = Tokens.find(inner, 0, "as");
      return as == 0 || as == inner.size()
          ? ""
          : nameOf(Tokens.template("$1 :: $2", inner.subList(0, as), inner.subList(as + 1, inner.size())));
    }
    if (name.isName() && !name.is("null") && !name.is("true") && !name.is("false") && !name.is("not"))
      return name.text();
    PgType type = cast == item.size() ? null : PgType.named(Tokens.at(item, cast + 1).text());
    return type == null ? "" : type.catalogName();
  }
}
