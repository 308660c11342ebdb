package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.Arrays;
import java.util.List;

/**
 * The keys that a snapshot may read: those of a scope, or of one range.
 *
 * @param range where the keys are stored
 */
record SnapshotKeys(HistoryScope scope, KeyRange range) {
  static final SnapshotKeys ALL = of(HistoryScope.ALL);
  /** A longer bound is cut, which widens the range. Demands then stay small, whatever the keys. */
  static final int BOUND_BYTES_MAX = 64;

  static SnapshotKeys of(HistoryScope scope) {
    return new SnapshotKeys(scope, scope == HistoryScope.RAW ? HistoryScope.RAW_KEYS : KeyRange.ALL);
  }

  static SnapshotKeys within(KeyRange range) {
    byte[] start = Arrays.copyOf(range.start(), Math.min(range.start().length, BOUND_BYTES_MAX));
    byte[] end = range.end().length <= BOUND_BYTES_MAX
        ? range.end()
        : KeyRange.successorOfPrefix(Arrays.copyOf(range.end(), BOUND_BYTES_MAX));
    return new SnapshotKeys(HistoryScope.ALL, new KeyRange(start, end));
  }

  /** False if the keys are all those of the scope. */
  boolean isRange() {
    return scope == HistoryScope.ALL && !range.equals(KeyRange.ALL);
  }

  HistoryHold holdFrom(long ts) {
    return isRange()
        ? HistoryHold.ofSnapshots(HistoryScope.NONE, HistoryRanges.of(List.of(range)), ts)
        : HistoryHold.ofSnapshots(scope, ts);
  }
}
