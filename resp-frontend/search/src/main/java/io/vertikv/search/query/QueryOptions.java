package io.vertikv.search.query;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The arguments beside a query's text that decide what it matches. FT.SEARCH and FT.AGGREGATE have them in common. */
public final class QueryOptions {
  private static final int DIALECT_MAX = 4;

  private final Map<String, byte[]> parameters = new HashMap<>();
  private final List<Clause> filters = new ArrayList<>();
  private int dialect = 1;
  private boolean verbatim;
  private boolean keepsStopWords;
  private int slop = -1;
  private boolean inOrder;
  private String language;
  private ScoreFormula formula = ScoreFormula.BM25STD;
  private List<String> inFields = List.of();

  /**
   * Reads PARAMS, DIALECT, VERBATIM, NOSTOPWORDS, SLOP, INORDER, LANGUAGE, SCORER, INFIELDS or INKEYS.
   *
   * @return the position behind the option; {@code at} if it is none of these
   * @throws CommandError its values are wrong
   */
  public int read(Args args, int at) {
    OptionWords words = new OptionWords(args, at);
    if (words.skip("PARAMS")) readParameters(words.counted("PARAMS"));
    else if (words.skip("DIALECT")) readDialect(words);
    else if (words.skip("VERBATIM")) verbatim = true;
    else if (words.skip("NOSTOPWORDS")) keepsStopWords = true;
    else if (words.skip("SLOP")) slop = Math.clamp(words.integer("SLOP"), -1, Integer.MAX_VALUE);
    else if (words.skip("INORDER")) inOrder = true;
    else if (words.skip("LANGUAGE")) readLanguage(words.text("LANGUAGE").toLowerCase(Locale.ROOT));
    else if (words.skip("SCORER")) formula = ScoreFormula.named(words.text("SCORER"));
    else if (words.skip("INFIELDS")) inFields = words.countedTexts("INFIELDS");
    else if (words.skip("INKEYS"))
      filter(new Clause.Named(
          words.counted("INKEYS").stream().map(Bytes::of).collect(Collectors.toCollection(LinkedHashSet::new))));
    return words.position();
  }

  private void readParameters(List<byte[]> pairs) {
    if (!parameters.isEmpty())
      throw new CommandError("Multiple PARAMS are not allowed. Parameters can be defined only once");
    if (pairs.isEmpty() || pairs.size() % 2 != 0)
      throw new CommandError("Parameters must be specified in PARAM VALUE pairs");
    for (int i = 0; i < pairs.size(); i += 2) {
      if (parameters.put(new String(pairs.get(i), StandardCharsets.UTF_8), pairs.get(i + 1)) != null)
        throw new CommandError("Duplicate parameter `" + Letters.shown(pairs.get(i)) + "`");
    }
  }

  private void readDialect(OptionWords words) {
    if (!words.hasMore()) throw new CommandError("Need an argument for DIALECT");
    byte[] given = words.bytes("DIALECT");
    long number = Numbers.isLong(given) ? Numbers.toLong(given, 0, given.length) : 0;
    if (number < 1 || number > DIALECT_MAX)
      throw new CommandError("DIALECT requires a non negative integer >=1 and <= " + DIALECT_MAX);
    dialect = (int) number;
  }

  private void readLanguage(String name) {
    if (name.equals("chinese")) throw new CommandError("ERR LANGUAGE chinese is not supported");
    if (!IndexSpec.LANGUAGES.contains(name)) throw new CommandError("No such language");
    language = name;
  }

  /** Adds a condition that all hits must meet. */
  public void filter(Clause clause) { filters.add(clause); }

  /** For a command whose default is not 1. */
  public void dialect(int number) { dialect = number; }

  public int dialect() { return dialect; }

  /** @throws CommandError PARAMS does not have it */
  public byte[] parameter(String name) {
    byte[] value = parameters.get(name);
    if (value == null) throw new CommandError("No such parameter `" + Letters.shown(name) + "`");
    return value;
  }

  /** That of the query's words. */
  public String language(IndexSpec index) {
    return language == null ? index.rules().language() : language;
  }

  List<Clause> filters() { return filters; }

  boolean isVerbatim() { return verbatim; }

  boolean keepsStopWords() { return keepsStopWords; }

  /** -1: any. */
  int slop() { return slop; }

  boolean isInOrder() { return inOrder; }

  ScoreFormula formula() { return formula; }

  TextFields fields(IndexSpec index) {
    if (inFields.isEmpty()) return TextFields.ALL;
    Set<String> names = new HashSet<>(inFields);
    return TextFields.of(index, field -> names.contains(field.name()));
  }
}
