package io.vertikv.txn.region.execute.tx;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.lease.KnownLeases;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.DueCursor;
import io.vertikv.txn.region.apply.RegionWrite;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.lock.EndedTransactions;
import io.vertikv.txn.region.lock.LockTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a leader keeps of its region beside the rows, unapplied batches included: counters, reminders, deleted ranges, settings, leases and the safe point.
 * For the region's loop.
 */
public final class LeaderState {
  private static final int CLEAN_AT_LEAST = 64;
  /** {@link #due} reads only the engine, so a reminder that is due so soon is not written behind. */
  private static final long SOON_MILLIS = 200;
  /** A later reminder is in the engine in time, even after an extended wait and the write of its large batch. */
  private static final long AFTER_ANY_WAIT_MILLIS = 2 * WriteBehind.EXTENDED_MILLIS_MAX;

  private final EngineReader engine;
  private final RegionBounds bounds;
  private final LockTable locks;
  private final OpenRun run;
  private final UndoStack undo;
  private final LeaderRows rows;
  private final KnownLeases known;
  private final UndoStack.Counters adding = this::addToCounter;
  private EndedTransactions ended;
  /** Records of transactions that have ended and of which {@link #ended} may not tell yet; some more than once. */
  private final ArrayList<KeyState> unappliedEnded = new ArrayList<>(0);
  private int cleanEndedAt = CLEAN_AT_LEAST;
  /** Live counters, unapplied batches included. */
  private long[] counters = new long[64];
  private SharedSettings settings = SharedSettings.NONE;
  /** The batch that has changed them, while that may be uncommitted. */
  private Batch settledIn;
  /** The region's own leases, from below cluster version 25. */
  private RetentionLeases leases = RetentionLeases.NONE;
  private boolean leasesAreSealed;
  private long safePoint;
  /** The batch that has raised it, while that may be uncommitted. */
  private Batch safePointIn;

  LeaderState(RegionTx.Layers layers, LockTable locks, OpenRun run, UndoStack undo, LeaderRows rows,
      KnownLeases known) {
    this.known = known;
    this.engine = layers.engine();
    this.bounds = layers.bounds();
    this.locks = locks;
    this.run = run;
    this.undo = undo;
    this.rows = rows;
  }

  /** @param appliedEnded goes on telling what is applied */
  public void restore(AppliedState applied, EndedTransactions appliedEnded) {
    counters = Arrays.copyOf(applied.counters, Math.max(64, applied.counters.length));
    ended = appliedEnded;
    unappliedEnded.clear();
    settings = applied.settings;
    settledIn = null;
    leases = applied.leases;
    leasesAreSealed = applied.leaseGeneration != 0;
    safePoint = applied.safePoint;
    safePointIn = null;
  }

  public long[] counters() { return counters; }

  void count(int counter, long delta) {
    undo.counted(adding, counter, delta);
    addToCounter(counter, delta);
    run.gateOnOpen();
  }

  private void addToCounter(int counter, long delta) {
    change(counter, delta);
    run.batch().count(counter, delta);
  }

  /** A split that is applied has moved so much of the counter to a child. */
  public void giveUp(int counter, long value) {
    change(counter, -value);
  }

  private void change(int counter, long delta) {
    if (counter >= counters.length) counters = Arrays.copyOf(counters, counter + 8);
    counters[counter] += delta;
  }

  long counter(int counter) {
    locks.passAll();
    run.gateOnEverything();
    return counter < counters.length ? counters[counter] : 0;
  }

  void remind(byte[] key, long oldDueMillis, long newDueMillis) {
    undo.reminded(key);
    run.batch().reminders.add(new Batch.Reminder(key, oldDueMillis, newDueMillis));
    if (EndedTransactions.isOne(newDueMillis)) ends(rows.row(key));
    long millisAway = Math.abs(newDueMillis - run.nowMillis());
    if (millisAway < SOON_MILLIS) run.needEngine();
    else if (millisAway < AFTER_ANY_WAIT_MILLIS || isSwept(oldDueMillis)) run.needEngineSoon();
    run.gateOnOpen();
  }

  /** A sweep finds such a reminder, and repeats its work, until the engine has the reminder's removal. */
  private boolean isSwept(long dueMillis) {
    return dueMillis != 0 && dueMillis <= run.nowMillis() && !State.hasDueTime(dueMillis);
  }

