package io.vertikv.redis.series;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Arrays;

/**
 * The encoding of up to {@value #SAMPLES_MAX} samples, by column.
 *
 * <pre>
 * version u8 = 1 | count varint | times | decimal places u8 | values | count varint | exception*
 * exception:  index varint | f64
 * </pre>
 *
 * Times and values are {@link PackedNumbers}. Values are {@link Decimals}; an exception replaces one that has no such form.
 */
final class Chunk {
  static final int SAMPLES_MAX = 1024;
  private static final int VERSION = 1;
  /** The decimal places are chosen by about so many values. */
  private static final int PROBES = 32;
  /** With more than one exception in so many values, all are stored raw. */
  private static final int VALUES_PER_EXCEPTION = 4;

  private Chunk() {}

  static byte[] encode(Samples samples, int from, int until) {
    int count = until - from;
    ByteWriter out = new ByteWriter(2 * count + 32).u8(VERSION).varint(count);
    PackedNumbers.write(samples.times, from, until, out);
    long[] numbers = new long[count];
    ByteWriter exceptions = new ByteWriter();
    int places = probePlaces(samples.values, from, until);
    int inexact = 0;
    for (int i = 0; i < count; i++) {
      numbers[i] = Decimals.scaled(samples.values[from + i], places);
      if (numbers[i] != Decimals.INEXACT) continue;
      numbers[i] = i == 0 ? 0 : numbers[i - 1];
      exceptions.varint(i).u64(Double.doubleToLongBits(samples.values[from + i]));
      inexact++;
    }
    boolean raw = inexact > count / VALUES_PER_EXCEPTION;
    if (raw) Arrays.setAll(numbers, i -> Double.doubleToLongBits(samples.values[from + i]));
    PackedNumbers.write(numbers, 0, count, out.u8(raw ? Decimals.RAW : places));
    return (raw ? out.varint(0) : out.varint(inexact).raw(exceptions.buffer(), 0, exceptions.length())).finish();
  }

  private static int probePlaces(double[] values, int from, int until) {
    int most = 0;
    // An odd step, so that values that alternate are both seen.
    for (int i = from; i < until; i += (until - from) / PROBES | 1) {
      int places = Decimals.places(values[i]);
      if (places != Decimals.RAW) most = Math.max(most, places);
    }
    return most;
  }

  /** Replaces the buffer's samples. The order of their times is not checked. */
  static Samples decode(byte[] chunk, Samples into) {
    ByteReader in = new ByteReader(chunk);
    in.expectVersion(VERSION, "chunk of a time series");
    long count = in.varint();
    if (count < 1 || count > SAMPLES_MAX) throw new MalformedBytes("a chunk of " + count + " samples");
    int size = (int) count;
    into.reserve(size);
    into.size = size;
    PackedNumbers.read(in, into.times, size);
    int places = Decimals.checked(in.u8());
    long[] numbers = into.scratch();
    double[] values = into.values;
    PackedNumbers.read(in, numbers, size);
    if (places == Decimals.RAW) for (int i = 0; i < size; i++) values[i] = Double.longBitsToDouble(numbers[i]);
    else for (int i = 0; i < size; i++) values[i] = Decimals.value(numbers[i], places);
    for (int left = in.count(); left > 0; left--) {
      long at = in.varint();
      if (at < 0 || at >= size) throw new MalformedBytes("an exception outside of its chunk");
      values[(int) at] = Double.longBitsToDouble(in.u64());
    }
    in.expectEnd();
    return into;
  }
}
