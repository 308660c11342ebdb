package io.vertikv.search.lucene;

import io.vertikv.search.document.TextLayout;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.Proximity;
import io.vertikv.search.query.TextFields;
import java.io.IOException;
import org.apache.lucene.index.PostingsEnum;

/** The documents with a term in one of some text fields. It reads positions only where fields, weights or phrases need them. */
final class WordCursor extends DocCursor {
  private final SegmentSearch search;
  private final TextLayout layout;
  private final Clause clause;
  private final PostingsEnum postings;
  /** Null: all. */
  private final TextFields fields;
  private double rarity = Double.NaN;
  private int[] positions = NO_PLACES;
  private int count;
  private int mostPlaces;
  private int positionsOf = -1;

  /** @param clause gives the rarity; null: no score is asked for. @param postings with the {@link #flags} */
  WordCursor(SegmentSearch search, Clause clause, PostingsEnum postings, TextFields fields) {
    this.search = search;
    this.clause = clause;
    this.postings = postings;
    layout = search.layout();
    this.fields = layout.coversAll(fields) ? null : fields;
  }

  /** What the postings must have. */
  static int flags(TextLayout layout, TextFields fields, boolean scores, boolean inPhrase) {
    if (inPhrase || !layout.coversAll(fields) || scores && !layout.isUnweighted()) return PostingsEnum.POSITIONS;
    return scores ? PostingsEnum.FREQS : PostingsEnum.NONE;
  }

  /** For a cursor that ends before its pass. */
  void release() {
    search.release((long) Integer.BYTES * positions.length);
  }

  @Override
  long cost() { return postings.cost(); }

  @Override
  int seek(int target) throws IOException {
    int doc = Listed.from(postings, target);
    while (doc != END && !isInField()) doc = postings.nextDoc();
    return doc;
  }

  @Override
  boolean test(int doc) throws IOException { return Listed.from(postings, doc) == doc && isInField(); }

  private boolean isInField() throws IOException {
    if (fields == null) return true;
    readPositions();
    for (int i = 0; i < count; i++) if (layout.isIn(positions[i], fields)) return true;
    return false;
  }

  private void readPositions() throws IOException {
    if (positionsOf == postings.docID()) return;
    positionsOf = postings.docID();
    count = postings.freq();
    search.budget().spend(count);
    if (positions.length < count) {
      search.keep((long) Integer.BYTES * (count - positions.length));
      positions = new int[count];
    }
    for (int i = 0; i < count; i++) positions[i] = postings.nextPosition();
  }

  @Override
  double score(int doc) throws IOException {
    if (Double.isNaN(rarity)) rarity = search.statistics().rarity(clause);
    return search.statistics().ofWord(rarity, frequency(), search.length(doc));
  }

  /** With the weights of the fields. */
  int frequency() throws IOException {
    if (layout.isUnweighted()) return postings.freq();
    readPositions();
    int frequency = 0;
    for (int i = 0; i < count; i++) frequency = layout.counted(frequency, positions[i]);
    return frequency;
  }

  @Override
  int[] places(int doc) throws IOException {
    readPositions();
    if (count > mostPlaces) {
      search.keep((long) Proximity.HEAP_BYTES_PER_PLACE * (count - mostPlaces));
      mostPlaces = count;
    }
    int[] places = new int[count];
    for (int i = 0; i < count; i++) places[i] = layout.place(positions[i]);
    return places;
  }
}