  private void ends(KeyState record) {
    if (unappliedEnded.size() >= cleanEndedAt) {
      unappliedEnded.removeIf(each -> !each.isPending());
      cleanEndedAt = Math.max(CLEAN_AT_LEAST, 2 * unappliedEnded.size());
    }
    unappliedEnded.add(record);
  }

  Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
    run.gateOnEverything();
    return DueCursor.of(bounds.region(), engine, fromMillis, fromKey, untilMillis, ReadTier.MEMORY);
  }

  /** The keys of the records of ended transactions. Some may have been dropped lately. */
  Set<byte[]> endedIn(KeyRange range) {
    Set<byte[]> records = new TreeSet<>(Arrays::compareUnsigned);
    for (KeyState record : unappliedEnded) if (range.contains(record.key)) records.add(record.key);
    records.addAll(ended.in(range));
    return records;
  }

  /** @param here lies within the region */
  void deleteRange(KeyRange here) {
    Map<byte[], byte[]> kept = new TreeMap<>(Arrays::compareUnsigned);
    for (byte[] record : endedIn(here)) kept.put(record, rows.get(record, false));
    dropRange(here);
    kept.forEach((record, value) -> {
      if (value != null) rows.write(record, value);
    });
  }

  /**
   * With all that is remembered of transactions that have ended. The batch ends with the operation: nobody may read on before the range is
   * gone.
   */
  void dropRange(KeyRange range) {
    run.cut();
    locks.rangeDeleted();
    KeyRange own = bounds.range().intersect(range);
    rows.noteDeletesIn(own);
    undo.deleted(own);
    run.batch().deletedRanges.add(own);
    run.batch().deletedAsOf = run.asOf();
    run.gateOnOpen();
  }

  /** For an operation that has met nobody who is about to change them. */
  public SharedSettings agreed() {
    return settings;
  }

  /** True while {@link #agreed} may still be lost with this leader. */
  public boolean settingsAreUncommitted() {
    return settledIn != null && !settledIn.committed;
  }

  SharedSettings settings() {
    if (locks.isAboutToBeCleared()) locks.passClearer();
    // R2: a reply may rest on them and on no row.
    if (settledIn != null && settledIn.committed) settledIn = null;
    if (settledIn != null) run.gateOn(settledIn);
    return settings;
  }

  void settle(SharedSettings next) {
    Batch batch = run.batch();
    SharedSettings before = settings;
    Batch beforeIn = settledIn;
    SharedSettings ofBatch = batch.settings;
    long ofBatchAsOf = batch.settledAsOf;
    undo.add(UndoStack.Kind.SETTINGS, () -> {
      settings = before;
      settledIn = beforeIn;
      batch.settings = ofBatch;
      batch.settledAsOf = ofBatchAsOf;
    });
    settings = next;
    settledIn = batch;
    batch.settings = next;
    batch.settledAsOf = run.asOf();
    run.gateOnOpen();
  }

  long safePoint() {
    if (safePointIn != null && safePointIn.committed) safePointIn = null;
    if (safePointIn != null) run.gateOn(safePointIn);
    return safePoint;
  }

  void raiseSafePoint(long ts) {
    long before = safePoint();
    if (ts <= before) return;
    Batch batch = run.batch();
    long ofBatch = batch.safePoint;
    Batch beforeIn = safePointIn;
    undo.add(UndoStack.Kind.SAFE_POINT, () -> {
      safePoint = before;
      safePointIn = beforeIn;
      batch.safePoint = ofBatch;
    });
    safePoint = ts;
    safePointIn = batch;
    batch.safePoint = ts;
    run.gateOnOpen();
  }

  /** For an operation that leaves the loop. */
  public RetentionLeases leasesNow() {
    return known.inForce(leases, run.nowMillis());
  }

  /** What the batch's entry says of the cluster's leases: nothing, unless it keeps data for them or concerns the region's own. */
  public LeaseNotice noticeFor(Batch batch) {
    LeaseNotice notice = known.view().notice();
    if (notice.isNone()) return batch.sealsLeases ? RegionWrite.SEAL : LeaseNotice.NONE;
    boolean keeps = RetentionLease.Kind.CHANGES.isIn(notice.kinds())
        || RetentionLease.Kind.SNAPSHOT.isIn(notice.kinds());
    return keeps || batch.sealsLeases || !leases.isEmpty() ? notice : LeaseNotice.NONE;
  }

  /** The batch is in the log. If its entry names the record, it ends the region's own leases. */
  public void proposed(Batch batch) {
    if (batch.leased.generation() <= RegionWrite.SEAL.generation()) return;
    leases = RetentionLeases.NONE;
    leasesAreSealed = true;
  }

  boolean leasesAreSealed() { return leasesAreSealed || known.view().hasRecord(); }

  RetentionLeases sealLeases() {
    Batch batch = run.batch();
    boolean before = leasesAreSealed;
    boolean ofBatch = batch.sealsLeases;
    undo.add(UndoStack.Kind.LEASES, () -> {
      leasesAreSealed = before;
      batch.sealsLeases = ofBatch;
    });
    leasesAreSealed = true;
    batch.sealsLeases = true;
    run.gateOnOpen();
    return leases;
  }

  RetentionLeases leases() {
    if (run.batch().leases != null) run.gateOnOpen();
    else run.gateOnEnded();
    return leasesNow();
  }

  void retain(RetentionLeases next) {
    Batch batch = run.batch();
    RetentionLeases before = leases;
    RetentionLeases ofBatch = batch.leases;
    undo.add(UndoStack.Kind.LEASES, () -> {
      leases = before;
      batch.leases = ofBatch;
    });
    leases = next;
    batch.leases = next;
    run.cut();
    run.gateOnOpen();
  }
}
