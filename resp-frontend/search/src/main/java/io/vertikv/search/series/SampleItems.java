package io.vertikv.search.series;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.series.Sample;
import io.vertikv.redis.series.SampleText;
import java.util.AbstractList;
import java.util.Collection;
import java.util.RandomAccess;
import java.util.function.LongConsumer;

/** The samples of one series in a reply. Each item is made when it is read, since a series may have millions. */
final class SampleItems extends AbstractList<RespReply> implements RandomAccess {
  /** In an array here, and as text in a buffer that grows and in its copy. */
  private static final int HEAP_BYTES_PER_NUMBER = 64;

  private final int width;
  private final long[] timestamps;
  private final double[] values;

  private SampleItems(int count, int width, LongConsumer keep) {
    keep.accept((long) HEAP_BYTES_PER_NUMBER * count * (1 + width));
    this.width = width;
    timestamps = new long[count];
    values = new double[count * width];
  }

  /** @param encoded see {@link PartSamples}. @param keep is told of memory before it is filled */
  static SampleItems of(byte[] encoded, int width, LongConsumer keep) {
    int count = 0;
    for (PartSamples.Reader in = new PartSamples.Reader(encoded, width); in.next();) count++;
    SampleItems items = new SampleItems(count, width, keep);
    PartSamples.Reader in = new PartSamples.Reader(encoded, width);
    for (int row = 0; in.next(); row++) {
      items.timestamps[row] = in.timestamp();
      System.arraycopy(in.values(), 0, items.values, row * width, width);
    }
    return items;
  }

  static SampleItems of(Collection<Sample> samples, LongConsumer keep) {
    SampleItems items = new SampleItems(samples.size(), 1, keep);
    int row = 0;
    for (Sample sample : samples) {
      items.timestamps[row] = sample.time();
      items.values[row++] = sample.value();
    }
    return items;
  }

  @Override
  public RespReply get(int row) {
    RespReply[] items = new RespReply[1 + width];
    items[0] = RespReply.integer(timestamps[row]);
    for (int column = 0; column < width; column++) items[1 + column] = SampleText.reply(values[row * width + column]);
    return RespReply.array(items);
  }

  @Override
  public int size() { return timestamps.length; }
}
