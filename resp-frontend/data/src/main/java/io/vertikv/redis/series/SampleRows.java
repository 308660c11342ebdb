package io.vertikv.redis.series;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.txn.Execution;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.LongConsumer;

/** The result of a query: for each row a time, and one value for each aggregator. */
public final class SampleRows {
  /** What a reply is judged to take for a row and for each of its values, at least. */
  private static final int ROW_REPLY_BYTES = 80;
  private static final int VALUE_REPLY_BYTES = 40;
  private static final int CAPACITY_MIN = 16;
  private static final long NUMBERS_MAX = 1 << 28;
  private static final CommandError TOO_MANY = SeriesArgs.error("the result has too many samples");

  private final Execution execution;
  private final int width;
  private final long limit;
  private final LongConsumer replyBytes;
  private long[] times = new long[0];
  private double[] values = new double[0];
  private int size;

  /**
   * @param limit      further rows are dropped
   * @param replyBytes is told the length of the whole {@link #reply} before memory is taken for more rows; it may throw
   */
  public SampleRows(Execution execution, int width, long limit, LongConsumer replyBytes) {
    this.execution = execution;
    this.width = width;
    this.limit = limit;
    this.replyBytes = replyBytes;
  }

  public int size() { return size; }

  public int width() { return width; }

  public long time(int row) { return times[row]; }

  public double value(int row, int column) { return values[row * width + column]; }

  boolean isFull() { return size >= limit; }

  /** Makes room for so many more rows, and returns how many of them the limit allows. */
  int reserve(long more) {
    long rows = size + Math.min(more, limit - size);
    if (rows > times.length) {
      replyBytes.accept(Math.min(rows, NUMBERS_MAX) * (ROW_REPLY_BYTES + (long) width * VALUE_REPLY_BYTES));
      if (rows > NUMBERS_MAX / (1 + width)) throw TOO_MANY;
      int capacity = (int) Math.min(limit, Math.max(rows, Math.max(CAPACITY_MIN, 2L * times.length)));
      execution.keep((long) (capacity - times.length) * (1 + width) * Long.BYTES);
      // Each row is written as text later, which takes longer than finding it.
      execution.spend((long) (capacity - times.length) * width / CAPACITY_MIN);
      times = Arrays.copyOf(times, capacity);
      values = Arrays.copyOf(values, capacity * width);
    }
    return (int) (rows - size);
  }

  /** Copies the row's values. */
  public void add(long time, double[] row) {
    if (reserve(1) == 0) return;
    System.arraycopy(row, 0, values, size * width, width);
    times[size++] = time;
  }

  /** Only for rows of one value. */
  void addAll(Samples samples) {
    int count = reserve(samples.size);
    System.arraycopy(samples.times, 0, times, size, count);
    System.arraycopy(samples.values, 0, values, size, count);
    size += count;
  }

  /** The items are made when they are read, so a waiting reply holds only the numbers. No row may be added afterwards. */
  public RespReply reply() {
    return RespReply.array(new Items(times, values, width, size));
  }

  private static final class Items extends AbstractList<RespReply> implements RandomAccess {
    private final long[] times;
    private final double[] values;
    private final int width;
    private final int size;

    Items(long[] times, double[] values, int width, int size) {
      this.times = times;
      this.values = values;
      this.width = width;
      this.size = size;
    }

    @Override
    public RespReply get(int row) {
      RespReply[] items = new RespReply[1 + width];
      items[0] = RespReply.integer(times[Objects.checkIndex(row, size)]);
      for (int column = 0; column < width; column++) items[1 + column] = SampleText.reply(values[row * width + column]);
      return RespReply.array(Arrays.asList(items));
    }

    @Override
    public int size() { return size; }
  }
}
