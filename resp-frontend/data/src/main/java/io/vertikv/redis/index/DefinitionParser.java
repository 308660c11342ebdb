package io.vertikv.redis.index;

import io.vertikv.redis.index.IndexField.Flag;
import io.vertikv.redis.index.IndexField.Type;
import io.vertikv.redis.index.IndexSpec.KeyType;
import io.vertikv.redis.index.IndexSpec.Option;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.store.bytes.Bytes;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads the arguments of FT.CREATE. Stored definitions pass through it too, so it must go on accepting what it has once accepted. */
final class DefinitionParser {
  private static final int FIELDS_MAX = 1024;
  private static final int TEXT_FIELDS_MAX = 128;
  private static final int PREFIXES_MAX = 1024;
  private static final int STOP_WORDS_MAX = 1024;
  private static final int LINKS = 16;
  private static final int BUILD_EFFORT = 200;
  private static final int SEARCH_EFFORT = 10;
  private static final double EPSILON = 0.01;

  private final List<Bytes> all;
  private final SchemaWords words;
  private final Set<Option> options = EnumSet.noneOf(Option.class);
  private KeyType keyType = KeyType.HASH;
  private List<Bytes> prefixes = List.of();
  private List<String> stopWords = IndexSpec.DEFAULT_STOP_WORDS;
  private String filter;
  private String language = "english";
  private String languageField;
  private double score = 1;
  private String scoreField;
  private String payloadField;

  DefinitionParser(List<Bytes> words) {
    this.all = List.copyOf(words);
    this.words = new SchemaWords(all);
  }

  IndexSpec parse(long id, String name) {
    while (!words.skip("SCHEMA")) {
      if (words.remaining() == 0) throw new CommandError("No schema found");
      option();
    }
    if (options.contains(Option.NOOFFSETS)) options.add(Option.NOHL);
    return new IndexSpec(id, name, all, keyType, prefixes.isEmpty() ? List.of(Bytes.EMPTY) : prefixes,
        new IndexSpec.Rules(filter, language, languageField, score, scoreField, payloadField),
        Collections.unmodifiableSet(options), stopWords, fields(keyType));
  }

  private void option() {
    if (words.skipAny(EnumSet.allOf(Option.class)) instanceof Option option) options.add(option);
    else if (words.skip("ON")) keyType = keyType();
    else if (words.skip("PREFIX")) prefixes = limited(words.counted("PREFIX"), PREFIXES_MAX, "prefixes");
    else if (words.skip("FILTER")) filter = words.text("FILTER");
    else if (words.skip("LANGUAGE")) language = language(words.text("LANGUAGE"));
    else if (words.skip("LANGUAGE_FIELD")) languageField = words.text("LANGUAGE_FIELD");
    else if (words.skip("SCORE")) score = score();
    else if (words.skip("SCORE_FIELD")) scoreField = words.text("SCORE_FIELD");
    else if (words.skip("PAYLOAD_FIELD")) payloadField = words.text("PAYLOAD_FIELD");
    else if (words.skip("STOPWORDS")) stopWords = stopWords();
    else if (words.skip("TEMPORARY")) throw missing("TEMPORARY");
    else if (words.skip("INDEXALL")) ignoreIndexAll();
    else if (!words.skip("ASYNC"))
      throw new CommandError("Unknown argument `" + SchemaWords.shown(words.text("an option")) + "`");
  }

  private KeyType keyType() {
    if (words.skipAny(EnumSet.allOf(KeyType.class)) instanceof KeyType named) return named;
    throw new CommandError("Invalid rule type: " + SchemaWords.shown(words.text("ON")));
  }

  private double score() {
    byte[] word = words.bytes("SCORE").array();
    double given = Numbers.toDouble(word, 0, word.length);
    if (Double.isNaN(given) || given < 0 || given > 1) throw new CommandError("Invalid score");
    return given;
  }

