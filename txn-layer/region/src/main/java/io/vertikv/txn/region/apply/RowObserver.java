package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import java.util.List;

/** Learns of all changes of a store's rows, in order to keep data that is derived from them. It must not throw. */
public interface RowObserver {
  /**
   * On the apply thread, for every row, so it must cost next to nothing.
   *
   * @param value null: the row is deleted
   * @return true: {@link #applied} gets the key
   */
  boolean follows(Span key, Span value);

  /**
   * On the apply thread, after entries of one region that have written followed rows or deleted ranges. The engine gets the rows with the
   * batch, and has them when the batch {@linkplain EngineBatch#whenCleared is cleared}. Entries that are replayed after a restart come again.
   */
  void applied(List<byte[]> keys, List<KeyRange> deletedRanges, EngineBatch batch);

  /**
   * A snapshot is about to replace the rows of the range. On the replica's loop.
   *
   * @param ready must be run once, on any thread; the rows stay as they are until then
   */
  void beforeSnapshot(KeyRange range, Runnable ready);

  /** The snapshot is in place, or was given up. The replica serves nothing before this returns. May block if {@code replaced}. */
  void afterSnapshot(KeyRange range, boolean replaced);
}
