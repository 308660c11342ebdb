package io.vertikv.redis.vector;

import java.util.Arrays;

/**
 * The projection of REDUCE. Redis multiplies by a corner of Sylvester's Hadamard matrix, divided by the root of the
 * input's dimensions. The fast Walsh-Hadamard transform gives the same without storing that matrix.
 */
final class Hadamard {
  private Hadamard() {}

  static float entry(int row, int column, int inputDimensions) {
    float size = (float) (1 / Math.sqrt(inputDimensions));
    return Integer.bitCount(row & column) % 2 == 0 ? size : -size;
  }

  static float[] project(float[] input, int dimensions) {
    double[] all = new double[powerOfTwoFrom(input.length)];
    for (int i = 0; i < input.length; i++) all[i] = input[i];
    transform(all);
    float[] output = new float[dimensions];
    for (int i = 0; i < dimensions; i++) output[i] = (float) (all[i] * entry(0, 0, input.length));
    return output;
  }

  /** An input whose projection is the output. */
  static float[] invert(float[] output, int inputDimensions) {
    double[] wanted = new double[output.length];
    for (int i = 0; i < output.length; i++) wanted[i] = output[i] / (double) entry(0, 0, inputDimensions);
    double[] solved = solve(wanted);
    float[] input = new float[inputDimensions];
    for (int i = 0; i < solved.length; i++) input[i] = (float) solved[i];
    return input;
  }

  /**
   * Solves the square corner of the matrix. Rows {@code i} and {@code half + i} differ only in the sign of the columns
   * from {@code half} on, which gives a smaller system for those columns.
   */
  private static double[] solve(double[] wanted) {
    if (wanted.length == 0) return wanted;
    int half = Integer.highestOneBit(wanted.length);
    double[] differences = new double[wanted.length - half];
    for (int i = 0; i < differences.length; i++) differences[i] = (wanted[i] - wanted[half + i]) / 2;
    double[] upper = solve(differences);
    double[] lower = Arrays.copyOf(wanted, half);
    transform(lower);
    double[] solved = new double[wanted.length];
    for (int i = 0; i < half; i++) solved[i] = lower[i] / half - (i < upper.length ? upper[i] : 0);
    System.arraycopy(upper, 0, solved, half, upper.length);
    return solved;
  }

  static int powerOfTwoFrom(int number) {
    return Integer.highestOneBit(2 * number - 1);
  }

  /** Multiplies by the whole matrix of ones and minus ones. The length must be a power of two. */
  static void transform(double[] values) {
    for (int step = 1; step < values.length; step *= 2) {
      for (int block = 0; block < values.length; block += 2 * step) {
        for (int i = block; i < block + step; i++) {
          double sum = values[i] + values[i + step];
          values[i + step] = values[i] - values[i + step];
          values[i] = sum;
        }
      }
    }
  }
}
