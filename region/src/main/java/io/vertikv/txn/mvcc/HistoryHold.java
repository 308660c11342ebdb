package io.vertikv.txn.mvcc;

/** The history that snapshots need: the versions of the keys in the scope that are replaced after the timestamp. */
public record HistoryHold(HistoryScope scope, long fromTs) {
  public static final HistoryHold NONE = new HistoryHold(HistoryScope.NONE, Long.MAX_VALUE);

  /** The least demand that satisfies both. */
  public HistoryHold and(HistoryHold other) {
    return new HistoryHold(scope.or(other.scope), Math.min(fromTs, other.fromTs));
  }
}
