package io.vertikv.search.query;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.text.WordScanner;
import io.vertikv.search.text.WordStemmer;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Turns the words of a query into clauses: drops stop words, adds stems, and divides phrases. */
final class WordClauses {
  private final IndexSpec index;
  private final QueryOptions options;
  private final QueryOperands operands;
  /** Null: not needed yet. */
  private WordStemmer stemmer;
  private TextFields stemmed;

  WordClauses(IndexSpec index, QueryOptions options, QueryOperands operands) {
    this.index = index;
    this.options = options;
    this.operands = operands;
  }

  boolean isStopWord(QueryToken token) {
    return token.is(QueryToken.Kind.WORD) && !options.keepsStopWords()
        && index.stopWords().contains(token.string().toLowerCase(Locale.ROOT));
  }

  Clause exactWord(QueryToken token, TextFields fields) {
    return new Clause.Word(Bytes.of(operands.word(token, false)), fields);
  }

  /** The word, the words that have its stem, and the stem itself as a word. */
  Clause word(QueryToken token, TextFields fields) {
    Bytes word = Bytes.of(operands.word(token, false));
    Clause exact = new Clause.Word(word, fields);
    if (word.length() == 0) requireEmptyValues(fields);
    if (options.isVerbatim() || word.length() == 0) return exact;
    if (stemmer == null) {
      stemmer = new WordStemmer(options.language(index));
      stemmed = TextFields.of(index, field -> !field.is(IndexField.Flag.NOSTEM));
    }
    TextFields withStems = fields.equals(TextFields.ALL) ? fields : fields.and(stemmed);
    if (withStems.equals(TextFields.NONE)) return exact;
    Bytes stem = stemmer.stem(word);
    Clause marked = new Clause.Word(WordStemmer.marked(stem), withStems);
    return new Clause.Or(
        stem.equals(word) ? List.of(exact, marked) : List.of(exact, marked, new Clause.Word(stem, withStems)));
  }

  private void requireEmptyValues(TextFields fields) {
    TextFields indexed = TextFields.of(index, field -> field.is(IndexField.Flag.INDEXEMPTY));
    if (!fields.equals(TextFields.ALL) && fields.and(indexed).equals(TextFields.NONE))
      throw FieldClauses.EMPTY_NOT_INDEXED;
  }

  /** Quoted text from dialect 2 on. Unlike in a document, a dollar sign is a part of a word. */
  Clause phrase(QueryToken quoted, TextFields fields) {
    byte[] text = quoted.text().array();
    List<Clause> words = new ArrayList<>();
    for (int from = 0, at = 0; at <= text.length; at++) {
      if (at + 1 < text.length && text[at] == '\\') {
        at++;
      } else if (at == text.length || text[at] != '$' && WordScanner.isSeparator(text[at])) {
        Bytes word = Bytes.of(Arrays.copyOfRange(text, from, at));
        if (at > from) words.add(exactWord(new QueryToken(QueryToken.Kind.WORD, from, word, false), fields));
        from = at + 1;
      }
    }
    return phrase(words);
  }

  Clause phrase(List<Clause> words) {
    if (words.size() < 2) return words.isEmpty() ? Clause.nothing() : words.getFirst();
    return new Clause.And(words, Proximity.EXACT);
  }

  Clause pattern(TextFields fields) {
    boolean skipStems = index.fields().stream()
        .anyMatch(field -> field.type() == IndexField.Type.TEXT && field.is(IndexField.Flag.WITHSUFFIXTRIE));
    TermPattern pattern = operands.pattern(false, skipStems);
    return pattern == null ? Clause.nothing() : new Clause.Words(pattern, fields);
  }
}
