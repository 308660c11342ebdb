package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** The range and the options that TS.RANGE and TS.MRANGE share. Immutable. */
public final class RangeQuery {
  /** Redis ignores further timestamps of FILTER_BY_TS. */
  private static final int TIMES_MAX = 128;
  private static final CommandError BAD_FROM = SeriesArgs.error("wrong fromTimestamp");
  private static final CommandError BAD_TO = SeriesArgs.error("wrong toTimestamp");
  private static final CommandError NO_COUNT = SeriesArgs.error("COUNT argument is missing");
  private static final CommandError BAD_COUNT = SeriesArgs.error("Couldn't parse COUNT");
  private static final CommandError SMALL_COUNT = SeriesArgs.error("Invalid COUNT value");
  private static final CommandError BAD_ALIGN = SeriesArgs.error("unknown ALIGN parameter");
  private static final CommandError LONE_ALIGN = SeriesArgs.error("ALIGN parameter can only be used with AGGREGATION");
  private static final CommandError NO_START = SeriesArgs
      .error("start alignment can only be used with explicit start timestamp");
  private static final CommandError NO_END = SeriesArgs
      .error("end alignment can only be used with explicit end timestamp");
  private static final CommandError NO_VALUES = SeriesArgs.error("FILTER_BY_VALUE one or more arguments are missing");
  private static final CommandError BAD_MIN = SeriesArgs.error("Couldn't parse MIN");
  private static final CommandError BAD_MAX = SeriesArgs.error("Couldn't parse MAX");
  private static final CommandError NO_TIMES = SeriesArgs.error("FILTER_BY_TS one or more arguments are missing");

  private record ValueFilter(double min, double max) {}

  final long from;
  final long to;
  /** Null: the samples are returned as they are. */
  final AggregationOptions aggregation;
  final long alignment;
  private final boolean reverse;
  private final boolean latest;
  private final long count;
  /** Null: there is no such filter. */
  private final ValueFilter values;
  /** Ascending; null: there is no such filter. */
  private final long[] times;

  /**
   * Unknown words are ignored, such as those that only TS.MRANGE has.
   *
   * @param at the position of the range's start; its end must follow
   * @throws CommandError with Redis' texts, in Redis' order
   */
  public RangeQuery(Args args, int at, boolean reverse) {
    this.reverse = reverse;
    from = parseFrom(args, at);
    to = parseTo(args, at + 1);
    latest = SeriesArgs.find(args, at + 2, "LATEST") >= 0;
    count = parseCount(args, at + 2);
    aggregation = AggregationOptions.parse(args, at + 2);
    alignment = parseAlignment(args, at);
    values = parseValues(args, at + 2);
    times = parseTimes(args, at + 2);
  }

  static long parseFrom(Args args, int at) { return args.is(at, "-") ? 0 : SeriesArgs.time(args, at, BAD_FROM); }

  static long parseTo(Args args, int at) {
    return args.is(at, "+") ? Long.MAX_VALUE : SeriesArgs.time(args, at, BAD_TO);
  }

  private static long parseCount(Args args, int first) {
    int at = SeriesArgs.find(args, first, "COUNT");
    // After these words, COUNT names an aggregator.
    for (String option : List.of("AGGREGATION", "REDUCE"))
      if (at > first && SeriesArgs.find(args, first, option) == at - 1) at = SeriesArgs.find(args, at + 1, "COUNT");
    if (at < 0) return Long.MAX_VALUE;
    if (at + 1 == args.count()) throw NO_COUNT;
    return Parse.within(args.integer(at + 1, BAD_COUNT), 1, Long.MAX_VALUE, SMALL_COUNT);
  }

