package io.vertikv.sql.store;

import java.util.Collections;
import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.storage.StorageReader;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.RowLock.Strength;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * READ COMMITTED, and the base of the levels with one snapshot. The transaction reads a snapshot of each statement, locks what it changes,
 * and keeps its writes in this process until the commit.
 */
sealed class BufferedTransaction extends StoreTransaction permits SnapshotTransaction {
  /** How often a transaction repeats a statement because a read has failed, as it may in a failover. */
  private static final int FAILED_READS_MAX = 5;
  /** How often it does so without a new lock. A key that a writer without locks has changed would never match. */
  private static final int FUTILE_RESTARTS_MAX = 100;

  /** The stored data at one moment. A first read of keys is atomic, so only a second read needs a snapshot. */
  static final class View {
    final ReadCache cache = new ReadCache();
    StorageTransaction snapshot;
    List<Buffer> firstKeys = List.of();
    List<Buffer> firstValues = List.of();
    /** {@link SessionLocks#grants} before that moment; -1: nothing has been read. */
    long grants = -1;
    boolean confirmed;
    boolean mayRestart = true;
    /** How many queries read it after their statements have ended. */
    int openQueries;
    /** A lock that was tried before the first read is taken. */
    boolean metLock;
  }

  final PendingCommit pending;
  /** The ids of indexes whose entries a snapshot may lack, such as those that another session is filling. */
  final Set<Long> unfinished = new HashSet<>();
  /** The ids in the stored catalog; null until the transaction changes the schema, and so has others too. */
  Set<Long> storedIds;
  View view = new View();
  boolean checks;
  /** The keys that ON CONFLICT has found absent in this statement, with {@link KeyLocks#waits} before. Their locks are spare. */
  private final Map<Buffer, Long> freeArbiters = new HashMap<>();
  private final Set<StorageTransaction> snapshots = ConcurrentHashMap.newKeySet();
  /** The last try has read twice, and its first keys had changed in between. */
  private boolean needsSnapshot;
  private int failedReads;
  private int futileRestarts;
  private long grantsAtRestart;

  BufferedTransaction(SessionLocks locks, StoredCatalog catalog) {
    super(locks, catalog);
    pending = new PendingCommit(locks);
  }

  @Override
  public Isolation isolation() { return Isolation.READ_COMMITTED; }

  @Override
  public boolean restartsStatements() { return true; }

  @Override
  public void use(TableLayout table) {
    super.use(table);
    table.building().forEach(index -> unfinished.add(index.id()));
  }

  @Override
  public void beginStatement(boolean changesSchema) {
    defines = changesSchema;
    if (!changesSchema) return;
    // A cursor may have filled it from the snapshot.
    view.cache.clear();
    tables.lockCatalog();
    view.confirmed = false;
    confirm();
    storedIds = catalog.ids();
  }

  @Override
  public void beforeWait() {
    if (readsAfterWaits) snapshot();
  }

  /** A second read finds that out in time. */
  @Override
  public void open() {}

  @Override
  public void confirm() {
    if (!view.confirmed) withoutVersion(await(versions.after(List.of(), raw, catalog)));
  }

  @Override
  public void forbidRestart(TableLayout table) {
    use(table);
    tables.lockIfLevelsCount(table, LockClaim.Mode.ROW_EXCLUSIVE);
    view.confirmed = false;
    confirm();
    view.mayRestart = false;
  }

  @Override
  public RuntimeException changed() {
    futileRestarts = grantsAtRestart == locks.grants() ? futileRestarts + 1 : 0;
    grantsAtRestart = locks.grants();
    boolean restarts = view.mayRestart && !defines && futileRestarts < FUTILE_RESTARTS_MAX && renewSnapshot();
    return restarts ? new Restart(Restart.Cause.ROW_CHANGED) : conflict();
  }

  /** False if the statement's next try would read the same snapshot. */
  boolean renewSnapshot() { return true; }

