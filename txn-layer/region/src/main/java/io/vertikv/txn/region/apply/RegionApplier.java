package io.vertikv.txn.region.apply;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.Postponement;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.lock.EndedTransactions;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.once.RequestWindow;
import io.vertikv.txn.region.split.RegionSplit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Turns a region's committed entries into engine writes, at every replica. It adds to a batch that the apply thread shares between its regions
 * and writes later. The {@link AppliedState} goes into the same batch, so after a crash the data and the applied index agree.
 *
 * <p>{@link WriteApplier} applies writes, and {@link ShapeApplier} applies splits, merges and changes of peers. This class chooses between
 * them, ends each run of entries, and answers the questions of other threads. Those answers may be ahead of the engine.
 */
public final class RegionApplier {
  private final ApplyParts parts;
  private final AppliedState state;
  private final Span stateKey;
  /** Reused, because every run of entries stores the state. */
  private final ByteWriter encodedState = new ByteWriter();
  private final WriteApplier writes;
  private final ShapeApplier shapes;
  private final DerivedWrites derived = new DerivedWrites();
  private volatile AppliedSummary summary;

  public RegionApplier(long region, Engine engine, LoadedRegion loaded, RegionConfig config, HistoryHolds holds,
      ChangeFormat format) {
    this.parts = new ApplyParts(region, engine, loaded, config, holds, format);
    this.state = parts.state;
    this.stateKey = Span.whole(RegionKeys.appliedState(region));
    this.writes = new WriteApplier(parts, format);
    this.shapes = new ShapeApplier(parts, engine, config.requests());
    publishSummary();
  }

  /** Call it before the first entry. */
  public void reportRowsTo(RowObservers observers) {
    parts.listeners.setObservers(observers);
  }

  // ---- on the apply thread

  /** Applies a run of entries, and collects some garbage. Without entries it only collects; see {@link #setCollectionTime}. */
  public void apply(List<LogEntry> entries, EngineBatch batch) {
    parts.rows.follow(batch);
    for (LogEntry entry : entries) apply(entry, batch, /* mayPostpone= */ false);
    finish(entries, batch);
  }

  /** As {@link #apply(List, EngineBatch)}, but stops before an entry whose changes take long to describe. Null: all entries are applied. */
  public Postponement applyOrPostpone(List<LogEntry> entries, EngineBatch batch) {
    parts.rows.follow(batch);
    int applied = 0;
    while (applied < entries.size() && apply(entries.get(applied), batch, /* mayPostpone= */ true)) applied++;
    finish(entries, batch);
    return applied == entries.size() ? null : new Postponement(applied, parts.recorder.preparation());
  }

  private void finish(List<LogEntry> entries, EngineBatch batch) {
    parts.listeners.finish(batch);
    parts.requests.finish(batch);
    parts.versions.reportKeptBytes();
    boolean collected = parts.trimmer.collect(batch);
    // A clock that was ahead must not end the leases of later entries.
    if (entries.isEmpty()) parts.trimmer.setClock(0);
    if (collected || !entries.isEmpty()) putState(batch);
    publishSummary();
  }

  /** False: the entry is postponed, and has changed nothing. */
  private boolean apply(LogEntry entry, EngineBatch batch, boolean mayPostpone) {
    long indexBefore = state.index;
    long termBefore = state.term;
    state.index = entry.index();
    // The first entry of a term is Raft's own, so it has no other write.
    if (entry.term() != state.term && !state.jointRecords.isEmpty())
      derived.add(entry.index(), writes.writeJointRecords(batch));
    state.term = entry.term();
    boolean applied = true;
    switch (RegionLogEntry.of(entry)) {
      case RegionLogEntry.Write _ -> applied = writes.apply(RegionLogEntry.bytesOf(entry).array(), batch, mayPostpone);
      case RegionLogEntry.Part part ->
        applied = applyPart(RegionLogEntry.bytesOf(entry).array(), part.isInDoubt(), batch, mayPostpone);
      case RegionLogEntry.Closing closing ->
        ClosingEntry.forgottenBy(closing.bytes().array()).forEach(writes::forgetPart);
      case RegionLogEntry.CopyingWrite _ -> applied = applyDerived(
          CopyingEntry.expand(RegionLogEntry.bytesOf(entry).array(), parts.rows::get), batch, mayPostpone);
      case RegionLogEntry.Split split -> shapes.split(RegionSplit.decode(split.bytes().array()), batch);
      case RegionLogEntry.Division step -> shapes.divideReminders(DueDivision.decode(step.bytes().array()), batch);
      case RegionLogEntry.Merge step -> shapes.merge(MergeEntry.decode(step.bytes().array()), batch);
      case RegionLogEntry.PeerChange _ -> shapes.changePeers(batch);
      case RegionLogEntry.Check _, RegionLogEntry.NoOp _ -> {}
      case RegionLogEntry.Unknown unknown -> throw new MalformedBytes(
          "entry " + entry.index() + " of region " + parts.shape.region() + " is " + unknown.describe());
    }
    if (applied) return true;
    state.index = indexBefore;
    state.term = termBefore;
    return false;
  }

  private boolean applyPart(byte[] entry, boolean isInDoubt, EngineBatch batch, boolean mayPostpone) {
    if (isInDoubt) return applyDerived(PartEntry.asPrewrite(entry), batch, mayPostpone);
    if (!writes.apply(entry, batch, mayPostpone)) return false;
    state.jointRecords.add(PartEntry.recordOf(entry));
    return true;
  }

