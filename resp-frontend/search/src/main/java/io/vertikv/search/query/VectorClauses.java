package io.vertikv.search.query;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.search.query.QueryToken.Kind;
import io.vertikv.search.text.Letters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads KNN and VECTOR_RANGE with their attributes, and collects the distances that they yield. */
final class VectorClauses {
  private static final String YIELD = "yield_distance_as";
  private static final CommandError BAD_VALUE = badParameter("Invalid value was given");

  private final IndexSpec index;
  private final QueryLexer tokens;
  private final QueryOperands operands;
  private final FieldClauses fields;
  private final List<SearchQuery.Distance> distances = new ArrayList<>();

  VectorClauses(IndexSpec index, QueryLexer tokens, QueryOperands operands, FieldClauses fields) {
    this.index = index;
    this.tokens = tokens;
    this.operands = operands;
    this.fields = fields;
  }

  List<SearchQuery.Distance> distances() { return List.copyOf(distances); }

  /** Behind the opening bracket. */
  Clause range(QueryToken name) {
    QueryToken command = tokens.take();
    if (command.isWord("WITHIN") || command.isWord("CONTAINS") || command.isWord("INTERSECTS")
        || command.isWord("DISJOINT"))
      throw new CommandError("ERR GEOSHAPE is not supported");
    double radius = operands.number();
    if (!command.isWord("VECTOR_RANGE")) throw command.error("Syntax error: expecting vector similarity range command");
    VectorProbe probe = probe(name);
    tokens.expectSign(']');
    if (radius < 0)
      throw new CommandError(
          "Error parsing vector similarity query: negative radius (" + Numbers.text(radius)
              + ") given in a range query");
    return new Clause.Ball(probe, radius, probe.options().epsilon());
  }

  /** Applies the attributes that only a range has, and removes them. */
  Clause.Ball withAttributes(Clause.Ball ball, Map<String, String> attributes) {
    if (attributes.remove(YIELD) instanceof String name) add(distances.size(), name, ball.probe(), ball.radius());
    if (attributes.containsKey("ef_runtime")) throw badParameter("Invalid option");
    if (attributes.containsKey("hybrid_policy") || attributes.containsKey("batch_size")) throw notHybrid();
    String given = attributes.remove("epsilon");
    if (given == null) return ball;
    if (ball.probe().options().algorithm() == VectorOptions.Algorithm.FLAT) throw badParameter("Invalid option");
    return new Clause.Ball(ball.probe(), ball.radius(), positive(given));
  }

  /** Behind the opening bracket, to the end of the query. */
  SearchQuery.Nearest nearest(boolean hasFilter) {
    QueryToken command = tokens.expect(Kind.WORD);
    long count = operands.size();
    QueryToken name = tokens.expect(Kind.FIELD);
    if (!command.isWord("KNN")) throw command.error("Syntax error: Expecting Vector Similarity command");
    VectorProbe probe = probe(name);
    Map<String, String> attributes = new LinkedHashMap<>();
    while (tokens.peek().is(Kind.WORD) && !tokens.peek().isWord("AS"))
      set(attributes, tokens.take().string().toLowerCase(Locale.ROOT), operands.string(operands.term()));
    String alias = tokens.skip(Kind.WORD) ? operands.string(operands.term()) : null;
    tokens.expectSign(']');
    if (tokens.skip(Kind.ARROW)) operands.attributes().forEach((key, value) -> set(attributes, key, value));
    String yielded = attributes.remove(YIELD);
    if (alias != null && yielded != null)
      throw new CommandError("Distance field was specified twice for vector query: " + Letters.shown(alias) + " and "
          + Letters.shown(yielded));
    String usual = "__" + index.fields().get(probe.field()).name() + "_score";
    add(0, alias != null ? alias : yielded != null ? yielded : usual, probe, Double.POSITIVE_INFINITY);
    return new SearchQuery.Nearest(probe, (int) Math.min(count, Integer.MAX_VALUE),
        effort(probe.options(), attributes, hasFilter));
  }

  /** BATCH_SIZE and SHARD_K_RATIO only tune how Redis searches, so they are checked and have no effect. */
  private static int effort(VectorOptions options, Map<String, String> attributes, boolean hasFilter) {
    boolean isGraph = options.algorithm() == VectorOptions.Algorithm.HNSW;
    int effort = SearchQuery.Nearest.usualEffort(options);
    for (Map.Entry<String, String> attribute : attributes.entrySet()) {
      switch (attribute.getKey()) {
        case "ef_runtime" -> {
          if (!isGraph) throw badParameter("Invalid option");
          effort = (int) Math.min(whole(attribute.getValue()), VectorOptions.EFFORT_MAX);
        }
        case "batch_size", "hybrid_policy" -> {
          if (!hasFilter) throw notHybrid();
        }
        case "shard_k_ratio", "weight" -> positive(attribute.getValue());
        case "epsilon" ->
          throw badParameter(isGraph ? "range query attributes were sent for a non-range query" : "Invalid option");
        default -> throw badParameter("Invalid option");
      }
    }
    if (attributes.get("batch_size") instanceof String size) whole(size);
    String policy = attributes.getOrDefault("hybrid_policy", "BATCHES");
    if (policy.equalsIgnoreCase("BATCHES")) return effort;
    if (!policy.equalsIgnoreCase("ADHOC_BF")) throw badParameter("invalid hybrid policy was given");
    if (attributes.containsKey("batch_size")) throw badParameter("'batch size' is irrelevant for 'ADHOC_BF' policy");
    if (attributes.containsKey("ef_runtime")) throw badParameter("'EF_RUNTIME' is irrelevant for 'ADHOC_BF' policy");
    return 0;
  }

  private VectorProbe probe(QueryToken name) {
    QueryToken vector = tokens.expect(Kind.PARAMETER);
    fields.check(name, IndexField.Type.VECTOR);
    return new VectorProbe(index, fields.field(name), operands.value(vector));
  }

  private void add(int at, String name, VectorProbe probe, double radius) {
    if (index.field(name) != null)
      throw new CommandError("Property `" + Letters.shown(name) + "` already exists in schema");
    if (distances.stream().anyMatch(other -> other.name().equals(name)))
      throw new CommandError("Property `" + Letters.shown(name) + "` specified more than once");
    distances.add(at, new SearchQuery.Distance(name, probe, radius));
  }

  private static void set(Map<String, String> attributes, String name, String value) {
    if (attributes.put(name, value) != null) throw badParameter("Parameter was specified twice");
  }

  private static double positive(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    double value = Numbers.toDouble(bytes, 0, bytes.length);
    if (!(value > 0)) throw BAD_VALUE;
    return value;
  }

  private static double whole(String text) {
    double value = positive(text);
    if (value != Math.rint(value)) throw BAD_VALUE;
    return value;
  }

  private static CommandError notHybrid() {
    return badParameter("hybrid query attributes were sent for a non-hybrid query");
  }

  private static CommandError badParameter(String why) {
    return new CommandError("Error parsing vector similarity parameters: " + why);
  }
}