  @Override
  public OpenQuery later() {
    snapshot();
    View own = view;
    own.openQueries++;
    return new OpenQuery() {
      private boolean isClosed;

      @Override
      public <T> T resume(Supplier<T> part) {
        View other = view;
        boolean mayRestart = own.mayRestart;
        view = own;
        own.mayRestart = false;
        try {
          return part.get();
        } finally {
          own.mayRestart = mayRestart;
          view = other;
        }
      }

      @Override
      public void close() {
        if (isClosed) return;
        isClosed = true;
        own.openQueries--;
        if (isolation() == Isolation.READ_COMMITTED) closeSnapshot(own.snapshot);
      }
    };
  }

  @Override
  public void endStatement() {
    super.endStatement();
    freeArbiters.clear();
    endView();
  }

  void endView() {
    if (view.openQueries == 0) closeSnapshot(view.snapshot);
    view = new View();
  }

  StorageTransaction beginSnapshot() {
    StorageTransaction snapshot = raw.begin(RawMode.READ_ONLY);
    snapshots.add(snapshot);
    return snapshot;
  }

  /** @param snapshot may be null */
  void closeSnapshot(StorageTransaction snapshot) {
    if (snapshot != null && snapshots.remove(snapshot)) snapshot.rollback();
  }

  @Override
  public boolean restsOn(TableLayout table) { return table.all().stream().anyMatch(pending::restsOn); }

  @Override
  public boolean mayHaveWritten(TableLayout table) {
    return !pending.written(SqlKeys.entries(table.rows().id())).isEmpty();
  }

  @Override
  public void follow(StoredCatalog newer, List<TableLayout> copied) {
    // Changes that cancel out have written the older catalog's version.
    if (pending.written(SqlKeys.VERSION) != null) throw schemaChanged();
    super.follow(newer, copied);
    storedIds = null;
    unfinished.clear();
  }

  // ---- reads

  <T> T await(Future<T> read) {
    try {
      return waits.await(read);
    } catch (SqlError failure) {
      throw failure.isWorthRepeating() && changed() instanceof Restart restart && failedReads++ < FAILED_READS_MAX
          ? restart
          : failure;
    }
  }

  StorageTransaction snapshot() {
    if (view.snapshot != null) return view.snapshot;
    view.snapshot = beginSnapshot();
    view.grants = locks.grants();
    needsSnapshot = !view.firstValues
        .equals(withoutVersion(await(versions.after(view.firstKeys, view.snapshot, catalog))));
    if (needsSnapshot) throw new Restart(Restart.Cause.NEEDS_SNAPSHOT);
    return view.snapshot;
  }

  /** A lock may have waited for a change of the schema, so the version is read each time. */
  List<Buffer> newest(List<Buffer> keys) {
    return withoutVersion(await(versions.after(keys, raw, catalog)));
  }

  List<Buffer> withoutVersion(List<Buffer> values) {
    if (view.mayRestart) expect(values.getLast());
    view.confirmed = true;
    return values.subList(0, values.size() - 1);
  }

  @Override
  ReadCache cache() { return checks ? new ReadCache() : view.cache; }

  @Override
  boolean readsSnapshot() { return !checksReads(); }

  boolean checksReads() { return checks || defines; }

  @Override
  public <T> T checked(Supplier<T> reads) {
    boolean before = checks;
    checks = true;
    try {
      return reads.get();
    } finally {
      checks = before;
    }
  }

  /** No other transaction knows the key's table, but a {@link BulkLoad} may have written it since the snapshot. */
  boolean isPrivate(Buffer key) {
    return storedIds != null && SqlKeys.idOf(key) != 0 && !storedIds.contains(SqlKeys.idOf(key));
  }

  boolean isChecked(Buffer key) {
    return checksReads() || SqlKeys.idOf(key) == 0 || unfinished.contains(SqlKeys.idOf(key));
  }

  @Override
  List<Buffer> read(List<Buffer> keys) { return completed(keys, pending::written, this::stored); }

  private List<Buffer> stored(List<Buffer> keys) {
    if (keys.stream().map(SqlKeys::idOf).distinct().count() > 1
        && keys.stream().anyMatch(key -> isPrivate(key) || isChecked(key)))
      return keys.stream().map(key -> stored(List.of(key)).getFirst()).toList();
    if (isPrivate(keys.getFirst())) return newest(keys);
    if (isChecked(keys.getFirst())) {
      List<Buffer> values = newest(keys);
      for (int i = 0; i < keys.size(); i++) pending.expect(keys.get(i), values.get(i), false);
      return values;
    }
    return inSnapshot(keys);
  }

