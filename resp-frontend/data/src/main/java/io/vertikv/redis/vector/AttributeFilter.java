package io.vertikv.redis.vector;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Slice;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import io.vertikv.txn.Execution;
import java.util.Map;

/** A FILTER expression in postfix order, so that its depth needs no stack of Java's. For one command. */
final class AttributeFilter {
  /** So many steps or bytes take about as long as reading a row. */
  private static final int STEPS_PER_ROW = 256;
  /** Some seconds. Each element adds to them, so that a usual filter works on a set of any size. */
  private static final long STEPS_MAX = 1 << 28;
  private static final int STEPS_PER_ELEMENT = 1024;
  private static final int STEPS_PER_BYTE = 16;
  /** The text, and a string while it is decoded. */
  private static final int HEAP_PER_BYTE = 4;
  private static final int HEAP_PER_ITEM = 48;
  private static final CommandError TOO_SLOW = new CommandError(
      "ERR the FILTER expression takes too many steps on these attributes. Use a simpler one.");

  sealed interface Step permits FilterValue, FilterOperator, Selector {}

  /** The value of a top-level attribute. */
  record Selector(String name) implements Step {}

  private final List<Step> steps;
  private final Execution execution;
  private long stepsLeft = STEPS_MAX;
  private long keptBytes;

  /** @param steps must leave exactly one value */
  AttributeFilter(List<Step> steps, Execution execution) {
    this.steps = steps;
    this.execution = execution;
  }

  /** False also if any attribute that the expression names is missing or unreadable. */
  boolean accepts(Slice attributes) {
    stepsLeft += STEPS_PER_ELEMENT + (long) STEPS_PER_BYTE * attributes.length();
    spend(steps.size());
    long itemsMax = Math.min(attributes.length() / 2, (long) steps.size() * AttributeReader.ITEMS_MAX);
    long heapBytes = (long) HEAP_PER_BYTE * attributes.length() + HEAP_PER_ITEM * itemsMax;
    if (heapBytes > keptBytes) execution.keep(heapBytes - keptBytes);
    keptBytes = Math.max(keptBytes, heapBytes);
    String json = attributes.toString();
    // Each attribute is read once, or a short expression could fill the heap with copies of a long one.
    Map<String, FilterValue> read = new HashMap<>();
    Deque<FilterValue> values = new ArrayDeque<>();
    for (Step step : steps) {
      FilterValue result = switch (step) {
        case FilterValue value -> value;
        case Selector(String name) -> read.computeIfAbsent(name, _ -> {
          spend(json.length());
          return AttributeReader.read(json, name);
        });
        case FilterOperator operator -> {
          FilterValue right = values.pop();
          FilterValue left = operator.operands() == 1 ? new FilterValue.Null() : values.pop();
          spend(operator.steps(left, right));
          yield operator.apply(left, right);
        }
      };
      if (result == null) return false;
      values.push(result);
    }
    return values.pop().isTrue();
  }

  private void spend(long count) {
    stepsLeft -= count;
    if (stepsLeft < 0) throw TOO_SLOW;
    if (count >= STEPS_PER_ROW) execution.spend(count / STEPS_PER_ROW);
  }
}
