package io.vertikv.search.lucene;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/** The documents of a segment that one query may find: live, in its ranges, not expired, and no failures. They may be asked for in any order. */
final class VisibleDocuments implements Bits {
  private final IndexSegment segment;
  private final Bits live;
  private final FixedBitSet failures;
  /** Null: all are. */
  private final IndexSegment.InRanges inRanges;
  private final long nowMillis;
  private final boolean mayHaveExpired;
  private final int base;
  private final HeldChanges.Amendments amendments;
  private final int firstAmendment;
  private final int amendmentsEnd;
  private NumericDocValues deadlines;

  /** @param base the number of the segment's first document */
  VisibleDocuments(IndexSegment segment, int base, HeldChanges.Amendments amendments, QueryScope scope)
      throws IOException {
    this.segment = segment;
    this.base = base;
    this.amendments = amendments;
    live = segment.reader().getLiveDocs();
    failures = segment.failures();
    inRanges = HeaderRanges.coversDatabase(scope) ? null : segment.inRanges(scope.ranges());
    nowMillis = scope.rows().expiryMillis();
    mayHaveExpired = nowMillis > segment.firstKeyDeadline();
    firstAmendment = amendmentFrom(base);
    amendmentsEnd = amendmentFrom(base + length());
  }

  private int amendmentFrom(int number) {
    int at = Arrays.binarySearch(amendments.numbers(), number);
    return at < 0 ? -at - 1 : at;
  }

  @Override
  public boolean get(int doc) { return (failures == null || !failures.get(doc)) && isInScope(doc); }

  /** As {@link #get}, but also true for a failure. */
  boolean isInScope(int doc) {
    if (inRanges != null && !inRanges.documents().get(doc) || live != null && !live.get(doc)) return false;
    if (firstAmendment < amendmentsEnd) {
      int at = Arrays.binarySearch(amendments.numbers(), firstAmendment, amendmentsEnd, base + doc);
      if (at >= 0) return nowMillis <= amendments.values()[at].deadlines().keyMillis();
    }
    return !mayHaveExpired || !hasExpired(doc);
  }

  private boolean hasExpired(int doc) {
    try {
      if (deadlines == null || deadlines.docID() > doc)
        deadlines = DocValues.getNumeric(segment.reader(), LuceneLayout.KEY_DEADLINE);
      return deadlines.advanceExact(doc) && nowMillis > deadlines.longValue();
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  @Override
  public int length() { return segment.reader().maxDoc(); }

  /** The documents that count for scores. */
  CountedDocuments counted() throws IOException {
    LiveInRanges inFiles = segment.liveIn(inRanges);
    int[] hidden = new int[amendmentsEnd - firstAmendment];
    int count = 0;
    for (int at = firstAmendment; at < amendmentsEnd; at++) {
      int doc = amendments.numbers()[at] - base;
      if (amendments.values()[at].deadlines().equals(HeldChanges.HIDDEN) && inFiles.documents().get(doc))
        hidden[count++] = doc;
    }
    return new CountedDocuments(inFiles, Arrays.copyOf(hidden, count));
  }

  int estimate() {
    int documents = segment.reader().numDocs();
    return inRanges == null ? documents : (int) Math.ceilDiv((long) documents * inRanges.count(), length());
  }

  int count(QueryBudget budget) {
    int count = 0;
    if (inRanges == null && failures == null && !mayHaveExpired) {
      for (int at = firstAmendment; at < amendmentsEnd; at++) if (!get(amendments.numbers()[at] - base)) count++;
      return segment.reader().numDocs() - count;
    }
    for (int doc = 0; doc < length(); doc++) {
      if (doc % Long.SIZE == 0) budget.spend(1);
      if (get(doc)) count++;
    }
    return count;
  }
}
