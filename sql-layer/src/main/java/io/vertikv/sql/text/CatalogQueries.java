package io.vertikv.sql.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Rewrites the queries on pg_catalog that psql, JDBC and Hibernate send and that the engine cannot parse. */
final class CatalogQueries {
  /** Of what does not exist here. */
  private static final Set<String> EMPTY_TABLES = Set.of("pg_policy", "pg_statistic_ext", "pg_publication",
      "pg_trigger",
      "pg_inherits", "pg_rewrite");
  private static final String EXPAND = "_pg_expandarray";
  /** Of an array of columns, under an alias. */
  private static final String POSITIONS = "generate_series(1, 32) $2(n) on $2.n <= cardinality($1)";

  private CatalogQueries() {}

  static List<SqlToken> translate(List<SqlToken> query) {
    if (readsOnlyEmptyTables(query)) {
      int columns = Tokens.split(query.subList(0, Tokens.find(query, 0, "from")), ",").size();
      return Tokens.template("select " + String.join(", ", Collections.nCopies(columns, "null")) + " where false");
    }
    int options = Tokens.find(query, 0, "array_to_string") + 1;
    // No table has storage options.
    if (Tokens.has(Tokens.at(query, options).inner(), 0, "c", ".", "reloptions", "||"))
      return Tokens.template("$1 concat('') $2", query.subList(0, options - 1),
          query.subList(options + 1, query.size()));
    return Tokens.count(query, token -> token.is(EXPAND)) == 0 ? query : expand(query);
  }

  /** Each SELECT of it has an empty table as a factor of its FROM, so it has no rows, whatever else it says. */
  private static boolean readsOnlyEmptyTables(List<SqlToken> query) {
    if (!Tokens.has(query, 0, "select") || Tokens.find(query, 0, "pg_catalog") == query.size()) return false;
    return Tokens.split(query, "union").stream().allMatch(select -> {
      int from = Tokens.find(select, 0, "from");
      if (Tokens.find(select, 0, "count") < from || from == select.size()) return false;
      return Tokens.split(select.subList(from + 1, Tokens.find(select, from, "where")), ",").stream()
          .anyMatch(factor -> Tokens.has(factor, 0, "pg_catalog", ".") && Tokens.at(factor, 2).isOneOf(EMPTY_TABLES));
    });
  }

  /**
   * {@code _pg_expandarray(a)} makes a row (x, n) of each element and its position. This joins the positions
   * instead, and lets the element stand for the row.
   */
  private static List<SqlToken> expand(List<SqlToken> query) {
    List<SqlToken> out = new ArrayList<>();
    List<SqlToken> array = null;
    for (int i = 0; i < query.size(); i++) {
      SqlToken token = query.get(i);
      if (Tokens.has(token.inner(), 2, EXPAND) && Tokens.has(query, i + 1, ".", "n")) {
        array = token.inner().getLast().inner();
        out.addAll(Tokens.template("positions.n"));
        i += 2;
      } else if (Tokens.has(query, i, "join", "information_schema", ".", EXPAND) && Tokens.has(query, i + 6, "on")) {
        out.addAll(
            Tokens.template("join " + POSITIONS + " and", query.get(i + 4).inner(), query.subList(i + 5, i + 6)));
        i += 6;
      } else if (Tokens.has(query, i, "information_schema", ".", EXPAND)) {
        i += 3;
        out.addAll(Tokens.template("$1[positions.n]", Tokens.at(query, i).inner()));
      } else if (token.isGroup() && Tokens.has(query, i + 1, ".", "x")) {
        out.add(token);
        i += 2;
      } else if (token.is("where") && array != null) {
        out.addAll(Tokens.template("join " + POSITIONS + " where", array, Tokens.template("positions")));
      } else out.add(new SqlToken(token.kind(), token.text(), expand(token.inner())));
    }
    return out;
  }
}
