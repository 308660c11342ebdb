package io.vertikv.search.match;

import io.vertikv.search.index.SearchRound;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Scores the words of one query, by its {@link WordCounts}. */
public final class WordStatistics {
  private final ScoreFormula formula;
  private final double meanLength;
  private final Map<Clause, Double> rarities = new HashMap<>();

  /** @param own counts the scope; is asked only if the scores need counts, and the round has none */
  public WordStatistics(SearchQuery query, SearchRound round, Supplier<WordCounts> own) {
    formula = query.formula();
    boolean needsCounts = query.needsCounts();
    WordCounts counts = needsCounts ? Objects.requireNonNullElseGet(round.counts(), own) : WordCounts.NONE;
    List<Clause> words = query.scoredWords();
    for (int i = 0; i < words.size(); i++)
      rarities.put(words.get(i), needsCounts ? formula.rarity(counts.having().get(i), counts.documents()) : 1);
    meanLength = counts.length() == 0 ? 1 : (double) counts.length() / counts.documents();
  }

  public ScoreFormula formula() { return formula; }

  /** Whether a word or pattern of the query adds to scores. */
  public boolean scores(Clause word) {
    return rarities.containsKey(word);
  }

  /** Of a word or pattern that {@link #scores}. */
  public double rarity(Clause word) { return rarities.get(word); }

  public double ofWord(double rarity, int frequency, int length) {
    return formula.ofWord(rarity, frequency, length, meanLength);
  }
}
