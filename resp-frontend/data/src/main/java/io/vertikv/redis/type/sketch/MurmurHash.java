package io.vertikv.redis.type.sketch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Appleby's MurmurHash64A and MurmurHash2. Stored values depend on both. */
public final class MurmurHash {
  private static final long MULTIPLIER = 0xC6A4_A793_5BD1_E995L;
  private static final int SHIFT = 47;
  private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final int MULTIPLIER_32 = 0x5BD1_E995;
  private static final VarHandle WORD_32 = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private MurmurHash() {}

  public static long of(byte[] bytes, int offset, int length, long seed) {
    long hash = seed ^ length * MULTIPLIER;
    int whole = length & -Long.BYTES;
    for (int i = 0; i < whole; i += Long.BYTES)
      hash = (hash ^ mixed((long) WORD.get(bytes, offset + i) * MULTIPLIER)) * MULTIPLIER;
    for (int i = whole; i < length; i++) hash ^= (bytes[offset + i] & 0xFFL) << Byte.SIZE * (i - whole);
    if (whole < length) hash *= MULTIPLIER;
    hash = mixed(hash);
    return hash ^ hash >>> SHIFT;
  }

  /** MurmurHash2, unsigned. */
  public static long of32(byte[] bytes, int offset, int length, int seed) {
    int hash = seed ^ length;
    int whole = length & -Integer.BYTES;
    for (int i = 0; i < whole; i += Integer.BYTES) {
      int word = (int) WORD_32.get(bytes, offset + i) * MULTIPLIER_32;
      hash = (hash * MULTIPLIER_32) ^ ((word ^ (word >>> 24)) * MULTIPLIER_32);
    }
    for (int i = whole; i < length; i++) hash ^= (bytes[offset + i] & 0xFF) << (Byte.SIZE * (i - whole));
    if (whole < length) hash *= MULTIPLIER_32;
    hash = (hash ^ (hash >>> 13)) * MULTIPLIER_32;
    return Integer.toUnsignedLong(hash ^ (hash >>> 15));
  }

  private static long mixed(long word) { return (word ^ word >>> SHIFT) * MULTIPLIER; }
}
