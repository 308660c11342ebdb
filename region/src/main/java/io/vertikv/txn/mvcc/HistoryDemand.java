package io.vertikv.txn.mvcc;

/** The history that snapshots need: the versions of the keys in the scope that are replaced after the timestamp. */
public record HistoryDemand(HistoryScope scope, long fromTs) {
  public static final HistoryDemand NONE = new HistoryDemand(HistoryScope.NONE, Long.MAX_VALUE);

  /** The least demand that satisfies both. */
  public HistoryDemand and(HistoryDemand other) {
    return new HistoryDemand(scope.or(other.scope), Math.min(fromTs, other.fromTs));
  }
}