  /** An index here always lists all of its documents. */
  private void ignoreIndexAll() {
    if (!words.skip("ENABLE") && !words.skip("DISABLE"))
      throw new CommandError("Invalid argument for `INDEXALL`, use ENABLE/DISABLE");
  }

  private List<String> stopWords() {
    return limited(words.counted("STOPWORDS"), STOP_WORDS_MAX, "stop words").stream()
        .map(word -> SchemaWords.text(word.array(), "a stop word").toLowerCase(Locale.ROOT)).distinct().sorted()
        .toList();
  }

  private static String language(String given) {
    String name = given.toLowerCase(Locale.ROOT);
    if (name.equals("chinese")) throw missing("LANGUAGE chinese");
    if (!IndexSpec.LANGUAGES.contains(name)) throw new CommandError("Invalid language");
    return name;
  }

  /** Reads all remaining words as fields. */
  List<IndexField> fields(KeyType ofKeys) {
    if (words.remaining() == 0) throw new CommandError("Fields arguments are missing");
    Map<String, IndexField> fields = new LinkedHashMap<>();
    while (words.remaining() > 0) {
      IndexField field = field(ofKeys);
      if (fields.put(field.name(), field) != null)
        throw new CommandError("Duplicate field in schema - " + SchemaWords.shown(field.name()));
      limited(fields.values(), FIELDS_MAX, "fields");
    }
    limited(fields.values().stream().filter(field -> field.type() == Type.TEXT).toList(), TEXT_FIELDS_MAX,
        "TEXT fields");
    return List.copyOf(fields.values());
  }

  private IndexField field(KeyType ofKeys) {
    String identifier = words.text("a field");
    String name = words.skip("AS") ? words.text("AS") : identifier;
    if (words.remaining() == 0)
      throw new CommandError("Field `" + SchemaWords.shown(name) + "` does not have a type");
    if (words.skip("GEOSHAPE")) throw missing("GEOSHAPE");
    Type type = words.skipAny(EnumSet.allOf(Type.class));
    if (type == null) throw new CommandError("Invalid field type for field `" + SchemaWords.shown(name) + "`");
    VectorOptions vector = type == Type.VECTOR ? vector() : null;
    Set<Flag> allowed = flagsOf(type);
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    double weight = 1;
    char separator = ofKeys == KeyType.HASH ? ',' : 0;
    while (true) {
      if (words.skipAny(allowed) instanceof Flag flag) flags.add(flag);
      else if (flags.contains(Flag.SORTABLE) && words.skip("UNF")) flags.add(Flag.UNF);
      else if (type == Type.TEXT && words.skip("WEIGHT")) weight = words.decimal("weight", 0, Float.MAX_VALUE);
      else if (type == Type.TEXT && words.skip("PHONETIC")) throw missing("PHONETIC");
      else if (type == Type.TAG && words.skip("SEPARATOR")) separator = separator();
      else break;
    }
    if (flags.containsAll(EnumSet.of(Flag.NOINDEX, Flag.INDEXMISSING)))
      throw new CommandError(
          "Field cannot be defined with both `NOINDEX` and `INDEXMISSING` `" + SchemaWords.shown(name) + "`");
    boolean keepsCase = ofKeys == KeyType.JSON || type == Type.NUMERIC || flags.contains(Flag.CASESENSITIVE);
    if (flags.contains(Flag.SORTABLE) && keepsCase) flags.add(Flag.UNF);
    return new IndexField(identifier, name, type, Collections.unmodifiableSet(flags), weight, separator, vector);
  }

  private static Set<Flag> flagsOf(Type type) {
    return switch (type) {
      case TEXT -> EnumSet.complementOf(EnumSet.of(Flag.CASESENSITIVE, Flag.UNF));
      case TAG -> EnumSet.complementOf(EnumSet.of(Flag.NOSTEM, Flag.UNF));
      case NUMERIC, GEO -> EnumSet.of(Flag.SORTABLE, Flag.NOINDEX, Flag.INDEXMISSING);
      case VECTOR -> EnumSet.of(Flag.INDEXMISSING);
    };
  }

