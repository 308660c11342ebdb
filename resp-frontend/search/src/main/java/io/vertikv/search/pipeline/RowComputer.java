package io.vertikv.search.pipeline;

import io.vertikv.search.expression.RowValue;
import io.vertikv.search.expression.SearchExpression;
import io.vertikv.search.index.QueryBudget;

/** Runs APPLY and FILTER on one row at a time. */
final class RowComputer implements SearchExpression.Inputs {
  private final QueryBudget budget;
  private PipelineStep.Compute step;
  private PipelineRow row;
  private long madeBytes;

  RowComputer(QueryBudget budget) { this.budget = budget; }

  /** False: a FILTER has refused the row. The strings that APPLY makes stay charged until {@link #release}. */
  boolean run(PipelineStep.Compute nextStep, PipelineRow nextRow) {
    step = nextStep;
    row = nextRow;
    budget.spend(1);
    RowValue value = step.expression().evaluate(this);
    if (step.filters()) return value.isTrue();
    row.set(step.target(), value);
    return true;
  }

  void release() {
    budget.release(madeBytes);
    madeBytes = 0;
  }

  @Override
  public RowValue property(int number) { return row.get(step.inputs().get(number)); }

  @Override
  public void keep(long bytes) {
    budget.keep(bytes);
    madeBytes += bytes;
  }

  @Override
  public void spend(long steps) { budget.spend(steps); }
}
