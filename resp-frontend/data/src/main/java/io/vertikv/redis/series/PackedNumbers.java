package io.vertikv.redis.series;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;

/**
 * Numbers as their differences, each in as few bits as its group needs. A constant step takes no bits. All arithmetic wraps around.
 *
 * <pre>
 * numbers:  the first, zigzag varint | group*
 * group, of up to 128 differences:  the least, zigzag varint | width u8 | unless that is 0:  shift u8 | word u64*
 * </pre>
 *
 * A difference is the least plus its bits, shifted left. Words are filled from their lowest bit.
 */
final class PackedNumbers {
  private static final int GROUP = 128;

  private PackedNumbers() {}

  static long zigzag(long signed) { return signed << 1 ^ signed >> 63; }

  static long signed(long zigzag) { return zigzag >>> 1 ^ -(zigzag & 1); }

  static void write(long[] numbers, int from, int until, ByteWriter out) {
    out.varint(zigzag(numbers[from]));
    for (int at = from + 1; at < until; at += GROUP) writeGroup(numbers, at, Math.min(until, at + GROUP), out);
  }

  private static void writeGroup(long[] numbers, int from, int until, ByteWriter out) {
    long least = Long.MAX_VALUE;
    for (int i = from; i < until; i++) least = Math.min(least, numbers[i] - numbers[i - 1]);
    long used = 0;
    for (int i = from; i < until; i++) used |= numbers[i] - numbers[i - 1] - least;
    out.varint(zigzag(least));
    if (used == 0) {
      out.u8(0);
      return;
    }
    int shift = Long.numberOfTrailingZeros(used);
    int width = Long.SIZE - Long.numberOfLeadingZeros(used) - shift;
    out.u8(width).u8(shift);
    long word = 0;
    int filled = 0;
    for (int i = from; i < until; i++) {
      long bits = (numbers[i] - numbers[i - 1] - least) >>> shift;
      word |= bits << filled;
      filled += width;
      if (filled < Long.SIZE) continue;
      out.u64(word);
      filled -= Long.SIZE;
      word = filled == 0 ? 0 : bits >>> (width - filled);
    }
    if (filled > 0) out.u64(word);
  }

  static void read(ByteReader in, long[] numbers, int count) {
    numbers[0] = signed(in.varint());
    for (int at = 1; at < count; at += GROUP) readGroup(in, numbers, at, Math.min(count, at + GROUP));
  }

  private static void readGroup(ByteReader in, long[] numbers, int from, int until) {
    long least = signed(in.varint());
    int width = in.u8();
    long number = numbers[from - 1];
    if (width == 0) {
      for (int i = from; i < until; i++) numbers[i] = number += least;
      return;
    }
    int shift = in.u8();
    if (width + shift > Long.SIZE) throw new MalformedBytes("numbers of " + (width + shift) + " bits");
    long mask = -1L >>> (Long.SIZE - width);
    long word = 0;
    int left = 0;
    for (int i = from; i < until; i++) {
      long bits = word;
      if (left >= width) {
        word >>>= width;
        left -= width;
      } else {
        long next = in.u64();
        bits |= next << left;
        // Two shifts, because Java takes a shift by 64 for one by 0.
        word = next >>> 1 >>> (width - left - 1);
        left += Long.SIZE - width;
      }
      numbers[i] = number += least + ((bits & mask) << shift);
    }
  }
}
