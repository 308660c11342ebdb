package io.vertikv.search.lucene;

import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.TextFields;
import java.io.IOException;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.DocIdSetBuilder;

/** The documents of a segment with any number of terms, which are read one after the other. */
final class TermUnion {
  private static final int PAGE_DOCUMENTS = 256;

  private final SegmentSearch search;
  /** Null: there is no document yet. */
  private DocIdSetBuilder documents;
  /** In pages, which exist only where a frequency is above 1; null: none is. */
  private char[][] frequencies;
  private PostingsEnum postings;

  TermUnion(SegmentSearch search) { this.search = search; }

  void add(TermsEnum at) throws IOException {
    postings = at.postings(postings, PostingsEnum.NONE);
    search.budget().spend(1 + postings.cost() / Long.SIZE);
    builder().add(postings);
  }

  /** Adds the documents that have a word in one of the fields. @param scores whether {@link #frequency} is needed */
  void addWord(TermsEnum at, TextFields fields, boolean scores) throws IOException {
    if (!scores && search.layout().coversAll(fields)) {
      add(at);
      return;
    }
    postings = at.postings(postings, WordCursor.flags(search.layout(), fields, scores, false));
    search.budget().spend(1 + postings.cost() / Long.SIZE);
    WordCursor word = new WordCursor(search, null, postings, fields);
    for (int doc = word.advance(0); doc != DocCursor.END; doc = word.advance(doc + 1)) {
      builder().grow(1).add(doc);
      if (scores) raise(doc, Math.min(word.frequency(), ScoreFormula.PATTERN_FREQUENCY_MAX));
    }
    word.release();
  }

  private DocIdSetBuilder builder() {
    if (documents == null) {
      search.keepBits();
      documents = new DocIdSetBuilder(search.documents());
    }
    return documents;
  }

  private void raise(int doc, int frequency) {
    if (frequency <= frequency(doc)) return;
    if (frequencies == null) {
      int pages = Math.ceilDiv(search.documents(), PAGE_DOCUMENTS);
      search.keep((long) Long.BYTES * pages);
      frequencies = new char[pages][];
    }
    int page = doc / PAGE_DOCUMENTS;
    if (frequencies[page] == null) {
      search.keep(Character.BYTES * PAGE_DOCUMENTS);
      frequencies[page] = new char[PAGE_DOCUMENTS];
    }
    frequencies[page][doc % PAGE_DOCUMENTS] = (char) frequency;
  }

  /** The highest among the words of one of the documents. */
  int frequency(int doc) {
    char[] page = frequencies == null ? null : frequencies[doc / PAGE_DOCUMENTS];
    return page == null ? 1 : Math.max(1, page[doc % PAGE_DOCUMENTS]);
  }

  /** Once, after the last term. Null: there are none. */
  DocIdSetIterator documents() throws IOException {
    return documents == null ? null : documents.build().iterator();
  }

  /** As {@link #documents}. */
  DocCursor cursor(double score) throws IOException {
    return documents() instanceof DocIdSetIterator all ? new DocCursor.Listed(all, score) : null;
  }
}
