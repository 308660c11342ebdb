package io.vertikv.txn.region.apply;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryKeys;

/**
 * Deletes the replaced versions and logged changes that no hold or lease needs any more, and raises the floors in the {@link AppliedState}
 * accordingly. Belongs to the apply thread. Methods that take an {@link AppliedSummary} may be called on any thread.
 */
final class HistoryTrimmer {
  private final AppliedState state;
  private final AppliedShape shape;
  private final HistoryHolds holds;
  private final HistoryGarbage garbage;
  private final ChangeRecorder recorder;
  /** The store's time for a collection that no entry causes; 0: only the timestamps of entries count. */
  private volatile long clockTs;

  HistoryTrimmer(AppliedState state, AppliedShape shape, HistoryHolds holds, HistoryGarbage garbage,
      ChangeRecorder recorder) {
    this.state = state;
    this.shape = shape;
    this.holds = holds;
    this.garbage = garbage;
    this.recorder = recorder;
  }

  /** Any thread. */
  void setClock(long ts) { clockTs = ts; }

  /** Raises the floors, and deletes a bounded number of versions. True if anything was deleted, or the floor of the changes has risen. */
  boolean collect(EngineBatch out) {
    long changesFloor = state.changesFloor;
    return garbage.collect(raiseFloors(out), out) || changesFloor != state.changesFloor;
  }

  /**
   * Raises the floors as far as the holds and leases allow, and returns the safe point. Logged changes below their floor are deleted;
   * versions are left to {@link #collect}.
   */
  long raiseFloors(EngineBatch out) {
    long wantedTs = changesWantedFrom(state.leases, state.leaseGeneration, Timestamps.millis(clockTs));
    recorder.dropUpTo(Math.min(wantedTs, state.commitTs), shape.range(), out);
    long safePoint = safePoint(state.leases, state.leaseGeneration, state.commitTs, clockTs);
    raiseVersionFloors(safePoint);
    return safePoint;
  }

  /** Records that versions which were replaced up to the safe point may be missing. */
  void raiseVersionFloors(long safePoint) {
    state.raiseFloors(safePoint);
    if (!state.leases.isEmpty() && holds.leases().view().hasRecord()) state.storesVersionsFloor = true;
  }

  /** After a split: the versions of the children are left to their scans. */
  void confineToRange() {
    garbage.confine(HistoryKeys.of(shape.range()));
  }

  long safePoint(AppliedSummary applied, long nowTs) {
    return safePoint(applied.leases(), applied.leaseGeneration(), applied.commitTs(), nowTs);
  }

  private long safePoint(RetentionLeases own, long generation, long commitTs, long nowTs) {
    RetentionLeases holding = holds.leases().holding(own, generation, Timestamps.millis(nowTs));
    return holds.safePoint(shape.range(), holding, commitTs, nowTs);
  }

  /** True if the change log has entries, and no lease needs it from its floor on. */
  boolean hasUnleasedChanges(AppliedSummary applied, long nowMillis) {
    return applied.hasChanges()
        && changesWantedFrom(applied.leases(), applied.leaseGeneration(), nowMillis) > applied.changesFloor();
  }

  private long changesWantedFrom(RetentionLeases own, long generation, long nowMillis) {
    return holds.leases().holding(own, generation, nowMillis).at(nowMillis).keptFrom(RetentionLease.Kind.CHANGES);
  }
}
