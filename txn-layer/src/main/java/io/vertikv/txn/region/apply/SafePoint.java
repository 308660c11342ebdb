package io.vertikv.txn.region.apply;

import io.vertikv.placement.time.Timestamps;

/**
 * Up to where history may go on this store: what is older than the retention, unless somebody in the cluster still reads it, or has a
 * barrier there. As in TiKV, but that every replica has its own: which states can be read is said by each region's floor. Any thread.
 */
public final class SafePoint {
  private final long retentionMillis;
  private volatile long keptFrom = Long.MAX_VALUE;

  /** @param retentionMillis 0: there is no history */
  public SafePoint(long retentionMillis) {
    this.retentionMillis = retentionMillis;
  }

  /** States from this timestamp on stay; 0: all of them, until it is known who wants what; Long.MAX_VALUE: nobody wants any. */
  public void keepFrom(long ts) {
    keptFrom = ts;
  }

  boolean retains() { return retentionMillis > 0; }

  /** @param nowTs the timestamp of now, or an earlier one */
  public long at(long nowTs) {
    return Math.min(keptFrom, Timestamps.minusMillis(nowTs, retentionMillis));
  }

  /** By how much it lies behind now. */
  public long lagMillis(long nowMillis) {
    if (retentionMillis == 0) return 0;
    long kept = keptFrom;
    return kept == 0 ? retentionMillis : Math.max(retentionMillis, nowMillis - Timestamps.millis(kept));
  }
}
