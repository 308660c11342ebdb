package io.vertikv.redis.series;

import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.Arrays;

/**
 * The newest samples, which lie in the header. Each append replicates the whole header, so they are few, and in an encoding that only grows.
 *
 * <pre>
 * sample:  change of the step in time, zigzag varint | value
 * value:   2 × zigzag(change of the integer) varint,  or:  2 × decimal places + 1 varint | the integer, zigzag varint, or f64 if raw
 * </pre>
 */
final class Tail {
  static final int BYTES_TARGET = 256;
  private static final int SAMPLE_BYTES_MAX = 20;

  private final ByteWriter bytes;
  private int size;
  private long firstTime;
  private long lastTime;
  private double lastValue;
  private long step;
  private int places;
  private long scaled;

  Tail() { this(Slice.EMPTY); }

  Tail(Slice encoded) {
    bytes = new ByteWriter(encoded.length() + SAMPLE_BYTES_MAX).raw(encoded.array(), encoded.offset(),
        encoded.length());
    for (ByteReader in = reader(); in.remaining() > 0;) readNext(in);
  }

  private ByteReader reader() { return new ByteReader(bytes.buffer(), 0, bytes.length()); }

  private void readNext(ByteReader in) {
    advance(lastTime + step + PackedNumbers.signed(in.varint()));
    long code = in.varint();
    if ((code & 1) == 0) {
      scaled += PackedNumbers.signed(code >>> 1);
    } else if (code >>> 1 == Decimals.RAW) {
      lastValue = Double.longBitsToDouble(in.u64());
      return;
    } else {
      places = Decimals.checked(code >>> 1);
      scaled = PackedNumbers.signed(in.varint());
    }
    lastValue = Decimals.value(scaled, places);
  }

  private void advance(long time) {
    if (size++ == 0) firstTime = time;
    else step = time - lastTime;
    lastTime = time;
  }

  void append(long time, double value) {
    bytes.varint(PackedNumbers.zigzag(time - lastTime - step));
    advance(time);
    lastValue = value;
    long next = Decimals.scaled(value, places);
    if (next != Decimals.INEXACT) {
      bytes.varint(PackedNumbers.zigzag(next - scaled) << 1);
      scaled = next;
      return;
    }
    int needed = Decimals.places(value);
    bytes.varint(2L * needed + 1);
    if (needed == Decimals.RAW) {
      bytes.u64(Double.doubleToLongBits(value));
    } else {
      places = needed;
      scaled = Decimals.scaled(value, places);
      bytes.varint(PackedNumbers.zigzag(scaled));
    }
  }

  /** Replaces the buffer's samples. */
  Samples decode(Samples into) {
    into.size = 0;
    into.reserve(size);
    Tail state = new Tail();
    for (ByteReader in = reader(); in.remaining() > 0;) {
      state.readNext(in);
      into.add(state.lastTime, state.lastValue);
    }
    return into;
  }

  boolean startsWith(Tail other) {
    int length = other.bytes.length();
    return length <= bytes.length() && Arrays.equals(bytes.buffer(), 0, length, other.bytes.buffer(), 0, length);
  }

  Slice encoded() { return Slice.of(bytes); }

  boolean isFull() { return bytes.length() >= BYTES_TARGET; }

  int size() { return size; }

  /** This and the following are 0 without samples. */
  long firstTime() { return firstTime; }

  long lastTime() { return lastTime; }

  double lastValue() { return lastValue; }
}
