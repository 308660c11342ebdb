package io.vertikv.search.lucene;

import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import io.vertikv.store.bytes.KeyRange;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/** A segment as of one refresh, with what is worth computing only once. Any thread. */
final class IndexSegment {
  /** The documents in some ranges, deleted ones too. */
  record InRanges(List<KeyRange> ranges, FixedBitSet documents, int count) {}

  /** What no deletion or deadline changes. */
  private static final class Core {
    /** A query that is repeated for a gap has other ranges than the rest. */
    private static final int RANGE_LISTS_MAX = 2;

    /** Null: there are none. */
    private FixedBitSet failures;
    private volatile List<InRanges> recent = List.of();
    /** Of the last query that has counted words; null: there was none. */
    private volatile LiveInRanges live;

    Core(SegmentReader reader) throws IOException {
      if (reader.getBinaryDocValues(LuceneLayout.FAILURE) instanceof BinaryDocValues failed) {
        failures = new FixedBitSet(reader.maxDoc());
        failures.or(failed);
      }
    }
  }

  private final SegmentReader reader;
  private final Core core;
  private final long firstKeyDeadline;
  private volatile long firstFieldDeadline;
  private final long diskBytes;

  /** @param earlier the same segment at the last refresh; null: it is new */
  IndexSegment(SegmentReader reader, IndexSegment earlier) throws IOException {
    this.reader = reader;
    core = earlier == null ? new Core(reader) : earlier.core;
    boolean sameDeadlines = earlier != null
        && earlier.reader.getSegmentInfo().getDocValuesGen() == reader.getSegmentInfo().getDocValuesGen();
    firstKeyDeadline = sameDeadlines ? earlier.firstKeyDeadline : first(LuceneLayout.KEY_DEADLINE);
    // An early one makes each query look for expired fields, so deleted documents must not count.
    firstFieldDeadline = sameDeadlines && earlier.reader.numDocs() == reader.numDocs()
        ? earlier.firstFieldDeadline
        : first(LuceneLayout.FIELD_DEADLINE);
    diskBytes = earlier == null ? reader.getSegmentInfo().sizeInBytes() : earlier.diskBytes;
  }

  private long first(String deadline) throws IOException {
    NumericDocValues values = DocValues.getNumeric(reader, deadline);
    long first = Deadlines.NEVER;
    for (int doc = values.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = values.nextDoc())
      if (isLive(doc)) first = Math.min(first, values.longValue());
    return first;
  }

  SegmentReader reader() { return reader; }

  boolean isLive(int doc) { return !(reader.getLiveDocs() instanceof Bits live) || live.get(doc); }

  /** Null: all keys were indexed. */
  FixedBitSet failures() { return core.failures; }

  /** @param inRanges null: all keys */
  LiveInRanges liveIn(InRanges inRanges) throws IOException {
    LiveInRanges known = core.live;
    // No deletion is taken back, so their number names the state.
    if (known != null && known.deleted() == reader.numDeletedDocs() && Objects.equals(known.inRanges(), inRanges))
      return known;
    LiveInRanges found = LiveInRanges.of(this, inRanges, known);
    core.live = found;
    return found;
  }

  long diskBytes() { return diskBytes; }

  /** Or an earlier time. */
  long firstKeyDeadline() { return firstKeyDeadline; }

  /** Of the documents that are not amended, or an earlier time. */
  long firstFieldDeadline() {
    return firstFieldDeadline;
  }

  /** The documents with earlier ones are amended, which lasts until the next refresh. */
  void raiseFirstFieldDeadline(long millis) {
    firstFieldDeadline = millis;
  }

  InRanges inRanges(List<KeyRange> ranges) throws IOException {
    List<InRanges> recent = core.recent;
    for (InRanges known : recent) if (known.ranges().equals(ranges)) return known;
    FixedBitSet documents = new HeaderRanges(ranges).documents(reader);
    InRanges found = new InRanges(List.copyOf(ranges), documents, documents.cardinality());
    core.recent = Stream.concat(Stream.of(found), recent.stream()).limit(Core.RANGE_LISTS_MAX).toList();
    return found;
  }

  /** For a single document; each call opens the values anew. */
  long value(String field, int doc, long otherwise) throws IOException {
    NumericDocValues values = reader.getNumericDocValues(field);
    return values != null && values.advanceExact(doc) ? values.longValue() : otherwise;
  }

  Key key(int doc) throws IOException {
    BinaryDocValues names = DocValues.getBinary(reader, LuceneLayout.NAME);
    if (!names.advanceExact(doc)) throw new IllegalStateException("a document has no name");
    return HeaderRanges.key(value(LuceneLayout.PLACE, doc, 0), names.binaryValue());
  }
}
