package io.vertikv.txn.region.apply;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;

/**
 * Writes what an entry adds to HISTORY in bounded memory. A small entry can replace gigabytes, or have gigabytes of
 * changes. So once the apply thread's batch is full, further rows go straight to the engine.
 *
 * <p>They get there before their entry, which does no harm: a read at the entry's timestamp waits for the entry, a kept
 * version equals the row that it was copied from, and a replay after a crash writes the same rows again. Of the apply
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

  /** Keeps the rows of one entry together in the batch. @param otherBytes of the batch, which do not count against its limit */
  void put(byte[] key, byte[] value, EngineBatch batch, int otherBytes) {
    if (diskFull) return;
    if (batch.sizeBytes() - otherBytes + (long) value.length <= BATCH_BYTES_MAX) {
      batch.put(Family.HISTORY, key, value);
      return;
    }
    if (direct == null) direct = new EngineBatch();
    if (direct.put(Family.HISTORY, key, value).sizeBytes() >= WRITE_BYTES) write();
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
}
