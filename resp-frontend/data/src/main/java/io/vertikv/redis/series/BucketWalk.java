package io.vertikv.redis.series;

/**
 * Aggregates the samples of a query into rows, in either direction. EMPTY adds the buckets between two samples. With TWA it also adds those up to the
 * ends of the range, but only where the series has a sample on both sides.
 */
final class BucketWalk {
  private final RangeQuery query;
  private final AggregationOptions options;
  private final Series series;
  private final boolean reverse;
  private final SampleRows rows;
  private final Buckets buckets;
  /** From one bucket's start to the next one's. */
  private final long step;
  private final boolean interpolates;
  private final Aggregator[] aggregators;
  private final BucketState[] states;
  private final boolean[] hasSamples;
  private final double[] row;
  private boolean isOpen;
  /** Of the open bucket. */
  private long start;
  private long last;
  /** Of the last sample that is not NaN. */
  private long numberTime;
  /** Null: none was needed yet. */
  private Gap recentGap;

  BucketWalk(RangeQuery query, Series series, boolean reverse, SampleRows rows) {
    this.query = query;
    this.series = series;
    this.reverse = reverse;
    this.rows = rows;
    options = query.aggregation;
    buckets = new Buckets(options.duration(), query.alignment);
    step = reverse ? -options.duration() : options.duration();
    interpolates = options.aggregators().contains(Aggregator.TWA);
    aggregators = options.aggregators().toArray(Aggregator[]::new);
    states = options.aggregators().stream().map(each -> each.newState(reverse)).toArray(BucketState[]::new);
    hasSamples = new boolean[states.length];
    row = new double[states.length];
  }

  void add(Samples batch) {
    series.tx.execution().spend((long) batch.size * (states.length - 1) / SeriesRows.SAMPLES_PER_ROW);
    long[] times = batch.times;
    for (int at = 0, until; at < batch.size && !rows.isFull(); at = until) {
      if (!isOpen) begin(times[at]);
      else if (isBeyond(times[at])) advance(times[at], batch.values[at]);
      until = at + 1;
      while (until < batch.size && !isBeyond(times[until])) until++;
      for (int i = 0; i < states.length; i++) hasSamples[i] |= addRun(aggregators[i], states[i], batch, at, until);
      for (int i = at; interpolates && i < until; i++) if (!Double.isNaN(batch.values[i])) numberTime = times[i];
    }
  }

  private static boolean addRun(Aggregator aggregator, BucketState state, Samples batch, int from, int until) {
    boolean any = false;
    for (int i = from; i < until; i++) {
      if (!aggregator.takes(batch.values[i])) continue;
      state.add(batch.times[i], batch.values[i]);
      any = true;
    }
    return any;
  }

  private boolean isBeyond(long time) { return reverse ? time < start : time > last; }

  private void begin(long time) {
    if (interpolates) fill(buckets.startOf(reverse ? query.to : query.from), buckets.startOf(time), false);
    open(time);
    Samples neighbour = neighbour(time, !reverse);
    if (neighbour.size > 0) for (BucketState state : states) state.enterFrom(neighbour.times[0], neighbour.values[0]);
  }

  /** The nearest sample that is a number, whatever the filters say; none unless TWA needs it. */
  private Samples neighbour(long time, boolean earlier) {
    int count = interpolates ? 1 : 0;
    return earlier ? series.before(time, count, true) : series.after(time, count, true);
  }

  private void open(long time) {
    isOpen = true;
    start = buckets.startOf(time);
    last = buckets.lastOf(time);
    for (BucketState state : states) state.bound(low(start), high(start));
  }

  private long low(long bucket) { return Math.max(bucket, query.from); }

  private long high(long bucket) { return Math.min(Buckets.plus(bucket, options.duration()), query.to); }

  private void advance(long time, double value) {
    if (!Double.isNaN(value)) for (BucketState state : states) state.leaveTo(time, value);
    close();
    fill(start + step, buckets.startOf(time), false);
    open(time);
  }

