package io.vertikv.search.document;

import io.vertikv.redis.index.IndexField;
import io.vertikv.search.text.WordScanner;
import io.vertikv.search.text.WordStemmer;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The words and marked stems of a document, with their {@linkplain TextLayout positions}. Immutable once the document is made. */
public final class DocumentText {
  static final int TERMS_MAX = 200_000;
  /** Redis leaves so many places between the values of one field, so that no phrase spans two. */
  private static final int VALUE_GAP = 99;
  /** A little below Lucene's limit. */
  private static final int POSITION_MAX = 2_000_000_000;
  private static final int HEAP_BYTES_PER_TERM = 160;
  private static final int HEAP_BYTES_PER_POSITION = 20;

  /** One term of the document. */
  public static final class Occurrences {
    private final Bytes term;
    private int[] positions = new int[1];
    private int count;
    private int frequency;
    /** Null: it has none, or it was not looked for. */
    private Occurrences stem;
    private boolean isStemmed;

    private Occurrences(Bytes term) { this.term = term; }

    public Bytes term() { return term; }

    public int count() { return count; }

    /** They rise. */
    public int position(int which) { return positions[which]; }

    /** With the weights of the fields. */
    public int frequency() { return frequency; }
  }

  private final TextLayout layout;
  private final Map<Bytes, Occurrences> terms = new LinkedHashMap<>();
  private final List<Occurrences> sequence = new ArrayList<>();
  private int[] positions = new int[16];
  private long place;
  private int length;
  private int highestFrequency;
  private long heapBytes;

  DocumentText(TextLayout layout) { this.layout = layout; }

  /** Of a text of so many bytes. Each word takes at least two, with its separator. */
  static long heapBytesMax(long textBytes) {
    return textBytes + textBytes / 2 * HEAP_BYTES_PER_POSITION
        + Math.min(TERMS_MAX, textBytes / 2) * HEAP_BYTES_PER_TERM;
  }

  /** @param stemmer null: no stems */
  void add(IndexField field, int textField, List<byte[]> values, Set<Bytes> stopWords, WordStemmer stemmer)
      throws Unindexable {
    for (int i = 0; i < values.size(); i++) {
      if (i > 0) place += VALUE_GAP;
      if (values.get(i).length == 0 && field.is(IndexField.Flag.INDEXEMPTY)) addWord(Bytes.EMPTY, textField, null);
      for (WordScanner words = new WordScanner(values.get(i)); words.next();)
        if (!stopWords.contains(words.word())) addWord(words.word(), textField, stemmer);
    }
  }

  private void addWord(Bytes word, int textField, WordStemmer stemmer) throws Unindexable {
    long position = layout.position(++place, textField);
    if (position > POSITION_MAX) throw new Unindexable("The document has too many words");
    Occurrences own = occurrences(word);
    record(own, (int) position);
    length = layout.counted(length, (int) position);
    if (stemmer == null) return;
    if (!own.isStemmed && stemmer.indexedStem(word) instanceof Bytes stem) own.stem = occurrences(stem);
    own.isStemmed = true;
    if (own.stem != null) record(own.stem, (int) position);
  }

  private Occurrences occurrences(Bytes term) throws Unindexable {
    Occurrences known = terms.get(term);
    if (known != null) return known;
    checkCount(terms.size() + 1);
    heapBytes += HEAP_BYTES_PER_TERM + term.length();
    Occurrences added = new Occurrences(term);
    terms.put(term, added);
    return added;
  }

  static void checkCount(int wordsOrTags) throws Unindexable {
    if (wordsOrTags > TERMS_MAX) throw new Unindexable("There are more than " + TERMS_MAX + " different words or tags");
  }

  private void record(Occurrences term, int position) {
    if (term.count == term.positions.length) term.positions = Arrays.copyOf(term.positions, 2 * term.count);
    term.positions[term.count++] = position;
    term.frequency = layout.counted(term.frequency, position);
    highestFrequency = Math.max(highestFrequency, term.frequency);
    if (sequence.size() == positions.length) positions = Arrays.copyOf(positions, 2 * positions.length);
    positions[sequence.size()] = position;
    sequence.add(term);
    heapBytes += HEAP_BYTES_PER_POSITION;
  }

  /** Null: the document lacks it. */
  public Occurrences get(Bytes term) { return terms.get(term); }

  public Collection<Occurrences> terms() { return terms.values(); }

  /** The positions of all terms. {@link #termAt} and {@link #positionAt} give them in order. */
  public int count() {
    return sequence.size();
  }

  public Bytes termAt(int which) { return sequence.get(which).term; }

  public int positionAt(int which) { return positions[which]; }

  /** The words, with the weights of their fields. */
  public int length() { return length; }

  public int highestFrequency() { return highestFrequency; }

  long heapBytes() { return heapBytes; }
}
