package io.vertikv.search.command;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.match.HitOrder;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.FieldClauses;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.query.QueryOptions;
import io.vertikv.search.query.SearchParser;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.text.Letters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The arguments of FT.SEARCH. */
final class SearchArguments {
  private static final int RESULTS_MAX = 1_000_000;
  private static final int USUAL_LIMIT = 10;
  private static final int FIRST_OPTION = 3;
  private static final int GEO_WORDS = 5;
  private static final List<String> UNSUPPORTED = List.of("EXPLAINSCORE", "EXPANDER", "PAYLOAD", "WITHCURSOR");

  private final IndexSpec index;
  private final QueryOptions options = new QueryOptions();
  private final ExcerptOptions excerpts = new ExcerptOptions();
  private final SearchQuery query;
  private boolean hasContent = true;
  private boolean withScores;
  private boolean withPayloads;
  private boolean withSortKeys;
  /** The source of each field by its name in the reply; null: all fields. */
  private Map<String, String> returned;
  private String sortBy;
  private boolean isDescending;
  private long offset;
  private long limit = USUAL_LIMIT;

  /** @throws CommandError they are wrong */
  SearchArguments(IndexSpec index, Args args, QueryBudget budget) {
    this.index = index;
    int heapBytesPerWord = 128;
    budget.keep(2 * args.totalBytes() + (long) heapBytesPerWord * args.count());
    for (OptionWords words = new OptionWords(args, FIRST_OPTION); words.hasMore();) {
      if (words.offer(options) || readOwn(words, budget)) continue;
      for (String name : UNSUPPORTED) if (words.skip(name)) throw new CommandError("ERR " + name + " is not supported");
      throw new CommandError("Unknown argument `" + Letters.shown(args.bytes(words.position())) + "` at position "
          + (words.position() - FIRST_OPTION + 1) + " for <main>");
    }
    SearchQuery parsed = SearchParser.parse(index, args.bytes(2), options, budget::keep);
    boolean needsScores = withScores || sortBy == null && limit > 0;
    query = needsScores ? parsed : parsed.withoutScores();
    if (sortBy != null && query.distanceNamed(sortBy) < 0 && index.field(sortBy) == null)
      throw new CommandError("Property `" + Letters.shown(sortBy) + "` not loaded nor in schema");
    excerpts.check(index);
  }

  private boolean readOwn(OptionWords words, QueryBudget budget) {
    if (words.skip("NOCONTENT")) hasContent = false;
    else if (words.skip("WITHSCORES")) withScores = true;
    else if (words.skip("WITHPAYLOADS")) withPayloads = true;
    else if (words.skip("WITHSORTKEYS")) withSortKeys = true;
    else if (words.skip("RETURN")) readReturn(words.countedTexts("RETURN"));
    else if (words.skip("SORTBY")) readSortBy(words);
    else if (words.skip("LIMIT")) readLimit(words);
    else if (words.skip("FILTER")) readFilter(words);
    else if (words.skip("GEOFILTER")) readGeoFilter(words);
    else if (words.skip("HIGHLIGHT")) excerpts.readHighlight(words);
    else if (words.skip("SUMMARIZE")) excerpts.readSummarize(words);
    else if (words.skip("TIMEOUT")) readTimeout(words, budget);
    else if (words.skip("FORMAT")) readFormat(words);
    // The count is always exact.
    else
      return words.skip("WITHCOUNT") || words.skip("WITHOUTCOUNT");
    return true;
  }

  private void readReturn(List<String> names) {
    if (returned == null) returned = new LinkedHashMap<>();
    if (names.isEmpty()) hasContent = false;
    for (int i = 0; i < names.size(); i++) {
      String source = names.get(i);
      if (i + 1 < names.size() && names.get(i + 1).equalsIgnoreCase("AS")) i += 2;
      if (i == names.size()) throw new CommandError("RETURN path AS name - must be accompanied with NAME");
      returned.putIfAbsent(names.get(i), source);
    }
  }

