package io.vertikv.txn.region.apply;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.lease.KnownLeases;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryHold.Reason;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Combines all holds on a store's history, and decides what an entry keeps and which versions may be collected. A source {@linkplain #put puts}
 * its hold here; which {@link #leases} hold depends on what a region has applied, so they come with each question. Unlike in TiKV, every replica
 * has its own safe point, and the region's floor says what can be read. Any thread; questions take no lock.
 */
public final class HistoryHolds {
  private final Map<Reason, HistoryHold> byReason = new EnumMap<>(Reason.class);
  private final KnownLeases leases = new KnownLeases();
  private final LongSupplier rememberedBytesMax;
  private final AtomicLong keptBytes = new AtomicLong();
  private final AtomicLong keptUntilTs = new AtomicLong();
  private volatile HistoryHold combined;
  private volatile boolean onlyOnDemand;
  /** The ranges of the replicas that have {@linkplain #arrived arrived} and are not confirmed yet, as a list and as a union. */
  private final List<KeyRange> arrivals = new ArrayList<>();
  private volatile HistoryRanges unconfirmed = HistoryRanges.NONE;

  /** @param retentionMillis 0: history is kept only on demand */
  public HistoryHolds(long retentionMillis) {
    this(retentionMillis, () -> Long.MAX_VALUE);
  }

  /** @param rememberedBytesMax the memory in which one replica may list its replaced versions */
  public HistoryHolds(long retentionMillis, LongSupplier rememberedBytesMax) {
    this.rememberedBytesMax = rememberedBytesMax;
    put(HistoryHold.ofRetention(retentionMillis));
  }

  /** What this store knows of the cluster's retention leases. */
  public KnownLeases leases() { return leases; }

  /** Replaces the hold that has the same reason. */
  public synchronized void put(HistoryHold hold) {
    byReason.put(hold.reason(), hold);
    onlyOnDemand = byReason.containsKey(Reason.SNAPSHOTS) && byReason.get(Reason.RETENTION).retentionMillis() == 0;
    // Placement's hold is up to half a minute late. Once snapshots have their own, only barriers need it, and they need a retention.
    if (onlyOnDemand) byReason.remove(Reason.PLACEMENT);
    combined = byReason.values().stream().reduce(HistoryHold::and).orElseThrow();
  }

  /**
   * A replica has come from another store. This store may not know the demands for its range, so the replica keeps and holds all history
   * until {@link #confirmArrivals}.
   */
  public synchronized void arrived(KeyRange range) {
    if (!byReason.containsKey(Reason.SNAPSHOTS)) return;
    arrivals.add(range);
    unconfirmed = HistoryRanges.of(arrivals);
  }

  /** The number of arrivals that are not confirmed. */
  public synchronized int arrivals() { return arrivals.size(); }

  /** This store has learned the demands for the ranges of so many of the oldest arrivals. */
  public synchronized void confirmArrivals(int count) {
    arrivals.subList(0, count).clear();
    unconfirmed = HistoryRanges.of(arrivals);
  }

  /**
   * True if a snapshot of a range may need the history of this region, but not that of its neighbours. The region must not be merged then,
   * because the merged region's history would begin with the neighbour's last write.
   */
  public boolean holdsRangeIn(KeyRange region) {
    return unconfirmed.overlaps(region) || combined.ranges().overlaps(region);
  }

  /**
   * What the leader of this range writes into its next entry.
   *
   * @param commitsLate see {@code Batch.commitsLate}: such an entry keeps nothing on demand
   */
  public KeptHistory keptByEntry(KeyRange range, boolean commitsLate) {
    // The arrivals come first, because their confirmation follows the demands that replace them.
    boolean isNew = unconfirmed.overlaps(range);
    HistoryHold all = combined;
    HistoryScope demanded = isNew || all.ranges().overlaps(range) ? HistoryScope.ALL : all.scope().within(range);
    return KeptHistory.of(all.retentionMillis() > 0, commitsLate ? HistoryScope.NONE : demanded);
  }

  /**
   * The keys whose versions a replica keeps at apply. The store's holds do not count, because all replicas must keep the same.
   *
   * @param leases those that have not lapsed by the entry's clock
   */
  static HistoryScope keptAtApply(KeptHistory entry, RetentionLeases leases, long clockMillis) {
    return entry.scope.or(HistoryHold.ofLeases(leases, clockMillis).scope());
  }

  /** True if a write in this range leaves replaced versions or logged changes behind. */
  public boolean keepsHistory(KeyRange range, RetentionLeases leases, long nowMillis) {
    if (keptByEntry(range, false) != KeptHistory.NOTHING) return true;
    RetentionLeases live = leases.at(nowMillis);
    return live.keep(RetentionLease.Kind.SNAPSHOT) || live.keep(RetentionLease.Kind.CHANGES);
  }

  /**
   * A replica may collect the versions that were replaced up to this timestamp. Never after its last commit, by which every version in the
   * history was replaced: the clock may be ahead of the timestamps of snapshots and leases that are yet to begin.
   */
  public long safePoint(KeyRange region, RetentionLeases leases, long commitTs, long nowTs) {
    if (unconfirmed.overlaps(region)) return 0;
    HistoryHold all = combined;
    long heldTs = Math.min(all.fromTs(), HistoryHold.ofLeases(leases, Timestamps.millis(nowTs)).fromTs());
    // The clock may be behind the timestamps, and would then keep garbage until it has caught up.
    long retainedTs = Timestamps.minusMillis(Math.max(commitTs, nowTs), all.retentionMillis());
    return Math.min(commitTs, Math.min(heldTs, retainedTs));
  }

  /** The age of the oldest state that the store's holds keep, without leases. */
  public long lagMillis(long nowMillis) {
    HistoryHold all = combined;
    if (all.fromTs() == 0 || all.retentionMillis() == 0 && !onlyOnDemand) return all.retentionMillis();
    return Math.max(all.retentionMillis(), nowMillis - Timestamps.millis(all.fromTs()));
  }

  public long retentionMillis() { return combined.retentionMillis(); }

  /** The least scope that includes the keys for which snapshots have demanded history. */
  public HistoryScope demanded() {
    HistoryHold all = combined;
    return all.ranges().isEmpty() ? all.scope() : HistoryScope.ALL;
  }

  /** True if history is kept only while it is demanded or leased. */
  public boolean isOnlyOnDemand() {
    return onlyOnDemand;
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
}
