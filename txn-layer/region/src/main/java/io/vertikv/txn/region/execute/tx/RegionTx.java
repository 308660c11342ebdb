package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.AbstractTx;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Draft;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.Participant;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Version;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.cache.AbsentVersions;
import io.vertikv.txn.region.cache.KeyTable;
import io.vertikv.txn.region.cache.OpenDrafts;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.cache.UnappliedBatches;
import io.vertikv.txn.region.lock.LockTable;
import io.vertikv.txn.region.lock.Turns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The transaction of the operation that runs right now at the leader: reads the pending layer, the version cache and the
 * engine's memory; writes straight into the pending layer, with an undo log, so that reading one's own writes costs
 * nothing and a failed operation leaves nothing. One object serves all operations of a region, one after the other.
 *
 * <p>It passes each call to the part that owns the state: {@link LeaderRows}, {@link LeaderScans}, {@link LeaderState} and {@link LoopDuties}.
 * Those record what the operation does in {@link OpenRun}, {@link UndoStack} and {@link RowMeter}.
 */
public final class RegionTx extends AbstractTx {
  private static final int BULK_ROWS_MIN = 2048;

  /**
   * Where the region's rows are.
   *
   * @param missed runs when a key was looked up in the engine
   */
  public record Layers(RegionBounds bounds, KeyTable table, PendingIndex index, UnappliedBatches unapplied,
      EngineReader engine, AbsentVersions absent, Runnable missed) {}

  private final RegionBounds bounds;
  private final KeyTable table;
  private final RandomGenerator random;
  /** Smaller for a small cache. */
  private final int bulkRowsMin;
  private final WorkMemory memory;
  private final ClusterVersion version;
  private final LockTable locks;
  private final RowMeter meter = new RowMeter();
  private final OpenRun run;
  private final UndoStack undo;
  private final LeaderRows rows;
  private final LeaderScans scans;
  private final LeaderState state;
  private final LoopDuties duties;
  private boolean sawExpiry;
  private long lastUniqueId;
  private RandomGenerator operationRandom;
  /** A client's read: its rows need no objects. */
  private boolean onlyReads;
  /** Null: nothing. */
  private List<Runnable> following;

  public RegionTx(Layers layers, RegionConfig config, WorkMemory memory, ClusterVersion version, MonotonicClocks clocks,
      RandomGenerator random,
      HistoryHolds holds, Turns turns, Predicate<Participant.Request> isNew, Predicate<byte[]> isAwaited) {
    this.bounds = layers.bounds();
    this.table = layers.table();
    this.memory = memory;
    this.version = version;
    this.random = random;
    this.bulkRowsMin = Math.clamp(config.versionCacheBytesMax() >> 13, 1, BULK_ROWS_MIN);
    this.locks = new LockTable(key -> rows().row(key), this::raiseUniqueId,
        () -> layers.bounds().region().epoch().version(), turns, memory.rowLocks(), clocks);
    OpenDrafts drafts = new OpenDrafts(table);
    this.run = new OpenRun(layers.unapplied());
    this.undo = new UndoStack(table, drafts, run, memory);
    this.rows = new LeaderRows(layers, locks, drafts, run, meter, undo);
    this.scans = new LeaderScans(layers, locks, run, meter);
    this.state = new LeaderState(layers, locks, run, undo, rows, holds.leases());
    this.duties = new LoopDuties(this, bounds, holds, isNew, isAwaited, config);
  }

  // For the executor.

  public LockTable locks() { return locks; }

  public OpenRun run() { return run; }

  public RowMeter meter() { return meter; }

  public UndoStack undo() { return undo; }

  public LeaderRows rows() { return rows; }

  public LeaderState state() { return state; }

  public LoopDuties duties() { return duties; }

  /** @param mayLeave where it looks at many rows it is run again on a worker */
  public void beginOperation(boolean mayLeave) {
    onlyReads = false;
    sawExpiry = false;
    operationRandom = null;
    following = null;
    meter.beginOperation(mayLeave);
    undo.forget();
    run.beginOperation();
    duties.beginOperation();
    locks.beginOperation();
  }

  /** See {@link RowMeter#countGets}. */
  public void countGets(boolean writes) {
    onlyReads = !writes;
    meter.countGets(writes);
  }

  public void rollbackOperation() {
    rollbackTo(0);
    locks.undo();
  }

  /** The operation has changed what all regions agree on. */
  public boolean settled() {
    return undo.count(UndoStack.Kind.SETTINGS) > 0;
  }

  /**
   * What tells of all that the operation has changed. A coordinator reports its transaction's changes itself, unless the cleaner commits the
   * transaction, or an open transaction commits at once in its only region.
   */
  public Runnable changes(Origin origin, CommittedChanges.Listener told) {
    List<byte[]> keys;
    List<KeyRange> ranges;
    if (locks.acts()) {
      keys = List.copyOf(locks.taken());
      ranges = locks.tookAll() ? List.of(range()) : List.of();
    } else {
      keys = new ArrayList<>();
      undo.eachWritten(row -> keys.add(row.key));
      run.batch().bulk.forEachKey(keys::add);
      ranges = deletedRanges();
    }
    boolean settled = settled();
    return () -> {
      if (settled) told.renamed();
      told.changed(origin, keys, ranges);
    };
  }

  private List<KeyRange> deletedRanges() {
    int deleted = undo.count(UndoStack.Kind.RANGE);
    int all = run.batch().deletedRanges.size();
    return deleted == 0 ? List.of() : List.copyOf(run.batch().deletedRanges.subList(all - deleted, all));
  }

