package io.vertikv.search.lucene;

import io.vertikv.search.index.WordCounts;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.FixedBitSet;

/**
 * Makes the {@link WordCounts} of one segment for one query. Lucene's own counts would differ between stores, since
 * they include deleted documents until a merge, and the documents of all replicas.
 */
final class CountedDocuments {
  /** A word in more than one of so many documents is counted faster in a set of bits. */
  private static final int SPARSENESS_MIN = 64;
  /** The count of a word in so many documents is worth remembering. */
  private static final int FREQUENT_MIN = 128;
  private static final int[] NONE = {};

  private final LiveInRanges live;
  /** The live documents that were deleted or replaced since the refresh; rising. */
  private final int[] hidden;

  CountedDocuments(LiveInRanges live, int[] hidden) {
    this.live = live;
    this.hidden = hidden;
  }

  /** @param words see {@link SearchQuery#scoredWords} */
  WordCounts count(SegmentSearch search, List<Clause> words) throws IOException {
    long length = live.length();
    for (int doc : hidden) length -= search.length(doc);
    search.endPass();
    List<Long> having = new ArrayList<>(words.size());
    for (Clause word : words) {
      having.add(word instanceof Clause.Words pattern
          ? having(search, pattern)
          : having(search, ((Clause.Word) word).term()));
      search.endPass();
    }
    return new WordCounts(live.count() - hidden.length, length, having);
  }

  private long having(SegmentSearch search, Clause.Words pattern) throws IOException {
    return search.having(pattern).documents() instanceof DocIdSetIterator all ? among(search, all, hidden) : 0;
  }

  private long having(SegmentSearch search, Bytes word) throws IOException {
    if (!(search.seekWord(word) instanceof TermsEnum at)) return 0;
    long count = at.docFreq();
    if (live.count() < search.documents()) {
      if (count < FREQUENT_MIN) return among(search, at.postings(null, PostingsEnum.NONE), hidden);
      count = havingFrequent(search, word, at);
    }
    if (hidden.length == 0) return count;
    search.budget().spend(Math.min(count, hidden.length));
    PostingsEnum postings = at.postings(null, PostingsEnum.NONE);
    for (int doc : hidden) if (DocCursor.Listed.from(postings, doc) == doc) count--;
    return count;
  }

  /** With the hidden documents, which differ from one query to the next. */
  private long havingFrequent(SegmentSearch search, Bytes word, TermsEnum at) throws IOException {
    if (live.frequentWords().get(word) instanceof Long known) return known;
    long count = among(search, at.postings(null, PostingsEnum.NONE), NONE);
    live.remember(word, count);
    return count;
  }

  /** @param excepted rising */
  private long among(SegmentSearch search, DocIdSetIterator documents, int[] excepted) throws IOException {
    search.budget().spend(1 + documents.cost() / Long.SIZE);
    long count = 0;
    if (documents.cost() <= search.documents() / SPARSENESS_MIN) {
      for (int doc = documents.nextDoc(); doc != DocCursor.END; doc = documents.nextDoc())
        if (live.documents().get(doc) && Arrays.binarySearch(excepted, doc) < 0) count++;
      return count;
    }
    search.keepBits();
    FixedBitSet bits = new FixedBitSet(search.documents());
    bits.or(documents);
    for (int doc : excepted) bits.clear(doc);
    return FixedBitSet.intersectionCount(bits, live.documents());
  }
}
