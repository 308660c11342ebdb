package io.vertikv.search.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.series.RangeQuery;
import io.vertikv.redis.series.SeriesArgs;

/**
 * The arguments of a query by label. As in Redis, an option is found by its first occurrence among all words, and the
 * order of the checks decides which error a client gets.
 *
 * @param range    null unless the kind is {@link Kind#RANGES}
 * @param grouping null: there is no GROUPBY
 */
record SeriesQuery(Kind kind, LabelFilter filter, ShownLabels shown, boolean isLatest, RangeQuery range,
    SeriesGrouping grouping) {
  /** An event loop parses the arguments. */
  private static final int ARGUMENT_BYTES_MAX = 1 << 20;

  enum Kind {
    NAMES, LAST_SAMPLES, RANGES
  }

  /** @throws CommandError the arguments are wrong */
  static SeriesQuery of(Args args) {
    if (args.totalBytes() + args.count() > ARGUMENT_BYTES_MAX)
      throw SeriesArgs.error("a query by label is limited to " + ARGUMENT_BYTES_MAX + " bytes");
    if (args.is(0, "TS.QUERYINDEX"))
      return new SeriesQuery(Kind.NAMES, new LabelFilter(args, 1, args.count()), ShownLabels.NONE, false, null, null);
    if (args.is(0, "TS.MGET")) return ofLastSamples(args);
    return ofRanges(args);
  }

  private static SeriesQuery ofLastSamples(Args args) {
    int filterAt = SeriesArgs.find(args, 1, "FILTER");
    if (filterAt < 0) throw Errors.arity(args.text(0));
    ShownLabels shown = ShownLabels.of(args);
    return new SeriesQuery(Kind.LAST_SAMPLES, new LabelFilter(args, filterAt + 1, args.count()), shown,
        SeriesArgs.find(args, 1, "LATEST") > 0, null, null);
  }

  private static SeriesQuery ofRanges(Args args) {
    RangeQuery range = new RangeQuery(args, 1, args.is(0, "TS.MREVRANGE"));
    int filterAt = SeriesArgs.find(args, 1, "FILTER");
    if (filterAt < 0) throw SeriesArgs.error("missing FILTER argument");
    ShownLabels shown = ShownLabels.of(args);
    int groupAt = SeriesArgs.find(args, 1, "GROUPBY");
    if (groupAt > 0 && groupAt < filterAt) throw SeriesArgs.error("GROUPBY should always come after filter");
    int filterEnd = groupAt > 0 ? groupAt : args.count();
    if (filterEnd == filterAt + 1) throw SeriesArgs.error("missing labels for filter argument");
    LabelFilter filter = new LabelFilter(args, filterAt + 1, filterEnd);
    SeriesGrouping grouping = groupAt > 0 ? SeriesGrouping.of(args, groupAt) : null;
    if (grouping != null && range.aggregators().size() > 1)
      throw SeriesArgs.error("GROUPBY is not allowed when multiple aggregators are specified");
    return new SeriesQuery(Kind.RANGES, filter, shown, range.isLatest(), range, grouping);
  }

  int valuesPerSample() { return range == null ? 1 : Math.max(1, range.aggregators().size()); }
}
