package io.vertikv.txn.region.execute.tx;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.VoterCopies;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.WriteSize;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.apply.CopyingEntry;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.batch.EntryLimit;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.RecentDeletes;
import io.vertikv.txn.region.lock.LockTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The {@link LeaderDuties} of an operation that runs on the region's loop, and what it wants to wait for. */
public final class LoopDuties implements LeaderDuties {
  private final RegionBounds bounds;
  private final LockTable locks;
  private final Predicate<byte[]> isAwaited;
  private final Predicate<Participant.Request> isNew;
  private final HistoryHolds holds;
  private final OpenRun run;
  private final LeaderRows rows;
  private final LeaderState state;
  private final LongSupplier uniqueId;
  private final Predicate<Feature> supports;
  private final int tableBytesMin;
  private final EntryLimit entryLimit;
  private final ArrayList<Participant.Request> remembered = new ArrayList<>(0);
  private final RecentDeletes deletes = new RecentDeletes();
  /** Null: the operation does not wait for anybody. */
  private Waiter waiter;
  private boolean commits;
  private long readTs;
  private long issuedTs;

  LoopDuties(RegionTx tx, RegionBounds bounds, HistoryHolds holds, Predicate<Participant.Request> isNew,
      Predicate<byte[]> isAwaited, RegionConfig config) {
    this.tableBytesMin = config.tableBytesMin();
    this.entryLimit = new EntryLimit(config.entryBytesMax());
    this.locks = tx.locks();
    this.run = tx.run();
    this.rows = tx.rows();
    this.state = tx.state();
    this.uniqueId = tx::uniqueId;
    this.supports = tx::supports;
    this.bounds = bounds;
    this.holds = holds;
    this.isAwaited = isAwaited;
    this.isNew = isNew;
  }

  void beginOperation() {
    waiter = null;
    commits = false;
    if (!remembered.isEmpty()) remembered.clear();
  }

  @Override
  public void actFor(Bytes name) { locks.actFor(name); }

  @Override
  public Participant participant() { return locks.participate(); }

  @Override
  public long close(long since, boolean patient, long extraSilenceNanos) {
    return locks.close(since, patient, extraSilenceNanos, uniqueId.getAsLong());
  }

  @Override
  public boolean isHeld(byte[] unit) { return locks.keepsFromChange(unit); }

  @Override
  public boolean keepsHistory() { return holds.keepsHistory(bounds.range(), state.leasesNow(), run.nowMillis()); }

  @Override
  public int gapBytesMin() { return tableBytesMin; }

  @Override
  public boolean mayHaveDeleted(byte[] key, long afterTs) {
    KeyState row = rows.read(rows.row(key));
    // Deletes are noted when their batch is proposed.
    return row.batch != null && row.batch.index == 0 || deletes.mayHave(row.hash, afterTs);
  }

  @Override
  public long evictedVersion(byte[] key) { return rows.row(key).evictedVersion(); }

  public RecentDeletes deletes() { return deletes; }

  @Override
  public void noteRead(long ts) { readTs = Math.max(readTs, ts); }

  @Override
  public long readTs() { return readTs; }

  /** The timestamp comes from the oracle. It also counts as a read. */
  public void noteIssued(long ts) {
    issuedTs = Math.max(issuedTs, ts);
    noteRead(ts);
  }

  @Override
  public long issuedTs() { return issuedTs; }

  @Override
  public long safePoint() { return state.safePoint(); }

  @Override
  public void raiseSafePoint(long ts) { state.raiseSafePoint(ts); }

  @Override
  public List<byte[]> unappliedIn(KeyRange range) {
    throw new IllegalStateException("this operation must run on a worker");
  }

  @Override
  public void retain(RetentionLeases next) { state.retain(next); }

  @Override
  public boolean leasesAreSealed() { return state.leasesAreSealed(); }

  @Override
  public RetentionLeases sealLeases() { return state.sealLeases(); }

  @Override
  public void announceLeases(LeaseNotice notice) {
    holds.leases().hear(notice);
    run.gateOnEverything();
  }

  @Override
  public void forceEntry() {
    run.batch().tellsTime = true;
    run.gateOnOpen();
  }

  @Override
  public void requireFit(WriteSize commit, List<KeyRange> cleared) {
    WriteSize size = commit;
    for (KeyRange range : cleared)
      for (byte[] record : state.endedIn(range)) size = size.withRow(record.length + TransactionRecord.ENDED_BYTES_MAX);
    RegionFailure refusal = entryLimit.refusalOf(size);
    if (refusal != null) throw new WorkMemory.Lacking(refusal);
  }

  @Override
  public void commitsRecord(byte[] key, int largestValueBytes) {
    commits = true;
    if (largestValueBytes < CopyingEntry.VALUE_BYTES_MIN || !supports.test(Feature.COPIED_VALUES)) return;
    byte[] record = rows.row(key).value;
    if (record.length <= CopyingEntry.RECORD_BYTES_MAX && !rows.isWrittenInOpenBatch(key))
      run.batch().committedRecords.add(new OverlayCursor.Entry(key, record));
  }

  /** True if the operation commits a prepared transaction. */
  public boolean commits() { return commits; }

  @Override
  public void writeAsOf(long commitTs) { run.writeAsOf(commitTs); }

  @Override
  public boolean isNew(Participant.Request request) { return isNew.test(request); }

  @Override
  public void remember(Participant.Request request) { remembered.add(request); }

  /** The requests of other operations that this one has done. */
  public List<Participant.Request> remembered() {
    return remembered;
  }

  @Override
  public boolean isAwaited(byte[] key) { return isAwaited.test(key); }

  @Override
  public boolean isTurnOfAnother(byte[] key) { return locks.turns().isOfAnother(key); }

  @Override
  public boolean enterTurn(byte[] key, TransactionId ticket) { return locks.turns().enter(key, ticket); }

  @Override
  public void takeTurn(byte[] key, TransactionId ticket) { locks.turns().take(key, ticket); }

  @Override
  public void passTurn(byte[] key, TransactionId ticket) { locks.turns().passOn(key, ticket); }

  void await(Waiter place, List<byte[]> keys) {
    waiter = place;
    place.keys = keys.stream().map(Bytes::of).toList();
  }

  @Override
  public Set<Long> copies(Waiter place, byte[] key, int wanted) {
    if (!bounds.contains(key)) throw KeyOutsideRegion.INSTANCE;
    // One that waits keeps the index that it came with, or it would run after writes that are none of its business.
    if (!place.hasCome()) place.index = bounds.commitIndex();
    Set<Long> stores = bounds.storesWith(place.index);
    if (stores.size() >= wanted) return stores;
    waiter = place;
    place.keys = List.of(Bytes.of(key));
    place.copies = wanted;
    return stores;
  }

  @Override
  public List<VoterCopies> voterCopies(Waiter place) { return bounds.votersWith(place.index); }

  /** Where the operation wants to wait, since it has found nothing; null: it has its outcome. */
  public Waiter waiter() {
    return waiter;
  }
}