  List<Buffer> inSnapshot(List<Buffer> keys) {
    if (view.grants >= 0 || !view.mayRestart || needsSnapshot) return await(snapshot().getAll(keys));
    view.grants = locks.grants();
    view.firstKeys = keys;
    view.firstValues = newest(keys);
    return view.firstValues;
  }

  Future<Scan.Page> pageInSnapshot(Scan scan) { return snapshot().page(scan); }

  /** Is told of each page that a query or the check of a key uses. @param entries in ascending order */
  void noteRange(RawRange range, List<KeyValue> entries) {}

  long countInSnapshot(RawRange range) { return await(snapshot().count(range)); }

  @Override
  List<Buffer> peek(List<Buffer> keys) { return completed(keys, pending::written, this::newest); }

  @Override
  boolean hasWritten(Buffer key) { return pending.written(key) != null; }

  /** Reads keys for the check of a foreign key. The commit checks only that a parent exists, so its other columns may change. */
  List<Buffer> parents(List<Buffer> keys) {
    return peek(keys);
  }

  @Override
  Supplier<Scan.Page> page(Scan scan) {
    boolean isPrivate = isPrivate(scan.range().from());
    boolean isChecked = !isPrivate && checksReads();
    boolean exactly = defines;
    Future<Scan.Page> asked = isPrivate || isChecked ? raw.page(scan) : pageInSnapshot(scan);
    return () -> {
      Scan.Page page = await(asked);
      RawRange range = scan.range();
      if (page.rest() != null)
        range = scan.isBackwards()
            ? new RawRange(page.rest().range().to(), range.to())
            : new RawRange(range.from(), page.rest().range().from());
      if (isChecked) pending.expect(range, page.entries(), exactly);
      // A client that has caught the error of a foreign key knows of the rows, although its savepoint undoes the line above.
      if (!isPrivate && !exactly) noteRange(range, scan.isBackwards() ? page.entries().reversed() : page.entries());
      return withWrites(page, pending.written(range), scan.isBackwards());
    };
  }

  private static Scan.Page withWrites(Scan.Page page, NavigableMap<Buffer, KeyValue> written, boolean backwards) {
    if (written.isEmpty()) return page;
    NavigableMap<Buffer, KeyValue> all = new TreeMap<>(written);
    for (KeyValue entry : page.entries()) all.putIfAbsent(entry.key(), entry);
    return new Scan.Page(
        (backwards ? all.descendingMap() : all).values().stream().filter(entry -> entry.value() != null).toList(),
        page.rest());
  }

  @Override
  long count(RawRange range) {
    if (!checksReads() && pending.written(range).isEmpty())
      return isPrivate(range.from()) ? await(raw.count(range)) : countInSnapshot(range);
    long count = 0;
    for (Scan rest = Scan.of(range); rest != null;) {
      Scan.Page page = page(rest).get();
      count += page.entries().size();
      rest = page.rest();
    }
    return count;
  }

  // ---- locks and writes

  @Override
  public boolean locksRowByRow() { return !defines; }

  /** It does not wait, because the statement must not wait for a row that its snapshot does not select. */
  @Override
  void lockEarly(List<Buffer> keys, RowLock lock) {
    if (view.grants < 0)
      view.metLock = !keyLocks.tryTake(writes ? keyLocks.withMarks(keys) : keys, lock.strength(), purpose(keys));
  }

  /** Whether the statement's only read has followed a failed try of the same locks, so that a second try would be in vain. */
  boolean hasJustMetLock() {
    return view.metLock && view.snapshot == null && view.grants == locks.grants();
  }

  /** Of keys that are locked. What was read after the last grant need not be read again. */
  List<Buffer> current(List<Buffer> keys, boolean anyValue) {
    boolean isCurrent = !checks && view.grants == locks.grants();
    return completed(keys, key -> {
      if (pending.known(key, anyValue) instanceof KeyValue known) return known;
      if (Objects.equals(freeArbiters.get(key), keyLocks.waits())) return new KeyValue(key, null);
      return isCurrent ? view.cache.get(key) : null;
    }, this::newest);
  }

