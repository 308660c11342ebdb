package io.vertikv.proof.volume;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Numbered keys whose names and values follow from a seed, so that a client can check any key without remembering it.
 *
 * @param seed of the names
 * @param prefix of each name; {@link #DIGITS} hexadecimal digits follow it
 * @param mixed two of three keys have a large value. False: all values are small
 */
public record SeededKeys(long seed, long valueSeed, String prefix, boolean mixed) {
  public static final int DIGITS = 12;
  public static final int LARGE_BYTES = 1_000;
  static final int SMALL_BYTES = 16;
  /** This many keys in a row have two large values and a small one. */
  private static final int GROUP = 3;
  private static final long ODD_STEP = 0x9e3779b97f4a7c15L;
  private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  public SeededKeys(long seed, String prefix, boolean mixed) { this(seed, seed, prefix, mixed); }

  /** The keys of the load, which are spread over all slots. */
  public static SeededKeys spread(long seed) {
    return new SeededKeys(seed, "k:", true);
  }

  /** Small keys whose hash tag puts them into slot 0, where a SCAN begins. */
  static SeededKeys inFirstSlot(long seed) {
    return new SeededKeys(seed, "{06S}", false);
  }

  /** Keys with these names and other values. */
  SeededKeys withValues(long otherSeed) {
    return new SeededKeys(seed, otherSeed, prefix, mixed);
  }

  boolean isLarge(long index) { return mixed && index % GROUP != GROUP - 1; }

  int nameBytes() { return prefix.length() + DIGITS; }

  /** The number of keys whose names and values have about this size. */
  public long countFor(long bytes) {
    return GROUP * Math.max(1, bytes / bytesOf(GROUP));
  }

  /** The size of the names and values of the first keys. */
  public long bytesOf(long count) {
    long small = mixed ? count / GROUP : count;
    return count * nameBytes() + small * SMALL_BYTES + (count - small) * LARGE_BYTES;
  }

  /** The index of a random key with a large value among the first {@code count}. Each draw gives another one. */
  long randomLarge(long draw, long count) {
    return GROUP * Math.floorMod(scramble(seed + draw * ODD_STEP), count / GROUP) + (draw & 1);
  }

  /** Writes the digits of a name, and returns the offset after them. An odd factor gives different indexes different digits. */
  public int putDigits(long index, byte[] to, int offset) {
    long number = index * ODD_STEP + seed;
    for (int i = DIGITS - 1; i >= 0; i--, number >>>= 4)
      to[offset + i] = (byte) Character.forDigit((int) (number & 15), 16);
    return offset + DIGITS;
  }

  /** Writes a value that cannot be compressed, and returns the offset after it. */
  public int putValue(long index, byte[] to, int offset) {
    int end = offset + (isLarge(index) ? LARGE_BYTES : SMALL_BYTES);
    long state = scramble(scramble(valueSeed) + index);
    for (int at = offset; at < end; at += Long.BYTES) {
      state += ODD_STEP;
      LONGS.set(to, at, scramble(state));
    }
    return end;
  }

  private static long scramble(long number) {
    long product = (number ^ (number >>> 32)) * ODD_STEP;
    product = (product ^ (product >>> 29)) * ODD_STEP;
    return product ^ (product >>> 32);
  }
}
