package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryBudget;
import java.util.List;
import java.util.function.Function;

/**
 * One REDUCE.
 *
 * @param inputs the slots that it reads
 * @param start  makes the state for one group
 */
record Reduction(List<Integer> inputs, Function<QueryBudget, ReducerState> start) {}
