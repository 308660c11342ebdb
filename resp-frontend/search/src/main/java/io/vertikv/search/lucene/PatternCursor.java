package io.vertikv.search.lucene;

import io.vertikv.search.query.ScoreFormula;
import java.io.IOException;

/** The documents with a word that fits a pattern. The pattern scores like one word, however many words fit. */
final class PatternCursor extends DocCursor {
  @FunctionalInterface
  interface Frequencies {
    /** The highest among the fitting words of the document at which the cursor stands. */
    int of(int doc) throws IOException;
  }

  private final SegmentSearch search;
  private final double rarity;
  private final DocCursor documents;
  private final Frequencies frequencies;

  PatternCursor(SegmentSearch search, double rarity, DocCursor documents, Frequencies frequencies) {
    this.search = search;
    this.rarity = rarity;
    this.documents = documents;
    this.frequencies = frequencies;
  }

  @Override
  long cost() { return documents.cost(); }

  @Override
  int seek(int target) throws IOException { return documents.advance(target); }

  @Override
  boolean test(int doc) throws IOException { return documents.has(doc); }

  @Override
  double score(int doc) throws IOException {
    int frequency = Math.min(frequencies.of(doc), ScoreFormula.PATTERN_FREQUENCY_MAX);
    return search.statistics().ofWord(rarity, frequency, search.length(doc));
  }

  @Override
  int[] places(int doc) throws IOException { return documents.places(doc); }
}
