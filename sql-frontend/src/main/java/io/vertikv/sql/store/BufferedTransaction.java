package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.RowLock.Strength;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * READ COMMITTED and REPEATABLE READ. It reads a snapshot of each statement or of the whole transaction, locks what it changes, and keeps
 * its writes in this process until the commit. If a row has changed before its lock, the statement begins again or the transaction fails.
 */
final class BufferedTransaction extends StoreTransaction {
  /** How often a transaction repeats a statement because a read has failed, as it may in a failover. */
  private static final int FAILED_READS_MAX = 5;
  /** How often it does so without a new lock. A key that a writer without locks has changed would never match. */
  private static final int FUTILE_RESTARTS_MAX = 100;

  /** The stored data at one moment. A first read of keys is atomic, so only a second read needs a snapshot. */
  private static final class View {
    final ReadCache cache = new ReadCache();
    StorageTransaction snapshot;
    List<Buffer> firstKeys = List.of();
    List<Buffer> firstValues = List.of();
    /** {@link SessionLocks#grants} before that moment; -1: nothing has been read. */
    long grants = -1;
    boolean confirmed;
    boolean mayRestart = true;
    boolean outlivesStatement;
  }

  private final boolean repeatable;
  private final PendingCommit pending;
  private final Set<StorageTransaction> snapshots = ConcurrentHashMap.newKeySet();
  /** The ids of indexes that another session is filling. */
  private final Set<Long> unfinished = new HashSet<>();
  /** The ids in the stored catalog; null until the transaction changes the schema, and so has others too. */
  private Set<Long> storedIds;
  private View view = new View();
  private boolean checks;
  /** The last try has read twice, and its first keys had changed in between. */
  private boolean needsSnapshot;
  private int failedReads;
  private int futileRestarts;
  private long grantsAtRestart;

  BufferedTransaction(SessionLocks locks, StoredCatalog catalog, Isolation isolation) {
    super(locks, catalog);
    repeatable = isolation == Isolation.REPEATABLE_READ;
    pending = new PendingCommit(locks);
  }