  private void close() {
    boolean isReported = options.reportsEmpty();
    for (boolean has : hasSamples) isReported |= has;
    for (int i = 0; i < states.length; i++) {
      if (hasSamples[i]) row[i] = states[i].result();
      else if (isReported && aggregators[i] == Aggregator.TWA) row[i] = estimate();
      else row[i] = states[i].emptyResult();
      if (hasSamples[i]) states[i].carryOver();
      else states[i].reset();
      hasSamples[i] = false;
    }
    if (isReported) rows.add(label(), row);
  }

  private long label() { return Math.max(0, start) + options.labelOffset(); }

  /** The TWA of the open bucket if that has only NaN. */
  private double estimate() {
    long first = Math.max(0, start);
    return new Gap(gapAt(low(first)).earlier, gapAt(high(first)).later).mean(low(first), high(first));
  }

  /** The numbers before the time, and those from it on. Without the cache, each bucket in a long run of NaN would scan that run. */
  private Gap gapAt(long time) {
    if (recentGap == null || !recentGap.has(time))
      recentGap = new Gap(series.before(time, 2, true), series.after(time - 1, 2, true));
    return recentGap;
  }

  void finish() {
    if (rows.isFull()) return;
    long end = buckets.startOf(reverse ? query.from : query.to);
    if (!isOpen) {
      if (interpolates) fill(buckets.startOf(reverse ? query.to : query.from), end, true);
      return;
    }
    Samples neighbour = neighbour(numberTime, reverse);
    if (neighbour.size > 0) for (BucketState state : states) state.leaveTo(neighbour.times[0], neighbour.values[0]);
    close();
    // Redis goes on from the reported timestamp, so BUCKETTIMESTAMP + shifts the first of these buckets.
    if (interpolates && label() >= 0 && buckets.startOf(label()) >= 0) fill(buckets.startOf(label()) + step, end, true);
  }

  /** Adds the empty buckets from one start to another, if the query wants them. */
  private void fill(long first, long end, boolean includesEnd) {
    if (!options.reportsEmpty() || first < 0 || (includesEnd && end < 0) || (reverse ? first < end : first > end))
      return;
    long count = Buckets.plus(Long.divideUnsigned(reverse ? first - end : end - first, options.duration()),
        includesEnd ? 1 : 0);
    Gap gap = interpolates && count > 0 ? gapAt(low(first)) : null;
    if (gap != null && !gap.isEnclosed()) return;
    long bucket = first;
    for (int left = rows.reserve(count); left > 0; left--, bucket += step) {
      for (int i = 0; i < states.length; i++)
        row[i] = aggregators[i] == Aggregator.TWA ? gap.mean(low(bucket), high(bucket)) : states[i].emptyResult();
      rows.add(bucket + options.labelOffset(), row);
    }
  }

  /** The two numbers on each side of a time without any, the nearest first. */
  private record Gap(Samples earlier, Samples later) {
    boolean has(long time) {
      return (earlier.size == 0 || earlier.times[0] < time) && (later.size == 0 || time <= later.times[0]);
    }

    boolean isEnclosed() { return earlier.size > 0 && later.size > 0; }

    /** Beyond the series' ends, the outermost value holds for half of the distance to its neighbour. */
    double mean(long low, long high) {
      if (isEnclosed()) return (heightAt(low) + heightAt(high)) / 2;
      if (later.size == 2 && (later.times[1] - later.times[0]) / 2 > later.times[0] - high) return later.values[0];
      if (earlier.size == 2 && (earlier.times[0] - earlier.times[1]) / 2 > low - earlier.times[0])
        return earlier.values[0];
      return Double.NaN;
    }

    private double heightAt(long time) {
      return TimeWeighted.interpolate(time, earlier.times[0], earlier.values[0], later.times[0], later.values[0]);
    }
  }
}
