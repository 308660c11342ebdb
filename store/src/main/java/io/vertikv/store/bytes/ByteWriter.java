package io.vertikv.store.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/** A growing byte buffer for codecs. Numbers are big-endian unless the name says otherwise. Not thread-safe. */
public final class ByteWriter {
  /** A record above this size is worth {@link #measured}. */
  public static final int LARGE_BYTES = 1 << 20;

  private static final VarHandle U16 = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle U32 = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle U64 = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final int DEFAULT_CAPACITY = 64;
  private static final int VARINT_BYTES_MAX = 10;

  private byte[] buffer;
  private int length;
  /** What {@link #raw} has counted instead of writing it; -1: it writes. */
  private long measuredBytes = -1;

  public ByteWriter() { this(DEFAULT_CAPACITY); }

  public ByteWriter(int capacity) { buffer = new byte[Math.max(capacity, 8)]; }

  /**
   * Runs the codec twice: to measure its record, and to write it into an array of that size. A buffer that grows and is then trimmed
   * takes over twice as much. The codec must not read back what it writes.
   */
  public static byte[] measured(Consumer<ByteWriter> codec) {
    ByteWriter sizes = new ByteWriter();
    sizes.measuredBytes = 0;
    codec.accept(sizes);
    ByteWriter out = new ByteWriter(Math.toIntExact(sizes.length + sizes.measuredBytes));
    codec.accept(out);
    return out.finish();
  }

  public ByteWriter u8(int value) {
    room(1);
    buffer[length++] = (byte) value;
    return this;
  }

  public ByteWriter u16(int value) {
    room(2);
    U16.set(buffer, length, (short) value);
    length += 2;
    return this;
  }

  public ByteWriter u32(int value) {
    room(4);
    U32.set(buffer, length, value);
    length += 4;
    return this;
  }

  public ByteWriter u64(long value) {
    room(8);
    U64.set(buffer, length, value);
    length += 8;
    return this;
  }

  /** LEB128, as in protobuf and RocksDB: seven bits a byte, low bits first; for values that are never negative. */
  public ByteWriter varint(long value) {
    // Exact near the end, so that a buffer of the right size does not grow.
    if (buffer.length - length < VARINT_BYTES_MAX) room(varintBytes(value));
    length = putVarint(buffer, length, value);
    return this;
  }

  /** What {@link #varint} writes for this value. */
  public static int varintBytes(long value) {
    return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
  }

  /** {@link #varint} for a record that is built in an array of its exact size. Returns the position after it. */
  public static int putVarint(byte[] bytes, int position, long value) {
    int at = position;
    for (; (value & ~0x7FL) != 0; value >>>= 7) bytes[at++] = (byte) (value | 0x80);
    bytes[at] = (byte) value;
    return at + 1;
  }

  public ByteWriter raw(byte[] bytes) { return raw(bytes, 0, bytes.length); }

  public ByteWriter raw(byte[] bytes, int offset, int count) {
    if (measuredBytes >= 0) {
      measuredBytes += count;
      return this;
    }
    room(count);
    System.arraycopy(bytes, offset, buffer, length, count);
    length += count;
    return this;
  }

  /** A varint length, then the bytes. */
  public ByteWriter sized(byte[] bytes) {
    return varint(bytes.length).raw(bytes);
  }

  /** {@link #sized} bytes of UTF-8. */
  public ByteWriter text(String text) {
    return sized(text.getBytes(StandardCharsets.UTF_8));
  }

  public ByteWriter setU32(int position, int value) {
    U32.set(buffer, position, value);
    return this;
  }

  public int length() { return length; }

  /** The backing array, valid up to {@link #length()} and until the next write. */
  public byte[] buffer() {
    return buffer;
  }

  public void clear() { length = 0; }

  /** Forgets what was written behind this length. */
  public void cutBack(int to) {
    if (to > length) throw new IllegalArgumentException("there are " + length + " bytes, not " + to);
    length = to;
  }

  public byte[] toByteArray() { return length == buffer.length ? buffer.clone() : Arrays.copyOf(buffer, length); }

  /** What was written and then the tail, in a new array; the tail is copied only once. */
  public byte[] followedBy(byte[] tail) {
    byte[] all = Arrays.copyOf(buffer, Math.addExact(length, tail.length));
    System.arraycopy(tail, 0, all, length, tail.length);
    return all;
  }

  /** As {@link #toByteArray}, without a copy if the capacity was exact: the result is valid until the writer is used again. */
  public byte[] finish() {
    return length == buffer.length ? buffer : Arrays.copyOf(buffer, length);
  }

  public Bytes toBytes() { return Bytes.of(toByteArray()); }

  /** Makes room for so many bytes at once: growing in steps would need it two times over. */
  public ByteWriter expect(int more) {
    if (buffer.length - length < more) buffer = Arrays.copyOf(buffer, Math.addExact(length, more));
    return this;
  }

  private void room(int more) {
    if (buffer.length - length < more) grow(more);
  }

  private void grow(int more) {
    buffer = Arrays.copyOf(buffer, Math.max(buffer.length + (buffer.length >> 1), Math.addExact(length, more)));
  }
}