  private char separator() {
    String text = words.text("SEPARATOR");
    if (text.length() != 1 || text.charAt(0) > Byte.MAX_VALUE)
      throw new CommandError("Tag separator must be a single character. Got `" + SchemaWords.shown(text) + "`");
    return text.charAt(0);
  }

  private VectorOptions vector() {
    if (words.skip("SVS-VAMANA")) throw missing("SVS-VAMANA");
    VectorOptions.Algorithm algorithm = words.constant("vector similarity algorithm", VectorOptions.Algorithm.values());
    boolean isGraph = algorithm == VectorOptions.Algorithm.HNSW;
    UnaryOperator<String> of = attribute -> "vector similarity " + algorithm + " index `" + attribute + "`";
    SchemaWords given = vectorAttributes();
    VectorOptions.NumberType type = null;
    VectorOptions.Metric metric = null;
    int dimensions = 0;
    int links = LINKS;
    int buildEffort = BUILD_EFFORT;
    int searchEffort = SEARCH_EFFORT;
    double epsilon = EPSILON;
    while (given.remaining() > 0) {
      if (given.skip("TYPE")) type = given.constant(of.apply("TYPE"), VectorOptions.NumberType.values());
      else if (given.skip("DIM")) dimensions = given.integer(of.apply("DIM"), 1, VectorOptions.DIMENSIONS_MAX);
      else if (given.skip("DISTANCE_METRIC"))
        metric = given.constant(of.apply("DISTANCE_METRIC"), VectorOptions.Metric.values());
      else if (given.skip("INITIAL_CAP")) given.count(of.apply("INITIAL_CAP"));
      else if (given.skip("BLOCK_SIZE")) given.count(of.apply("BLOCK_SIZE"));
      else if (isGraph && given.skip("M")) links = given.integer(of.apply("M"), 1, VectorOptions.LINKS_MAX);
      else if (isGraph && given.skip("EF_CONSTRUCTION")) buildEffort = effort(given, of.apply("EF_CONSTRUCTION"));
      else if (isGraph && given.skip("EF_RUNTIME")) searchEffort = effort(given, of.apply("EF_RUNTIME"));
      else if (isGraph && given.skip("EPSILON")) epsilon = given.decimal(of.apply("EPSILON"), 0, Double.MAX_VALUE);
      else
        throw new CommandError(
            "Bad arguments for algorithm " + algorithm + ": " + SchemaWords.shown(given.text("an attribute")));
    }
    String lacking = type == null ? "TYPE" : dimensions == 0 ? "DIM" : metric == null ? "DISTANCE_METRIC" : null;
    if (lacking != null)
      throw new CommandError("Missing mandatory parameter: cannot create " + algorithm + " index without specifying "
          + lacking + " argument");
    return new VectorOptions(algorithm, type, dimensions, metric, links, buildEffort, searchEffort, epsilon);
  }

  private SchemaWords vectorAttributes() {
    String what = "vector similarity number of parameters";
    int count = words.count(what);
    if (count % 2 != 0)
      throw new CommandError("Bad number of arguments for vector similarity index: got " + count
          + " but expected even number as algorithm parameters (should be submitted as named arguments)");
    if (count > words.remaining())
      throw new CommandError("Expected " + count + " parameters but got " + words.remaining());
    return new SchemaWords(words.next(count, what));
  }

  private static int effort(SchemaWords given, String what) { return given.integer(what, 1, VectorOptions.EFFORT_MAX); }

  private static <C extends Collection<?>> C limited(C items, int max, String what) {
    if (items.size() > max) throw new CommandError("ERR an index is limited to " + max + " " + what);
    return items;
  }

  private static CommandError missing(String what) { return new CommandError("ERR " + what + " is not supported"); }
}
