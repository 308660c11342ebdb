package io.vertikv.store.bytes;

import java.util.Arrays;

/**
 * Order-preserving encodings. A byte string is escaped so that a further suffix never disturbs its order: 00 becomes
 * 00 FF and the end is 00 01 (FoundationDB's tuple layer does the same). Keys seldom hold zero bytes, so the cost is
 * two bytes; TiKV's groups of eight cost one in eight.
 *
 * <pre>
 *   ""       -> 00 01
 *   "a"      -> 61 00 01
 *   "a\0b"   -> 61 00 FF 62 00 01
 * </pre>
 */
public final class OrderedBytes {
  private static final byte ESCAPE = 0x00;
  private static final byte ESCAPED_ZERO = (byte) 0xFF;
  private static final byte TERMINATOR = 0x01;
  public static final int TERMINATOR_BYTES = 2;

  private OrderedBytes() {}

  /** Bytes that {@link #escape} writes for this slice. */
  public static int escapedLength(byte[] bytes, int offset, int count) {
    int zeros = 0;
    for (int i = offset; i < offset + count; i++) if (bytes[i] == 0) zeros++;
    return count + zeros + TERMINATOR_BYTES;
  }

  /** Writes the escaped slice and its end mark at a position; returns the position behind it. */
  public static int escape(byte[] from, int offset, int count, byte[] to, int position) {
    for (int i = offset; i < offset + count; i++) {
      byte b = from[i];
      to[position++] = b;
      if (b == ESCAPE) to[position++] = ESCAPED_ZERO;
    }
    to[position++] = ESCAPE;
    to[position++] = TERMINATOR;
    return position;
  }

  public static byte[] escape(byte[] bytes) {
    byte[] escaped = new byte[escapedLength(bytes, 0, bytes.length)];
    escape(bytes, 0, bytes.length, escaped, 0);
    return escaped;
  }

  /** Where the escapes of all strings of a range lie, whatever follows them. */
  public static KeyRange escape(KeyRange range) {
    byte[] end = range.unbounded() ? range.end() : withoutTerminator(escape(range.end()));
    return new KeyRange(withoutTerminator(escape(range.start())), end);
  }

  /**
   * A bound of a range is no whole string: the escape of every string that has it as a prefix, or sorts at or behind it, must
   * sort at or behind the bound, so the end mark is left off.
   */
  private static byte[] withoutTerminator(byte[] escaped) {
    return Arrays.copyOf(escaped, escaped.length - TERMINATOR_BYTES);
  }

  /** Position just behind the end mark of the escaped string that starts at {@code offset}. */
  public static int endOf(byte[] escaped, int offset) {
    for (int i = offset; i + 1 < escaped.length; i++) {
      if (escaped[i] != ESCAPE) continue;
      if (escaped[i + 1] == TERMINATOR) return i + 2;
      if (escaped[i + 1] != ESCAPED_ZERO) throw new MalformedBytes("bad escape at " + i);
      i++;
    }
    throw new MalformedBytes("escaped string without an end");
  }

  /** Whether {@link #endOf} would find an end. A bound of a range may have none. */
  public static boolean isWhole(byte[] bytes, int offset) {
    for (int i = offset; i + 1 < bytes.length; i++) {
      if (bytes[i] == ESCAPE && bytes[++i] != ESCAPED_ZERO) return bytes[i] == TERMINATOR;
    }
    return false;
  }

  /** The string that was escaped at {@code offset}; its end is {@link #endOf}. */
  public static byte[] unescape(byte[] escaped, int offset) {
    int end = endOf(escaped, offset) - TERMINATOR_BYTES;
    byte[] bytes = new byte[end - offset];
    int length = 0;
    for (int i = offset; i < end; i++) {
      bytes[length++] = escaped[i];
      if (escaped[i] == ESCAPE) i++;
    }
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  /** A double as eight bytes whose unsigned order is the order of the numbers; -0.0 becomes 0.0. NaN is refused. */
  public static long orderedDouble(double value) {
    if (Double.isNaN(value)) throw new IllegalArgumentException("NaN has no order");
    long bits = Double.doubleToRawLongBits(value == 0 ? 0.0 : value);
    return bits < 0 ? ~bits : bits | Long.MIN_VALUE;
  }

  public static double doubleOf(long ordered) {
    return Double.longBitsToDouble(ordered < 0 ? ordered & Long.MAX_VALUE : ~ordered);
  }
}
