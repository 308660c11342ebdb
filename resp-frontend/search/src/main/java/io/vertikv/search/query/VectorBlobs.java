package io.vertikv.search.query;

import io.vertikv.redis.index.VectorOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Vectors as clients send them: little-endian numbers of the field's type. */
public final class VectorBlobs {
  /** Sums over vectors of a greater squared length may overflow a float. */
  private static final float SQUARED_LENGTH_MAX = 1e37f;

  private VectorBlobs() {}

  /** Fills the array from the vector at an offset. */
  public static void read(VectorOptions.NumberType type, byte[] blob, int offset, float[] into) {
    ByteBuffer in = ByteBuffer.wrap(blob, offset, into.length * type.bytes()).order(ByteOrder.LITTLE_ENDIAN);
    switch (type) {
      case FLOAT32 -> in.asFloatBuffer().get(into);
      case FLOAT64 -> {
        for (int i = 0; i < into.length; i++) into[i] = (float) in.getDouble();
      }
      case FLOAT16 -> {
        for (int i = 0; i < into.length; i++) into[i] = Float.float16ToFloat(in.getShort());
      }
      case BFLOAT16 -> {
        for (int i = 0; i < into.length; i++) into[i] = Float.intBitsToFloat(in.getShort() << Short.SIZE);
      }
      case INT8 -> {
        for (int i = 0; i < into.length; i++) into[i] = blob[offset + i];
      }
      case UINT8 -> {
        for (int i = 0; i < into.length; i++) into[i] = blob[offset + i] & 0xFF;
      }
    }
  }

  /** Appends one number of a vector, rounded to the nearest of the type. */
  public static void write(VectorOptions.NumberType type, double value, ByteBuffer out) {
    switch (type) {
      case FLOAT32 -> out.putFloat((float) value);
      case FLOAT64 -> out.putDouble(value);
      case FLOAT16 -> out.putShort(Float.floatToFloat16((float) value));
      case BFLOAT16 -> {
        int bits = Float.floatToRawIntBits((float) value);
        out.putShort((short) (bits + Short.MAX_VALUE + (bits >>> Short.SIZE & 1) >>> Short.SIZE));
      }
      case INT8, UINT8 -> out.put((byte) (int) value);
    }
  }

  public static double squaredLength(float[] vector) {
    double squared = 0;
    for (float number : vector) squared += (double) number * number;
    return squared;
  }

  /** False if distances from a vector of this squared length may be infinite or no numbers. Such a vector has no place in a graph. */
  public static boolean isRegular(VectorOptions.Metric metric, double squared) {
    return squared < SQUARED_LENGTH_MAX && (metric != VectorOptions.Metric.COSINE || squared > Float.MIN_NORMAL);
  }
}
