package io.vertikv.search.command;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.text.Excerpts;
import io.vertikv.search.text.Letters;
import io.vertikv.search.text.WordScanner;
import io.vertikv.search.text.WordStemmer;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** HIGHLIGHT and SUMMARIZE of one FT.SEARCH. For one thread. */
final class ExcerptOptions {
  private static final int MATCH_BYTES = 64;

  /** By the names of fields in the reply; the key null stands for all. */
  private final Map<String, Excerpts.Tags> highlighted = new LinkedHashMap<>();
  private final Map<String, Excerpts.Summary> summarized = new LinkedHashMap<>();
  private final Map<String, WordStemmer> stemmers = new HashMap<>();

  void readHighlight(OptionWords words) {
    List<String> fields = fields(words, "HIGHLIGHT");
    Excerpts.Tags tags = words.skip("TAGS")
        ? new Excerpts.Tags(Bytes.of(words.bytes("HIGHLIGHT")), Bytes.of(words.bytes("HIGHLIGHT")))
        : Excerpts.Tags.USUAL;
    for (String field : fields) highlighted.put(field, tags);
  }

  void readSummarize(OptionWords words) {
    List<String> fields = fields(words, "SUMMARIZE");
    int fragments = Excerpts.Summary.USUAL.fragments();
    int length = Excerpts.Summary.USUAL.words();
    Bytes separator = Excerpts.Summary.USUAL.separator();
    while (true) {
      if (words.skip("FRAGS")) fragments = Math.clamp(words.size("SUMMARIZE"), 0, Integer.MAX_VALUE);
      else if (words.skip("LEN")) length = Math.clamp(words.size("SUMMARIZE"), 0, Integer.MAX_VALUE);
      else if (words.skip("SEPARATOR")) separator = Bytes.of(words.bytes("SUMMARIZE"));
      else break;
    }
    for (String field : fields) summarized.put(field, new Excerpts.Summary(fragments, length, separator));
  }

  private static List<String> fields(OptionWords words, String option) {
    List<String> named = words.skip("FIELDS") ? words.countedTexts(option) : List.of();
    return named.isEmpty() ? Collections.singletonList(null) : named;
  }

  boolean isEmpty() { return highlighted.isEmpty() && summarized.isEmpty(); }

  /** @throws CommandError the index does not allow them, or lacks a field */
  void check(IndexSpec index) {
    if (isEmpty()) return;
    if (index.has(IndexSpec.Option.NOHL) || index.has(IndexSpec.Option.NOOFFSETS))
      throw new CommandError("Cannot use highlight/summarize because NOOFSETS was specified at index level");
    Stream.concat(highlighted.keySet().stream(), summarized.keySet().stream())
        .filter(name -> name != null && index.field(name) == null).findFirst().ifPresent(name -> {
          throw new CommandError("No such property `" + Letters.shown(name) + "`");
        });
  }

  /** Returns the value of a text field as the reply shows it. */
  LoadedValue apply(IndexSpec index, IndexField field, LoadedValue value, SearchQuery query, String language,
      QueryBudget budget) {
    Excerpts.Tags tags = highlighted.getOrDefault(field.name(), highlighted.get(null));
    Excerpts.Summary summary = summarized.getOrDefault(field.name(), summarized.get(null));
    if (tags == null && summary == null || value.text() == null || value.all() != null) return value;
    budget.keep(value.text().length());
    byte[] text = value.text().toByteArray();
    WordStemmer stemmer = field.is(IndexField.Flag.NOSTEM)
        ? null
        : stemmers.computeIfAbsent(language, WordStemmer::new);
    List<Excerpts.Match> matches = matches(index, text, query, stemmer, budget);
    long perMatch = (tags == null ? 0L : tags.open().length() + tags.close().length())
        + (summary == null ? 0 : summary.separator().length());
    budget.keep(text.length + 2 * perMatch * matches.size());
    return LoadedValue.of(Slice.of(summary == null
        ? Excerpts.highlighted(text, matches, tags)
        : Excerpts.summarized(text, matches, summary, tags)));
  }

  private static List<Excerpts.Match> matches(IndexSpec index, byte[] text, SearchQuery query, WordStemmer stemmer,
      QueryBudget budget) {
    List<Clause> wanted = new ArrayList<>();
    query.clause().eachWanted(wanted::add);
    Set<Bytes> stopWords = index.stopWords().stream().map(Bytes::utf8).collect(Collectors.toSet());
    List<Excerpts.Match> matches = new ArrayList<>();
    int place = 0;
    for (WordScanner words = new WordScanner(text); words.next();) {
      budget.spend(1 + wanted.size());
      if (stopWords.contains(words.word())) continue;
      place++;
      Bytes stem = stemmer == null ? null : stemmer.indexedStem(words.word());
      int term = 0;
      while (term < wanted.size() && !fits(wanted.get(term), words.word(), budget)
          && !fits(wanted.get(term), stem, budget))
        term++;
      if (term == wanted.size()) continue;
      budget.keep(MATCH_BYTES);
      matches.add(new Excerpts.Match(words.start(), words.end(), place, term));
    }
    return matches;
  }

  private static boolean fits(Clause wanted, Bytes term, QueryBudget budget) {
    if (term == null) return false;
    if (!(wanted instanceof Clause.Words words)) return wanted instanceof Clause.Word word && word.term().equals(term);
    budget.spend(words.pattern().steps(term.length()));
    return words.pattern().fits(term);
  }
}
