package io.vertikv.txn.region.apply;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Up to where history may go on this store: what is older than the retention, unless somebody in the cluster still reads it, or has a
 * barrier there. As in TiKV, but that every replica has its own: which states can be read is said by each region's floor. Any thread.
 */
public final class HistoryHolds {
  private final long retentionMillis;
  private final LongSupplier rememberedBytesMax;
  private final AtomicLong keptBytes = new AtomicLong();
  private final AtomicLong keptUntilTs = new AtomicLong();
  private volatile long keptFrom = Long.MAX_VALUE;
  /** Null: the cluster does not keep history on demand. */
  private volatile HistoryHold demand;

  /** @param retentionMillis 0: history is kept only on demand */
  public HistoryHolds(long retentionMillis) {
    this(retentionMillis, () -> Long.MAX_VALUE);
  }

  /** @param rememberedBytesMax the memory in which one replica may list its replaced versions */
  public HistoryHolds(long retentionMillis, LongSupplier rememberedBytesMax) {
    this.retentionMillis = retentionMillis;
    this.rememberedBytesMax = rememberedBytesMax;
  }

  /** What the snapshots of all nodes need. Only from {@code Feature.HISTORY_ON_DEMAND} on. */
  public void demand(HistoryHold wanted) {
    demand = wanted;
  }

  /** The keys for which leaders keep history because of snapshots. */
  public HistoryScope demanded() {
    HistoryHold now = demand;
    return now == null ? HistoryScope.NONE : now.scope();
  }

  /** True if history is kept only while it is demanded or leased. */
  public boolean isOnlyOnDemand() {
    return demand != null && !retains();
  }

  /** A replica has put versions into the history, in entries up to this timestamp. */
  void kept(long bytes, long commitTs) {
    keptUntilTs.accumulateAndGet(commitTs, Math::max);
    keptBytes.addAndGet(bytes);
  }

  /** The bytes of all versions that were put into the history since the start. */
  public long keptBytes() {
    return keptBytes.get();
  }

  /** The timestamp of the newest entry that has put one there. */
  public long keptUntilTs() {
    return keptUntilTs.get();
  }

  long rememberedBytesMax() { return rememberedBytesMax.getAsLong(); }

  /** States from this timestamp on stay; 0: all of them, until it is known who wants what; Long.MAX_VALUE: nobody wants any. */
  public void keepFrom(long ts) {
    keptFrom = ts;
  }

  private boolean retains() { return retentionMillis > 0; }

  /** @param nowTs the timestamp of now, or an earlier one */
  public long at(long nowTs) {
    return Math.min(wantedFrom(), Timestamps.minusMillis(nowTs, retentionMillis));
  }

  /** Placement's word is up to half a minute late. Only barriers need it, and they need a retention. */
  private long wantedFrom() {
    HistoryHold now = demand;
    if (now == null) return keptFrom;
    return retains() ? Math.min(keptFrom, now.fromTs()) : now.fromTs();
  }

  /** By how much it lies behind now. */
  public long lagMillis(long nowMillis) {
    if (retentionMillis == 0 && demand == null) return 0;
    long kept = wantedFrom();
    return kept == 0 ? retentionMillis : Math.max(retentionMillis, nowMillis - Timestamps.millis(kept));
  }
}
