package io.vertikv.search.vector;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The direction of a vector in a quarter of the space: a byte for each dimension, and then a float that scales those
 * bytes to length 1. The cosine of two such vectors takes one product of bytes.
 */
public final class ScaledBytes {
  private static final VarHandle FLOAT = MethodHandles.byteArrayViewVarHandle(float[].class, ByteOrder.LITTLE_ENDIAN);

  private ScaledBytes() {}

  public static byte[] of(float[] vector) {
    float largest = 0;
    for (float value : vector) largest = Math.max(largest, Math.abs(value));
    byte[] scaled = new byte[vector.length + Float.BYTES];
    if (largest == 0) return scaled;
    for (int i = 0; i < vector.length; i++) scaled[i] = (byte) Math.round(vector[i] / largest * Byte.MAX_VALUE);
    FLOAT.set(scaled, vector.length, (float) (1 / Math.sqrt(Kernels.BEST.dot(scaled, scaled, vector.length))));
    return scaled;
  }

  static float score(byte[] a, byte[] b) {
    int dimensions = a.length - Float.BYTES;
    float scale = (float) FLOAT.get(a, dimensions) * (float) FLOAT.get(b, dimensions);
    return KernelScorer.ofCosine(Kernels.BEST.dot(a, b, dimensions) * scale);
  }
}
