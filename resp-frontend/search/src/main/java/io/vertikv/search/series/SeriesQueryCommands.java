package io.vertikv.search.series;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.store.version.Feature;
import java.util.List;

/** The table of the queries by label. */
public final class SeriesQueryCommands {
  private static final String LABELS = " [WITHLABELS | SELECTED_LABELS label [label ...]]";
  private static final String FILTER = " FILTER filterExpr [filterExpr ...]";
  private static final String RANGE = "fromTimestamp toTimestamp [LATEST] [FILTER_BY_TS timestamp [timestamp ...]]"
      + " [FILTER_BY_VALUE min max]" + LABELS + " [COUNT count] [ALIGN align]"
      + " [AGGREGATION aggregators bucketDuration [BUCKETTIMESTAMP bt] [EMPTY]]" + FILTER
      + " [GROUPBY label REDUCE reducer]";
  private static final String RANGE_COST = "O(N + M) with N matching series and M samples in their ranges";

  public static final List<ReadCommand> READS = List.of(
      command(spec("TS.QUERYINDEX", -2).syntax("filterExpr [filterExpr ...]").doc(MODULE, "8.0.0",
          "O(N) with N matching series", "Lists the time series whose labels match a filter.")),
      command(spec("TS.MGET", -3).syntax("[LATEST]" + LABELS + FILTER).doc(MODULE, "8.0.0",
          "O(N) with N matching series", "Returns the last sample of each time series whose labels match a filter.")),
      command(spec("TS.MRANGE", -4).syntax(RANGE).doc(MODULE, "8.0.0", RANGE_COST,
          "Returns a range of each time series whose labels match a filter.")),
      command(spec("TS.MREVRANGE", -4).syntax(RANGE).doc(MODULE, "8.0.0", RANGE_COST,
          "Returns a range of each time series whose labels match a filter, newest sample first.")));

  private SeriesQueryCommands() {}

  private static CommandSpec spec(String name, int arity) {
    return ReadCommand.spec(name, arity, Category.TIMESERIES, Feature.TIME_SERIES);
  }

  private static ReadCommand command(CommandSpec spec) {
    return new ReadCommand(spec, (_, args, _) -> new SeriesRead(SeriesQuery.of(args)));
  }

  /** @throws CommandError the arguments are wrong */
  public static void check(Args args) { SeriesQuery.of(args); }
}
