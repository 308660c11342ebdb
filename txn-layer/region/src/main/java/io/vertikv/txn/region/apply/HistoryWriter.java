package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.SortedRun;

/**
 * Writes what an entry adds to HISTORY in bounded memory. A small entry can replace gigabytes, or have gigabytes of
 * changes. So once the apply thread's batch is full, further rows go straight to the engine.
 *
 * <p>They get there before their entry, which does no harm: a read at the entry's timestamp waits for the entry, a kept
 * version equals the row that it was copied from, and a replay after a crash writes the same rows again. Of one
 * thread; blocks.
 */
final class HistoryWriter {
  static final int BATCH_BYTES_MAX = 8 << 20;
  private static final int WRITE_BYTES = 1 << 20;

  private final Engine engine;
  /** Null: no row waits. */
  private EngineBatch direct;
  private boolean diskFull;

  HistoryWriter(Engine engine) { this.engine = engine; }

  /** The batch must not have a deletion of the key, which would be written after the row. */
  void put(byte[] key, byte[] value, EngineBatch batch) {
    put(key, value, batch, 0);
  }

  /** Begins a run at the end of the batch. Nothing else may be added to the batch until the run is offered. */
  Run beginRun(EngineBatch batch) {
    return new Run(batch);
  }

  /** @param otherBytes of the batch, which do not count against its limit */
  private void put(byte[] key, byte[] value, EngineBatch batch, int otherBytes) {
    if (diskFull) return;
    if (batch.sizeBytes() - otherBytes + (long) value.length <= BATCH_BYTES_MAX) {
      batch.put(Family.HISTORY, key, value);
      return;
    }
    putDirectly(key, value);
  }

  void putDirectly(byte[] key, byte[] value) {
    if (!diskFull && direct().put(Family.HISTORY, key, value).sizeBytes() >= WRITE_BYTES) write();
  }

  /** Deletes the rows that the engine has in the range. An empty range costs no range tombstone. */
  void clearDirectly(KeyRange range) {
    try (EngineCursor rows = engine.cursor(Family.HISTORY, range, ReadTier.DISK)) {
      if (rows.next()) direct().deleteRange(Family.HISTORY, range);
    }
  }

  private EngineBatch direct() {
    if (direct == null) direct = new EngineBatch();
    return direct;
  }

  /** Writes the rows that wait. False: some since the last call are lost, because the disk is full. */
  boolean finish() {
    if (direct != null) write();
    boolean complete = !diskFull;
    diskFull = false;
    return complete;
  }

  private void write() {
    try {
      engine.write(direct);
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
      diskFull = true;
    }
    direct = null;
  }

  /** Rows with ascending keys that become a {@link SortedRun}. Only the run's own bytes count against the batch's limit, so that its rows stay together. */
  final class Run {
    private final EngineBatch batch;
    private final int fromSizeBytes;
    private final int fromCount;

    private Run(EngineBatch batch) {
      this.batch = batch;
      fromSizeBytes = batch.sizeBytes();
      fromCount = batch.count();
    }

    void put(byte[] key, byte[] value) { HistoryWriter.this.put(key, value, batch, fromSizeBytes); }

    void offerAsTable(KeyRange range) {
      int count = batch.count() - fromCount;
      if (count == 0) return;
      batch.offerRun(new SortedRun(Family.HISTORY, fromSizeBytes, batch.sizeBytes(), count, range, Bytes.EMPTY));
    }
  }
}
