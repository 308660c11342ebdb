package io.vertikv.search.hybrid;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.pipeline.StepWords;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.query.QueryOptions;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchParser;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.query.VectorProbe;
import io.vertikv.search.text.Letters;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The clause VSIM. */
final class VectorSubquery {
  private static final int DEFAULT_COUNT = 10;
  private static final byte[] EVERYTHING = {'*'};

  private final IndexSpec index;
  private final IndexField field;
  private final byte[] vector;
  private byte[] filter = EVERYTHING;
  private int count = DEFAULT_COUNT;
  private int effort;
  /** Null: it is a KNN. */
  private Double radius;
  private double epsilon;
  private String alias;

  /** Behind the word VSIM. */
  VectorSubquery(IndexSpec index, OptionWords words) {
    this.index = index;
    String name = words.text("VSIM");
    if (!name.startsWith("@")) throw new CommandError("Missing @ prefix for vector field name");
    field = index.field(name.substring(1));
    if (field == null || field.type() != IndexField.Type.VECTOR)
      throw new CommandError("Expected a VECTOR field `" + Letters.shown(name.substring(1)) + "`");
    vector = words.bytes("VSIM");
    effort = SearchQuery.Nearest.usualEffort(field.vector());
    epsilon = field.vector().epsilon();
    if (words.skip("KNN")) readNearest(StepWords.of(words.counted("KNN")));
    else if (words.skip("RANGE")) readRange(StepWords.of(words.counted("RANGE")));
    if (words.skip("FILTER")) readFilter(words);
    readAlias(words);
  }

  private boolean isGraph() { return field.vector().algorithm() == VectorOptions.Algorithm.HNSW; }

  /** Redis 8.4.0 has it among the arguments of KNN and RANGE, and later versions at the end of the clause. */
  private boolean readAlias(OptionWords words) {
    if (!words.skip("YIELD_SCORE_AS")) return false;
    if (alias != null) throw new CommandError("Duplicate YIELD_SCORE_AS argument");
    alias = words.text("YIELD_SCORE_AS");
    return true;
  }

  private void readNearest(OptionWords words) {
    count = 0;
    while (words.hasMore()) {
      if (words.skip("K")) count = StepWords.positive(words, "K");
      else if (isGraph() && words.skip("EF_RUNTIME"))
        effort = Math.min(StepWords.positive(words, "EF_RUNTIME"), VectorOptions.EFFORT_MAX);
      // Redis' shards may then send fewer than K documents. Stores always send K.
      else if (words.skip("SHARD_K_RATIO")) StepWords.decimal(words, "SHARD_K_RATIO");
      else if (!readAlias(words)) throw StepWords.unknown(words, "KNN");
    }
    if (count == 0) throw new CommandError("Missing required argument K");
  }

  private void readRange(OptionWords words) {
    while (words.hasMore()) {
      if (words.skip("RADIUS")) radius = StepWords.decimal(words, "RADIUS");
      else if (isGraph() && words.skip("EPSILON")) {
        epsilon = StepWords.decimal(words, "EPSILON");
        if (epsilon <= 0) throw new CommandError("Invalid EPSILON value");
      } else if (!readAlias(words)) throw StepWords.unknown(words, "RANGE");
    }
    if (radius == null) throw new CommandError("Missing required argument RADIUS");
    if (radius < 0) throw new CommandError("Invalid RADIUS value");
  }

  /** A query, or a count of words with the query as the first. */
  private void readFilter(OptionWords outer) {
    boolean isCounted = outer.hasInteger();
    OptionWords words = isCounted ? StepWords.of(outer.counted("FILTER")) : outer;
    filter = words.bytes("FILTER");
    while (true) {
      if (words.skip("POLICY")) {
        if (words.skip("ADHOC")) effort = 0;
        else if (!words.skip("BATCHES")) throw new CommandError("Bad arguments for POLICY: Expected ADHOC or BATCHES");
      } else if (words.skip("BATCH_SIZE")) StepWords.positive(words, "BATCH_SIZE");
      else if (isCounted && words.hasMore()) throw StepWords.unknown(words, "FILTER");
      else return;
    }
  }

  /** Of the similarity; null: none. */
  String alias() { return alias; }

  /** How many of the nearest documents are ranked. */
  int ranked(int window) {
    return radius == null ? Math.min(count, window) : window;
  }

  /** Its only distance is that to the vector. */
  SearchQuery query(QueryOptions options, int window, QueryBudget budget) {
    byte[] blob = vector.length > 0 && vector[0] == '$'
        ? options.parameter(new String(vector, 1, vector.length - 1, StandardCharsets.UTF_8))
        : vector;
    budget.keep((long) Float.BYTES * field.vector().dimensions());
    VectorProbe probe = new VectorProbe(index, index.fields().indexOf(field), blob);
    Clause clause = withoutVectors(SearchParser.parse(index, filter, options, budget::keep), "VSIM FILTER").clause();
    List<SearchQuery.Distance> distance = List
        .of(new SearchQuery.Distance(field.name(), probe, radius == null ? Double.POSITIVE_INFINITY : radius));
    if (radius == null)
      return new SearchQuery(clause, new SearchQuery.Nearest(probe, ranked(window), effort), distance,
          ScoreFormula.NONE);
    return new SearchQuery(new Clause.And(List.of(new Clause.Ball(probe, radius, epsilon), clause), null), null,
        distance,
        ScoreFormula.NONE);
  }

  /** @throws CommandError the query has a KNN or a vector range */
  static SearchQuery withoutVectors(SearchQuery query, String place) {
    if (query.nearest() == null && !hasRange(query.clause())) return query;
    throw new CommandError("Vector expressions are not allowed in FT.HYBRID " + place);
  }

  private static boolean hasRange(Clause clause) {
    return clause instanceof Clause.Ball || clause.parts().stream().anyMatch(VectorSubquery::hasRange);
  }

  /** Greater for nearer vectors; from 0 to 1, unless the metric is IP and the vectors are longer than 1. */
  double similarity(double distance) {
    // A vector of zeros has no cosine, and a score of NaN would come first.
    if (Double.isNaN(distance)) return 0;
    return field.vector().metric() == VectorOptions.Metric.L2 ? 1 / (1 + distance) : 1 - distance / 2;
  }
}
