package io.vertikv.proof.generate;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Time series. A run of their commands begins with a series of several chunks that has rules. */
final class TestedSeries implements TestedType {
  /** Of a sample whose value does not compress, in a command of the change feed. */
  private static final int SAMPLE_BYTES = 24;
  /** Redis may crash on a TS.CREATERULE with fewer words, or with words out of place. */
  private static final int RULE_WORDS = 6;
  private static final List<String> DESTINATIONS = List.of("r2", "r3");
  private static final List<String> LATE_WRITES = List.of("TS.ADD", "TS.MADD", "TS.DEL");
  /** If a late sample gives a rule's destination its newest sample, Redis still takes the one before for the newest. */
  private static final String STALE_NEWEST = """
      for _, key in ipairs(KEYS) do
        local newest = redis.pcall('TS.REVRANGE', key, '-', '+', 'COUNT', 1)[1]
        if newest and newest[1] ~= redis.call('TS.GET', key)[1] then return 1 end
      end
      return 0""";
  private static final Map<String, Function<WordGenerator, List<String>>> COMMANDS = Map.ofEntries(
      command("TS.CREATE", words -> words.key().settings(0.4)),
      command("TS.ALTER", words -> words.key().changes()),
      command("TS.ADD", words -> words.sample().onDuplicate().settings(0.1)),
      command("TS.MADD", SeriesWords::samples),
      command("TS.INCRBY", words -> words.increment().settings(0.1)),
      command("TS.DECRBY", words -> words.increment().settings(0.1)),
      command("TS.DEL", words -> words.key().shortInterval()),
      command("TS.CREATERULE", words -> words.usualKey().usualKey().rule()),
      command("TS.DELETERULE", words -> words.key().key()),
      command("TS.RANGE", words -> words.key().range()),
      command("TS.REVRANGE", words -> words.key().range()),
      command("TS.GET", words -> words.key().latest()),
      command("TS.INFO", SeriesWords::key));

  private static Map.Entry<String, Function<WordGenerator, List<String>>> command(String name,
      UnaryOperator<SeriesWords> arguments) {
    return entry(name, draw -> arguments.apply(new SeriesWords(draw)).drawn());
  }

  @Override
  public String name() { return "TSDB-TYPE"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("TS."); }

