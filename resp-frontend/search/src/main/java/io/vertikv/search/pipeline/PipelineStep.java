package io.vertikv.search.pipeline;

import io.vertikv.search.expression.SearchExpression;
import java.util.List;
import java.util.stream.Stream;

/** A step whose properties have their slots. LOAD is none: it only adds a {@link DocumentColumn}, which is read when a row needs it. */
sealed interface PipelineStep {
  /** The slots that the step reads. */
  List<Integer> inputs();

  /**
   * APPLY, or FILTER.
   *
   * @param inputs in the order of the expression's properties
   * @param target {@link #NO_TARGET} for a FILTER
   */
  record Compute(SearchExpression expression, List<Integer> inputs, int target) implements PipelineStep {
    static final int NO_TARGET = -1;

    boolean filters() { return target == NO_TARGET; }
  }

  /** GROUPBY. The keys of a group, and then the results of the reducers, go to the slots from {@code firstTarget} on. */
  record Grouping(List<Integer> keys, List<Reduction> reductions, int firstTarget) implements PipelineStep {
    @Override
    public List<Integer> inputs() {
      return Stream.concat(keys.stream(), reductions.stream().flatMap(reduction -> reduction.inputs().stream()))
          .toList();
    }
  }

  /** SORTBY and LIMIT. */
  record Arrange(RowOrder order, long offset, long count) implements PipelineStep {
    static final Arrange ALL = new Arrange(RowOrder.BY_PLACE, 0, Long.MAX_VALUE);

    long end() { return offset + count; }

    /** True for a LIMIT that returns rows and has no SORTBY. */
    boolean isUnsortedLimit() {
      return order.criteria().isEmpty() && count > 0 && count < ALL.count;
    }

    @Override
    public List<Integer> inputs() { return order.criteria().stream().map(RowOrder.Criterion::slot).toList(); }
  }
}
