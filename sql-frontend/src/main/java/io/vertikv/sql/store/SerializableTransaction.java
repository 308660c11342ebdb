package io.vertikv.sql.store;

import io.vertikv.sql.type.RowLock;
import java.util.stream.IntStream;
import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.sql.storage.StorageReader;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * A block at SERIALIZABLE. It reads one snapshot, and the commit of its writes checks all reads. If a row has changed before its lock, the
 * transaction moves to a newer snapshot in which its earlier reads still hold, and the statement begins again.
 */
sealed class SerializableTransaction extends SnapshotTransaction permits OptimisticTransaction {
  /** Each move repeats all reads, so a transaction with more reads fails instead. */
  private static final int REPEATED_READS_MAX = 1_000;

  final ReadSet reads;
  /** How many of the reads are of statements that have ended. */
  private int earlierReads;

  SerializableTransaction(SessionLocks locks, StoredCatalog catalog) {
    super(locks, catalog);
    reads = new ReadSet(locks);
  }

  @Override
  public Isolation isolation() { return Isolation.SERIALIZABLE; }

  /** A cursor may have read since the last statement. */
  @Override
  public void beginStatement(boolean changesSchema) {
    earlierReads = reads.size();
    super.beginStatement(changesSchema);
  }

  @Override
  boolean renewSnapshot() {
    if (view.openQueries > 0 || earlierReads > REPEATED_READS_MAX) return false;
    if (!openSnapshot(newer -> reads.holds(newer, earlierReads, _ -> null))) return false;
    reads.truncate(earlierReads);
    return true;
  }

  /** The keys of a dropped or truncated table stay for a while, so the check of their reads would not fail. */
  @Override
  public void follow(StoredCatalog newer, List<TableLayout> copied) {
    reads.truncate(earlierReads);
    if (!reads.areWithin(newer.ids())) throw schemaChanged();
    super.follow(newer, copied);
  }

  @Override
  List<Buffer> inSnapshot(List<Buffer> keys) {
    List<Buffer> values = snapshotValues(keys);
    reads.addKeys(keys, values);
    return values;
  }

  @Override
  void noteRange(RawRange range, List<KeyValue> entries) { reads.addRange(range, entries); }

  @Override
  long countInSnapshot(RawRange range) {
    long count = super.countInSnapshot(range);
    reads.addCount(range, count);
    return count;
  }

  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, RowLock.Strength strength) {
    List<Buffer> values = super.lockForWrite(keys, strength);
    if (checks) requireChildrenInSnapshot(keys, values);
    return values;
  }

  /** The error of a foreign key tells the client of a child, which must not contradict the transaction's other reads. */
  final void requireChildrenInSnapshot(List<Buffer> keys, List<Buffer> values) {
    if (view.snapshot == null || defines) return;
    List<Integer> found = IntStream.range(0, keys.size())
        .filter(i -> values.get(i) != null && !hasWritten(keys.get(i)) && !isPrivate(keys.get(i))).boxed().toList();
    if (!found.isEmpty()
        && !snapshotValues(found.stream().map(keys::get).toList()).equals(found.stream().map(values::get).toList()))
      throw changed();
  }

  /** Whether a key is free must be true in the snapshot too. That request is under way with the others. */
  @Override
  List<Buffer> lockNew(List<Buffer> keys) {
    Future<List<Buffer>> older = view.snapshot == null || defines ? null : view.snapshot.getAll(keys);
    List<Buffer> values = super.lockNew(keys);
    for (int i = 0; i < values.size(); i++) {
      Buffer key = keys.get(i);
      if (values.get(i) != null
          ? get(key) == null
          : older != null && await(older).get(i) != null && !hasWritten(key) && !isPrivate(key))
        throw changed();
    }
    return values;
  }

  @Override
  public void commit() {
    earlierReads = reads.size();
    super.commit();
  }

  @Override
  boolean readsAreExpected() { return reads.areAll(pending::expected); }

  /** The commit checks the rows on which the writes rest, so those are not read twice. */
  @Override
  boolean readsHold(StorageReader committing) { return reads.holds(committing, reads.size(), pending::expected); }

  @Override
  public void rollBack() {
    super.rollBack();
    reads.truncate(0);
  }
}
