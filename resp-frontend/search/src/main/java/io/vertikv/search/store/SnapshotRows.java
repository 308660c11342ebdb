package io.vertikv.search.store;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.ReadOnlyTx;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Version;
import io.vertikv.txn.mvcc.MvccCursor;
import io.vertikv.txn.mvcc.MvccReader;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** The newest rows in a snapshot of the engine, for the data types' own classes to read. For one worker. */
public final class SnapshotRows extends ReadOnlyTx {
  private final EngineReader snapshot;
  private final long expiryMillis;
  private final QueryBudget budget;
  private final LongConsumer keep;
  private long keptBytes;
  private byte[] lastRow;

  /**
   * @param expiryMillis 0: nothing has expired
   * @param budget       null for indexing, whose outcome must not depend on the node's load. It reads one key at a time.
   */
  public SnapshotRows(EngineReader snapshot, long expiryMillis, QueryBudget budget) {
    this(snapshot, expiryMillis, budget, budget == null ? _ -> {} : budget::keep);
  }

  /** @param keep is told of the memory that readers are about to fill */
  SnapshotRows(EngineReader snapshot, long expiryMillis, QueryBudget budget, LongConsumer keep) {
    this.snapshot = snapshot;
    this.expiryMillis = expiryMillis;
    this.budget = budget;
    this.keep = keep;
  }

  /** Where the last read began, for the report of a failure; null: there was none. */
  public byte[] lastRow() {
    return lastRow;
  }

  @Override
  protected byte[] stored(byte[] key) {
    lastRow = key;
    return MvccReader.newest(snapshot, key, ReadTier.DISK).value();
  }

  @Override
  protected Cursor storedIn(KeyRange range, Direction direction) {
    lastRow = range.start();
    return new MvccCursor(snapshot, range, direction, ReadTier.DISK);
  }

  @Override
  public void spend(long rows) {
    super.spend(rows);
    if (budget != null) budget.spend(rows);
  }

  @Override
  public void keep(long bytes) {
    keep.accept(bytes);
    keptBytes += bytes;
  }

  @Override
  public void dropKept() {
    if (budget != null) budget.release(keptBytes);
    keptBytes = 0;
  }

  @Override
  public long nowMillis() { return expiryMillis; }

  @Override
  public KeyRange range() { return KeyRange.ALL; }

  @Override
  protected SharedSettings agreed() { throw onlyKeys(); }

  @Override
  public RandomGenerator random() { throw onlyKeys(); }

  @Override
  public Version version(byte[] key) { throw onlyKeys(); }
}
