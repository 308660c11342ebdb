package io.vertikv.sql.plan;

import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A typed expression. Equal terms give equal values, unless they are volatile. */
public sealed interface Term permits Term.Constant, Term.Parameter, Term.Variable, Term.Subquery, Applied {
  ColumnType type();

  /** What its value depends on. */
  default Inputs inputs() { return Inputs.NONE; }

  /** @param replacement gives null to keep a term and look into it; subqueries are not looked into */
  default Term replaced(UnaryOperator<Term> replacement) {
    return Objects.requireNonNullElse(replacement.apply(this), this);
  }

  /** Without the casts that leave the value as it is. */
  default Term bare() { return this; }

  record Constant(ColumnType type, Object value) implements Term {
    public static final Term TRUE = new Constant(PgType.BOOL.single(), true);

    @Override
    public boolean equals(Object other) {
      return other instanceof Constant that && type.equals(that.type) && Objects.deepEquals(value, that.value);
    }

    @Override
    public int hashCode() { return Arrays.deepHashCode(new Object[]{value}); }
  }

  /** @param index from 0 */
  record Parameter(ColumnType type, int index) implements Term {}

  /** A column of a source's present row. @param slot no other variable of the statement has it */
  record Variable(ColumnType type, int slot, String name) implements Term {
    @Override
    public Inputs inputs() { return new Inputs(Set.of(this), SqlFunction.Volatility.IMMUTABLE, false); }

    @Override
    public boolean equals(Object other) { return other instanceof Variable that && slot == that.slot; }

    @Override
    public int hashCode() { return slot; }
  }

  /** The first column of a query, or whether it has rows. */
  record Subquery(ColumnType type, Kind kind, RowSource rows, Inputs inputs) implements Term {
    public enum Kind { SCALAR, EXISTS, ARRAY }

    public Subquery(ColumnType type, Kind kind, RowSource rows) {
      this(type, kind, rows, rows.inputs().withSubquery());
    }
  }
}
