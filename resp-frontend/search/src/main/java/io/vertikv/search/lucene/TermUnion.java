package io.vertikv.search.lucene;

import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.TextFields;
import java.io.IOException;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSet;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.DocIdSetBuilder;

/** The documents of a segment with any number of terms, which are read one after the other. */
final class TermUnion {
  private static final int PAGE_DOCUMENTS = 256;

  private final SegmentSearch search;
  /** Null: there is no term yet, or no further one will come. */
  private DocIdSetBuilder builder;
  /** Null: there is no term, or a further one may come. */
  private DocIdSet documents;
  /** In pages, which exist only where a frequency is above 1; null: none is. */
  private char[][] frequencies;
  private long frequenciesBytes;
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
    DocIdSetBuilder.BulkAdder adder = builder().grow(at.docFreq());
    for (int doc = word.advance(0); doc != DocCursor.END; doc = word.advance(doc + 1)) {
      adder.add(doc);
      if (scores) raise(doc, Math.min(word.frequency(), ScoreFormula.PATTERN_FREQUENCY_MAX));
    }
    word.release();
  }

  private DocIdSetBuilder builder() {
    if (builder == null) {
      search.keepBits();
      builder = new DocIdSetBuilder(search.documents());
    }
    return builder;
  }

  private void raise(int doc, int frequency) {
    if (frequency <= frequency(doc)) return;
    if (frequencies == null) {
      int pages = Math.ceilDiv(search.documents(), PAGE_DOCUMENTS);
      keep((long) Long.BYTES * pages);
      frequencies = new char[pages][];
    }
    int page = doc / PAGE_DOCUMENTS;
    if (frequencies[page] == null) {
      keep(Character.BYTES * PAGE_DOCUMENTS);
      frequencies[page] = new char[PAGE_DOCUMENTS];
    }
    frequencies[page][doc % PAGE_DOCUMENTS] = (char) frequency;
  }

  private void keep(long bytes) {
    search.keep(bytes);
    frequenciesBytes += bytes;
  }

  /** The highest among the words of one of the documents. */
  int frequency(int doc) {
    char[] page = frequencies == null ? null : frequencies[doc / PAGE_DOCUMENTS];
    return page == null ? 1 : Math.max(1, page[doc % PAGE_DOCUMENTS]);
  }

  /** After the last term. Returns the bytes of heap that the union holds from then on. */
  long finish() {
    if (builder != null) documents = builder.build();
    builder = null;
    postings = null;
    return documents == null ? 0 : documents.ramBytesUsed() + frequenciesBytes;
  }

  /** After the last term. Null: there are none. */
  DocIdSetIterator documents() throws IOException {
    finish();
    return documents == null ? null : documents.iterator();
  }

  /** As {@link #documents}. */
  DocCursor cursor(double score) throws IOException {
    return documents() instanceof DocIdSetIterator all ? new DocCursor.Listed(all, score) : null;
  }
}
