package io.vertikv.search.pipeline;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.text.Letters;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** The table of the reducers, which parses their arguments. */
final class Reducers {
  private static final String UNKNOWN_PROPERTY = "Property is not present in document or pipeline: `%s`";
  private static final int RESOLUTION_MAX = 1000;

  private final String name;
  private final OptionWords words;
  private final PropertyNames names;

  private Reducers(String name, OptionWords words, PropertyNames names) {
    this.name = name.toUpperCase(Locale.ROOT);
    this.words = words;
    this.names = names;
  }

  /** @param words the arguments of one REDUCE */
  static Reduction parse(String name, OptionWords words, PropertyNames names) {
    Reduction reduction = new Reducers(name, words, names).reduction(name);
    if (words.hasMore()) throw StepWords.unknown(words, name);
    return reduction;
  }

  private Reduction reduction(String spelling) {
    return switch (name) {
      case "COUNT" -> {
        if (words.hasMore()) throw new CommandError("Count accepts 0 values only");
        yield new Reduction(List.of(), _ -> new NumericStates.Count());
      }
      case "SUM", "AVG" -> of(property(), (slot, _) -> new NumericStates.Sum(slot, name.equals("AVG")));
      case "MIN", "MAX" -> of(property(), (slot, _) -> new NumericStates.Extreme(slot, name.equals("MAX")));
      case "STDDEV" -> of(property(), (slot, _) -> new NumericStates.Deviation(slot));
      case "COUNT_DISTINCT" -> of(property(), (slot, budget) -> new DistinctCount(slot, Integer.MAX_VALUE, budget));
      case "COUNT_DISTINCTISH" ->
        of(property(), (slot, budget) -> new DistinctCount(slot, DistinctCount.ESTIMATE_HASHES, budget));
      case "TOLIST" -> of(property(), ValueStates.Distinct::new);
      case "QUANTILE" -> quantile(property());
      case "FIRST_VALUE" -> firstValue(property());
      case "RANDOM_SAMPLE" -> sample(property());
      case "HLL", "HLL_SUM", "COLLECT" -> throw new CommandError("ERR the reducer " + name + " is not supported");
      default -> throw new CommandError("No such reducer: " + Letters.shown(spelling));
    };
  }

  private static Reduction of(int slot, BiFunction<Integer, QueryBudget, ReducerState> start) {
    return new Reduction(List.of(slot), budget -> start.apply(slot, budget));
  }

  private int property() {
    if (!words.hasMore()) throw new CommandError("Missing arguments for " + name);
    return names.slotOf(StepWords.property(words, name), true, UNKNOWN_PROPERTY);
  }

  private Reduction quantile(int property) {
    double share = StepWords.decimal(words, name);
    if (share < 0 || share > 1) throw new CommandError("Percentage must be between 0.0 and 1.0");
    // The size of a buffer in Redis, which has no effect on a histogram.
    if (words.hasMore() && StepWords.positive(words, "<resolution>") > RESOLUTION_MAX)
      throw new CommandError("Invalid resolution");
    return of(property, (slot, budget) -> new QuantileHistogram(slot, share, budget));
  }

  private Reduction firstValue(int property) {
    List<Integer> slots = words.skip("BY") ? List.of(property, property()) : List.of(property);
    boolean descending = slots.size() > 1 && !words.skip("ASC") && words.skip("DESC");
    return new Reduction(slots, budget -> new ValueStates.First(slots, descending, budget));
  }

  private Reduction sample(int property) {
    long size = words.size("<sample size>");
    if (size > ValueStates.Sample.SIZE_MAX) throw new CommandError("Sample size too large");
    return of(property, (slot, budget) -> new ValueStates.Sample(slot, (int) size, budget));
  }
}