  /** What is to be done once the operation is committed; null: nothing. */
  public List<Runnable> following() {
    return following;
  }

  public boolean sawExpiry() { return sawExpiry; }

  public long lastUniqueId() { return lastUniqueId; }

  /** Unique ids given out from here on are greater. */
  public void raiseUniqueId(long least) {
    lastUniqueId = Math.max(lastUniqueId, least);
  }

  /**
   * Puts the values into the batch without making rows of them, if they are many. As after {@link LeaderState#dropRange}, nothing may read until the
   * batch is applied and the table is cleared.
   *
   * @param isLoad they fill a gap, and more will follow; other values must outnumber what the table loses
   * @return false: nothing was done
   */
  boolean putInBulk(List<OverlayCursor.Entry> values, boolean isLoad) {
    if (values.size() < bulkRowsMin || !isLoad && values.size() < table.count() || !locks.isIdle()) return false;
    return put(Batch.Bulk.of(values));
  }

  /** As {@link #putInBulk}, for rows that fill a gap, if they are enough for a table file. The cluster must support table entries. */
  boolean putAsTableFile(PackedRows load) {
    return load.sizeBytes() >= duties.gapBytesMin() && locks.isIdle() && put(Batch.Bulk.filling(load));
  }

  private boolean put(Batch.Bulk bulk) {
    if (bulk.isEmpty()) return false;
    run.batch().bulk = bulk;
    undo.putInBulk();
    run.gateOnOpen();
    return true;
  }

  // For the operation.

  @Override
  public byte[] get(byte[] key) { return rows.get(key, onlyReads); }

  @Override
  public void put(byte[] key, byte[] value) { rows.write(key, value); }

  @Override
  public void delete(byte[] key) { rows.write(key, null); }

  @Override
  public Version version(byte[] key) {
    KeyState row = rows.read(rows.row(key));
    if (row.batch == run.batch()) run.fixVersions();
    return row.version();
  }

  @Override
  public long[] absentVersions(List<byte[]> keys) {
    meter.spend(keys.size());
    return keys.stream().mapToLong(rows::absentVersion).toArray();
  }

  @Override
  public Cursor scan(KeyRange range, Direction direction) { return scans.scan(range, direction, false, onlyReads); }

  /** A scan on the loop reads only memory and counts its rows. */
  @Override
  public Cursor scanBounded(KeyRange range) { return scans.scan(range, Direction.FORWARD, true, onlyReads); }

  @Override
  public void attach(byte[] key, Object derived, int heapBytes) { rows.attach(key, derived, heapBytes); }

  @Override
  public Object attached(byte[] key) { return table.attached(key); }

  @Override
  public void change(byte[] key, Draft draft, Runnable undoChange) { rows.change(key, draft, undoChange); }

  @Override
  public Draft draftOf(byte[] key) { return rows.draftOf(key); }

  @Override
  public List<OverlayCursor.Entry> writtenIn(KeyRange range) { return rows.writtenIn(range); }

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
    state.remind(key, oldDueMillis, newDueMillis);
  }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
    return state.due(fromMillis, fromKey, untilMillis);
  }

  @Override
  public void count(int counter, long delta) { state.count(counter, delta); }

  @Override
  public long counter(int counter) { return state.counter(counter); }

  @Override
  public void deleteRange(KeyRange range) { state.deleteRange(deletablePart(range)); }

  @Override
  public SharedSettings settings() { return state.settings(); }

  @Override
  public void settle(SharedSettings next) { state.settle(next); }

  @Override
  public RetentionLeases leases() { return state.leases(); }

  @Override
  public Optional<LeaderDuties> leader() { return Optional.of(duties); }

  @Override
  public void await(Waiter place, List<byte[]> keys) { duties.await(place, keys); }

  @Override
  public int savepoint() { return undo.savepoint(); }

  @Override
  public void rollbackTo(int savepoint) { undo.rollbackTo(savepoint); }

  @Override
  public void spend(long spent) { meter.spend(spent); }

  @Override
  public void takeTime() { meter.takeTime(); }

  @Override
  public boolean hasTime() { return false; }

  @Override
  public long spentRows() { return 0; }

  @Override
  public void seesExpiry() { sawExpiry = true; }

  @Override
  public void afterCommit(Runnable task) {
    if (following == null) following = new ArrayList<>(1);
    following.add(task);
  }

  @Override
  public void keep(long bytes) { memory.keep(bytes); }

  @Override
  public void dropKept() { memory.dropKept(); }

  @Override
  public long bytesAtOnceMax() { return memory.bytesAtOnceMax(); }

  /** Only a coordinator can, so the operation is sent back like one that needs another region. */
  @Override
  public StagedWrite.Done stage(StagedWrite write) { throw KeyOutsideRegion.INSTANCE; }

  /** Only a coordinator can wait for that. */
  @Override
  public void awaitProvisional(Consumer<Runnable> whenEnded) { throw KeyOutsideRegion.INSTANCE; }

  @Override
  public KeyRange range() { return bounds.range(); }

  @Override
  public boolean supports(Feature feature) { return version.supports(feature); }

  @Override
  public long nowMillis() { return run.nowMillis(); }

  @Override
  public long expiryMillis() { return nowMillis(); }

  @Override
  public long uniqueId() { return ++lastUniqueId; }

  @Override
  public RandomGenerator random() {
    if (operationRandom == null) operationRandom = new SplittableRandom(random.nextLong());
    return operationRandom;
  }
}
