package io.vertikv.txn.region.apply;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.mvcc.HistoryKeys;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.Map;

/**
 * Copies the versions that a write replaces into the history, if the entry or a lease asks for them. Where it copies nothing, it raises the
 * history's floors, so that a reader of an earlier timestamp is refused instead of missing a version. Belongs to the apply thread.
 */
final class VersionKeeper {
  /** A deleted range is copied into the history up to this size: the copy takes memory, and delays the other regions of the apply thread. */
  private static final int DELETED_ROWS_MAX = 100_000;
  private static final long DELETED_BYTES_MAX = 16 << 20;

  private final AppliedState state;
  private final HistoryHolds holds;
  private final UnwrittenRows rows;
  private final HistoryWriter writer;
  private final HistoryGarbage garbage;
  /** The keys whose versions the current entry keeps. */
  private HistoryScope scope = HistoryScope.NONE;
  private boolean keepsDeletedRanges;
  /** The size of the versions that were kept since {@link #reportKeptBytes}. */
  private long keptBytes;

  VersionKeeper(AppliedState state, HistoryHolds holds, UnwrittenRows rows, HistoryWriter writer,
      HistoryGarbage garbage) {
    this.state = state;
    this.holds = holds;
    this.rows = rows;
    this.writer = writer;
    this.garbage = garbage;
  }

  /** Decides what an entry keeps. The state must have the entry's timestamp and clock already. */
  void beginEntry(KeptHistory ordered, LeaseNotice notice) {
    scope = RetentionLease.Kind.SNAPSHOT.isIn(notice.kinds())
        ? HistoryScope.ALL
        : HistoryHolds.keptAtApply(ordered, state.leases, state.clockMillis);
    keepsDeletedRanges = ordered.isOnDemand();
    if (scope != HistoryScope.ALL) loseVersionsOfEntry(scope == HistoryScope.NONE);
  }

  /** False if some of the entry's versions were lost because the disk is full. The floors have risen then. */
  boolean endEntry() {
    if (writer.finish()) return true;
    loseVersionsOfEntry(true);
    return false;
  }

  /** Call it before the row is overwritten or deleted at this timestamp. */
  void keepRow(Span key, long replacedTs, EngineBatch out) {
    if (!scope.has(key)) return;
    byte[] row = key.toByteArray();
    byte[] version = rows.record(row);
    if (version != null) keep(row, version, replacedTs, out);
  }

  /** Reads the versions of a range that is about to be deleted. Null: the entry does not keep them, or they are too large. */
  Map<Bytes, byte[]> versionsToKeep(KeyRange range) {
    boolean wanted = keepsDeletedRanges && (scope == HistoryScope.ALL || HistoryScope.RAW_KEYS.contains(range));
    return wanted ? rows.recordsIn(range, DELETED_ROWS_MAX, DELETED_BYTES_MAX) : null;
  }

  void keep(byte[] key, byte[] version, long replacedTs, EngineBatch out) {
    byte[] historyKey = HistoryKeys.of(key, replacedTs);
    // The batch may delete that range's history. Such a version was written by the same batch, so it fits.
    if (rows.isInDeletedRange(key)) out.put(Family.HISTORY, historyKey, version);
    else writer.put(historyKey, version, out);
    garbage.add(state.commitTs, historyKey);
    keptBytes += historyKey.length + version.length;
  }

  /**
   * Ends the snapshots from before the deletion of a range whose versions were not kept.
   *
   * @param deletedTs a transaction over several regions commits earlier than its entry here, and a snapshot between the two misses nothing
   */
  void loseRange(KeyRange range, long deletedTs) {
    endSnapshots(deletedTs, !keepsDeletedRanges || HistoryScope.RAW.within(range) == HistoryScope.RAW);
  }

  /** Ends the snapshots from before settings that place keys elsewhere, because the earlier settings are not kept. */
  void loseLayout(long changedTs) {
    endSnapshots(changedTs, !keepsDeletedRanges);
  }

  private void loseVersionsOfEntry(boolean alsoOfRawKeys) {
    endSnapshots(state.commitTs, alsoOfRawKeys);
    state.versionsFloor = Math.max(state.versionsFloor, state.commitTs);
  }

  /** Leaves {@link AppliedState#versionsFloor} alone, so readers that ignore deleted ranges and new settings can go on. */
  private void endSnapshots(long beforeTs, boolean alsoOfRawKeys) {
    state.historyFloor = Math.max(state.historyFloor, beforeTs);
    if (alsoOfRawKeys) state.rawHistoryFloor = Math.max(state.rawHistoryFloor, beforeTs);
  }

  /** After a run of entries. */
  void reportKeptBytes() {
    if (keptBytes > 0) holds.kept(keptBytes, state.commitTs);
    keptBytes = 0;
  }
}
