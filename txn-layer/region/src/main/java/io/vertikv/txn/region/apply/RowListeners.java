package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;

/**
 * Tells the parts that follow a region's rows about each applied change: the store's observers, the next consistency check, and a split that
 * is being prepared. Belongs to the apply thread, unless a method says otherwise.
 */
final class RowListeners {
  private final AppliedState state;
  private final UnwrittenRows rows;
  private final UncomparedKeys uncompared;
  private RowObservers.Writes observed = new RowObservers().new Writes();
  /** Null unless this replica leads and prepares a split. */
  private volatile CounterDivision division;
  private long lastWriteTs;

  RowListeners(AppliedState state, UnwrittenRows rows, UncomparedKeys uncompared) {
    this.state = state;
    this.rows = rows;
    this.uncompared = uncompared;
    this.lastWriteTs = state.commitTs;
  }

  /** Before the first entry. */
  void setObservers(RowObservers observers) { observed = observers.new Writes(); }

  /** Any thread. @param next null: none */
  void setDivision(CounterDivision next) { division = next; }

  boolean hasDivision() { return division != null; }

  /** No entry with a later timestamp has changed a row. */
  long lastWriteTs() { return lastWriteTs; }

  /**
   * Call it before the batch has the change.
   *
   * @param value null: the row is deleted
   * @param isNew the row is known not to exist, so it is not read
   */
  void rowWritten(Span key, Span value, boolean isNew) {
    observed.row(key, value);
    CounterDivision current = division;
    if (current != null) tellDivision(current, key.toByteArray(), value, isNew);
    lastWriteTs = state.commitTs;
    uncompared.rowWritten(key);
  }

  private void tellDivision(CounterDivision current, byte[] key, Span value, boolean isNew) {
    if (!current.follows(key)) return;
    current.replaced(state.index, key, isNew ? null : rows.get(key), value == null ? null : value.toByteArray());
  }

  void rangeDeleted(KeyRange range) {
    CounterDivision current = division;
    if (current != null) current.deleted(state.index, range);
    lastWriteTs = state.commitTs;
    uncompared.forget();
    observed.deleted(range);
  }

  /** After a run of entries: hands the collected keys to the observers, which may add to the batch. */
  void finish(EngineBatch out) {
    observed.report(out);
  }
}
