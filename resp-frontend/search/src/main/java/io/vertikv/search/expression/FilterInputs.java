package io.vertikv.search.expression;

import java.util.List;
import java.util.function.Function;

/**
 * The fields of a key, for the FILTER of FT.CREATE. Writers and queries wait for the indexing of a key, so its work has
 * a limit. That is a count and not a time, because all replicas must reach the same result.
 */
final class FilterInputs implements SearchExpression.Inputs {
  private static final long BYTES_MAX = 256 << 20;

  private final List<String> properties;
  private final Function<String, RowValue> values;
  private long stepsLeft = BYTES_MAX / ExpressionRun.BYTES_PER_STEP;

  FilterInputs(List<String> properties, Function<String, RowValue> values) {
    this.properties = properties;
    this.values = values;
  }

  @Override
  public RowValue property(int number) {
    String name = properties.get(number);
    RowValue value = name.equals(SearchExpression.MATCHED_TERMS) ? null : values.apply(name);
    // Each use reads the field again.
    if (value != null) spend(value.heapBytes() / ExpressionRun.BYTES_PER_STEP);
    return value;
  }

  @Override
  public void spend(long steps) {
    stepsLeft -= steps;
    if (stepsLeft < 0)
      throw new ExpressionTooCostly("ERR a FILTER may work on at most " + BYTES_MAX + " bytes for a key");
  }
}
