package io.vertikv.sql.text;

import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.List;

/** An expression as it was written. Its names and types are not resolved yet. */
public sealed interface SqlExpr {
  // Constants stand in their records. In this interface, two threads could deadlock while they initialize the classes.

  /** A string and NULL have the type UNKNOWN. A numeric with an exponent may have a negative scale. */
  record Literal(PgType type, Object value) implements SqlExpr {
    public static final SqlExpr NULL = new Literal(PgType.UNKNOWN, null);
  }

  /** @param number from 1 */
  record Parameter(int number) implements SqlExpr {}

  record Name(List<String> parts) implements SqlExpr {}

  /** @param table empty: all tables */
  record Star(List<String> table) implements SqlExpr {}

  /** @param name null: all fields */
  record Field(SqlExpr row, String name) implements SqlExpr {}

  record Operator(String symbol, List<SqlExpr> operands) implements SqlExpr {}

  /** A construct of the grammar, by its keywords, such as "is null" or "coalesce". */
  record Special(String name, List<SqlExpr> operands) implements SqlExpr {
    public static final SqlExpr DEFAULT = new Special("default", List.of());
  }

  /** A keyword that stands for a call, such as CURRENT_DATE. */
  record Keyword(String name, SqlExpr meaning) implements SqlExpr {}

  record Cast(SqlExpr operand, ColumnType type) implements SqlExpr {}

  /** @param operand may be null @param branches conditions and results by turns, and last the result for ELSE */
  record Case(SqlExpr operand, List<SqlExpr> branches) implements SqlExpr {}

  /** An argument with its parameter's name. */
  record Named(String name, SqlExpr value) implements SqlExpr {}

  /**
   * @param withinGroup the order is that of WITHIN GROUP
   * @param filter may be null, as may the window
   * @param counting H2's FROM LAST and IGNORE NULLS, each after a blank; may be empty
   */
  record Call(String name, List<SqlExpr> arguments, boolean distinct, List<QuerySyntax.Order> order,
      boolean withinGroup, SqlExpr filter, QuerySyntax.Window over, String counting) implements SqlExpr {
    public Call(String name, List<SqlExpr> arguments, boolean distinct, List<QuerySyntax.Order> order,
        boolean withinGroup, SqlExpr filter, QuerySyntax.Window over) {
      this(name, arguments, distinct, order, withinGroup, filter, over, "");
    }
  }

  record Subquery(QuerySyntax query) implements SqlExpr {}

  /** ANY or ALL. @param items a subquery or an array */
  record Quantified(SqlExpr left, String symbol, boolean all, SqlExpr items) implements SqlExpr {}

  static SqlExpr call(String name, SqlExpr... arguments) { return call(name, List.of(arguments)); }

  static SqlExpr call(String name, List<SqlExpr> arguments) {
    return new Call(name, arguments, false, List.of(), false, null, null);
  }

  static SqlExpr special(String name, SqlExpr... operands) { return new Special(name, List.of(operands)); }

  static SqlExpr operator(String symbol, SqlExpr... operands) { return new Operator(symbol, List.of(operands)); }

  static SqlExpr string(String text) { return new Literal(PgType.UNKNOWN, text); }

  static SqlExpr integer(int number) { return new Literal(PgType.INT4, (long) number); }

  default boolean is(String special) { return this instanceof Special(String name, _) && name.equals(special); }
}
