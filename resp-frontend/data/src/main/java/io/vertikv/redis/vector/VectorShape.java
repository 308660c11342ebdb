package io.vertikv.redis.vector;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;

/**
 * What the first VADD fixes for a set.
 *
 * <pre>
 * quantization u8 | dimensions varint | input dimensions varint | M varint | EF varint
 * </pre>
 *
 * @param inputDimensions of the vectors that REDUCE shortens; 0: the set has no projection
 */
record VectorShape(Quantization quantization, int dimensions, int inputDimensions, int links, int buildEffort) {
  static final int DIMENSIONS_MAX = 65_536;
  static final int LINKS_MIN = 4;
  static final int LINKS_MAX = 4096;
  static final int EFFORT_MAX = 1_000_000;
  static final int DEFAULT_LINKS = 16;
  static final int DEFAULT_BUILD_EFFORT = 200;
  /** Of the matrix of a projection, which DUMP holds in memory. */
  static final int MATRIX_ENTRIES_MAX = 1 << 23;

  /** @throws MalformedBytes a number is out of its bounds */
  static VectorShape checked(int quantization, long dimensions, long inputDimensions, long links, long buildEffort) {
    require(dimensions, 1, DIMENSIONS_MAX);
    if (inputDimensions != 0)
      require(inputDimensions, dimensions, Math.min(DIMENSIONS_MAX, MATRIX_ENTRIES_MAX / dimensions));
    require(links, LINKS_MIN, LINKS_MAX);
    require(buildEffort, 1, EFFORT_MAX);
    return new VectorShape(Quantization.of(quantization), (int) dimensions, (int) inputDimensions, (int) links,
        (int) buildEffort);
  }

  private static void require(long value, long min, long max) {
    if (value < min || value > max)
      throw new MalformedBytes("a parameter is " + value + " instead of " + min + " to " + max);
  }

  static VectorShape readFrom(ByteReader in) {
    return checked(in.u8(), in.varint(), in.varint(), in.varint(), in.varint());
  }

  ByteWriter writeTo(ByteWriter out) {
    return out.u8(quantization.ordinal()).varint(dimensions).varint(inputDimensions).varint(links).varint(buildEffort);
  }

  boolean projects() {
    return inputDimensions != 0;
  }

  int vectorBytes() {
    return quantization.bytes(dimensions);
  }

  float[] direction(Embedding vector) {
    return quantization.direction(vector, dimensions);
  }

  float[] decode(Embedding vector) {
    return quantization.decode(vector, dimensions);
  }
}