  private boolean applyDerived(byte[] write, EngineBatch batch, boolean mayPostpone) {
    if (!writes.apply(write, batch, mayPostpone)) return false;
    derived.add(state.index, write);
    return true;
  }

  /**
   * Deletes the versions that a scan has found to be replaced up to the safe point. It does nothing if the region's range has changed
   * since, because some of them may belong to another region.
   */
  public void deleteScanned(KeyRange scanned, long safePoint, EngineBatch deletions, EngineBatch batch) {
    if (!scanned.equals(range())) return;
    parts.trimmer.raiseVersionFloors(safePoint);
    putState(batch.append(deletions));
  }

  private void putState(EngineBatch batch) {
    encodedState.clear();
    state.writeTo(encodedState);
    batch.put(Family.META, stateKey, encodedState);
  }

  private void publishSummary() {
    summary = new AppliedSummary(state.commitTs, parts.listeners.lastWriteTs(), state.leases, state.leaseGeneration,
        state.changesFloor, state.lastChangeTs, parts.garbage.forgotten(), state.settings);
  }

  // ---- on the region's loop

  /** The state belongs to the apply thread, so the loop may read it only while nothing is being applied. */
  public AppliedState state() {
    return state;
  }

  /** Hands over the requests of the writes up to this index, each write once. */
  public void takeRequests(long upToIndex, Consumer<RequestWindow.Entry> each) {
    parts.requests.take(upToIndex, each);
  }

  /** Hands over the writes that were applied in place of entries up to this index, by index and each once. */
  public Map<Long, Bytes> takeDerivedWrites(long upToIndex) {
    return derived.take(upToIndex);
  }

  /** Hands over the outcomes of the splits, merges and changes of peers up to this index, each once. */
  public void takeChanges(long upToIndex, Consumer<RegionChange> each) {
    shapes.takeChanges(upToIndex, each);
  }

  // ---- on any thread: the region and its rows

  public KeyRange range() { return parts.shape.range(); }

  /** True if the region or an ancestor has taken part in a merge. */
  public boolean tracksMerges() {
    return parts.shape.tracksMerges();
  }

  /** The timestamp of the last applied write. */
  public long appliedTs() { return summary.commitTs(); }

  /** No later entry has changed a row. The renewal of a lease does not raise it, but opening the replica after a renewal does. */
  public long rowsTs() {
    return summary.rowsTs();
  }

  public SharedSettings settings() { return summary.settings(); }

  public UncomparedKeys uncompared() { return parts.uncompared; }

  /** The division is told the writes of all entries that are handed to the apply thread after this call. @param division null: none */
  public void reportWritesTo(CounterDivision division) {
    parts.listeners.setDivision(division);
  }

  /** Where the reminders lie once the last applied entry is in the engine. */
  public DuePartitions partitions() {
    return parts.reminders.index().partitions();
  }

  /** True if transactions over several regions are under way in this one. */
  public boolean hasTransactions() {
    return parts.reminders.hasTransactions();
  }

  public EndedTransactions ended() { return parts.reminders.ended(); }

  // ---- on any thread: the change log

  /** True if the change log has entries, which a renewal or the end of a lease may release. */
  public boolean hasChanges() {
    return summary.hasChanges();
  }

  /** See {@link AppliedState#changesFloor}. It rises before the engine drops any change. */
  public long changesFloor() {
    return summary.changesFloor();
  }

  /** See {@link AppliedState#lastChangeTs}. */
  public long lastChangeTs() { return summary.lastChangeTs(); }

  /** All later changes were logged under the present range. The time of a split is not stored, so opening the replica counts as one. */
  public long rangeSinceTs() {
    return parts.shape.rangeSinceTs();
  }

  public InheritedLogs inheritedLogs() { return parts.recorder.inherited(); }

  /** The region's own leases, including those that have lapsed since the last applied write. */
  public RetentionLeases leases() {
    return summary.leases();
  }

  // ---- on any thread: garbage

  /** Versions that were replaced up to this timestamp may be deleted. */
  public long safePoint(long nowTs) {
    return parts.trimmer.safePoint(summary, nowTs);
  }

  /** True if replaced versions wait for the safe point, or the change log has entries that no lease needs. */
  public boolean hasGarbage(long nowMillis) {
    return !parts.garbage.isEmpty() || parts.trimmer.hasUnleasedChanges(summary, nowMillis);
  }

  /** True if a collection at this time would delete anything. */
  public boolean hasCollectable(long nowTs, long nowMillis) {
    return parts.garbage.oldestTs() <= safePoint(nowTs) || parts.trimmer.hasUnleasedChanges(summary, nowMillis);
  }

  /** True if the last collection stopped at its limit. */
  public boolean hasDueGarbage() {
    return parts.garbage.hasMoreDue();
  }

  /** The number of replaced versions that did not fit into the list in memory. Only a scan finds them. */
  public long garbageForgotten() {
    return summary.garbageForgotten();
  }

  /** Sets the time that collections use until the next {@link #apply} without entries, so that a region without writes loses its garbage too. */
  public void setCollectionTime(long ts) {
    parts.trimmer.setClock(ts);
  }
}
