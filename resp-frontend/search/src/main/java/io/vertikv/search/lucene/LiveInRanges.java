package io.vertikv.search.lucene;

import io.vertikv.store.bytes.Bytes;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/**
 * The documents of a segment that lie in some ranges, and are neither deleted nor failures. Any thread.
 *
 * @param inRanges null: the ranges have all keys
 * @param deleted  how many of the segment's documents were deleted when this was made
 * @param length   of the documents' texts
 * @param frequentWords for some words of recent queries, how many of the documents have them
 */
record LiveInRanges(IndexSegment.InRanges inRanges, int deleted, FixedBitSet documents, int count, long length,
    Map<Bytes, Long> frequentWords) {
  private static final int FREQUENT_WORDS_MAX = 256;
  private static final int FREQUENT_WORD_BYTES_MAX = 32;

  /** @param known another state of the same segment, so that only the lengths of the difference are read; may be null */
  static LiveInRanges of(IndexSegment segment, IndexSegment.InRanges inRanges, LiveInRanges known) throws IOException {
    SegmentReader reader = segment.reader();
    FixedBitSet documents = new FixedBitSet(reader.maxDoc());
    if (inRanges == null) documents.set(0, reader.maxDoc());
    else documents.or(inRanges.documents());
    if (reader.getLiveDocs() instanceof Bits live) live.applyMask(documents, 0);
    if (segment.failures() != null) documents.andNot(segment.failures());

    FixedBitSet changed = documents.clone();
    if (known != null) changed.xor(known.documents);
    long length = known == null ? 0 : known.length;
    NumericDocValues lengths = DocValues.getNumeric(reader, LuceneLayout.LENGTH);
    DocIdSetIterator each = new BitSetIterator(changed, 0);
    for (int doc = each.nextDoc(); doc != DocCursor.END; doc = each.nextDoc())
      if (lengths.advanceExact(doc)) length += documents.get(doc) ? lengths.longValue() : -lengths.longValue();
    return new LiveInRanges(inRanges, reader.numDeletedDocs(), documents, documents.cardinality(), length,
        new ConcurrentHashMap<>());
  }

  void remember(Bytes word, long having) {
    if (word.length() > FREQUENT_WORD_BYTES_MAX) return;
    if (frequentWords.size() >= FREQUENT_WORDS_MAX) frequentWords.clear();
    frequentWords.put(word, having);
  }
}
