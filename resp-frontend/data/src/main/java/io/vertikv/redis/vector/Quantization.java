package io.vertikv.redis.vector;

import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.MalformedBytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The forms of a direction, in the order of their codes in rows and in Redis' files. All arithmetic is in floats, so that
 * the numbers in replies are those of Redis. A distance is 1 minus the cosine.
 */
enum Quantization {
  /** A little-endian float for each dimension. */
  NOQUANT("f32") {
    @Override
    int bytes(int dimensions) {
      return dimensions * Float.BYTES;
    }

    @Override
    Embedding pack(float[] unit, float norm) {
      return new Embedding(Slice.of(blob(unit)), norm, 0);
    }

    @Override
    float component(Embedding vector, int index) {
      return floatAt(vector.unit(), index);
    }

    @Override
    float distance(Embedding a, Embedding b, int dimensions) {
      float product = 0;
      int i = 0;
      for (; i + 4 <= dimensions; i += 4)
        product += product(a, b, i) + product(a, b, i + 1) + product(a, b, i + 2) + product(a, b, i + 3);
      for (; i < dimensions; i++) product += product(a, b, i);
      return 1 - product;
    }

    private float product(Embedding a, Embedding b, int index) {
      return floatAt(a.unit(), index) * floatAt(b.unit(), index);
    }
  },

  /** A signed byte for each dimension, of which 127 stands for the range. */
  Q8("int8") {
    @Override
    int bytes(int dimensions) {
      return dimensions;
    }

    @Override
    Embedding pack(float[] unit, float norm) {
      float range = 0;
      for (float value : unit) range = Math.max(range, Math.abs(value));
      byte[] steps = new byte[unit.length];
      float scale = STEPS / range;
      for (int i = 0; i < unit.length && Float.isFinite(scale); i++) {
        int size = Math.round(Math.abs(unit[i] * scale));
        steps[i] = (byte) (unit[i] < 0 ? -size : size);
      }
      return new Embedding(Slice.of(steps), norm, range);
    }

    @Override
    float component(Embedding vector, int index) {
      return vector.unit().array()[vector.unit().offset() + index] * vector.range() / STEPS;
    }

    @Override
    float distance(Embedding a, Embedding b, int dimensions) {
      byte[] x = a.unit().array();
      byte[] y = b.unit().array();
      int fromX = a.unit().offset();
      int fromY = b.unit().offset();
      int product = 0;
      for (int i = 0; i < dimensions; i++) product += x[fromX + i] * y[fromY + i];
      return Math.clamp(1 - product * (a.range() / STEPS * (b.range() / STEPS)), 0, 2);
    }
  },

  /** A bit for each dimension, set if it is positive, in little-endian words of 64 bits. */
  BIN("bin") {
    @Override
    int bytes(int dimensions) {
      return Math.ceilDiv(dimensions, Long.SIZE) * Long.BYTES;
    }

    @Override
    Embedding pack(float[] unit, float norm) {
      byte[] bits = new byte[bytes(unit.length)];
      for (int i = 0; i < unit.length; i++) if (unit[i] > 0) bits[i / Byte.SIZE] |= (byte) (1 << i % Byte.SIZE);
      return new Embedding(Slice.of(bits), norm, 0);
    }

    @Override
    float component(Embedding vector, int index) {
      return (vector.unit().array()[vector.unit().offset() + index / Byte.SIZE] >> index % Byte.SIZE & 1) == 0 ? -1 : 1;
    }

    @Override
    float distance(Embedding a, Embedding b, int dimensions) {
      int different = 0;
      for (int at = 0; at < a.unit().length(); at += Long.BYTES)
        different += Long.bitCount(wordAt(a.unit(), at) ^ wordAt(b.unit(), at));
      return different * 2f / dimensions;
    }

    private long wordAt(Slice bits, int at) {
      return (long) WORD.get(bits.array(), bits.offset() + at);
    }
  };

  static final int STEPS = 127;
  private static final VarHandle FLOAT = MethodHandles.byteArrayViewVarHandle(float[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final Quantization[] ALL = values();

  private final String label;

  Quantization(String label) {
    this.label = label;
  }

  /** @throws MalformedBytes there is no such code */
  static Quantization of(int code) {
    if (code >= ALL.length) throw new MalformedBytes("quantization " + code);
    return ALL[code];
  }

  /** As VINFO and VEMB say it. */
  String label() {
    return label;
  }

  abstract int bytes(int dimensions);

  abstract Embedding pack(float[] unit, float norm);

  abstract float component(Embedding vector, int index);

  abstract float distance(Embedding a, Embedding b, int dimensions);

  /** A vector of zeros gets the norm 1. The norm is not finite if a component is not, or if their squares overflow. */
  static float norm(float[] vector) {
    float squares = 0;
    int i = 0;
    for (; i + 4 <= vector.length; i += 4)
      squares += square(vector[i]) + square(vector[i + 1]) + square(vector[i + 2]) + square(vector[i + 3]);
    for (; i < vector.length; i++) squares += square(vector[i]);
    return squares == 0 ? 1 : (float) Math.sqrt(squares);
  }

  Embedding encode(float[] vector) {
    float norm = norm(vector);
    float[] unit = new float[vector.length];
    for (int k = 0; k < unit.length; k++) unit[k] = vector[k] / norm;
    return pack(unit, norm);
  }

  private static float square(float value) {
    return value * value;
  }

  float[] direction(Embedding vector, int dimensions) {
    float[] components = new float[dimensions];
    for (int i = 0; i < dimensions; i++) components[i] = component(vector, i);
    return components;
  }

  /** What VEMB answers. */
  float[] decode(Embedding vector, int dimensions) {
    float[] components = direction(vector, dimensions);
    for (int i = 0; i < dimensions && this != BIN; i++) components[i] *= vector.norm();
    return components;
  }

  static float floatAt(Slice blob, int index) {
    return (float) FLOAT.get(blob.array(), blob.offset() + index * Float.BYTES);
  }

  /** As clients send it after FP32. */
  static byte[] blob(float[] vector) {
    byte[] bytes = new byte[vector.length * Float.BYTES];
    for (int i = 0; i < vector.length; i++) FLOAT.set(bytes, i * Float.BYTES, vector[i]);
    return bytes;
  }
}
