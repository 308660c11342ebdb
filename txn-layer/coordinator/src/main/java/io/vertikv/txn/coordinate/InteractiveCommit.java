package io.vertikv.txn.coordinate;

import io.vertikv.store.loop.Backoff;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.RegionFailure;
import java.util.List;
import java.util.function.Consumer;

/**
 * The commit of an {@link InteractiveTransaction} that may write. One that has written is prewritten; one that has only read looks at all
 * its reads a second time.
 */
final class InteractiveCommit implements PrewritePhase.Listener {
  private static final int PAUSE_MILLIS_MAX = 64;

  private final Coordinator home;
  private final GatheredTx tx;
  private final TransactionId id;
  private final AcquiredLocks locks;
  private final Consumer<RegionFailure> told;
  private final long sinceNanos;
  private int losses;
  /** True if the transaction commits at once in its only region, which then reports the changes. */
  private boolean regionReports;

  /** @param told once; null: it is committed */
  InteractiveCommit(Coordinator home, GatheredTx tx, TransactionId id, AcquiredLocks locks,
      Consumer<RegionFailure> told) {
    this.home = home;
    this.tx = tx;
    this.id = id;
    this.locks = locks;
    this.told = told;
    this.sinceNanos = home.loop().nanoTime();
  }

  void start() {
    if (tx.writesOnSnapshot()) {
      tx.known().restOnlyOn(tx.written(), locks::has);
      if (tx.known().touched().isEmpty()) told.accept(null);
      else write();
    } else if (tx.wrote()) {
      write();
    } else if (tx.known().hasConditions()) {
      // Only a prewrite checks conditions, and a client that may only read must not cause one.
      told.accept(new RegionFailure.Conflict());
    } else if (tx.hasOutlivedRead()) {
      // Its reads would count as of the last one.
      told.accept(home.conflict());
    } else {
      proveReads();
    }
  }

  /** The reads of a snapshot are not checked, unless the client has locked the unit to keep it as it was read. */
  private boolean mayExpire(byte[] unit) {
    return tx.writesOnSnapshot() && !locks.has(unit);
  }

  private boolean isPatient() { return home.loop().nanoTime() - sinceNanos < home.patienceNanos(); }

  private void write() {
    tx.clock().advance(home.loop());
    if (home.supports(Feature.SQL_LEASES)) tx.commitBeforeExpiry(this::mayExpire);
    List<Prewrite> plan = PrewritePhase.plan(home, tx, id, home.random().nextLong(), _ -> null);
    regionReports = plan.stream().anyMatch(Prewrite::commitsAtOnce);
    PrewritePhase.of(home, tx, plan, false, this);
  }

  @Override
  public void committed() {
    told.accept(null);
    reportChanges();
  }

  /** Reports the written keys to the clients that cache keys. It follows the outcome, as a region's report does. */
  private void reportChanges() {
    CommittedChanges.Listener listener = home.changes().listener();
    if (listener == null || regionReports) return;
    List<byte[]> keys = tx.known().touched().stream().filter(unit -> unit.written).map(unit -> unit.start).toList();
    home.runApart(() -> listener.changed(tx.origin(), keys, List.of()));
  }

  @Override
  public void failed(RegionFailure failure) {
    if (adoptsSettingsOf(failure)) lost(false);
    else told.accept(failure);
    if (failure instanceof RegionFailure.Unknown) reportChanges();
  }

  private boolean adoptsSettingsOf(RegionFailure failure) {
    return failure instanceof RegionFailure.OtherSettings(SharedSettings current) && tx.known().adopt(current);
  }

  /**
   * A conflict need not be a change. A unit may be held by a transaction that is committed and ends some round trips later, perhaps our
   * client's own, and a leader may be unable to confirm a range. So it tries again while nothing has changed.
   */
  @Override
  public void lost(boolean conflict) {
    // A range that has to be read again may have taken the first attempt's time.
    if (!isPatient() && losses > 0) {
      told.accept(conflict ? new RegionFailure.Conflict() : Coordinator.MOVING);
      return;
    }
    // Regions that had prepared it have dropped its locks.
    locks.beat();
    int longest = (int) Backoff.millisAfter(++losses, 1, PAUSE_MILLIS_MAX);
    if (conflict) home.loop().schedule(1 + home.random().nextInt(longest), () -> check(_ -> write()));
    else home.loop().schedule(Coordinator.MOVED_MILLIS, this::write);
  }

  /**
   * All reads were true at one moment if nothing was written since. Equal digests do not prove that, because a key may have come and gone.
   * So after a range was read again, one more round has to confirm that nothing was written since then.
   */
  private void proveReads() {
    check(reread -> {
      if (!reread) told.accept(null);
      else if (isPatient() || ++losses == 1) proveReads();
      else told.accept(home.conflict());
    });
  }

  /** @param then if all is as it was read: whether a range had to be read again */
  private void check(Consumer<Boolean> then) {
    List<ReadUnits.Wanted> units = tx.known().touched().stream().map(unit -> ReadUnits.Wanted.first(unit.start))
        .toList();
    ReadPhase.patiently(home, tx, listener -> {
      // The prewrite compares with the snapshot; it only needs the clocks.
      if (tx.writesOnSnapshot()) ReadPhase.clocks(home, tx, id, units, listener);
      else ReadPhase.of(home, tx, id, units, listener);
    }, failure -> {
      if (adoptsSettingsOf(failure) && isPatient()) check(then);
      else if (failure != null) told.accept(failure);
      else new RangePhase(home, tx).check(then, told);
    });
  }
}
