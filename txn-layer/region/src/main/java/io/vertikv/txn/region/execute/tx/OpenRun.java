package io.vertikv.txn.region.execute.tx;

import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Version;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.cache.UnappliedBatches;

/** The batch that the current run writes into, and the batch that the reply of its current operation waits for (R2). For the region's loop. */
public final class OpenRun {
  /** For so long after a scan, another one is expected. */
  private static final long SCANS_EXPECTED_MILLIS = 5_000;

  private final UnappliedBatches unapplied;
  private Batch batch;
  private Batch youngestUncommitted;
  private long nowMillis;
  /** The youngest uncommitted batch that the operation read or wrote: its reply waits for it. */
  private Batch gate;
  private boolean cutAfter;
  /** See {@link #hasFixedVersions}. */
  private boolean fixedVersions;
  /** See {@link LeaderDuties#writeAsOf}. */
  private long asOf;
  /** The engine is needed for the batches up to this sequence. */
  private long neededUpTo;
  private long neededSoonUpTo;
  private long scansExpectedUntilMillis;

  OpenRun(UnappliedBatches unapplied) { this.unapplied = unapplied; }

  /** @param youngestUncommitted the last batch that has ended and is not committed, or null */
  public void begin(Batch batch, Batch youngestUncommitted, long nowMillis) {
    this.batch = batch;
    this.youngestUncommitted = youngestUncommitted;
    this.nowMillis = nowMillis;
    fixedVersions = false;
  }

  void beginOperation() {
    gate = null;
    cutAfter = false;
    asOf = 0;
  }

  Batch batch() { return batch; }

  long nowMillis() { return nowMillis; }

  long asOf() { return asOf; }

  /** If a later operation of the batch overwrote a backdated row, the history would lack that version. */
  void writeAsOf(long commitTs) {
    batch.commitsLate |= commitTs == LeaderDuties.LATE;
    asOf = commitTs == LeaderDuties.LATE ? 0 : commitTs;
    batch.backdatedTs = Math.max(batch.backdatedTs, asOf);
    fixedVersions |= asOf != 0;
  }

  public void fixVersions() { fixedVersions = true; }

  /** Null: a later operation of this run may give the row another value under the same version. */
  public Version fixedVersionOf(KeyState row) {
    return row.batch == batch && !fixedVersions ? null : row.version();
  }

  /** True if the version of a row of this batch was given out or backdated. Later writes to the row must go into another batch. */
  public boolean hasFixedVersions() {
    return fixedVersions;
  }

  void cut() { cutAfter = true; }

  /** True when the run must end here, so that later writes get a later timestamp. */
  public boolean cutAfter() {
    return cutAfter;
  }

  /** Null: nothing uncommitted was touched. */
  public Batch gate() { return gate; }

  void gateOn(Batch by) {
    if (gate == null || by.sequence > gate.sequence) gate = by;
  }

  void gateOnOpen() { gateOn(batch); }

  void gateOnEnded() { if (youngestUncommitted != null) gateOn(youngestUncommitted); }

  void gateOnWriter(KeyState state) {
    if (state.batch != null && !state.batch.committed) gateOn(state.batch);
  }

  /** A scan may have seen any batch; finding out which is dearer than waiting for the youngest. */
  public void gateOnEverything() {
    Batch youngest = youngest();
    if (youngest != null) gateOn(youngest);
  }

  /** The youngest batch that a scan made now could see and that is not committed; null when there is none. */
  public Batch youngest() {
    return batch.states.isEmpty() ? youngestUncommitted : batch;
  }

  /** True while operations would be faster, or more exact, if the engine had the unapplied batches. */
  public boolean needsEngine() {
    return neededUpTo > unapplied.appliedUpTo();
  }

  /** True while the wait for the engine should not be extended. */
  public boolean needsEngineSoon() {
    return neededSoonUpTo > unapplied.appliedUpTo() || hasScannedLately();
  }

  /** For the open batch, which has a write. */
  void needEngineSoon() {
    neededSoonUpTo = batch.sequence;
  }

  /** Scans sort the unapplied rows, so these should be few. */
  public void scans() {
    scansExpectedUntilMillis = nowMillis + SCANS_EXPECTED_MILLIS;
  }

  public boolean hasScannedLately() { return nowMillis < scansExpectedUntilMillis; }

  /** What has been written so far, by this run too. */
  public void needEngine() {
    neededUpTo = batch.states.isEmpty() && batch.reminders.isEmpty() ? batch.sequence - 1 : batch.sequence;
  }
}
