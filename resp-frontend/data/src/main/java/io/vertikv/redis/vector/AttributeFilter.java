package io.vertikv.redis.vector;

import io.vertikv.redis.type.Slice;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import io.vertikv.txn.Execution;

/** A FILTER expression in postfix order, so that its depth needs no stack of Java's. For one command. */
final class AttributeFilter {
  /** So many steps or bytes take about as long as reading a row. */
  private static final int STEPS_PER_ROW = 256;

  sealed interface Step permits FilterValue, FilterOperator, Selector {}

  /** The value of a top-level attribute. */
  record Selector(String name) implements Step {}

  private final List<Step> steps;
  private final Execution execution;

  /** @param steps must leave exactly one value */
  AttributeFilter(List<Step> steps, Execution execution) {
    this.steps = steps;
    this.execution = execution;
  }

  /** False also if any attribute that the expression names is missing or unreadable. */
  boolean accepts(Slice attributes) {
    execution.spend(steps.size() / STEPS_PER_ROW);
    String json = attributes.toString();
    Deque<FilterValue> values = new ArrayDeque<>();
    for (Step step : steps) {
      FilterValue result = switch (step) {
        case FilterValue value -> value;
        case Selector(String name) -> {
          execution.spend(json.length() / STEPS_PER_ROW);
          yield AttributeReader.read(json, name);
        }
        case FilterOperator operator -> {
          FilterValue right = values.pop();
          FilterValue left = operator.operands() == 1 ? new FilterValue.Null() : values.pop();
          execution.spend(left.weight() * right.weight() / STEPS_PER_ROW);
          yield operator.apply(left, right);
        }
      };
      if (result == null) return false;
      values.push(result);
    }
    return values.pop().isTrue();
  }
}
