package io.vertikv.search.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.series.BucketState;
import io.vertikv.redis.series.Aggregator;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.SeriesArgs;
import io.vertikv.search.index.QueryBudget;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** GROUPBY label REDUCE reducer. */
record SeriesGrouping(byte[] label, Aggregator reducer) {
  private static final int WORDS = 4;

  /** @param at the position of GROUPBY */
  static SeriesGrouping of(Args args, int at) {
    int reducerAt = SeriesArgs.find(args, 1, "REDUCE") + 1;
    if (reducerAt == 0 || args.count() - at != WORDS) throw Errors.arity(args.text(0));
    Aggregator reducer = reducerAt < args.count() ? Aggregator.named(args.text(reducerAt)) : null;
    if (reducer == null || reducer == Aggregator.FIRST || reducer == Aggregator.LAST || reducer == Aggregator.TWA)
      throw SeriesArgs.error("Invalid reducer type");
    return new SeriesGrouping(ShownLabels.beforeZero(args.bytes(at + 1)), reducer);
  }

  static String nameOf(Aggregator function) { return function.text().toLowerCase(Locale.ROOT); }

  /** The one of a series' labels that names its group; none: the series is in no group. */
  List<Label> needed(List<Label> labels) {
    return labels.stream().filter(each -> Arrays.equals(ShownLabels.beforeZero(each.name().toByteArray()), label))
        .limit(1).toList();
  }

  /** Returns one sample for each timestamp of the series, the oldest first, as {@link PartSamples}. */
  byte[] reduce(List<FoundSeries> members, QueryBudget budget) {
    SampleMerge merge = new SampleMerge(
        members.stream().map(series -> new PartSamples.Reader(series.samples(), 1)).toList());
    PartSamples reduced = new PartSamples(budget::keep);
    while (!merge.isEmpty()) {
      long timestamp = merge.first().timestamp();
      BucketState state = reducer.newState();
      boolean hasValue = false;
      for (; !merge.isEmpty() && merge.first().timestamp() == timestamp; merge.advance()) {
        budget.spend(1);
        double value = merge.first().values()[0];
        if (!reducer.takes(value)) continue;
        state.add(timestamp, value);
        hasValue = true;
      }
      boolean isDefined = hasValue || reducer == Aggregator.COUNT || reducer == Aggregator.COUNTNAN;
      reduced.add(timestamp, isDefined ? state.result() : Double.NaN);
    }
    return reduced.encoded();
  }
}