  @Override
  public Isolation isolation() { return repeatable ? Isolation.REPEATABLE_READ : Isolation.READ_COMMITTED; }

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
    confirm();
    storedIds = catalog.ids();
  }

  /** A second read finds that out in time. */
  @Override
  public void open() {}

  @Override
  public void confirm() {
    if (view.confirmed) return;
    if (repeatable) snapshot();
    else newest(List.of());
  }

  @Override
  public void forbidRestart(TableLayout table) {
    use(table);
    tables.lockIfLevelsCount(table, LockClaim.Mode.ROW_EXCLUSIVE);
    if (repeatable) confirm();
    else newest(List.of());
    view.mayRestart = false;
  }

  @Override
  public RuntimeException changed() {
    futileRestarts = grantsAtRestart == locks.grants() ? futileRestarts + 1 : 0;
    grantsAtRestart = locks.grants();
    boolean restarts = view.mayRestart && !repeatable && !defines && futileRestarts < FUTILE_RESTARTS_MAX;
    return restarts ? new Restart(Restart.Cause.ROW_CHANGED) : conflict();
  }

  @Override
  public LaterRows later(Supplier<Object[]> rows) {
    if (repeatable) return super.later(rows);
    snapshot();
    View own = view;
    own.mayRestart = false;
    own.outlivesStatement = true;
    return new LaterRows(() -> {
      View other = view;
      view = own;
      try {
        return rows.get();
      } finally {
        view = other;
      }
    }, () -> close(own));
  }

  @Override
  public void endStatement() {
    super.endStatement();
    if (repeatable && view.confirmed) view.cache.clear();
    else {
      if (!view.outlivesStatement) close(view);
      view = new View();
    }
  }

  private void close(View ended) {
    if (ended.snapshot != null && snapshots.remove(ended.snapshot)) ended.snapshot.rollback();
  }

  @Override
  public boolean restsOn(TableLayout table) { return table.all().stream().anyMatch(pending::restsOn); }

  @Override
  public void follow(StoredCatalog newer) {
    // Changes that cancel out have written the older catalog's version.
    if (pending.written(SqlKeys.VERSION) != null) throw schemaChanged();
    super.follow(newer);
    storedIds = null;
    unfinished.clear();
  }

  // ---- reads

  private <T> T await(Future<T> read) {
    try {
      return waits.await(read);
    } catch (SqlError failure) {
      throw failure.isWorthRepeating() && changed() instanceof Restart restart && failedReads++ < FAILED_READS_MAX
          ? restart
          : failure;
    }
  }

  private StorageTransaction snapshot() {
    if (view.snapshot != null) return view.snapshot;
    view.snapshot = raw.begin(RawMode.READ_ONLY);
    snapshots.add(view.snapshot);
    view.grants = locks.grants();
    needsSnapshot = !view.firstValues
        .equals(withoutVersion(await(versions.after(view.firstKeys, view.snapshot, catalog))));
    if (needsSnapshot) throw new Restart(Restart.Cause.NEEDS_SNAPSHOT);
    return view.snapshot;
  }

  /** A lock may have waited for a change of the schema, so the version is read each time. */
  private List<Buffer> newest(List<Buffer> keys) {
    return repeatable ? await(raw.getAll(keys)) : withoutVersion(await(versions.after(keys, raw, catalog)));
  }

  private List<Buffer> withoutVersion(List<Buffer> values) {
    if (view.mayRestart) expect(values.getLast());
    view.confirmed = true;
    return values.subList(0, values.size() - 1);
  }

  @Override
  ReadCache cache() { return checks ? new ReadCache() : view.cache; }

  /** An index that the transaction has made may have rows that are newer than its only snapshot. */
  @Override
  boolean readsSnapshot() { return !checksReads() && !(repeatable && storedIds != null); }

  private boolean checksReads() { return checks || defines; }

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
  private boolean isPrivate(Buffer key) {
    return storedIds != null && SqlKeys.idOf(key) != 0 && !storedIds.contains(SqlKeys.idOf(key));
  }

  private boolean isChecked(Buffer key) {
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
    if (repeatable || view.grants >= 0 || !view.mayRestart || needsSnapshot) return await(snapshot().getAll(keys));
    view.grants = locks.grants();
    view.firstKeys = keys;
    view.firstValues = newest(keys);
    return view.firstValues;
  }

  @Override
  Supplier<Scan.Page> page(Scan scan) {
    boolean isPrivate = isPrivate(scan.range().from());
    boolean isChecked = !isPrivate && checksReads();
    boolean exactly = defines;
    Future<Scan.Page> asked = (isPrivate || isChecked ? raw : snapshot()).page(scan);
    return () -> {
      Scan.Page page = await(asked);
      RawRange range = scan.range();
      if (page.rest() != null)
        range = scan.isBackwards()
            ? new RawRange(page.rest().range().to(), range.to())
            : new RawRange(range.from(), page.rest().range().from());
      if (isChecked) pending.expect(range, page.entries(), exactly);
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
      return await((isPrivate(range.from()) ? raw : snapshot()).count(range));
    long count = 0;
    for (Scan rest = Scan.of(range); rest != null;) {
      Scan.Page page = page(rest).get();
      count += page.entries().size();
      rest = page.rest();
    }
    return count;
  }

  // ---- locks and writes

  /** It does not wait, because the statement must not wait for a row that its snapshot does not select. */
  @Override
  void lockEarly(List<Buffer> keys, RowLock lock) {
    if (repeatable || view.grants >= 0) return;
    tables.takeKeys(keys, lock.strength(),
        lock.strength() == Strength.NO_KEY_UPDATE ? TableLocks.Purpose.WRITE : TableLocks.Purpose.SELECT, false);
  }

  /** Of keys that are locked. What was read after the last grant need not be read again. */
  private List<Buffer> current(List<Buffer> keys, boolean anyValue) {
    boolean isCurrent = !repeatable && !checks && view.grants == locks.grants();
    return completed(keys,
        key -> pending.known(key, anyValue) instanceof KeyValue known ? known : isCurrent ? view.cache.get(key) : null,
        this::newest);
  }

  private List<Buffer> keep(List<Buffer> keys, List<Buffer> values, Strength strength) {
    tables.keepKeys(keys, strength);
    boolean anyValue = strength == Strength.KEY_SHARE;
    for (int i = 0; i < keys.size(); i++)
      if (!anyValue || values.get(i) != null) pending.expect(keys.get(i), values.get(i), anyValue);
    return values;
  }

  @Override
  List<Buffer> lockAll(List<Buffer> keys, RowLock lock) {
    if (!tables.select(keys, lock)) return null;
    List<Buffer> values = current(keys, false);
    if (lock.strength() == Strength.KEY_SHARE && !values.contains(null))
      return keep(keys, getAll(keys), lock.strength());
    // A row that has changed since the statement began was locked during the statement.
    if (lock.waiting() == RowLock.Waiting.SKIP_LOCKED && !repeatable && !values.equals(getAll(keys))) return null;
    return keep(keys, values, lock.strength());
  }

  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, Strength strength) {
    List<Buffer> seen = repeatable && !checks ? getAll(keys) : null;
    tables.takeKeys(keys, strength, TableLocks.Purpose.WRITE, true);
    List<Buffer> values = current(keys, strength == Strength.KEY_SHARE && !checks);
    if (seen == null) return keep(keys, values, strength);
    for (int i = 0; i < keys.size(); i++) {
      if (strength == Strength.KEY_SHARE
          ? seen.get(i) != null && values.get(i) == null
          : !Objects.equals(seen.get(i), values.get(i)))
        throw conflict();
    }
    return keep(keys, seen, strength);
  }

  @Override
  List<Buffer> lockNew(List<Buffer> keys) {
    if (repeatable) confirm();
    List<Buffer> values = lockAbsent(keys, locked -> current(locked, false));
    for (int i = 0; i < keys.size(); i++) if (values.get(i) == null) pending.expect(keys.get(i), null, false);
    return values;
  }

  @Override
  List<Buffer> lockArbiters(List<Buffer> keys) {
    List<Buffer> values = lockNew(keys);
    if (repeatable && !values.equals(getAll(keys))) throw conflict();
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

  @Override
  public void commit() {
    if (pending.hasWrites()) pending.apply(versions, catalog, this::expect);
    else locks.confirm();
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
