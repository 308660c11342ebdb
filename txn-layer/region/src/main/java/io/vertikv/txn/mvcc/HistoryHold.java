package io.vertikv.txn.mvcc;

import io.vertikv.txn.lease.RetentionLeases;

/**
 * A request to keep the history from a timestamp on, with its reason. {@code HistoryHolds} combines the holds. Immutable.
 *
 * @param scope           the keys whose replaced versions writes must keep; NONE: it only delays their collection
 * @param ranges          the regions that overlap them must keep all replaced versions, whatever the scope
 * @param fromTs          versions that were replaced after it stay; 0: all of them; Long.MAX_VALUE: none
 * @param retentionMillis above 0: writes keep the versions of all keys, and each stays at least so long
 */
public record HistoryHold(Reason reason, HistoryScope scope, HistoryRanges ranges, long fromTs, long retentionMillis) {
  /** The source of a hold. Neither stored nor sent. */
  public enum Reason { RETENTION, PLACEMENT, SNAPSHOTS, LEASES }

  public static final HistoryHold NO_SNAPSHOTS = ofSnapshots(HistoryScope.NONE, Long.MAX_VALUE);
  private static final HistoryHold NO_LEASES = new HistoryHold(Reason.LEASES, HistoryScope.NONE, HistoryRanges.NONE,
      Long.MAX_VALUE, 0);

  /** The store's {@code gc.retention}. */
  public static HistoryHold ofRetention(long millis) {
    return new HistoryHold(Reason.RETENTION, HistoryScope.NONE, HistoryRanges.NONE, Long.MAX_VALUE, millis);
  }

  /** The oldest barrier or reported snapshot, from placement's answer to the store's report. */
  public static HistoryHold ofPlacement(long fromTs) {
    return new HistoryHold(Reason.PLACEMENT, HistoryScope.NONE, HistoryRanges.NONE, fromTs, 0);
  }

  /** The demand of open snapshots. */
  public static HistoryHold ofSnapshots(HistoryScope scope, long fromTs) {
    return ofSnapshots(scope, HistoryRanges.NONE, fromTs);
  }

  /** The demand of open snapshots, of which some read only these ranges. */
  public static HistoryHold ofSnapshots(HistoryScope scope, HistoryRanges ranges, long fromTs) {
    return new HistoryHold(Reason.SNAPSHOTS, scope, ranges, fromTs, 0);
  }

  /** The leases that hold in one region at this time. Allocates nothing if none of them keeps a snapshot. */
  public static HistoryHold ofLeases(RetentionLeases leases, long nowMillis) {
    long fromTs = leases.snapshotsFrom(nowMillis);
    return fromTs == Long.MAX_VALUE
        ? NO_LEASES
        : new HistoryHold(Reason.LEASES, HistoryScope.ALL, HistoryRanges.NONE, fromTs, 0);
  }

  /** True if some writes must keep the versions that they replace, apart from the retention. */
  public boolean hasKeys() {
    return scope != HistoryScope.NONE || !ranges.isEmpty();
  }

  /** The least hold that satisfies both. It has the reason of this one. */
  public HistoryHold and(HistoryHold other) {
    return new HistoryHold(reason, scope.or(other.scope), ranges.or(other.ranges), Math.min(fromTs, other.fromTs),
        Math.max(retentionMillis, other.retentionMillis));
  }
}
