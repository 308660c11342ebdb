package io.vertikv.search.lucene;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the writes, ranges and queries for {@link NaiveAgreementTest}. */
final class GeneratedSearches {
  private static final String FIELDS = "%st TEXT %su TEXT NOSTEM WEIGHT 2 SORTABLE %sw TEXT INDEXEMPTY INDEXMISSING"
      + " %sg TAG SEPARATOR , %sh TAG CASESENSITIVE INDEXEMPTY INDEXMISSING SORTABLE %sn NUMERIC %sl GEO"
      + " %sv VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC IP %sx VECTOR HNSW 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2";
  private static final List<String> NAMES = List.of("t", "u", "w", "g", "h", "n", "l", "v", "x");
  private static final List<String> WORDS = List.of("run", "running", "runs", "apple", "apples", "happy", "happily",
      "cat",
      "cats", "dog", "the", "Über", "übel", "12", "foo_bar", "hello", "help", "world");
  private static final List<String> TAGS = List.of("a", "b", "ab", "abc", "Ab", "zed", "");
  /** So few that a graph is never used, whose answers may differ. */
  private static final int KEYS = 300;

  private final Random random;
  private final boolean isJson;
  private final List<String> keys = new ArrayList<>();

  GeneratedSearches(long seed) {
    random = new Random(seed);
    isJson = seed % 2 == 1;
    for (int i = 0; i < KEYS; i++) keys.add(i % 100 == 0 ? "k".repeat(40_000) + i : "k" + i);
  }

  String definition() {
    Object[] paths = NAMES.stream().map(name -> isJson ? "$." + name + " AS " : "").toArray();
    return (isJson ? "ON JSON SCORE_FIELD $.s" : "SCORE_FIELD s") + " SCHEMA " + FIELDS.formatted(paths);
  }

  int below(int bound) { return random.nextInt(bound); }

  private String any(List<String> choices) { return choices.get(below(choices.size())); }

  private String any(String... choices) { return any(List.of(choices)); }

  private String several(int min, int max, String separator, Supplier<String> item) {
    return Stream.generate(item).limit(min + below(max - min + 1)).collect(Collectors.joining(separator));
  }

  Object[] write() {
    String key = any(keys);
    int kind = below(20);
    if (kind == 0) return new Object[]{"DEL", key};
    if (kind < 3) return new Object[]{"PEXPIRE", key, 1 + below(40)};
    if (kind == 3) return new Object[]{"PERSIST", key};
    if (isJson) return new Object[]{"JSON.SET", key, "$", json()};
    if (kind == 4) return new Object[]{"HPEXPIRE", key, 1 + below(40), "FIELDS", 1, any(NAMES)};
    if (kind == 5) return new Object[]{"HDEL", key, any(NAMES)};
    List<Object> words = new ArrayList<>(List.of("HSET", key, "other", below(3)));
    for (String name : kind == 6 ? List.<String>of() : NAMES)
      if (below(2) == 0) Collections.addAll(words, name, value(name));
    if (kind == 7) Collections.addAll(words, "s", below(4) / 4.0);
    return words.toArray();
  }

  private Object value(String name) {
    return switch (name) {
      case "t", "u", "w" -> several(0, 6, any(" ", ", "), () -> any(WORDS));
      case "g", "h" -> several(1, 2, ",", () -> any(TAGS));
      case "n" -> below(30) == 0 ? "malformed" : (Object) ((below(21) - 10) / 2.0);
      case "l" -> random.nextDouble() + "," + random.nextDouble();
      default -> vector();
    };
  }

  float[] vector() { return new float[]{below(9) - 4, below(9) - 4}; }

  private String json() {
    List<String> members = new ArrayList<>(List.of("\"s\":" + below(4) / 4.0));
    for (String name : NAMES) {
      Supplier<String> one = () -> switch (value(name)) {
        case String text -> '"' + text + '"';
        case float[] vector -> Arrays.toString(vector);
        case Object number -> number.toString();
      };
      int kind = below(10);
      if (kind < 8)
        members.add(
            "\"" + name + "\":" + (kind == 0 ? "null" : kind < 3 ? "[" + several(1, 3, ",", one) + "]" : one.get()));
    }
    return "{" + String.join(",", members) + "}";
  }

