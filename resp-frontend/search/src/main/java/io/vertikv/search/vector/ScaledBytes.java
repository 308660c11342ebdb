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
  /** The most that rounded scales add to the squared chord between equal vectors. */
  private static final float SCALE_ERROR = 2.5e-7f;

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

  /** 0 for a vector of zeros. */
  static float scale(byte[] scaled) {
    return (float) FLOAT.get(scaled, scaled.length - Float.BYTES);
  }

  /** Twice 1 less the cosine. A vector of zeros is at a right angle to all vectors but its copies. */
  static float squaredChord(byte[] a, byte[] b) {
    if (scale(a) == 0 && scale(b) == 0) return 0;
    float squared = (float) (2 - 2.0 * Kernels.BEST.dot(a, b, a.length - Float.BYTES) * scale(a) * scale(b));
    return squared < SCALE_ERROR ? 0 : squared;
  }
}
