package io.vertikv.search.pipeline;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.expression.SearchExpression;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.text.Letters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * Parses steps. Their names are resolved only in {@link #build}: the properties that the query yields depend on PARAMS and DIALECT, which may
 * come last, and a LIMIT joins the SORTBY before it.
 */
public final class PipelineBuilder {
  private static final int STEPS_MAX = 256;
  /** Of a SORTBY without MAX and LIMIT. */
  private static final int DEFAULT_COUNT = 10;
  private static final int CRITERIA_MAX = 8;
  private static final int COPIES = 4;
  private static final int HEAP_BYTES_PER_WORD = 128;

  /** The SORTBY and the LIMIT between two GROUPBYs. As in Redis, they are one step, in the place of the first of them. */
  private static final class Arrangement {
    /** Null: there is no SORTBY. */
    List<String> properties;
    final BitSet descending = new BitSet();
    long offset;
    long count = DEFAULT_COUNT;
  }

  private record ReduceClause(String reducer, List<byte[]> arguments, String alias) {}

  private record Provided(String name, boolean shown) {}

  private final IndexSpec index;
  private final QueryBudget budget;
  private final List<Provided> provided = new ArrayList<>();
  private final List<Runnable> unresolved = new ArrayList<>();
  private final List<PipelineStep> steps = new ArrayList<>();
  private Arrangement arrangement;
  private boolean hasLoad;
  private boolean hasGroups;
  /** Null until {@link #build}. */
  private PropertyNames names;

  public PipelineBuilder(IndexSpec index, QueryBudget budget) {
    this.index = index;
    this.budget = budget;
  }

  /** An upper bound for the copies that parsing makes of a command's words. Expressions and the query are charged apart. */
  public static long heapBytesFor(Args args) {
    return COPIES * args.totalBytes() + (long) HEAP_BYTES_PER_WORD * args.count();
  }

  /** Takes a step, if the next word begins one. */
  public boolean read(OptionWords words) {
    if (words.skip("LOAD")) load(words);
    else if (words.skip("APPLY")) apply(words);
    else if (words.skip("FILTER")) compute(words.bytes("APPLY/FILTER"), null);
    else if (words.skip("GROUPBY")) group(words);
    else if (words.skip("SORTBY")) sort(words);
    else if (words.skip("LIMIT")) limit(words);
    else return false;
    if (unresolved.size() > STEPS_MAX) throw new CommandError("ERR a query may have at most " + STEPS_MAX + " steps");
    return true;
  }

  public boolean hasLoad() { return hasLoad; }

  public boolean endsSorted() { return arrangement != null && arrangement.properties != null; }

  /** Limits the result to ten rows, unless it has a limit. */
  public void limitByDefault() { arrangement(); }

  /** The slot of a property that the caller sets in each row. @param name null: no step can read it */
  public int provide(String name, boolean shown) {
    if (name != null && index.field(name) != null)
      throw new CommandError("Property `" + Letters.shown(name) + "` already exists in schema");
    provided.add(new Provided(name, shown));
    return provided.size() - 1;
  }

  /** Lets the steps read {@code __key} without a LOAD. */
  public void provideKey(boolean shown) {
    unresolved.addFirst(() -> names.provideKey(shown));
  }

  /** @throws CommandError a step reads a property that is not there */
  public RowPipeline build(Clause query, int dialect) {
    names = new PropertyNames(index, dialect);
    provided.forEach(property -> names.provide(property.name, property.shown));
    unresolved.forEach(Runnable::run);
    return new RowPipeline(names.columns(query), names.width(), steps, names.outputs(), false);
  }

  private void load(OptionWords words) {
    hasLoad = true;
    if (words.skip("*")) {
      unresolved.add(() -> names.loadAll());
      return;
    }
    if (words.hasMore() && !words.hasInteger())
      throw new CommandError("Bad arguments for LOAD: Expected number of fields or `*`");
    OptionWords fields = StepWords.of(words.counted("LOAD"));
    unresolved.add(() -> {
      while (fields.hasMore()) {
        budget.spend(1);
        String path = StepWords.property(fields, "LOAD");
        names.load(path, fields.skip("AS") ? loadAlias(fields) : path);
      }
    });
  }

  private static String loadAlias(OptionWords fields) {
    if (!fields.hasMore()) throw new CommandError("LOAD path AS name - must be accompanied with NAME");
    if (fields.skip("AS")) throw new CommandError("Alias for LOAD cannot be `AS`");
    return fields.text("AS");
  }

  private void apply(OptionWords words) {
    byte[] source = words.bytes("APPLY/FILTER");
    compute(source, words.skip("AS") ? words.text("AS") : new String(source, StandardCharsets.UTF_8));
  }

  /** @param target null: it is a FILTER */
  private void compute(byte[] source, String target) {
    budget
        .keep((long) SearchExpression.HEAP_BYTES_PER_BYTE * Math.min(source.length, SearchExpression.SOURCE_BYTES_MAX));
    SearchExpression expression = SearchExpression.parse(source);
    if (hasGroups && expression.properties().contains(SearchExpression.MATCHED_TERMS))
      throw new CommandError("ERR matched_terms is not supported after GROUPBY");
    unresolved.add(() -> {
      List<Integer> inputs = expression.properties().stream()
          .map(name -> names.slotOf(name, false, "Property `%s` not loaded nor in pipeline")).toList();
      steps.add(new PipelineStep.Compute(expression, inputs,
          target == null ? PipelineStep.Compute.NO_TARGET : names.define(target, true)));
    });
  }

  private void group(OptionWords words) {
    List<String> keys = new ArrayList<>();
    for (OptionWords properties = StepWords.of(words.counted("GROUPBY")); properties.hasMore();) {
      String key = properties.text("GROUPBY");
      if (!key.startsWith("@"))
        throw new CommandError("Bad arguments for GROUPBY: Unknown property `" + Letters.shown(key)
            + "`. Did you mean `@" + Letters.shown(key) + "`?");
      keys.add(key.substring(1));
    }
    List<ReduceClause> clauses = new ArrayList<>();
    while (words.skip("REDUCE")) {
      String reducer = words.text("REDUCE");
      List<byte[]> arguments = words.counted(Letters.shown(reducer));
      clauses
          .add(new ReduceClause(reducer, arguments, words.skip("AS") ? words.text("AS") : aliasOf(reducer, arguments)));
    }
    arrangement = null;
    hasGroups = true;
    unresolved.add(() -> resolveGroup(keys, clauses));
  }

  private static String aliasOf(String reducer, List<byte[]> arguments) {
    StringJoiner alias = new StringJoiner(",", "__generated_alias" + reducer, "");
    for (OptionWords words = StepWords.of(arguments); words.hasMore();) alias.add(StepWords.property(words, "REDUCE"));
    return alias.toString().toLowerCase(Locale.ROOT);
  }

  private void resolveGroup(List<String> keys, List<ReduceClause> clauses) {
    List<Integer> slots = keys.stream().map(key -> names.slotOf(key, true, "No such property `%s`")).toList();
    List<Reduction> reductions = clauses.stream()
        .map(clause -> Reducers.parse(clause.reducer, StepWords.of(clause.arguments), names))
        .toList();
    steps.add(new PipelineStep.Grouping(slots, reductions, names.width()));
    names.beginGroups();
    keys.forEach(key -> names.defineOnce(key, true));
    clauses.forEach(clause -> names.defineOnce(clause.alias, true));
  }

  private void sort(OptionWords words) {
    if (endsSorted())
      throw new CommandError("Multiple SORTBY steps are not allowed. Sort multiple fields in a single step");
    List<String> properties = new ArrayList<>();
    arrangement().properties = properties;
    for (OptionWords criteria = StepWords.of(words.counted("SORTBY")); criteria.hasMore();) {
      if (!properties.isEmpty() && criteria.skip("ASC")) arrangement.descending.clear(properties.size() - 1);
      else if (!properties.isEmpty() && criteria.skip("DESC")) arrangement.descending.set(properties.size() - 1);
      else properties.add(sortProperty(criteria.text("SORTBY")));
      if (properties.size() > CRITERIA_MAX)
        throw new CommandError("Cannot sort by more than " + CRITERIA_MAX + " fields");
    }
    if (!words.skip("MAX")) return;
    long max = words.size("MAX");
    arrangement.count = max == 0 ? DEFAULT_COUNT : max;
  }

  private static String sortProperty(String word) {
    if (word.startsWith("@")) return word.substring(1);
    throw new CommandError("MISSING ASC or DESC after sort field (" + Letters.shown(word) + ")");
  }

  private void limit(OptionWords words) {
    arrangement().offset = words.size("LIMIT");
    arrangement.count = words.size("LIMIT");
    if (arrangement.count == 0 && arrangement.offset != 0)
      throw new CommandError("The `offset` of the LIMIT must be 0 when `num` is 0");
  }

  private Arrangement arrangement() {
    if (arrangement != null) return arrangement;
    Arrangement added = new Arrangement();
    unresolved.add(() -> resolve(added));
    arrangement = added;
    return added;
  }

  private void resolve(Arrangement step) {
    List<RowOrder.Criterion> criteria = new ArrayList<>();
    for (String name : Objects.requireNonNullElse(step.properties, List.<String>of()))
      criteria.add(new RowOrder.Criterion(names.slotOf(name, true, "Property `%s` not loaded nor in schema"),
          step.descending.get(criteria.size())));
    RowOrder order = new RowOrder(criteria, !criteria.isEmpty() && criteria.getLast().descending());
    steps.add(new PipelineStep.Arrange(order, step.offset, Math.min(step.count, Long.MAX_VALUE - step.offset)));
  }
}
