package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import java.util.ArrayList;
import java.util.List;

/** Reads what follows GROUP BY, and expands it to grouping sets. Their number is checked after each item, before the next is read. */
final class GroupingParser {
  private static final int SETS_MAX = 64;

  private GroupingParser() {}

  static List<List<SqlExpr>> read(TokenReader in) {
    if (!in.skip("all") && in.has("distinct")) throw SqlError.unsupported("GROUP BY DISTINCT");
    List<List<SqlExpr>> sets = oneEmptySet();
    do
      sets = multiply(sets, item(in));
    while (in.skip(","));
    return sets.stream().map(List::copyOf).toList();
  }

  private static List<List<SqlExpr>> oneEmptySet() { return List.of(new ArrayList<>()); }

  /** Each set with each set of the factor. A factor of one set extends the sets in place, so that a long list takes linear time. */
  private static List<List<SqlExpr>> multiply(List<List<SqlExpr>> sets, List<List<SqlExpr>> factor) {
    allow(sets.size() * factor.size());
    if (factor.size() == 1) {
      for (SqlExpr key : factor.getFirst()) for (List<SqlExpr> set : sets) set.add(key);
      return sets;
    }
    List<List<SqlExpr>> product = new ArrayList<>();
    for (List<SqlExpr> set : sets) {
      for (List<SqlExpr> more : factor) {
        product.add(new ArrayList<>(set));
        product.getLast().addAll(more);
      }
    }
    return product;
  }

  private static void allow(int sets) {
    if (sets > SETS_MAX) throw SqlError.unsupported("a query with more than " + SETS_MAX + " grouping sets");
  }

  private static List<List<SqlExpr>> item(TokenReader in) {
    if (in.skip("grouping", "sets")) return in.inside(GroupingParser::union);
    if (!(in.has("rollup") || in.has("cube")) || !in.peek(1).isGroup()) return List.of(keys(in));
    boolean isCube = in.next().is("cube");
    List<List<SqlExpr>> units = in.inside(inner -> inner.list(GroupingParser::keys));
    return isCube ? cube(units) : rollup(units);
  }

  private static List<List<SqlExpr>> union(TokenReader in) {
    List<List<SqlExpr>> sets = new ArrayList<>();
    do {
      sets.addAll(item(in));
      allow(sets.size());
    } while (in.skip(","));
    return sets;
  }

  private static List<List<SqlExpr>> cube(List<List<SqlExpr>> units) {
    List<List<SqlExpr>> sets = oneEmptySet();
    for (List<SqlExpr> unit : units) sets = multiply(sets, List.of(unit, List.of()));
    return sets;
  }

  private static List<List<SqlExpr>> rollup(List<List<SqlExpr>> units) {
    allow(units.size() + 1);
    List<SqlExpr> rest = units.stream().flatMap(List::stream).toList();
    List<List<SqlExpr>> sets = new ArrayList<>(List.of(rest));
    for (List<SqlExpr> unit : units.reversed()) {
      rest = rest.subList(0, rest.size() - unit.size());
      sets.add(rest);
    }
    return sets;
  }

  private static List<SqlExpr> keys(TokenReader in) {
    boolean isList = in.peek().isGroup();
    if (isList && in.peek().inner().isEmpty()) return in.inside(OperatorParser::expressions);
    SqlExpr key = OperatorParser.expression(in);
    return isList && key instanceof SqlExpr.Special row && row.is("row") ? row.operands() : List.of(key);
  }
}
