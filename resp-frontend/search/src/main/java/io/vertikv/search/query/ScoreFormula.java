package io.vertikv.search.query;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.text.Letters;
import java.util.function.IntSupplier;

/** What SCORER names. A document's score is {@link #total} of the sum over the words and other conditions that it meets. */
public enum ScoreFormula {
  BM25STD("BM25STD"),
  BM25STD_TANH("BM25STD.TANH"),
  /** As BM25STD. The command then divides all scores by the highest. */
  BM25STD_NORM("BM25STD.NORM"),
  BM25("BM25"),
  TFIDF("TFIDF"),
  TFIDF_DOCNORM("TFIDF.DOCNORM"),
  DISMAX("DISMAX"),
  DOCSCORE("DOCSCORE"),
  /** For a command that needs no scores. */
  NONE(null);

  /**
   * The score of a tag or {@code *}, before weights. Counts change with each write, so scores that rest on them would
   * let the pages of a plain filter repeat and skip keys.
   */
  public static final double FLAT = 1;
  /** A pattern scores like one word, with the highest frequency among the words that fit it, but at most this. */
  public static final int PATTERN_FREQUENCY_MAX = Character.MAX_VALUE;
  private static final double SATURATION = 1.2f;
  private static final double LENGTH_SHARE = 0.75;
  private static final double TANH_STRETCH = 4;

  private final String word;

  ScoreFormula(String word) { this.word = word; }

  /** @throws CommandError there is none of this name */
  public static ScoreFormula named(String name) {
    for (ScoreFormula formula : values()) if (name.equals(formula.word)) return formula;
    if (name.equals("HAMMING")) throw new CommandError("ERR SCORER HAMMING is not supported");
    throw new CommandError("No such scorer " + Letters.shown(name));
  }

  public boolean countsWords() { return this != DOCSCORE && this != NONE; }

  public boolean hasRarity() { return countsWords() && this != DISMAX; }

  /** The inverse document frequency of a word that so many of all documents have. */
  public double rarity(long having, long documents) {
    return switch (this) {
      case BM25STD, BM25STD_TANH, BM25STD_NORM ->
        StrictMath.log(1 + (Math.max(documents, having) - having + 0.5) / (having + 0.5));
      case BM25, TFIDF, TFIDF_DOCNORM -> Math.getExponent(1 + (documents + 1.0) / Math.max(1, having));
      case DISMAX, DOCSCORE, NONE -> 1;
    };
  }

  /** The frequency and the lengths count each word with the weight of its field. */
  public double ofWord(double rarity, int frequency, int length, double meanLength) {
    return switch (this) {
      case BM25STD, BM25STD_TANH, BM25STD_NORM -> rarity * frequency * (SATURATION + 1)
          / (frequency + SATURATION * (1 - LENGTH_SHARE + LENGTH_SHARE * length / meanLength));
      case BM25 -> rarity * frequency / (frequency + SATURATION * (1 + meanLength) / 2);
      case TFIDF, TFIDF_DOCNORM, DISMAX, DOCSCORE, NONE -> rarity * frequency;
    };
  }

  /** Of two alternatives that are both met. */
  public double ofEither(double one, double other) {
    return this == DISMAX ? Math.max(one, other) : one + other;
  }

  /** @param given the document's own score, from SCORE or SCORE_FIELD */
  public double total(double sum, double given, IntSupplier length, IntSupplier highestFrequency) {
    return switch (this) {
      case BM25STD, BM25STD_NORM, BM25 -> sum * given;
      case BM25STD_TANH -> StrictMath.tanh(sum * given / TANH_STRETCH);
      case TFIDF -> sum * given / Math.max(1, highestFrequency.getAsInt());
      case TFIDF_DOCNORM -> sum * given / Math.max(1, length.getAsInt());
      case DISMAX -> sum;
      case DOCSCORE -> given;
      case NONE -> 0;
    };
  }
}
