package io.vertikv.search.lucene;

import java.io.IOException;
import java.util.function.DoublePredicate;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.util.NumericUtils;

/** The documents with a number or place that passes a test. It reads the tree of points only if it leads. */
final class NumberCursor extends DocCursor {
  private final SegmentSearch search;
  private final ScorerSupplier points;
  private final SortedNumericDocValues numbers;
  private final DoublePredicate test;
  private DocIdSetIterator candidates;

  /** @param points finds at least the documents that pass */
  NumberCursor(SegmentSearch search, ScorerSupplier points, SortedNumericDocValues numbers, DoublePredicate test) {
    this.search = search;
    this.points = points;
    this.numbers = numbers;
    this.test = test;
  }

  @Override
  long cost() { return points.cost(); }

  @Override
  int seek(int target) throws IOException {
    if (candidates == null) {
      search.keepBits();
      candidates = points.get(Long.MAX_VALUE).iterator();
    }
    int doc = Listed.from(candidates, target);
    while (doc != END && !test(doc)) doc = candidates.nextDoc();
    return doc;
  }

  @Override
  boolean test(int doc) throws IOException {
    search.budget().spend(1);
    if (!numbers.advanceExact(doc)) return false;
    for (int left = numbers.docValueCount(); left > 0; left--)
      if (test.test(NumericUtils.sortableLongToDouble(numbers.nextValue()))) return true;
    return false;
  }
}
