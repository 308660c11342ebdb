package io.vertikv.search.expression;

import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A row of the table of functions. */
record ExpressionFunction(String name, int argumentsMin, int argumentsMax, Body body) {
  /** Decides by itself which arguments to evaluate. */
  @FunctionalInterface
  interface Body {
    RowValue call(List<ExpressionNode> arguments, ExpressionRun run);
  }

  /** The plain values of all arguments of a call. */
  record Operands(String function, List<RowValue> values, ExpressionRun run) {
    int count() { return values.size(); }

    RowValue get(int i) { return values.get(i); }

    /** Read only. @throws ExpressionFailure it is no string */
    byte[] string(int i) {
      if (get(i) instanceof RowValue.Text(Bytes bytes)) return bytes.array();
      throw wrongType(i, "a string");
    }

    /** @throws ExpressionFailure it is no number; the text of a number is none here */
    double number(int i) {
      if (get(i) instanceof RowValue.Numeric(double value)) return value;
      throw wrongType(i, "a number");
    }

    private ExpressionFailure wrongType(int i, String expected) {
      return new ExpressionFailure(
          "Invalid type for argument " + i + " in function '" + function + "'. Expected " + expected);
    }
  }

  /** A function that needs the values of all arguments. */
  static ExpressionFunction of(String name, int argumentsMin, int argumentsMax, Function<Operands, RowValue> body) {
    return new ExpressionFunction(name, argumentsMin, argumentsMax, (arguments, run) -> {
      List<RowValue> values = new ArrayList<>(arguments.size());
      for (ExpressionNode argument : arguments) values.add(run.operand(argument.evaluate(run)));
      return body.apply(new Operands(name, values, run));
    });
  }
}
