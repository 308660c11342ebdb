package io.vertikv.search.lucene;

import io.vertikv.search.document.TextLayout;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.match.WordStatistics;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.VectorProbe;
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
  private record Lookup(TermState state, int documents) {}

  private static final Lookup ABSENT = new Lookup(null, 0);

  private final IndexSearch whole;
  private final int position;
  private final LeafReader reader;
  private final VisibleDocuments visible;
  /** A word is looked up for the statistics before its segment's turn. */
  private final Map<Bytes, Lookup> lookups = new HashMap<>();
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

  byte[] scaled(VectorProbe probe) { return whole.scaled(probe); }

  /** For what is dropped at the {@link #endPass}. */
  void keep(long bytes) {
    budget().keep(bytes);
    keptBytes += bytes;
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

  int documentsWith(Bytes word) throws IOException { return lookup(word).documents(); }

  /** The terms, at the word; null: the segment lacks it. */
  TermsEnum seekWord(Bytes word) throws IOException {
    TermState state = lookup(word).state();
    if (state == null) return null;
    words.seekExact(new BytesRef(word.array()), state);
    return words;
  }

  private Lookup lookup(Bytes word) throws IOException {
    Lookup lookup = lookups.get(word);
    if (lookup != null) return lookup;
    if (words == null) words = Terms.getTerms(reader, LuceneLayout.TEXT).iterator();
    budget().spend(1);
    budget().keep(LOOKUP_BYTES);
    lookup = words.seekExact(new BytesRef(word.array())) ? new Lookup(words.termState(), words.docFreq()) : ABSENT;
    lookups.put(word, lookup);
    return lookup;
  }

  /** Of a document's text. Within a pass, the documents must not decrease. */
  int length(int doc) throws IOException {
    if (lengths == null) lengths = DocValues.getNumeric(reader, LuceneLayout.LENGTH);
    if (lengths.docID() != doc) length = lengths.advanceExact(doc) ? (int) lengths.longValue() : 0;
    return length;
  }
}
