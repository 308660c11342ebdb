package io.vertikv.txn.region.batch;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Version;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.CommitTimes;
import io.vertikv.txn.region.RegionOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * What one run of the inbox wrote: one Raft entry, one commit timestamp, one write to the engine. Operations whose replies
 * read or wrote it wait here until it is committed (R2).
 */
public final class Batch implements Version, CommitTimes {
  /** A moved reminder. */
  public record Reminder(byte[] key, long oldDueMillis, long newDueMillis) {}

  /**
   * Values of keys, none of them null.
   *
   * @param gapRows in place of {@code rows}, for a table entry: the region has no row in their range. Otherwise null.
   */
  public record Bulk(List<OverlayCursor.Entry> rows, PackedRows gapRows, long loggedBytes) {
    public static final Bulk NONE = new Bulk(List.of(), null, 0);

    /** {@link #NONE} if a key is deleted. */
    public static Bulk of(List<OverlayCursor.Entry> rows) {
      long bytes = 0;
      for (OverlayCursor.Entry row : rows) {
        if (row.value() == null) return NONE;
        bytes += KeyState.loggedBytes(row.key(), row.value());
      }
      return new Bulk(rows, null, bytes);
    }

    /** A table entry repeats its first and last key. */
    public static Bulk filling(PackedRows gapRows) {
      KeyRange gap = gapRows.range();
      return new Bulk(List.of(), gapRows, gapRows.sizeBytes() + KeyState.loggedBytes(gap.start(), gap.end()));
    }

    public boolean isEmpty() { return rows.isEmpty() && gapRows == null; }

    public void forEachKey(Consumer<byte[]> each) {
      for (OverlayCursor.Entry row : rows) each.accept(row.key());
      if (gapRows != null) gapRows.forEach((key, _) -> each.accept(key.toByteArray()));
    }
  }

  /** Rises by one per batch of the region; what a gate compares. */
  public final long sequence;
  /** Keys written, each once; a state whose {@link KeyState#batch} is another one by now was rolled back. */
  public final ArrayList<KeyState> states = new ArrayList<>();
  /** Rows that stay objects, and are to be told when the engine has the batch. */
  public final ArrayList<KeyState> objects = new ArrayList<>();
  /** Values that go to the engine without a row in the table, which is cleared once they are there. */
  public Bulk bulk = Bulk.NONE;
  public final ArrayList<Reminder> reminders = new ArrayList<>();
  public final ArrayList<KeyRange> deletedRanges = new ArrayList<>();
  /** See {@link io.vertikv.txn.LeaderDuties#writeAsOf}: of the ranges. */
  public long deletedAsOf;
  /** The greatest timestamp to which a write of the batch is backdated; 0: none is. */
  public long backdatedTs;
  /** Null: they stay as they are. */
  public SharedSettings settings;
  /** See {@link io.vertikv.txn.LeaderDuties#writeAsOf}. */
  public long settledAsOf;
  /** Null: they stay as they are. */
  public RetentionLeases leases;
  /** The region's own leases cannot be changed after this batch, because the cluster's record is about to adopt them. */
  public boolean sealsLeases;
  /** What its entry keeps for the leases of the cluster's record. Set when the entry is encoded. */
  public LeaseNotice leased = LeaseNotice.NONE;
  /** Whether the entry tells which rows are new. Set when the entry is encoded. */
  public boolean marksCreatedRows;
  /** The greatest that the region had given out when the batch ended; 0: the entry does not record it. */
  public long lastUniqueId;
  /** To which it raises the region's safe point; 0: it does not. */
  public long safePoint;
  /** What it has done of requests that are remembered. */
  public final ArrayList<RequestGroup> requests = new ArrayList<>(0);
  /** Ran before the batch was proposed: that it commits proves that this replica led after they ran. */
  public final ArrayList<RegionOperation> gated = new ArrayList<>();
  /** Read it later: its commit says nothing about that moment. Null: nobody has. */
  public UnconfirmedReads readLater;
  public long[] counterDeltas = new long[0];
  /** Of a single node's joint commit; null: its entry stands by itself. */
  public JointAppend joint;
  /** Of a replicated joint commit: what its entry has before the write. Otherwise null. */
  public byte[] partPrefix;
  /** The timestamps of the earlier parts that the region forgets with this batch. */
  public final ArrayList<Long> forgottenParts = new ArrayList<>(0);
  /** Records of earlier entries that have values of this batch, so that its entry need not repeat them. */
  public final ArrayList<OverlayCursor.Entry> committedRecords = new ArrayList<>(0);
  public long commitTs;
  public long index;
  /** Of its entry, from the proposal until it is applied. It has all values, also those that the entry copies. */
  public Bytes payload;
  /** Of the rows that have left the table and are kept for scans. */
  public long retainedBytes;
  public boolean committed;
  public boolean applied;
  /** It is written although it does nothing, for the time that it tells: what is remembered of requests may be forgotten. */
  public boolean tellsTime;
  /** It commits a transaction over several regions at its own timestamp instead of the transaction's, so earlier snapshots would miss that. */
  public boolean commitsLate;
  public long startedNanos;
  public long proposedNanos;
  public long loggedNanos;
  public long committedNanos;

  public Batch(long sequence) { this.sequence = sequence; }

  /** {@link Version#UNDECIDED} until the run has ended and the batch has its timestamp. */
  @Override
  public long commitTs() { return commitTs == 0 ? UNDECIDED : commitTs; }

  @Override
  public long proposedNanos() { return proposedNanos; }

  @Override
  public long loggedNanos() { return loggedNanos; }

  @Override
  public long committedNanos() { return committedNanos; }

  public void count(int counter, long delta) {
    if (counter >= counterDeltas.length) counterDeltas = Arrays.copyOf(counterDeltas, counter + 8);
    counterDeltas[counter] += delta;
  }

  /** Once it is applied. An idle leader still refers to its last batch, and a thousand of those may have megabytes each. */
  public void releaseRows() {
    payload = null;
    partPrefix = null;
    bulk = Bulk.NONE;
    states.clear();
    objects.clear();
    reminders.clear();
  }

  /** What its writes take in its entry, about. */
  public long loggedBytes() {
    long bytes = bulk.loggedBytes;
    for (KeyState state : states) if (state.batch == this) bytes += state.loggedBytes();
    return bytes;
  }

  /** True if rows of the table may be wrong once it is applied. */
  public boolean bypassesTable() {
    return !deletedRanges.isEmpty() || !bulk.isEmpty();
  }

  public boolean isEmpty() {
    // What was written and taken back again has been done all the same.
    if (tellsTime || settings != null || leases != null || sealsLeases || !requests.isEmpty() || !reminders.isEmpty()
        || safePoint != 0 || bypassesTable() || !forgottenParts.isEmpty())
      return false;
    for (KeyState state : states) if (state.batch == this && state.changes()) return false;
    for (long delta : counterDeltas) if (delta != 0) return false;
    return true;
  }
}
