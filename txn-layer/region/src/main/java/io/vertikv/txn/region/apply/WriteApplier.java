package io.vertikv.txn.region.apply;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.RequestGroup;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a {@link RegionWrite}. The newest version of a key is overwritten in place, so a plain write costs one engine operation and no read.
 * Belongs to the apply thread.
 *
 * <p>{@link #apply} has the steps of an entry. The other methods receive its effects from the decoder.
 */
final class WriteApplier implements RegionWrite.Visitor {
  private static final Logger LOG = LoggerFactory.getLogger(WriteApplier.class);
  /** For a larger entry the batch grows once, in advance. */
  private static final int LARGE_BYTES = 1 << 20;

  private final ApplyParts parts;
  private final AppliedState state;
  private final ChangeFormat format;
  /** The decoder uses these for every entry. */
  private final Span keySpan = new Span();
  private final Span valueSpan = new Span();

  // The fields below describe the entry that is being applied.
  private EngineBatch out;
  private LeaseNotice notice = LeaseNotice.NONE;
  /** The timestamp of the effects that follow: the entry's, unless {@link #asOf} has named another one. */
  private long effectTs;
  /** The bytes that precede each value in the engine. They contain {@link #effectTs}. */
  private final ByteWriter recordHead = new ByteWriter(16);
  /** Null unless it is a table entry. */
  private FilledGap gap;

  WriteApplier(ApplyParts parts, ChangeFormat format) {
    this.parts = parts;
    this.state = parts.state;
    this.format = format;
  }

  /** False: the entry waits for {@link ChangeRecorder#preparation}, and none of its effects is applied. */
  boolean apply(byte[] entry, EngineBatch batch, boolean mayPostpone) {
    notice = RegionWrite.noticeOf(entry);
    // The change log comes first, because it reads the rows as they are before the entry.
    ChangeRecorder.Outcome outcome = parts.recorder.record(entry, notice, parts.shape.range(), batch, mayPostpone);
    if (outcome == ChangeRecorder.Outcome.POSTPONED) return false;
    state.leaseGeneration = Math.max(state.leaseGeneration, notice.generation());
    applyEffects(entry, batch);
    if (notice.generation() > RegionWrite.SEAL.generation()) state.leases = RetentionLeases.NONE;
    // A change log must have no hole, so it begins again after an entry that it lacks.
    if (outcome == ChangeRecorder.Outcome.MISSING) dropLoggedChanges(batch);
    if (!parts.versions.endEntry()) endSnapshots(batch);
    return true;
  }

  private void endSnapshots(EngineBatch batch) {
    LOG.error("the disk has no room for the versions that entry {} of region {} replaces: its snapshots end",
        state.index, parts.shape.region());
    // Under a region's own lease, the floor of the changes implies that of the versions.
    if (state.leases.outlastDeletions()) dropLoggedChanges(batch);
  }

  private void applyEffects(byte[] entry, EngineBatch batch) {
    out = batch;
    // The batch gets each key and value of the entry, with a few more bytes.
    if (entry.length > LARGE_BYTES) out.expect(entry.length + entry.length / 8);
    // An entry writes each key once, after its deleted ranges, so it never reads a row of its own.
    parts.rows.beginWrites();
    RegionWrite.decode(entry, this, keySpan, valueSpan);
    // An idle region would otherwise keep its last entry in memory.
    keySpan.of(null, 0, 0);
    valueSpan.of(null, 0, 0);
    // A division would count the rows twice if its snapshot had the table without the applied index.
    if (gap != null && !parts.listeners.hasDivision()) gap.offerAsTable(out);
    gap = null;
    parts.rows.publishWrites();
    out = null;
  }

  /**
   * Makes rows of the {@link JointRecord}s, which the next leader then finds like those of any committed transaction. They are no changes of a client's
   * keys, and replace no version. Returns a write of those rows.
   */
  byte[] writeJointRecords(EngineBatch batch) {
    List<OverlayCursor.Entry> rows = state.jointRecords.stream()
        .map(joint -> new OverlayCursor.Entry(joint.key(), joint.record())).toList();
    state.jointRecords.clear();
    asOf(0);
    parts.rows.beginWrites();
    for (OverlayCursor.Entry row : rows) {
      parts.listeners.rowWritten(Span.whole(row.key()), Span.whole(row.value()), true);
      batch.put(Family.WRITE, Span.whole(row.key()), recordHead, Span.whole(row.value()));
      parts.reminders.move(row.key(), 0, TransactionRecord.State.COMMITTED.dueMillis(), batch);
    }
    parts.rows.publishWrites();

    Batch written = new Batch(0);
    written.commitTs = state.commitTs;
    written.bulk = Batch.Bulk.of(rows);
    ByteWriter write = new ByteWriter();
    RegionWrite.encode(written, parts.shape.epoch().version(), state.clockMillis, KeptHistory.NOTHING, write);
    return write.toByteArray();
  }

  private void dropLoggedChanges(EngineBatch batch) {
    parts.recorder.dropUpTo(state.commitTs, parts.shape.range(), batch);
  }

  // ---- the head of the entry

  @Override
  public void fills(KeyRange range) { gap = new FilledGap(range); }

  /**
   * A leader proposes no write while its own split or merge is under way, or before it has applied those of earlier leaders. So a write
   * for another range is a defect, and stops the replica.
   */
  @Override
  public void regionVersion(long version) {
    if (parts.shape.isFrozen())
      throw new IllegalStateException("a write at entry " + state.index + " of a frozen region");
    if (version != parts.shape.epoch().version()) {
      throw new IllegalStateException("a write of version " + version + " of the region at entry " + state.index
          + ", which is " + parts.shape.epoch());
    }
  }

  @Override
  public void begin(long commitTs, long clockMillis, KeptHistory kept) {
    state.commitTs = commitTs;
    state.clockMillis = clockMillis;
    state.leases = state.leases.at(clockMillis);
    parts.versions.beginEntry(kept, notice);
    asOf(commitTs);
  }

  @Override
  public void requests(List<RequestGroup> groups, Span encoded) {
    parts.requests.add(state.index, state.clockMillis, groups, encoded, out);
  }

  @Override
  public void count(int counter, long delta) { state.count(counter, delta); }

  // ---- rows

  @Override
  public void asOf(long commitTs) {
    effectTs = commitTs == 0 ? state.commitTs : commitTs;
    recordHead.clear();
    CommitRecord.head(effectTs, recordHead);
  }

  @Override
  public void put(Span key, Span value) {
    boolean fillsGap = gap != null;
    if (!fillsGap) parts.versions.keepRow(key, effectTs, out);
    parts.listeners.rowWritten(key, value, fillsGap);
    if (fillsGap) gap.put(key, recordHead, value, out);
    else out.put(Family.WRITE, key, recordHead, value);
  }

  @Override
  public void delete(Span key) {
    parts.versions.keepRow(key, effectTs, out);
    parts.listeners.rowWritten(key, null, false);
    out.delete(Family.WRITE, key);
  }

  /** All rows of the range were written by earlier entries, so the engine may drop the range as a whole. */
  @Override
  public void deleteRange(KeyRange range) {
    Map<Bytes, byte[]> versions = parts.versions.versionsToKeep(range);
    parts.listeners.rangeDeleted(range);
    out.vacate(range);
    if (versions != null) {
      versions.forEach((key, version) -> parts.versions.keep(key.array(), version, effectTs, out));
    } else {
      for (KeyRange history : parts.recorder.inherited().versionsOf(range)) out.deleteRange(Family.HISTORY, history);
      parts.versions.loseRange(range, effectTs);
    }
    parts.rows.publishWrites();
  }

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
    parts.reminders.move(key, oldDueMillis, newDueMillis, out);
  }

  // ---- the region's state

  @Override
  public void settle(SharedSettings settings) {
    if (!format.haveSameLayout(state.settings, settings)) parts.versions.loseLayout(effectTs);
    state.settings = settings;
  }

  @Override
  public void retain(RetentionLeases leases) {
    // The floors first rise under the old leases. Otherwise they would depend on which entries a replica applies together.
    parts.trimmer.raiseFloors(out);
    state.leases = leases;
  }

  @Override
  public void lastUniqueId(long id) { state.lastUniqueId = id; }

  @Override
  public void raiseSafePoint(long ts) { state.safePoint = ts; }

  @Override
  public void forgetPart(long commitTs) { state.jointRecords.removeIf(record -> record.commitTs() == commitTs); }
}
