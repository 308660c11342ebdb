package io.vertikv.txn.lease;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.Bytes;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * What a store knows of the cluster's {@link LeaseRecord}. Any thread; questions take no lock.
 *
 * <p>The store's copy may be old, and is lost at a restart. That costs no lease its data:
 *
 * <ul>
 * <li>Timestamps come with a {@link LeaseNotice}, so a leader keeps the right kinds of data even if it has missed a lease.
 * <li>An entry that keeps something names the generation of the leases. A replica that has applied a generation which its store's copy
 * does not cover collects nothing, and the store asks for the record.
 * <li>Only the placement leader lets a lease lapse, so a store that misses renewals keeps too much, and never too little.
 * </ul>
 */
public final class KnownLeases {
  private static final RetentionLeases EVERYTHING = new RetentionLeases(
      List.of(new RetentionLease(Bytes.EMPTY, EnumSet.allOf(RetentionLease.Kind.class), 0, 0, Long.MAX_VALUE)));

  /**
   * One state of the store's knowledge.
   *
   * @param notice what the leases keep; none: the store knows of no record
   * @param leases those of the copy, and one that {@linkplain RetentionLease#isUnknown stands for} any that were only announced; no
   *               clock ends them
   */
  public record View(DatedLeases copy, LeaseNotice notice, RetentionLeases leases) {
    /** True if the record has replaced the regions' own leases. */
    public boolean hasRecord() {
      return !notice.isNone();
    }

    /** True if the copy is recent enough to say which leases of this generation are left. */
    public boolean covers(long generation) {
      return generation <= copy.asOfTs();
    }
  }

  private final AtomicLong wantedTs = new AtomicLong();
  private volatile View view = new View(DatedLeases.UNKNOWN, LeaseNotice.NONE, RetentionLeases.NONE);
  private LeaseNotice announced = LeaseNotice.NONE;
  private BooleanSupplier recordMayExist = () -> false;

  /** Before the replicas start. @param isPossible false while the cluster's version cannot have reached that of the record */
  public void expectRecordWhen(BooleanSupplier isPossible) {
    recordMayExist = isPossible;
  }

  public View view() { return view; }

  /** Takes the copy unless the store has a newer one. */
  public synchronized void learn(DatedLeases copy) {
    if (copy.asOfTs() > view.copy.asOfTs()) publish(copy);
  }

  /** Takes a notice that has come with timestamps. */
  public void hear(LeaseNotice notice) {
    View known = view;
    if (!known.covers(notice.generation()) && notice.generation() > known.notice.generation()) announce(notice);
  }

  private synchronized void announce(LeaseNotice notice) {
    if (notice.generation() <= announced.generation()) return;
    announced = notice;
    publish(view.copy);
  }

  private void publish(DatedLeases copy) {
    RetentionLeases leases = new RetentionLeases(
        copy.record().leases().all().stream().map(RetentionLease::endless).toList());
    long generation = copy.record().generation();
    if (announced.generation() > copy.asOfTs()) {
      leases = leases.with(RetentionLease.unknown(announced.kinds()));
      generation = announced.generation();
    }
    view = new View(copy, new LeaseNotice(generation, leases.kindBits()), leases);
  }

  /** The leases that a region's operations must heed. @param own those in the region's state */
  public RetentionLeases inForce(RetentionLeases own, long nowMillis) {
    View known = view;
    return known.hasRecord() ? known.leases : own.at(nowMillis);
  }

  /**
   * The leases whose data a replica must not collect, unless they have lapsed by this time.
   *
   * @param own        those in the region's state
   * @param generation the greatest that the replica has applied
   */
  public RetentionLeases holding(RetentionLeases own, long generation, long nowMillis) {
    View known = view;
    if (!known.covers(generation)) {
      want(generation);
      return EVERYTHING;
    }
    if (known.hasRecord()) return known.leases;
    if (own.at(nowMillis).all().size() == own.all().size() || !recordMayExist.getAsBoolean()) return own;
    return new RetentionLeases(own.all().stream().map(lease -> unlessLapsed(lease, known, nowMillis)).toList());
  }

  /** The record may have adopted and renewed a region's own lease. So the lease has lapsed only if there was no record at its end. */
  private RetentionLease unlessLapsed(RetentionLease lease, View known, long nowMillis) {
    if (lease.untilMillis() > nowMillis) return lease;
    long endTs = Timestamps.of(lease.untilMillis(), 0);
    if (known.covers(endTs)) return lease;
    want(endTs);
    return lease.endless();
  }

  private void want(long ts) {
    if (ts > wantedTs.get()) wantedTs.accumulateAndGet(ts, Math::max);
  }

  /** The timestamp as of which the store needs a copy; 0: its copy has sufficed since the last call. */
  public long takeWantedTs() {
    View known = view;
    long ts = Math.max(wantedTs.getAndSet(0), known.notice.generation());
    return known.covers(ts) ? 0 : ts;
  }
}