  private void readSortBy(OptionWords words) {
    if (sortBy != null) throw new CommandError("Multiple SORTBY steps are not allowed");
    if (!words.hasMore()) throw new CommandError("Bad SORTBY arguments");
    sortBy = words.text("SORTBY");
    isDescending = !words.skip("ASC") && words.skip("DESC");
  }

  private void readLimit(OptionWords words) {
    if (words.remaining() < 2) throw new CommandError("LIMIT requires two arguments");
    offset = sizeOrNone(words.bytes("LIMIT"));
    limit = sizeOrNone(words.bytes("LIMIT"));
    if (offset < 0 || limit < 0) throw new CommandError("LIMIT needs two numeric arguments");
    if (limit == 0 && offset > 0) throw new CommandError("The `offset` of the LIMIT must be 0 when `num` is 0");
    if (limit > RESULTS_MAX) throw new CommandError("LIMIT exceeds maximum of " + RESULTS_MAX);
    if (offset > RESULTS_MAX) throw new CommandError("OFFSET exceeds maximum of " + RESULTS_MAX);
  }

  private static long sizeOrNone(byte[] word) {
    return Numbers.isLong(word) ? Numbers.toLong(word, 0, word.length) : -1;
  }

  private static void readTimeout(OptionWords words, QueryBudget budget) {
    if (!words.hasMore()) throw new CommandError("Need argument for TIMEOUT");
    long millis = sizeOrNone(words.bytes("TIMEOUT"));
    if (millis < 0) throw new CommandError("TIMEOUT requires a non negative integer");
    budget.limitMillis(millis);
  }

  private static void readFormat(OptionWords words) {
    if (!words.skip("STRING"))
      throw new CommandError("ERR FORMAT " + Letters.shown(words.bytes("FORMAT")) + " is not supported");
  }

  private void readFilter(OptionWords words) {
    if (words.remaining() < 3) throw new CommandError("FILTER requires 3 arguments");
    int field = fieldOf(words.text("FILTER"), IndexField.Type.NUMERIC);
    byte[] min = words.bytes("FILTER");
    byte[] max = words.bytes("FILTER");
    Clause range = FieldClauses.between(field, bound(min, "lower"), isExcluded(min), bound(max, "upper"),
        isExcluded(max));
    options.filter(field < 0 ? Clause.nothing() : range);
  }

  private static boolean isExcluded(byte[] bound) { return bound.length > 0 && bound[0] == '('; }

  private static double bound(byte[] word, String which) {
    int from = isExcluded(word) ? 1 : 0;
    double value = Numbers.toDouble(word, from, word.length - from);
    if (Double.isNaN(value)) throw new CommandError("Bad " + which + " range: " + Letters.shown(word));
    return value;
  }

  private void readGeoFilter(OptionWords words) {
    if (words.remaining() < GEO_WORDS) throw new CommandError("GEOFILTER requires 5 arguments");
    int field = fieldOf(words.text("GEOFILTER"), IndexField.Type.GEO);
    Clause circle = FieldClauses.circle(field, words.decimal("<lon>"), words.decimal("<lat>"),
        words.decimal("<radius>"),
        words.text("GEOFILTER"));
    options.filter(field < 0 ? Clause.nothing() : circle);
  }

  /** -1: the schema has no such field of this type, so that no document passes its filter. */
  private int fieldOf(String name, IndexField.Type type) {
    return index.field(name) instanceof IndexField field && field.type() == type ? index.fields().indexOf(field) : -1;
  }

  SearchQuery query() { return query; }

  int dialect() { return options.dialect(); }

  ExcerptOptions excerpts() { return excerpts; }

  HitOrder order() { return new HitOrder(sortBy, isDescending, query.nearest() != null); }

  /** Null: all fields. */
  Map<String, String> returned() { return returned; }

  boolean hasContent() { return hasContent; }

  boolean withScores() { return withScores; }

  boolean withPayloads() { return withPayloads; }

  boolean withSortKeys() { return withSortKeys; }

  long offset() { return offset; }

  long limit() { return limit; }
}
