package io.vertikv.search.match;

import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import io.vertikv.search.document.IndexedDocument;
import io.vertikv.search.index.QueryScope;
import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.List;

/** A document in the heap. */
public record HeldDocument(IndexedDocument document, Deadlines deadlines) {
  public Key key() { return document.key(); }

  /** Whether its key lies in the ranges, and has not expired. */
  public boolean isIn(QueryScope scope) {
    return scope.rows().expiryMillis() <= deadlines.keyMillis() && liesIn(scope.ranges());
  }

  /** @param ranges in order */
  boolean liesIn(List<KeyRange> ranges) {
    byte[] header = key().header();
    int low = 0;
    for (int high = ranges.size(); high - low > 1;) {
      int middle = low + high >>> 1;
      if (Arrays.compareUnsigned(ranges.get(middle).start(), header) <= 0) low = middle;
      else high = middle;
    }
    return !ranges.isEmpty() && ranges.get(low).contains(header);
  }
}