  /** Bounds lie at headers, behind them, and at shorter prefixes of them. */
  List<KeyRange> ranges() {
    SortedSet<Bytes> bounds = new TreeSet<>();
    for (int wanted = 2 + 2 * below(3); bounds.size() < wanted;) {
      byte[] header = RedisKeys.header(0, any(keys).getBytes(StandardCharsets.UTF_8));
      bounds.add(Bytes.of(switch (below(3)) {
        case 0 -> header;
        case 1 -> RedisKeys.after(header);
        default -> Arrays.copyOf(header, 4 + below(7));
      }));
    }
    List<KeyRange> ranges = new ArrayList<>();
    while (!bounds.isEmpty()) ranges.add(new KeyRange(bounds.removeFirst().array(), bounds.removeFirst().array()));
    return ranges;
  }

  String query() {
    String clause = below(10) == 0 ? "*" : clause(below(4));
    return below(6) == 0 ? "(" + clause + ")=>[KNN " + below(12) + " @" + any("v", "x") + " $b]" : clause;
  }

  List<Object> options() {
    List<Object> words = new ArrayList<>(List.of("PARAMS", 2, "b", vector()));
    if (below(8) == 0) Collections.addAll(words, "SLOP", below(3));
    if (below(12) == 0) words.add("INORDER");
    if (below(12) == 0) words.add("VERBATIM");
    if (below(12) == 0) Collections.addAll(words, "INFIELDS", 1, "w");
    if (below(20) == 0) Collections.addAll(words, "INKEYS", 3, any(keys), any(keys), keys.getFirst());
    return words;
  }

  private String clause(int depth) {
    return switch (below(depth == 0 ? 7 : 13)) {
      case 0, 1 -> text(depth);
      case 2 -> "@" + any("t", "u", "w", "t|u") + ":(" + text(depth) + ")";
      case 3 ->
        "@" + any("g", "h") + ":{" + several(1, 3, "|", () -> any("a", "Ab", "zed", "ab*", "*bc", "w'?b*'")) + "}";
      case 4 ->
        any("@n:[" + any("", "(") + -below(6) + " " + any("", "(") + below(6) + "]", "@n>1.5", "@n!=0", "@n:[2]");
      case 5 -> "@l:[0.5 0.5 " + (1 + below(70)) + " km]";
      case 6 -> any("ismissing(@h)", "ismissing(@w)", "@h:{\"\"}", "@w:\"\"", "@x:[VECTOR_RANGE " + below(20) + " $b]");
      case 7 -> "-(" + clause(depth - 1) + ")";
      case 8 -> "~(" + clause(depth - 1) + ")";
      case 9 -> "(" + several(2, 3, " | ", () -> clause(depth - 1)) + ")";
      case 10 -> "(" + clause(depth - 1) + ")=>{$weight:" + below(4) + "; $slop:" + below(3) + "}";
      default -> "(" + several(2, 3, " ", () -> "(" + clause(depth - 1) + ")") + ")";
    };
  }

  private String text(int depth) {
    String word = any(WORDS);
    return switch (below(depth == 0 ? 9 : 12)) {
      case 0 -> word.substring(0, 2) + "*";
      case 1 -> "*" + word.substring(1) + any("", "*");
      case 2 -> any("%" + word + "%", "%%" + word + "%%", "%%%" + word + "%%%");
      case 3 -> '"' + several(1, 3, " ", () -> any(WORDS)) + '"';
      case 4 -> any("w'h?l*'", "w'*pp*s'");
      case 9 -> "(" + text(depth - 1) + " " + text(depth - 1) + ")";
      case 10 -> "(" + text(depth - 1) + " | " + text(depth - 1) + ")";
      case 11 -> "(-" + text(depth - 1) + ")";
      default -> word;
    };
  }
}
