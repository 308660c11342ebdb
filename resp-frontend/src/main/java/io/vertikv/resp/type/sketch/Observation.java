package io.vertikv.resp.type.sketch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Which register an element concerns, and with which rank. Part of the stored format: merged sketches must agree on it. */
record Observation(int register, int rank) {
  private static final long MULTIPLIER = 0xC6A4_A793_5BD1_E995L;
  private static final int SHIFT = 47;
  private static final long SEED = 0xADC8_3B19L;
  private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  static Observation of(byte[] bytes, int offset, int length) {
    long hash = hash(bytes, offset, length);
    long rest = hash >>> HyperLogLog.INDEX_BITS | 1L << HyperLogLog.RANK_BITS;
    return new Observation((int) hash & HyperLogLog.REGISTERS - 1, Long.numberOfTrailingZeros(rest) + 1);
  }

  /** Appleby's MurmurHash64A. */
  private static long hash(byte[] bytes, int offset, int length) {
    long hash = SEED ^ length * MULTIPLIER;
    int whole = length & -Long.BYTES;
    for (int i = 0; i < whole; i += Long.BYTES)
      hash = (hash ^ mixed((long) WORD.get(bytes, offset + i) * MULTIPLIER)) * MULTIPLIER;
    for (int i = whole; i < length; i++) hash ^= (bytes[offset + i] & 0xFFL) << Byte.SIZE * (i - whole);
    if (whole < length) hash *= MULTIPLIER;
    hash = mixed(hash);
    return hash ^ hash >>> SHIFT;
  }

  private static long mixed(long word) { return (word ^ word >>> SHIFT) * MULTIPLIER; }
}
