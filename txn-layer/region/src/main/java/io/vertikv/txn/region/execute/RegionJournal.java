package io.vertikv.txn.region.execute;

import io.vertikv.store.engine.Engine;
import io.vertikv.txn.KeyUsage;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.cache.UnappliedBatches;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.journal.RegionView;
import io.vertikv.txn.region.journal.WrittenRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/** Gives one observer views of a region, and notes the rows that are written between them. On the loop of the region's leader. */
public final class RegionJournal {
  private final Engine engine;
  private final RegionBounds bounds;
  private final RegionTx tx;
  private final PendingIndex index;
  private final UnappliedBatches unapplied;
  private final BatchQueue batches;
  /** Null: nothing is noted. */
  private WrittenRows written;
  /** Null: no listener waits for the next change. */
  private Runnable changeListener;

  RegionJournal(Engine engine, RegionBounds bounds, RegionTx tx, PendingIndex index, UnappliedBatches unapplied,
      BatchQueue batches) {
    this.engine = engine;
    this.bounds = bounds;
    this.tx = tx;
    this.index = index;
    this.unapplied = unapplied;
    this.batches = batches;
  }

  public void recordUsageIn(KeyUsage usage) { tx.tally().recordUsageIn(usage); }

  /** The units that prepared transactions are about to change. */
  public Deque<byte[]> preparedUnits() {
    return new ArrayDeque<>(tx.locks().unreadableToOutsiders().keySet());
  }

  /** Within an operation: makes it wait until each unit has been free once, and removes those that were. */
  public void await(Deque<byte[]> units) {
    if (tx.locks().isAboutToBeCleared()) tx.locks().passClearer();
    for (; !units.isEmpty(); units.remove()) tx.rows().expectReadable(units.peek());
  }

  /** Within an operation, which completes when the view's state is committed. Later writes are noted in {@code next}. */
  public RegionView view(WrittenRows next) {
    tx.run().gateOnEverything();
    tx.run().scans();
    List<OverlayCursor.Entry> rows = pendingRows();
    List<Batch.Reminder> tasks = Stream.concat(unapplied.stream(), Stream.of(batches.open()))
        .flatMap(batch -> batch.reminders.stream())
        .filter(each -> each.newDueMillis() != 0 && each.newDueMillis() < Tx.DUE_MILLIS_MIN).toList();
    written = next;
    return new RegionView(bounds.region(), engine.snapshot(), rows, tasks);
  }

  private List<OverlayCursor.Entry> pendingRows() {
    List<OverlayCursor.Entry> rows = new ArrayList<>();
    index.forEach(row -> rows.add(new OverlayCursor.Entry(row.key, row.value)));
    return rows;
  }

  /** True if the engine has all rows that were written. */
  public boolean isApplied() {
    return unapplied.isEmpty() && pendingRows().isEmpty();
  }

  /** The region as the engine has it, without the unapplied writes. The noted rows stay as they are. */
  public RegionView appliedView() {
    return new RegionView(bounds.region(), engine.snapshot(), List.of(), List.of());
  }

  /** The latest listener runs once: when a row is noted, which is before the engine gets that row, or when the journal stops. */
  public void onNextChange(Runnable listener) {
    changeListener = listener;
  }

  /** False if more than single rows have changed since the last view: by a split, a merge, a deleted range or a change of leader. */
  public boolean isContinuous() {
    return written != null;
  }

  public void stop() {
    written = null;
    changed();
  }

  /** An operation has run, and its writes stay. */
  void ran() {
    if (written == null) return;
    tx.undo().eachWritten(row -> written.add(row.key, row.value));
    if (!written.isEmpty()) changed();
  }

  private void changed() {
    Runnable listener = changeListener;
    changeListener = null;
    if (listener != null) listener.run();
  }
}