  @Override
  public List<String> keys() { return SeriesWords.KEYS; }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) { return null; }

  @Override
  public Map<String, Function<WordGenerator, List<String>>> wholeCommands() { return COMMANDS; }

  @Override
  public List<TestCommand> opening(WordGenerator draw) {
    List<SeriesWords> opening = new ArrayList<>();
    String source = keys().getFirst();
    opening.add(new SeriesWords(draw).add("TS.CREATE", draw.own(source)).settings(0.4));
    for (String key : DESTINATIONS) {
      opening.add(new SeriesWords(draw).add("TS.CREATE", draw.own(key)).labels());
      if (draw.chance(0.7))
        opening.add(new SeriesWords(draw).add("TS.CREATERULE", draw.own(source), draw.own(key)).rule());
    }
    if (draw.chance(0.7)) opening.add(new SeriesWords(draw).add("TS.MADD").history(source));
    return opening.stream().map(words -> TestCommand.of(words.unspoiled())).toList();
  }

  /** The queries by labels, and generic commands on the two ends of rules. */
  @Override
  public List<TestCommand> furtherCommands(WordGenerator draw) {
    SeriesWords words = new SeriesWords(draw);
    String key = draw.oneOf(keys());
    List<String> arguments = new ArrayList<>();
    String name = draw.oneOf("TS.MGET", "TS.QUERYINDEX", "TS.MRANGE", "TS.MRANGE", "TS.MREVRANGE", "TS.ADD", "TS.ADD");
    if (draw.chance(0.06)) name = draw.oneOf("RENAME", "COPY", "DEL");
    String other = draw.oneOf(keys());
    if (name.equals("DEL")) return deletion(key).toList();
    // Redis' index keeps the labels of a series that RENAME replaces.
    if (name.equals("RENAME"))
      return Stream.concat(deletion(other), Stream.of(TestCommand.of(name, key, other).behindTheOneBefore())).toList();
    arguments.add(name);
    arguments.addAll(switch (name) {
      case "TS.MGET" -> words.latest().shownLabels().add("FILTER").filter().drawn();
      case "TS.QUERYINDEX" -> words.filter().drawn();
      case "TS.ADD" -> words.sample().drawn();
      case "COPY" -> List.of(key, other);
      default -> words.range().shownLabels().add("FILTER").filter().grouping().drawn();
    });
    return List.of(TestCommand.of(arguments));
  }

  /** Until TS.INFO looks, Redis keeps the rules of a deleted key, and would apply them to a new key of that name. */
  private Stream<TestCommand> deletion(String key) {
    return Stream.concat(Stream.of(TestCommand.of("DEL", key)),
        keys().stream().map(each -> TestCommand.of("TS.INFO", each).behindTheOneBefore()));
  }

  /** {@link SeriesWords} spoils them itself, because TS.INCRBY without its TIMESTAMP asks the clock. */
  @Override
  public boolean maySpoil() { return false; }

  /** Without MOVE: Redis has one index of labels for all databases. */
  @Override
  public String genericCommands() { return "DEL|TYPE|EXPIREAT"; }

  /**
   * Redis 8.8 sends a reply too many if a destination's RETENTION or IGNORE rejects a rule's sample, and may lose samples
   * that clients have written to a destination. So for Redis, each key keeps its role.
   */
  @Override
  public boolean isOddInRedis(TestCommand request) {
    long destinations = request.words().stream().filter(DESTINATIONS::contains).count();
    return switch (request.word(0)) {
      case "TS.ADD", "TS.MADD", "TS.INCRBY", "TS.DECRBY" -> destinations > 0;
      case "TS.CREATE", "TS.ALTER" -> destinations > 0 && (request.has("RETENTION") || request.has("IGNORE"));
      case "TS.CREATERULE" -> !request.word(3).equals("AGGREGATION") || request.words().size() < RULE_WORDS
          || (!request.word(1).equals(request.word(2)) && !DESTINATIONS.contains(request.words().get(2)));
      case "RENAME", "COPY" -> destinations == 1;
      // Redis answers nothing if the open bucket is outside the range.
      case "TS.REVRANGE", "TS.MREVRANGE" ->
        (request.has("LATEST") && request.has("AGGREGATION")) || mayCrashRedis(request);
      default -> mayCrashRedis(request);
    };
  }

  /** Where Redis fills the empty buckets of TWA: if a filter has left no sample, or the first bucket begins before 0. */
  private static boolean mayCrashRedis(TestCommand request) {
    return request.has("EMPTY") && Stream.of("FILTER_BY_VALUE", "FILTER_BY_TS", "ALIGN").anyMatch(request::has)
        && request.words().stream().anyMatch(word -> word.contains("twa"));
  }

  @Override
  public Optional<TestCommand> faultProbe(List<TestCommand> sent) {
    if (sent.stream().noneMatch(each -> LATE_WRITES.stream().anyMatch(each::has))) return Optional.empty();
    List<String> words = new ArrayList<>(List.of("EVAL_RO", STALE_NEWEST, "" + keys().size()));
    words.addAll(keys());
    words.add(PROBE);
    return Optional.of(TestCommand.of(words));
  }

  @Override
  public List<String> sample() {
    return List.of("TS.CREATE @ DUPLICATE_POLICY LAST LABELS kind #", "TS.MADD @ 10 1 @ 200 2.5 @ 390 3");
  }

  @Override
  public List<String> reads() { return List.of("TS.RANGE @ - + LATEST", "TS.INFO @"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("series", SAMPLE_BYTES, _ -> List.of("TS.CREATE @ DUPLICATE_POLICY LAST LABELS kind a"),
        piece -> piece.inOneCommand(List.of("TS.MADD"), n -> List.of(piece.key(), "" + n, "" + Math.sqrt(n)))));
  }
}