  private long parseAlignment(Args args, int rangeAt) {
    int at = SeriesArgs.find(args, rangeAt + 2, "ALIGN") + 1;
    if (at == 0) return 0;
    if (at == args.count()) throw Parse.wrongArity(args);
    boolean atStart = args.is(at, "START") || args.is(at, "-");
    boolean atEnd = args.is(at, "END") || args.is(at, "+");
    long time = atStart ? from : atEnd ? to : SeriesArgs.time(args, at, BAD_ALIGN);
    if (aggregation == null) throw LONE_ALIGN;
    if (atStart && args.is(rangeAt, "-")) throw NO_START;
    if (atEnd && args.is(rangeAt + 1, "+")) throw NO_END;
    return time;
  }

  private static ValueFilter parseValues(Args args, int first) {
    int at = SeriesArgs.find(args, first, "FILTER_BY_VALUE");
    if (at < 0) return null;
    if (at + 2 >= args.count()) throw NO_VALUES;
    return new ValueFilter(args.decimal(at + 1, BAD_MIN), args.decimal(at + 2, BAD_MAX));
  }

  private static long[] parseTimes(Args args, int first) {
    int at = SeriesArgs.find(args, first, "FILTER_BY_TS");
    if (at < 0) return null;
    long[] times = IntStream.rangeClosed(at + 1, at + TIMES_MAX).takeWhile(each -> SeriesArgs.isTime(args, each))
        .mapToLong(args::integer).sorted().distinct().toArray();
    if (times.length == 0) throw NO_TIMES;
    return times;
  }

  /** Empty without AGGREGATION. */
  public List<Aggregator> aggregators() {
    return aggregation == null ? List.of() : aggregation.aggregators();
  }

  /** {@link Long#MAX_VALUE} without COUNT. */
  public long count() { return count; }

  public boolean isReverse() { return reverse; }

  /** True if a run reads {@link Series#sourceKey}. */
  public boolean isLatest() { return latest; }

  /** @param replyBytes see {@link SampleRows#SampleRows} */
  public SampleRows run(Series series, LongConsumer replyBytes) {
    return run(series, reverse, count, replyBytes);
  }

  /** With another direction and COUNT: Redis applies those of a GROUPBY only to the reduced series. */
  public SampleRows run(Series series, boolean backwards, long limit, LongConsumer replyBytes) {
    SampleRows rows = new SampleRows(series.tx.execution(), Math.max(1, aggregators().size()), limit, replyBytes);
    if (aggregation == null) {
      scan(series, from, to, backwards, rows, rows::addAll);
    } else {
      BucketWalk walk = new BucketWalk(this, series, backwards, rows);
      scan(series, from, to, backwards, rows, walk::add);
      walk.finish();
    }
    return rows;
  }

  /** Shows the samples between two times that pass the filters, until the rows are full. */
  void scan(Series series, long low, long high, boolean backwards, SampleRows rows, Consumer<Samples> sink) {
    Consumer<Samples> filtered = values == null ? sink : batch -> {
      batch.keepValues(values.min, values.max);
      sink.accept(batch);
    };
    if (backwards) scanOpenBucket(series, filtered);
    if (times == null) drain(series.cursor(low, high, backwards), rows, filtered);
    for (int i = 0; times != null && i < times.length; i++) {
      long time = times[backwards ? times.length - 1 - i : i];
      if (time >= low && time <= high) drain(series.cursor(time, time, false), rows, filtered);
    }
    if (!backwards) scanOpenBucket(series, filtered);
  }

  private static void drain(SampleCursor cursor, SampleRows rows, Consumer<Samples> sink) {
    for (Samples batch; !rows.isFull() && (batch = cursor.next()) != null;) sink.accept(batch);
  }

  private void scanOpenBucket(Series series, Consumer<Samples> sink) {
    Sample open = latest && to > series.samples.lastTime() ? Compactions.openBucket(series) : null;
    if (open == null || open.time() < Math.max(from, series.keptFrom()) || open.time() > to) return;
    if (times != null && Arrays.binarySearch(times, open.time()) < 0) return;
    Samples one = new Samples();
    one.add(open.time(), open.value());
    sink.accept(one);
  }
}
