package io.vertikv.txn.region.execute;

/** Figures for metrics; a copy. */
public record RegionStats(long rows, long rowBytes, long evictions, long unappliedBytes, long inbox, long stalls) {
  /** Of both together. */
  public RegionStats plus(RegionStats more) {
    return new RegionStats(rows + more.rows, rowBytes + more.rowBytes, evictions + more.evictions,
        unappliedBytes + more.unappliedBytes, inbox + more.inbox, stalls + more.stalls);
  }
}
