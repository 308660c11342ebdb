package io.vertikv.search.query;

import io.vertikv.search.text.Letters;
import io.vertikv.search.text.WordStemmer;
import io.vertikv.store.bytes.Bytes;
import java.util.Arrays;

/** A test of terms: a prefix, suffix, infix, wildcard or fuzzy word. Immutable. */
public sealed interface TermPattern {
  /** What {@link #test} returns for a term that fits. */
  int FITS = -1;
  /** The same for one that does not, while longer ones may. */
  int DIFFERS = 0;

  /** All terms that fit begin with these bytes. */
  Bytes prefix();

  /** {@link #FITS}, {@link #DIFFERS}, or a number of bytes: no term fits that begins with as many of this one. */
  int test(byte[] term, int from, int to);

  /** What a {@link #test} of a term of so many bytes may cost, in steps of about a microsecond. */
  default long steps(int termBytes) {
    return 1 + termBytes / Byte.SIZE;
  }

  /** The same, if each byte may be compared with so many letters. */
  private static long steps(int termBytes, int letters) {
    int comparisonsPerStep = 256;
    return 1 + termBytes / Byte.SIZE + (termBytes + 1L) * letters / comparisonsPerStep;
  }

  default boolean fits(Bytes term) { return test(term.array(), 0, term.length()) == FITS; }

  record Prefix(Bytes prefix) implements TermPattern {
    @Override
    public int test(byte[] term, int from, int to) {
      int length = prefix.length();
      return to - from >= length && Arrays.equals(term, from, from + length, prefix.array(), 0, length)
          ? FITS
          : DIFFERS;
    }
  }

  /**
   * @param isSuffix  false: the text may be anywhere in the term
   * @param skipStems Redis leaves marked stems out in an index WITHSUFFIXTRIE
   */
  record Infix(Bytes text, boolean isSuffix, boolean skipStems) implements TermPattern {
    @Override
    public Bytes prefix() { return Bytes.EMPTY; }

    @Override
    public int test(byte[] term, int from, int to) {
      if (skipStems && from < to && term[from] == WordStemmer.MARK) return 1;
      int length = text.length();
      for (int at = isSuffix ? Math.max(from, to - length) : from; at + length <= to; at++)
        if (Arrays.equals(term, at, at + length, text.array(), 0, length)) return FITS;
      return DIFFERS;
    }
  }

  /** {@code *} stands for any characters, and {@code ?} for one. */
  final class Wildcard implements TermPattern {
    private final int[] letters;
    private final Bytes prefix;

    Wildcard(byte[] pattern) {
      letters = Letters.of(pattern);
      int plain = 0;
      while (plain < pattern.length && pattern[plain] != '*' && pattern[plain] != '?') plain++;
      prefix = Bytes.of(Arrays.copyOf(pattern, plain));
    }

    @Override
    public Bytes prefix() { return prefix; }

    @Override
    public long steps(int termBytes) { return TermPattern.steps(termBytes, letters.length); }

    @Override
    public int test(byte[] term, int from, int to) {
      int next = 0;
      int afterStar = -1;
      int starEnd = from;
      for (int at = from; at < to;) {
        int length = Letters.lengthAt(term, at, to);
        if (next < letters.length && letters[next] == '*') {
          afterStar = ++next;
          starEnd = at;
        } else if (next < letters.length && (letters[next] == '?' || letters[next] == Letters.at(term, at, length))) {
          next++;
          at += length;
        } else if (afterStar < 0) {
          return DIFFERS;
        } else {
          next = afterStar;
          starEnd += Letters.lengthAt(term, starEnd, to);
          at = starEnd;
        }
      }
      while (next < letters.length && letters[next] == '*') next++;
      return next == letters.length ? FITS : DIFFERS;
    }
  }

  /** Terms within a Levenshtein distance of a word. */
  final class Fuzzy implements TermPattern {
    private final int[] letters;
    private final int edits;
    /** Whether the empty value of a field with INDEXEMPTY counts as a term. */
    private final boolean takesEmpty;

    Fuzzy(byte[] word, int edits, boolean takesEmpty) {
      this.takesEmpty = takesEmpty;
      letters = Letters.of(word);
      this.edits = edits;
    }

    @Override
    public Bytes prefix() { return Bytes.EMPTY; }

    @Override
    public long steps(int termBytes) { return TermPattern.steps(termBytes, letters.length); }

    @Override
    public int test(byte[] term, int from, int to) {
      // The distances between what was read of the term and each prefix of the word.
      int[] row = new int[letters.length + 1];
      Arrays.setAll(row, i -> i);
      boolean isText = true;
      for (int at = from; at < to;) {
        int length = Letters.lengthAt(term, at, to);
        int letter = Letters.at(term, at, length);
        // A stray byte may begin a character in the next term.
        isText &= Character.isValidCodePoint(letter);
        at += length;
        int diagonal = row[0]++;
        int least = row[0];
        for (int i = 1; i < row.length; i++) {
          int replaced = diagonal + (letters[i - 1] == letter ? 0 : 1);
          diagonal = row[i];
          row[i] = Math.min(replaced, Math.min(diagonal, row[i - 1]) + 1);
          least = Math.min(least, row[i]);
        }
        if (least > edits) return isText ? at - from : DIFFERS;
      }
      return row[letters.length] <= edits && (takesEmpty || from < to) ? FITS : DIFFERS;
    }
  }
}
