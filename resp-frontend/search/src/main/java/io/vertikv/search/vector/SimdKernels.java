package io.vertikv.search.vector;

import static jdk.incubator.vector.VectorOperators.ADD;
import static jdk.incubator.vector.VectorOperators.ASHR;
import static jdk.incubator.vector.VectorOperators.B2S;
import static jdk.incubator.vector.VectorOperators.LSHL;

import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.ShortVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * Loops on Java's Vector API. Only {@link VectorModule} may load this class. No vector is passed to a method of ours:
 * if the compiler did not inline that method, it would allocate the vector.
 */
final class SimdKernels implements Kernels {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final VectorSpecies<Short> SHORTS = ShortVector.SPECIES_PREFERRED;
  /** As many as there are shorts. */
  private static final VectorSpecies<Byte> BYTES = VectorSpecies.of(byte.class,
      jdk.incubator.vector.VectorShape.forBitSize(Math.max(Long.SIZE, SHORTS.vectorBitSize() / 2)));
  private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;

  static int registerBits() {
    return SHORTS.vectorBitSize();
  }

  @Override
  public float dot(float[] a, float[] b) {
    FloatVector first = FloatVector.zero(FLOATS);
    FloatVector second = FloatVector.zero(FLOATS);
    int step = FLOATS.length();
    int i = 0;
    for (; i <= a.length - 2 * step; i += 2 * step) {
      first = first.add(FloatVector.fromArray(FLOATS, a, i).mul(FloatVector.fromArray(FLOATS, b, i)));
      second = second.add(FloatVector.fromArray(FLOATS, a, i + step).mul(FloatVector.fromArray(FLOATS, b, i + step)));
    }
    float sum = first.add(second).reduceLanes(ADD);
    for (; i < a.length; i++) sum += a[i] * b[i];
    return sum;
  }

  @Override
  public float squareDistance(float[] a, float[] b) {
    FloatVector first = FloatVector.zero(FLOATS);
    FloatVector second = FloatVector.zero(FLOATS);
    int step = FLOATS.length();
    int i = 0;
    for (; i <= a.length - 2 * step; i += 2 * step) {
      FloatVector low = FloatVector.fromArray(FLOATS, a, i).sub(FloatVector.fromArray(FLOATS, b, i));
      FloatVector high = FloatVector.fromArray(FLOATS, a, i + step).sub(FloatVector.fromArray(FLOATS, b, i + step));
      first = first.add(low.mul(low));
      second = second.add(high.mul(high));
    }
    float sum = first.add(second).reduceLanes(ADD);
    for (; i < a.length; i++) sum += (a[i] - b[i]) * (a[i] - b[i]);
    return sum;
  }

  /** A product of two bytes fits into a short. Shifts then add both shorts of each int, which is faster than a conversion. */
  @Override
  public int dot(byte[] a, byte[] b, int length) {
    IntVector sums = IntVector.zero(INTS);
    int i = 0;
    for (; i <= length - BYTES.length(); i += BYTES.length()) {
      IntVector products = ByteVector.fromArray(BYTES, a, i).convertShape(B2S, SHORTS, 0)
          .mul(ByteVector.fromArray(BYTES, b, i).convertShape(B2S, SHORTS, 0)).reinterpretAsInts();
      sums = sums.add(products.lanewise(ASHR, 16).add(products.lanewise(LSHL, 16).lanewise(ASHR, 16)));
    }
    int sum = sums.reduceLanes(ADD);
    for (; i < length; i++) sum += a[i] * b[i];
    return sum;
  }
}