  List<Buffer> keep(List<Buffer> keys, List<Buffer> values, Strength strength) {
    tables.keepKeys(keys, strength);
    boolean anyValue = strength == Strength.KEY_SHARE;
    for (int i = 0; i < keys.size(); i++)
      if (!anyValue || values.get(i) != null) pending.expect(keys.get(i), values.get(i), anyValue);
    return values;
  }

  void expectPresent(Buffer key, Buffer value) { pending.expect(key, value, true); }

  @Override
  List<Buffer> lockAll(List<Buffer> keys, RowLock lock) {
    if (!tables.select(keys, lock)) return null;
    tables.keepKeys(keys, lock.strength());
    afterExplicitLock();
    return current(keys, false);
  }

  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, Strength strength) {
    keyLocks.take(keys, strength, TableLocks.Purpose.WRITE);
    return keep(keys, current(keys, strength == Strength.KEY_SHARE && !checks), strength);
  }

  /** See {@link KeyLocks#lockAbsent}. */
  List<Buffer> lockAbsent(List<Buffer> keys, boolean inserts) {
    return keyLocks.lockAbsent(keys, locked -> current(locked, false), inserts);
  }

  @Override
  List<Buffer> lockNew(List<Buffer> keys) {
    List<Buffer> values = lockAbsent(keys, true);
    for (int i = 0; i < values.size(); i++) {
      boolean wasFree = freeArbiters.remove(keys.get(i)) != null;
      if (values.get(i) == null) pending.expect(keys.get(i), null, false);
      else if (wasFree) throw changed();
    }
    return values;
  }

  /** Only a counter that was set back can give an id twice, so the commit's check is enough. */
  @Override
  List<Buffer> claimRowIds(TableLayout table, List<Buffer> keys) {
    long grants = locks.grants();
    tables.lockIfLevelsCount(table, LockClaim.Mode.ROW_EXCLUSIVE);
    // The lock may have waited for a change of the schema.
    if (grants != locks.grants()) {
      view.confirmed = false;
      confirm();
    }
    List<Buffer> values = completed(keys, pending::written, unwritten -> Collections.nCopies(unwritten.size(), null));
    for (Buffer key : keys) pending.expect(key, null, false);
    return values;
  }

  @Override
  List<Buffer> lockArbiters(List<Buffer> keys, boolean locksPresent) {
    boolean waitsForAnyLock = locksPresent && locks.levelsCount();
    if (waitsForAnyLock) keyLocks.take(keys, Strength.NO_KEY_UPDATE, TableLocks.Purpose.INSERT);
    long waitsBefore = keyLocks.waits();
    List<Buffer> values = waitsForAnyLock ? current(keys, false) : lockAbsent(keys, false);
    for (int i = 0; i < keys.size(); i++) if (values.get(i) == null) freeArbiters.put(keys.get(i), waitsBefore);
    return values;
  }

  @Override
  void put(Buffer key, Buffer value) {
    pending.put(key, value);
    view.cache.put(key, value);
  }

  @Override
  public Point point() { return new Point(pending.mark(), locks.mark(), deferred()); }

  @Override
  public void undo(Point point) {
    super.undo(point);
    pending.returnTo(point.writes());
    view.cache.clear();
  }

  /** A transaction that has only read stays one, so that its commit cannot conflict. */
  @Override
  public BiConsumer<Buffer, Buffer> otherWrites() {
    return pending.hasWrites() || locks.areHeldByTransaction() ? super.otherWrites() : null;
  }

  @Override
  public void commit() {
    if (!pending.hasWrites()) locks.confirm();
    else if (!readsAreExpected() || !pending.applyExpecting(versions, catalog, _ -> 0))
      pending.apply(versions, catalog, this::expect, this::readsHold);
  }

  /** Whether all reads that the level protects are of keys whose values the commit requires anyway. */
  boolean readsAreExpected() {
    return true;
  }

  /** Whether the commit may go on, as far as the level protects reads. */
  boolean readsHold(StorageReader committing) {
    return true;
  }

  @Override
  public void keepAlive() { snapshots.forEach(snapshot -> snapshot.get(SqlKeys.UNUSED)); }

  @Override
  public void rollBack() {
    snapshots.forEach(StorageTransaction::rollback);
    snapshots.clear();
    pending.close();
  }
}
