package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import java.util.ArrayList;
import java.util.List;

/**
 * AGGREGATION with its options.
 *
 * @param labelOffset what BUCKETTIMESTAMP adds to a bucket's start
 */
record AggregationOptions(List<Aggregator> aggregators, long duration, boolean reportsEmpty, long labelOffset) {
  private static final int AGGREGATORS_MAX = 16;
  private static final CommandError MALFORMED = SeriesArgs.error("Couldn't parse AGGREGATION");
  private static final CommandError UNKNOWN = SeriesArgs.error("Unknown aggregation type");
  private static final CommandError EMPTY_NAME = SeriesArgs.error("Empty aggregation type in list");
  private static final CommandError TOO_MANY = SeriesArgs.error("Too many aggregation types");
  private static final CommandError BAD_DURATION = SeriesArgs.error("bucketDuration must be greater than zero");
  private static final CommandError MISPLACED_EMPTY = SeriesArgs.error(
      "EMPTY flag should be the 3rd or 5th flag after AGGREGATION flag");
  private static final CommandError MISPLACED_LABEL = SeriesArgs.error(
      "BUCKETTIMESTAMP flag should be the 3rd or 4th flag after AGGREGATION flag");
  private static final CommandError BAD_LABEL = SeriesArgs.error("unknown BUCKETTIMESTAMP parameter");

  /** Only the aggregators and the duration. @param at the position of AGGREGATION */
  static AggregationOptions parsePlain(Args args, int at) {
    long duration = SeriesArgs.integer(args, at + 2, MALFORMED);
    if (args.length(at + 1) == 0) throw UNKNOWN;
    List<Aggregator> aggregators = new ArrayList<>();
    for (String name : args.text(at + 1).split(",", AGGREGATORS_MAX + 2)) {
      if (name.isEmpty()) throw EMPTY_NAME;
      if (aggregators.size() == AGGREGATORS_MAX) throw TOO_MANY;
      Aggregator named = Aggregator.named(name);
      if (named == null) throw UNKNOWN;
      aggregators.add(named);
    }
    if (duration <= 0) throw BAD_DURATION;
    return new AggregationOptions(List.copyOf(aggregators), duration, false, 0);
  }

  /** Null: the arguments have no AGGREGATION from the position on. */
  static AggregationOptions parse(Args args, int from) {
    int at = SeriesArgs.find(args, from, "AGGREGATION");
    if (at < 0) return null;
    AggregationOptions plain = parsePlain(args, at);
    int empty = SeriesArgs.find(args, from, "EMPTY");
    if (empty >= 0 && empty != at + 3 && empty != at + 5) throw MISPLACED_EMPTY;
    int label = SeriesArgs.find(args, from, "BUCKETTIMESTAMP");
    if (label >= 0 && label != at + 3 && label != at + 4) throw MISPLACED_LABEL;
    return new AggregationOptions(plain.aggregators, plain.duration, empty >= 0,
        label < 0 ? 0 : labelOffset(args, label + 1, plain.duration));
  }

  private static long labelOffset(Args args, int at, long duration) {
    if (at == args.count()) throw Parse.wrongArity(args);
    if (args.is(at, "START") || args.is(at, "-")) return 0;
    if (args.is(at, "MID") || args.is(at, "~")) return duration / 2;
    if (args.is(at, "END") || args.is(at, "+")) return duration;
    throw BAD_LABEL;
  }
}
