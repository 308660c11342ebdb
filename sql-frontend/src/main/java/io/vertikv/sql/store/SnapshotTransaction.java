package io.vertikv.sql.store;

import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.sql.storage.StorageReader;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.RowLock.Strength;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** REPEATABLE READ, and the base of SERIALIZABLE. All statements read one snapshot, and a row that has changed since cannot be locked. */
sealed class SnapshotTransaction extends BufferedTransaction permits SerializableTransaction {
  /** Null unless the catalog has changed since the snapshot. */
  private SnapshotTables snapshotTables;

  SnapshotTransaction(SessionLocks locks, StoredCatalog catalog) { super(locks, catalog); }

  @Override
  public Isolation isolation() { return Isolation.REPEATABLE_READ; }

  @Override
  public void use(TableLayout table) {
    super.use(table);
    if (snapshotTables != null) unfinished.addAll(snapshotTables.lateIndexes(table));
  }

  @Override
  public void beginQuery() {
    snapshot();
    // The statement may still wait for a change of the schema.
    if (!defines) view.confirmed = false;
  }

  @Override
  public void beforeWait() {}

  @Override
  boolean renewSnapshot() { return false; }

  @Override
  void endView() {
    view.cache.clear();
    view.mayRestart = true;
    view.confirmed = false;
  }

  @Override
  public void follow(StoredCatalog newer, List<TableLayout> copied) {
    StoredCatalog older = catalog;
    super.follow(newer, copied);
    if (view.snapshot != null && snapshotTables == null) snapshotTables = new SnapshotTables(older);
    if (snapshotTables != null) snapshotTables.noteCopied(copied);
  }

  @Override
  public boolean isBehindCatalog() { return snapshotTables != null; }

  @Override
  boolean isLate(IndexLayout index) {
    return snapshotTables != null && snapshotTables.isLate(index.id())
        && !isPrivate(SqlKeys.entries(index.id()).from());
  }

  // ---- reads

  /** A failed read cannot be repeated in another snapshot. */
  @Override
  <T> T await(Future<T> read) { return waits.await(read); }

  @Override
  StorageTransaction snapshot() {
    if (view.snapshot == null && !openSnapshot(this::mayBeginAt)) throw conflict();
    return view.snapshot;
  }

  /** Whether what the transaction has read without a snapshot is the same in its first snapshot. */
  boolean mayBeginAt(StorageReader snapshot) {
    return true;
  }

  /** Takes a new snapshot for the whole transaction, if that passes the test. */
  boolean openSnapshot(Predicate<StorageReader> test) {
    StorageTransaction newer = beginSnapshot();
    StorageTransaction unused = newer;
    try {
      withoutVersion(await(versions.after(List.of(), newer, catalog)));
      if (!test.test(newer)) return false;
      unused = view.snapshot;
      view.snapshot = newer;
      // The new snapshot has the late indexes, and the statement names the unfinished ones again.
      if (snapshotTables != null) unfinished.clear();
      snapshotTables = null;
      return true;
    } finally {
      closeSnapshot(unused);
    }
  }

  @Override
  List<Buffer> newest(List<Buffer> keys) { return await(raw.getAll(keys)); }

  /** An index that the transaction has made may have rows that are newer than the snapshot. */
  @Override
  boolean readsSnapshot() { return super.readsSnapshot() && storedIds == null; }

  /** A table that was created or truncated after the snapshot is empty, as in PostgreSQL. Its keys may be those of an unfinished load. */
  boolean isEmptyInSnapshot(Buffer key) {
    if (snapshotTables == null) return false;
    if (snapshotTables.isCopied(SqlKeys.idOf(key))) throw changed();
    return !snapshotTables.has(SqlKeys.idOf(key));
  }

  @Override
  List<Buffer> inSnapshot(List<Buffer> keys) { return snapshotValues(keys); }

  /** As {@link #inSnapshot}, but no commit checks the values. */
  final List<Buffer> snapshotValues(List<Buffer> keys) {
    List<Buffer> values = await(snapshot().getAll(keys));
    return snapshotTables == null
        ? values
        : IntStream.range(0, keys.size()).mapToObj(i -> isEmptyInSnapshot(keys.get(i)) ? null : values.get(i)).toList();
  }

  @Override
  Future<Scan.Page> pageInSnapshot(Scan scan) {
    return isEmptyInSnapshot(scan.range().from())
        ? Future.succeededFuture(new Scan.Page(List.of(), null))
        : super.pageInSnapshot(scan);
  }

  @Override
  long countInSnapshot(RawRange range) { return isEmptyInSnapshot(range.from()) ? 0 : super.countInSnapshot(range); }

  @Override
  List<Buffer> parents(List<Buffer> keys) {
    if (keys.isEmpty() || isPrivate(keys.getFirst()) || isChecked(keys.getFirst())) return getAll(keys);
    List<Buffer> values = completed(keys, pending::written, this::snapshotValues);
    return values.stream().allMatch(Objects::nonNull) ? values : getAll(keys);
  }

  // ---- locks

  @Override
  void lockEarly(List<Buffer> keys, RowLock lock) {}

  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, Strength strength) {
    if (checks) return super.lockForWrite(keys, strength);
    boolean anyValue = strength == Strength.KEY_SHARE;
    List<Buffer> seen = anyValue ? parents(keys) : getAll(keys);
    keyLocks.take(keys, strength, TableLocks.Purpose.WRITE);
    List<Buffer> values = current(keys, anyValue);
    for (int i = 0; i < keys.size(); i++)
      if (anyValue ? seen.get(i) != null && values.get(i) == null : !Objects.equals(seen.get(i), values.get(i)))
        throw changed();
    return keep(keys, seen, strength);
  }

  @Override
  List<Buffer> lockArbiters(List<Buffer> keys, boolean locksPresent) {
    List<Buffer> values = super.lockArbiters(keys, locksPresent);
    List<Integer> present = IntStream.range(0, keys.size()).filter(i -> values.get(i) != null).boxed().toList();
    if (!getAll(present.stream().map(keys::get).toList()).equals(present.stream().map(values::get).toList()))
      throw changed();
    return values;
  }

  @Override
  void requireInSnapshot(List<Buffer> rowKeys) {
    if (!peek(rowKeys).equals(getAll(rowKeys))) throw changed();
  }
}
