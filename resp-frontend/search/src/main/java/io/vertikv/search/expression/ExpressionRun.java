package io.vertikv.search.expression;

import io.vertikv.store.bytes.Bytes;

/** One evaluation: its row, and how much it has allocated. */
final class ExpressionRun {
  static final int BYTES_PER_STEP = 256;

  private final SearchExpression.Inputs inputs;
  private long madeBytes;

  ExpressionRun(SearchExpression.Inputs inputs) { this.inputs = inputs; }

  RowValue property(int number) { return inputs.property(number); }

  /** Counts the work of an operator or a function on this operand, and returns its plain value. */
  RowValue operand(RowValue value) {
    RowValue plain = value.plain();
    inputs.spend(1 + (plain instanceof RowValue.Text(Bytes bytes) ? bytes.length() / BYTES_PER_STEP : 0));
    return plain;
  }

  /** Call it before allocating. */
  void make(long bytes) {
    madeBytes += bytes;
    if (madeBytes > SearchExpression.MADE_BYTES_MAX)
      throw new ExpressionTooCostly(
          "ERR an expression may make at most " + SearchExpression.MADE_BYTES_MAX + " bytes of strings for a row");
    inputs.keep(bytes);
    inputs.spend(bytes / BYTES_PER_STEP);
  }
}
