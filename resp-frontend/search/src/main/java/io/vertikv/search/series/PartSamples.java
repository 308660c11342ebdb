package io.vertikv.search.series;

import io.vertikv.redis.series.SampleRows;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.function.LongConsumer;

/**
 * The samples of one series on their way to the client's node. Each has as many values as the query has aggregators, or
 * one. Near timestamps and round values take few bytes.
 *
 * <pre>
 * (timestamp XOR the one before varint | (bits of a value, reversed varint)*)*
 * </pre>
 */
final class PartSamples {
  /** A varint at its longest, in this buffer and in that of the part, each of which may be half empty. */
  private static final int HEAP_BYTES_PER_NUMBER = 40;

  private final ByteWriter out = new ByteWriter();
  private final LongConsumer keep;
  private long lastTimestamp;

  /** @param keep is told of memory before it is filled */
  PartSamples(LongConsumer keep) { this.keep = keep; }

  void add(long timestamp, double... values) {
    keep.accept((long) HEAP_BYTES_PER_NUMBER * (1 + values.length));
    out.varint(timestamp ^ lastTimestamp);
    lastTimestamp = timestamp;
    for (double value : values) out.varint(Long.reverse(Double.doubleToRawLongBits(value)));
  }

  void addAll(SampleRows rows, boolean lastFirst) {
    double[] values = new double[rows.width()];
    for (int i = 0; i < rows.size(); i++) {
      int row = lastFirst ? rows.size() - 1 - i : i;
      for (int column = 0; column < values.length; column++) values[column] = rows.value(row, column);
      add(rows.time(row), values);
    }
  }

  byte[] encoded() { return out.toByteArray(); }

  static final class Reader {
    private final ByteReader in;
    private final double[] values;
    private long timestamp;

    Reader(byte[] encoded, int valuesPerSample) {
      in = new ByteReader(encoded);
      values = new double[valuesPerSample];
    }

    /** False: there is no further sample. */
    boolean next() {
      if (in.remaining() == 0) return false;
      timestamp ^= in.varint();
      for (int i = 0; i < values.length; i++) values[i] = Double.longBitsToDouble(Long.reverse(in.varint()));
      return true;
    }

    long timestamp() { return timestamp; }

    /** The array is used again for the next sample. */
    double[] values() { return values; }
  }
}
