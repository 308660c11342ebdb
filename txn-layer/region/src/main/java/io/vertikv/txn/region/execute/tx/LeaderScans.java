package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.mvcc.MvccCursor;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.cache.ReadingCursor;
import io.vertikv.txn.region.lock.LockTable;
import java.util.ArrayList;
import java.util.List;

/** Scans of the running operation: the pending rows over what the engine has in memory. For the region's loop. */
final class LeaderScans implements ReadingCursor.Dependencies {
  private final PendingIndex index;
  private final EngineReader engine;
  private final RegionBounds bounds;
  private final LockTable locks;
  private final OpenRun run;
  private final RowMeter meter;

  LeaderScans(RegionTx.Layers layers, LockTable locks, OpenRun run, RowMeter meter) {
    this.index = layers.index();
    this.engine = layers.engine();
    this.bounds = layers.bounds();
    this.locks = locks;
    this.run = run;
    this.meter = meter;
  }

  Cursor scan(KeyRange wanted, Direction direction, boolean bounded, boolean onlyReads) {
    KeyRange range = bounds.range().intersect(wanted);
    run.scans();
    if (onlyReads) return scanOfRead(range, direction, bounded);
    locks.pass(range);
    run.needEngine();
    if (meter.mayLeave() && index.hasManyUnsorted(range)) meter.takeTime();
    run.gateOnEverything();
    List<KeyState> pending = index.in(range);
    List<OverlayCursor.Entry> entries = new ArrayList<>(pending.size());
    for (KeyState state : pending) entries.add(new OverlayCursor.Entry(state.key, state.value));
    Cursor below = meter.counted(stored(range, direction, bounded));
    if (entries.isEmpty()) return below;
    return new OverlayCursor(direction == Direction.FORWARD ? entries : entries.reversed(), below, direction);
  }

  /** R2 and R6 apply to the part of the range that the scan reaches. */
  private Cursor scanOfRead(KeyRange range, Direction direction, boolean bounded) {
    if (index.hasManyUnsorted(range)) meter.takeTime();
    index.sort(range);
    return meter.counted(new ReadingCursor(index, range, direction, stored(range, direction, bounded), this));
  }

  private Cursor stored(KeyRange range, Direction direction, boolean bounded) {
    MvccCursor cursor = new MvccCursor(engine, range, direction, ReadTier.MEMORY);
    if (bounded) cursor.limitDeleted();
    return cursor;
  }

  @Override
  public void on(KeyState pending) {
    meter.scanRow();
    run.gateOnWriter(pending);
  }

  @Override
  public boolean wantsRanges() { return locks.isAboutToBeCleared() || !locks.isIdle(); }

  @Override
  public void on(KeyRange passed) { locks.pass(passed); }
}
