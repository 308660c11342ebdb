package io.vertikv.redis.vector;

import java.util.List;

/** The operators of FILTER expressions. One with a higher precedence binds more tightly. */
enum FilterOperator implements AttributeFilter.Step {
  OR(0, "or", "||"), AND(1, "and", "&&"),
  GREATER(2, ">"), AT_LEAST(2, ">="), LESS(2, "<"), AT_MOST(2, "<="), EQUAL(2, "=="), UNEQUAL(2, "!="), IN(2, "in"),
  PLUS(3, "+"), MINUS(3, "-"), TIMES(4, "*"), DIVIDED(4, "/"), REMAINDER(4, "%"), POWER(5, "**"), NOT(6, "not", "!");

  private final int precedence;
  private final List<String> spellings;

  FilterOperator(int precedence, String... spellings) {
    this.precedence = precedence;
    this.spellings = List.of(spellings);
  }

  List<String> spellings() {
    return spellings;
  }

  int operands() {
    return this == NOT ? 1 : 2;
  }

  /** Whether it is applied before an operator that follows it. Only powers group from the right. */
  boolean precedes(FilterOperator next) {
    return next == POWER ? precedence > next.precedence : precedence >= next.precedence;
  }

  /** About how long {@link #apply} takes. */
  long steps(FilterValue a, FilterValue b) {
    return switch (this) {
      case IN -> a.weight() * b.weight();
      case EQUAL, UNEQUAL -> Math.min(a.weight(), b.weight());
      default -> 0;
    };
  }

  /** @param a is not used by {@link #NOT} */
  FilterValue apply(FilterValue a, FilterValue b) {
    return switch (this) {
      case OR -> FilterValue.of(a.isTrue() || b.isTrue());
      case AND -> FilterValue.of(a.isTrue() && b.isTrue());
      case GREATER -> FilterValue.of(a.number() > b.number());
      case AT_LEAST -> FilterValue.of(a.number() >= b.number());
      case LESS -> FilterValue.of(a.number() < b.number());
      case AT_MOST -> FilterValue.of(a.number() <= b.number());
      case EQUAL -> FilterValue.of(a.matches(b));
      case UNEQUAL -> FilterValue.of(!a.matches(b));
      case IN -> FilterValue.of(a.isIn(b));
      case PLUS -> new FilterValue.Num(a.number() + b.number());
      case MINUS -> new FilterValue.Num(a.number() - b.number());
      case TIMES -> new FilterValue.Num(a.number() * b.number());
      case DIVIDED -> new FilterValue.Num(a.number() / b.number());
      case REMAINDER -> new FilterValue.Num(a.number() % b.number());
      case POWER -> new FilterValue.Num(StrictMath.pow(a.number(), b.number()));
      case NOT -> FilterValue.of(!b.isTrue());
    };
  }
}
