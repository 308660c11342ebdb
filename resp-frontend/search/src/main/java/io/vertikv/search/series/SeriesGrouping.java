package io.vertikv.search.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.series.Aggregator;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.RangeQuery;
import io.vertikv.redis.series.Sample;
import io.vertikv.redis.series.SeriesArgs;
import io.vertikv.search.index.QueryBudget;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.function.LongConsumer;

/** GROUPBY label REDUCE reducer. */
record SeriesGrouping(byte[] label, Aggregator reducer) {
  private static final int WORDS = 4;
  private static final int HEAP_BYTES_PER_SAMPLE = 40;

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

  /**
   * Returns one sample for each timestamp of a group, in the direction and up to the COUNT of the range.
   *
   * @param members each before its first sample
   * @param partial what stores have reduced of further members; samples are taken out of it
   * @param keep    is told of memory before it is filled
   */
  Collection<Sample> reduce(RangeQuery range, List<PartSamples.Reader> members, NavigableMap<Long, GroupSample> partial,
      QueryBudget budget, LongConsumer keep) {
    SampleMerge merge = new SampleMerge(members);
    Deque<Sample> reduced = new ArrayDeque<>();
    while ((!merge.isEmpty() || !partial.isEmpty()) && (range.isReverse() || reduced.size() < range.count())) {
      budget.spend(1);
      boolean isPartial = !partial.isEmpty()
          && (merge.isEmpty() || Long.compareUnsigned(partial.firstKey(), merge.first().timestamp()) <= 0);
      long timestamp = isPartial ? partial.firstKey() : merge.first().timestamp();
      GroupSample sample = isPartial ? partial.remove(timestamp) : new GroupSample(reducer);
      for (; !merge.isEmpty() && merge.first().timestamp() == timestamp; merge.advance()) {
        budget.spend(1);
        sample.add(timestamp, merge.first().values()[0]);
      }
      if (reduced.size() < range.count()) keep.accept(HEAP_BYTES_PER_SAMPLE);
      else reduced.removeFirst();
      reduced.add(new Sample(timestamp, sample.result()));
    }
    return range.isReverse() ? reduced.reversed() : reduced;
  }
}
