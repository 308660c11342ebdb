package io.vertikv.search.match;

import io.vertikv.search.query.ScoreFormula;
import io.vertikv.store.bytes.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The counts behind the scores of one query at one store. They cover the store's whole index, also documents that are deleted but still stored. */
public final class WordStatistics {
  private final ScoreFormula formula;
  private final long documents;
  private final double meanLength;
  private final ToLongFunction<Bytes> documentsWith;
  private final Map<Bytes, Double> rarities = new HashMap<>();

  /** @param length of all documents together */
  public WordStatistics(ScoreFormula formula, long documents, long length, ToLongFunction<Bytes> documentsWith) {
    this.formula = formula;
    this.documents = documents;
    this.documentsWith = documentsWith;
    meanLength = length == 0 ? 1 : (double) length / documents;
  }

  public ScoreFormula formula() { return formula; }

  public double rarity(Bytes term) {
    return rarities.computeIfAbsent(term, _ -> formula.rarity(documentsWith.applyAsLong(term), documents));
  }

  public double ofWord(double rarity, int frequency, int length) {
    return formula.ofWord(rarity, frequency, length, meanLength);
  }
}
