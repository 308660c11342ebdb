package io.vertikv.search.lucene;

import io.vertikv.search.document.TextLayout;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.match.WordStatistics;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.TermPattern;
import io.vertikv.search.query.VectorProbe;
import io.vertikv.search.vector.VectorQuery;
import io.vertikv.store.bytes.Bytes;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.TermState;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.util.BytesRef;

/** One query's work on one segment. For one thread. */
final class SegmentSearch {
  private static final int LOOKUP_BYTES = 160;

  /** Where a word's documents are; no state: the segment lacks it. */
  private record Lookup(BytesRef word, TermState state) {}

  private final IndexSearch whole;
  private final int position;
  private final LeafReader reader;
  private final VisibleDocuments visible;
  /** A word is looked up for the statistics before its segment's turn. */
  private final Map<Bytes, Lookup> lookups = new HashMap<>();
  /** So is a pattern, whose words take longer to find than their documents take to visit. */
  private final Map<Clause.Words, TermUnion> unions = new HashMap<>();
  private TermsEnum words;
  private NumericDocValues lengths;
  private int length;
  private long keptBytes;

  /** @param position among the segments of the files */
  SegmentSearch(IndexSearch whole, int position, VisibleDocuments visible) {
    this.whole = whole;
    this.position = position;
    this.visible = visible;
    reader = whole.files().segments().get(position).reader();
  }

  LeafReader reader() { return reader; }

  int documents() { return reader.maxDoc(); }

  int indexDocuments() { return whole.files().reader().maxDoc(); }

  VisibleDocuments visible() { return visible; }

  QueryBudget budget() { return whole.budget(); }

  TextLayout layout() { return whole.schema().layout(); }

  WordStatistics statistics() { return whole.statistics(); }

  VectorQuery forGraph(VectorProbe probe) { return whole.forGraph(probe); }

  /** For what is dropped at the {@link #endPass}. */
  void keep(long bytes) {
    budget().keep(bytes);
    keptBytes += bytes;
  }

  /** Returns a part of what was kept, before the pass ends. */
  void release(long bytes) {
    budget().release(bytes);
    keptBytes -= bytes;
  }

  /** For a set of the segment's documents. */
  void keepBits() { keep(documents() / Byte.SIZE); }

  /** The cursors are no longer used, and the next ones begin at the first document again. */
  void endPass() {
    budget().release(keptBytes);
    keptBytes = 0;
    lengths = null;
  }

  /** Null: no document meets the clause. */
  DocCursor cursor(Clause clause) throws IOException {
    return new ClauseCursors(this).of(clause, false);
  }

  /** Null: there are none. */
  ScorerSupplier candidates(Query query) throws IOException {
    RefreshedReader files = whole.files();
    return query.createWeight(files.searcher(), ScoreMode.COMPLETE_NO_SCORES, 1)
        .scorerSupplier(files.reader().leaves().get(position));
  }

  /** The terms, at the word; null: the segment lacks it. */
  TermsEnum seekWord(Bytes word) throws IOException {
    Lookup lookup = lookups.get(word);
    if (lookup == null) {
      budget().spend(1);
      budget().keep(LOOKUP_BYTES);
      BytesRef bytes = new BytesRef(word.array());
      lookup = new Lookup(bytes, words().seekExact(bytes) ? words().termState() : null);
      lookups.put(word, lookup);
    }
    if (lookup.state() == null) return null;
    words.seekExact(lookup.word(), lookup.state());
    return words;
  }

  /** Visits the words that fit a pattern. */
  void eachWord(TermPattern pattern, FittingTerms.Visitor visitor) throws IOException {
    FittingTerms.each(Terms.getTerms(reader, LuceneLayout.TEXT), pattern, budget(), visitor);
  }

  /** The documents that meet a pattern, with their frequencies if it adds to scores. */
  TermUnion meeting(Clause.Words clause) throws IOException {
    if (unions.get(clause) instanceof TermUnion known) return known;
    TermUnion union = new TermUnion(this);
    boolean scores = statistics().scores(clause);
    eachWord(clause.pattern(), at -> union.addWord(at, clause.fields(), scores));
    return union;
  }

  /** The documents with a word that fits a scored pattern, in any field. The same pass prepares {@link #meeting}. */
  TermUnion having(Clause.Words clause) throws IOException {
    TermUnion inAnyField = new TermUnion(this);
    if (!whole.keepsUnions()) {
      eachWord(clause.pattern(), inAnyField::add);
      return inAnyField;
    }
    boolean coversAll = layout().coversAll(clause.fields());
    TermUnion inFields = coversAll ? inAnyField : new TermUnion(this);
    eachWord(clause.pattern(), at -> {
      if (!coversAll) inAnyField.add(at);
      inFields.addWord(at, clause.fields(), true);
    });
    whole.keepUnion(LOOKUP_BYTES + inFields.finish());
    unions.put(clause, inFields);
    return inAnyField;
  }

  private TermsEnum words() throws IOException {
    if (words == null) words = Terms.getTerms(reader, LuceneLayout.TEXT).iterator();
    return words;
  }

  /** Of a document's text. Within a pass, the documents must not decrease. */
  int length(int doc) throws IOException {
    if (lengths == null) lengths = DocValues.getNumeric(reader, LuceneLayout.LENGTH);
    if (lengths.docID() != doc) length = lengths.advanceExact(doc) ? (int) lengths.longValue() : 0;
    return length;
  }
}
