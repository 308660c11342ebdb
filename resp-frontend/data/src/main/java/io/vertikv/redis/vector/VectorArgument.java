package io.vertikv.redis.vector;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;

/**
 * A vector among a command's arguments: {@code FP32 blob} or {@code VALUES count value...}.
 *
 * @param end the position of the next argument
 */
record VectorArgument(float[] values, int end) {
  static final CommandError INVALID = new CommandError("ERR invalid vector specification");
  /** About so many dimensions take as long to parse or compare as a row takes to read. */
  static final int DIMENSIONS_PER_ROW = 512;
  private static final int TEXTS_PER_ROW = 16;

  static VectorArgument at(Tx tx, Args args, int at) {
    if (at + 1 >= args.count()) throw INVALID;
    if (args.is(at, "FP32")) {
      int length = args.length(at + 1);
      if (length % Float.BYTES != 0) throw INVALID;
      float[] values = new float[(int) Parse.within(length / Float.BYTES, 1, VectorShape.DIMENSIONS_MAX, INVALID)];
      tx.execution().spend(values.length / DIMENSIONS_PER_ROW);
      Slice blob = args.slice(at + 1);
      for (int i = 0; i < values.length; i++) values[i] = Quantization.floatAt(blob, i);
      return new VectorArgument(values, at + 2);
    }
    if (!args.is(at, "VALUES")) throw INVALID;
    int countMax = Math.min(VectorShape.DIMENSIONS_MAX, args.count() - at - 2);
    float[] values = new float[(int) Parse.between(args, at + 1, 1, countMax, INVALID)];
    tx.execution().spend(values.length / TEXTS_PER_ROW);
    for (int i = 0; i < values.length; i++) values[i] = (float) args.decimal(at + 2 + i, INVALID);
    return new VectorArgument(values, at + 2 + values.length);
  }

  /** @param project whether it is an input of the set's projection */
  Embedding encode(VectorShape shape, boolean project) {
    if (project && values.length != shape.inputDimensions())
      throw new CommandError("ERR Input dimension mismatch for projection - got " + values.length
          + " but projection expects " + shape.inputDimensions());
    if (!project && values.length != shape.dimensions()) throw mismatch(shape);
    Embedding vector = shape.quantization().encode(project ? Hadamard.project(values, shape.dimensions()) : values);
    if (!Float.isFinite(vector.norm())) throw INVALID;
    return vector;
  }

  CommandError mismatch(VectorShape shape) {
    return new CommandError(
        "ERR Vector dimension mismatch - got " + values.length + " but set has " + shape.dimensions());
  }
}
