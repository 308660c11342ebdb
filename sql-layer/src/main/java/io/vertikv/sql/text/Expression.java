package io.vertikv.sql.text;

import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.List;

/** An expression as it was written. Its names and types are not resolved yet. */
public sealed interface Expression {
  Expression NULL = new Literal(PgType.UNKNOWN, null);
  Expression DEFAULT = new Special("default", List.of());

  /** A string and NULL have the type UNKNOWN. */
  record Literal(PgType type, Object value) implements Expression {}

  /** @param number from 1 */
  record Parameter(int number) implements Expression {}

  record Name(List<String> parts) implements Expression {}

  /** @param table empty: all tables */
  record Star(List<String> table) implements Expression {}

  /** @param name null: all fields */
  record Field(Expression row, String name) implements Expression {}

  record Operator(String symbol, List<Expression> operands) implements Expression {}

  /** A construct of the grammar, by its keywords, such as "is null" or "coalesce". */
  record Special(String name, List<Expression> operands) implements Expression {}

  /** A keyword that stands for a call, such as CURRENT_DATE. */
  record Keyword(String name, Expression meaning) implements Expression {}

  record Cast(Expression operand, ColumnType type) implements Expression {}

  /** @param operand may be null @param branches conditions and results by turns, and last the result for ELSE */
  record Case(Expression operand, List<Expression> branches) implements Expression {}

  /** An argument with its parameter's name. */
  record Named(String name, Expression value) implements Expression {}

  /** @param withinGroup the order is that of WITHIN GROUP @param filter may be null, as may the window */
  record Call(String name, List<Expression> arguments, boolean distinct, List<QuerySyntax.Order> order, boolean withinGroup,
      Expression filter, QuerySyntax.Window over) implements Expression {}

  record Subquery(QuerySyntax query) implements Expression {}

  /** ANY or ALL. @param items a subquery or an array */
  record Quantified(Expression left, String symbol, boolean all, Expression items) implements Expression {}

  static Expression call(String name, Expression... arguments) { return call(name, List.of(arguments)); }

  static Expression call(String name, List<Expression> arguments) { return new Call(name, arguments, false, List.of(), false, null, null); }

  static Expression special(String name, Expression... operands) { return new Special(name, List.of(operands)); }

  static Expression operator(String symbol, Expression... operands) { return new Operator(symbol, List.of(operands)); }

  static Expression string(String text) { return new Literal(PgType.UNKNOWN, text); }

  static Expression integer(int number) { return new Literal(PgType.INT4, (long) number); }

  default boolean is(String special) { return this instanceof Special(String name, _) && name.equals(special); }
}
