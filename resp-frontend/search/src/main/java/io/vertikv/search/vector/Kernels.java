package io.vertikv.search.vector;

/** The loops of distances. Both vectors have the same length. The last bits of a sum of floats depend on the processor. */
public interface Kernels {
  /** On vector instructions where the JVM allows it. */
  Kernels BEST = VectorModule.kernels();

  float dot(float[] a, float[] b);

  float squareDistance(float[] a, float[] b);

  /** Of the first {@code length} bytes, which must be fewer than 131,072. */
  int dot(byte[] a, byte[] b, int length);
}
