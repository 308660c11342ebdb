package io.vertikv.search.expression;

import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.Bytes;
import java.util.List;

/** A part of a parsed expression. */
sealed interface ExpressionNode {
  RowValue evaluate(ExpressionRun run);

  record Constant(RowValue value) implements ExpressionNode {
    @Override
    public RowValue evaluate(ExpressionRun run) { return value; }
  }

  record Property(int number, Bytes name) implements ExpressionNode {
    @Override
    public RowValue evaluate(ExpressionRun run) {
      RowValue value = run.property(number);
      if (value != null) return value;
      throw new ExpressionFailure(
          "Could not find the value for a parameter name, consider using EXISTS if applicable for "
              + Letters.shown(name.array()));
    }
  }

  record Not(ExpressionNode operand) implements ExpressionNode {
    @Override
    public RowValue evaluate(ExpressionRun run) { return RowValue.of(!operand.evaluate(run).isTrue()); }
  }

  /** Operators that apply from left to right. It is a list so that a long chain needs no deep stack. */
  record Chain(ExpressionNode first, List<Link> links) implements ExpressionNode {
    record Link(InfixOperator operator, ExpressionNode operand) {}

    @Override
    public RowValue evaluate(ExpressionRun run) {
      RowValue value = first.evaluate(run);
      for (Link link : links) {
        RowValue left = run.operand(value);
        value = link.operator.isDecidedBy(left)
            ? RowValue.of(left.isTrue())
            : link.operator.apply(left, run.operand(link.operand.evaluate(run)));
      }
      return value;
    }
  }

  record Call(ExpressionFunction function, List<ExpressionNode> arguments) implements ExpressionNode {
    @Override
    public RowValue evaluate(ExpressionRun run) { return function.body().call(arguments, run); }
  }
}
