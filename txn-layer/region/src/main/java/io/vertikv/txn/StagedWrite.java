package io.vertikv.txn;

import io.vertikv.store.bytes.KeyRange;
import java.util.List;

/**
 * Rows of one unit that are derived from other units, and are too many for one log entry. They are written in steps before their transaction, under an id
 * that nothing refers to yet (docs/internals/protocol.md, "Large values"). Immutable; equal objects make the same rows of the same sources.
 */
public interface StagedWrite {
  /** What a row takes in memory beside its key and value, while it is written. */
  int ROW_BYTES = 200;

  /** The first keys of the units that it reads. Their writers wait meanwhile. */
  List<byte[]> sources();

  /** The key of the {@link StageRecord}, in the unit that gets the rows. */
  byte[] recordKey(long id);

  /**
   * On the coordinator's loop, like the builder.
   *
   * @param id     negative, so it is no {@link Tx#newGeneration}
   * @param values under the {@link #sources}, none of them null
   * @return null if they are not what it can read
   */
  Builder begin(long id, List<byte[]> values, Rows rows);

  /** Makes the rows, a few with each call. */
  interface Builder {
    /**
     * May {@linkplain Input#next take} one row from each input that was opened before this call.
     *
     * @return null: there is more to do; otherwise the {@link Done#result}
     */
    byte[] advance();
  }

  /** What a builder reads and writes. */
  interface Rows {
    /** @param range within a source, or of rows that the builder has finished writing */
    Input open(KeyRange range);

    /** @param value null: the row is deleted */
    void put(byte[] key, byte[] value);

    void remind(byte[] key, long dueMillis);
  }

  /** The rows of a range, in order. */
  interface Input {
    /** Null: there are no more. */
    OverlayCursor.Entry next();
  }

  /** All rows are stored. */
  record Done(StagedWrite write, long id, byte[] result) {}
}
