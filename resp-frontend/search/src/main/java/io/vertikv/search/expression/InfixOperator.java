package io.vertikv.search.expression;

import io.vertikv.search.text.Letters;
import java.util.Arrays;
import java.util.List;

/** The operators between two operands. Each comes before those that its symbol begins with. */
enum InfixOperator {
  OR("||", 1), AND("&&", 2), EQUAL("==", 3), UNEQUAL("!=", 3), AT_MOST("<=", 3), AT_LEAST(">=", 3), LESS("<", 3),
  GREATER(">", 3), PLUS("+", 4), MINUS("-", 4), TIMES("*", 5), DIVIDED("/", 5), REMAINDER("%", 5), POWER("^", 6);

  final String symbol;
  /** A higher one binds tighter. */
  final int precedence;

  InfixOperator(String symbol, int precedence) {
    this.symbol = symbol;
    this.precedence = precedence;
  }

  boolean compares() { return precedence == EQUAL.precedence; }

  /** True: the right operand is not evaluated. */
  boolean isDecidedBy(RowValue left) {
    return this == OR ? left.isTrue() : this == AND && !left.isTrue();
  }

  /** @param left plain, like {@code right} */
  RowValue apply(RowValue left, RowValue right) {
    return switch (this) {
      case OR -> RowValue.of(left.isTrue() || right.isTrue());
      case AND -> RowValue.of(left.isTrue() && right.isTrue());
      case EQUAL -> RowValue.of(equal(left, right));
      case UNEQUAL -> RowValue.of(!equal(left, right));
      case AT_MOST -> RowValue.of(compare(left, right) <= 0);
      case AT_LEAST -> RowValue.of(compare(left, right) >= 0);
      case LESS -> RowValue.of(compare(left, right) < 0);
      case GREATER -> RowValue.of(compare(left, right) > 0);
      case PLUS -> RowValue.of(number(left) + number(right));
      case MINUS -> RowValue.of(number(left) - number(right));
      case TIMES -> RowValue.of(number(left) * number(right));
      case DIVIDED -> RowValue.of(number(left) / number(right));
      case REMAINDER -> RowValue.of(number(left) % number(right));
      case POWER -> RowValue.of(power(number(left), number(right)));
    };
  }

  private static double number(RowValue value) {
    return value.operand().orElseThrow(() -> new ExpressionFailure("Could not convert value to a number"));
  }

  /** C has 1 where Java has NaN. StrictMath gives the same bits on all stores. */
  private static double power(double base, double exponent) {
    return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : StrictMath.pow(base, exponent);
  }

  private static boolean equal(RowValue left, RowValue right) {
    boolean numeric = left instanceof RowValue.Numeric || right instanceof RowValue.Numeric;
    return (!numeric || (left.operand().isPresent() && right.operand().isPresent())) && compare(left, right) == 0;
  }

  /** As in Redis: null is the least, a list counts as its first item, and NaN is equal to every number. */
  private static int compare(RowValue left, RowValue right) {
    if (left instanceof RowValue.Null || right instanceof RowValue.Null)
      return Boolean.compare(right instanceof RowValue.Null, left instanceof RowValue.Null);
    if (left instanceof RowValue.Numeric || right instanceof RowValue.Numeric) {
      double a = comparable(left);
      double b = comparable(right);
      return a < b ? -1 : a > b ? 1 : 0;
    }
    if (left instanceof RowValue.Items(List<RowValue> a) && right instanceof RowValue.Items(List<RowValue> b))
      return a.isEmpty() || b.isEmpty() ? a.size() - b.size() : compare(a.getFirst().plain(), b.getFirst().plain());
    return Arrays.compareUnsigned(left.text(), right.text());
  }

  private static double comparable(RowValue value) {
    return value.operand().orElseThrow(
        () -> new ExpressionFailure(
            "Error converting string '" + Letters.shown(value.text()) + "' to number"));
  }
}
