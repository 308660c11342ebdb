package io.vertikv.sql.store;

import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertikv.sql.type.RowLock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * A single serializable statement, or a read-only transaction, which is open at a node.
 * Its commit checks all reads, so locks only prevent conflicts.
 */
final class NodeTransaction extends StoreTransaction {
  /** A statement that has written more reports its error without a second run. */
  private static final long REPEATED_BYTES_MAX = 1 << 20;

  private final ReadCache cache = new ReadCache();
  /** Changed without a lock. The commit waits for the transactions that have locked them. */
  private final List<Buffer> unlocked = new ArrayList<>();

  private Isolation isolation;
  private volatile StorageTransaction open;
  private Future<Buffer> storedVersion;
  private boolean confirmed;
  /** 0: it has written nothing. */
  private long writtenBytes;
  private boolean replacesCatalog;
  /** False if it works on the catalog, and so must know the stored version. */
  private boolean usesLease = true;
  /** False if the client has got rows before the commit, which therefore has only one try. */
  private boolean mayRepeat = true;
  private boolean runsQuery;
  /** The version is among its reads, so it cannot follow a later catalog. */
  private boolean bound;
  private volatile Buffer lastLocked;
  private int readRequests;
  /** The statement has drawn a number or called a volatile function. */
  private boolean hasSideEffects;

  NodeTransaction(SessionLocks locks, StoredCatalog catalog, Isolation isolation) {
    super(locks, catalog);
    this.isolation = isolation;

    bound = isolation != Isolation.SERIALIZABLE;
  }

  void ignoreLease() { usesLease = false; }

  private boolean isLeased() { return usesLease && versions.isLeasedFor(catalog, writtenBytes); }

  void renewLease(long id) { waits.await(writable().put(SqlKeys.build(id), Buffer.buffer(), LEASE_MILLIS)); }

  @Override
  public Isolation isolation() { return isolation; }

  @Override
  ReadCache cache() { return cache; }

  @Override
  boolean readsSnapshot() { return isolation == Isolation.ONE_READ || isolation == Isolation.SNAPSHOT; }

  /** Migration tools hold an advisory lock in one transaction while they change the schema in another. */
  private boolean followsCatalog() {
    return locks.usesAdvisory() || locks.levelsCount();
  }

  @Override
  public void beginStatement(boolean changesSchema) {
    defines = changesSchema;
    usesLease &= !changesSchema;
    if (changesSchema) tables.lockCatalog();
    if (confirmed && !bound && followsCatalog()) expect(waits.await(newestVersion()));
    if (changesSchema) confirm();
  }

  /** A single statement reads the newest data, so after a wait it would fail and lose its place. A block keeps its locks instead. */
  private boolean restartsAsBlock() {
    return isolation == Isolation.ONE_STATEMENT && runsQuery && !defines && locks.levelsCount();
  }

  @Override
  public void beginQuery() { runsQuery = true; }

  @Override
  public void stopGuessing() { hasSideEffects = true; }

  /** Only a commit would check a single statement's reads, so a block repeats them in a snapshot. A block keeps its writes in memory. */
  @Override
  public void doubtReads() {
    if (isolation == Isolation.ONE_STATEMENT && readRequests > 1 && !defines && !hasSideEffects
        && writtenBytes <= REPEATED_BYTES_MAX)
      throw new Restart(Restart.Cause.UNCHECKED_READS);
  }

  /** At the levels with one snapshot, a statement must take that snapshot before it waits. Only a block does. */
  @Override
  public void lockForStatement(TableLayout table, LockClaim.Mode mode) {
    if (!tables.lockForStatement(table, mode, !runsQuery || defines || !locks.levelsCount()))
      throw new Restart(Restart.Cause.MUST_WAIT);
  }

  @Override
  public void beforeWait() {
    if (restartsAsBlock()) throw new Restart(Restart.Cause.MUST_WAIT);
    if (!readsAfterWaits || !readsSnapshot()) return;
    open();
    confirm();
  }

  @Override
  public void open() {
    if (open != null) return;
    if (isolation == Isolation.ONE_READ) {
      if (confirmed) throw new Restart(Restart.Cause.NEEDS_SNAPSHOT);
      isolation = Isolation.SNAPSHOT;
    }
    open = raw.begin(readsSnapshot() ? RawMode.READ_ONLY : RawMode.SERIALIZABLE);
    if (confirmed) return;
    if (readsSnapshot()) storedVersion = versions.ofSnapshot(open, catalog);
    else {
      bound &= !isLeased();
      storedVersion = bound ? versions.storedIn(open) : newestVersion();
    }
  }

  private Future<Buffer> newestVersion() { return usesLease ? versions.newest(catalog) : versions.stored(); }

  private StorageTransaction opened() {
    open();
    return open;
  }

  private <T> T await(Future<T> future) {
    confirm();
    return waits.await(future);
  }

  @Override
  public void confirm() {
    if (confirmed) return;
    if (isolation != Isolation.ONE_READ) open();
    expect(waits.await(open == null ? newestVersion() : storedVersion));
    confirmed = true;
  }

  private void bind(boolean mayFollow) {
    if (bound) return;
    Buffer stored = await(versions.storedIn(opened()));
    if (!mayFollow && !Objects.equals(stored, catalog.version())) throw schemaChanged();
    expect(stored);
    bound = true;
  }

  @Override
  public void forbidRestart(TableLayout table) {
    use(table);
    open();
    confirm();
  }

  @Override
  public OpenQuery later() {
    mayRepeat = false;
    return super.later();
  }

  @Override
  public boolean restsOn(TableLayout table) { return hasUsed(table); }

  @Override
  List<Buffer> read(List<Buffer> keys) {
    readRequests++;
    // It saves the commit a round trip.
    if (writtenBytes > 0 && !bound && !followsCatalog() && !isLeased()) {
      List<Buffer> values = await(open.getAll(CatalogVersion.appended(keys, SqlKeys.VERSION)));
      if (!Objects.equals(values.getLast(), catalog.version())) throw schemaChanged();
      bound = true;
      return values.subList(0, keys.size());
    }
    if (isolation != Isolation.ONE_READ || confirmed) return await(opened().getAll(keys));
    List<Buffer> values = waits.await(versions.after(keys, raw, catalog));
    expect(values.getLast());
    confirmed = true;
    return values.subList(0, keys.size());
  }

  @Override
  Supplier<Scan.Page> page(Scan scan) {
    readRequests++;
    Future<Scan.Page> page = opened().page(scan);
    return () -> await(page);
  }

  @Override
  long count(RawRange range) {
    readRequests++;
    return await(opened().count(range));
  }

  /** Reads the key, and makes the commits of its other writers wait at its region. */
  Buffer lock(Buffer key) {
    if (key.equals(lastLocked)) return get(key);
    Buffer value = await(writable().lock(key));
    lastLocked = key;
    cache.put(key, value);
    return value;
  }

  @Override
  void lockEarly(List<Buffer> keys, RowLock lock) {
    if (restartsAsBlock())
      keyLocks.take(writes ? keyLocks.withMarks(keys) : keys, lock.strength(), purpose(keys));
    else if (locks.exist())
      lockKeys(keys, lock.strength(),
          lock.strength() == RowLock.Strength.NO_KEY_UPDATE ? TableLocks.Purpose.WRITE : TableLocks.Purpose.SELECT);
    else keys.forEach(this::lock);
  }

  private void lockKeys(List<Buffer> keys, RowLock.Strength strength, TableLocks.Purpose purpose) {
    if (restartsAsBlock()) keyLocks.take(keys, strength, purpose);
    else tables.takeKeys(keys, strength, purpose, true);
    tables.keepKeys(keys, strength);
  }

  @Override
  List<Buffer> lockAll(List<Buffer> keys, RowLock lock) {
    if (lock.waiting() != RowLock.Waiting.WAIT) locks.require("NOWAIT or SKIP LOCKED");
    if (!locks.exist()) return keys.stream().map(this::lock).toList();
    if (restartsAsBlock()) keyLocks.take(keys, lock.strength(), TableLocks.Purpose.SELECT);
    else if (!tables.select(keys, lock)) return null;
    tables.keepKeys(keys, lock.strength());
    return getAll(keys);
  }

  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, RowLock.Strength strength) {
    if (locks.levelsCount()) lockKeys(keys, strength, TableLocks.Purpose.WRITE);
    else if (strength != RowLock.Strength.KEY_SHARE && locks.exist()) unlocked.addAll(keys);
    return getAll(keys);
  }

  @Override
  List<Buffer> lockNew(List<Buffer> keys) {
    return locks.levelsCount() ? keyLocks.lockAbsent(keys, this::getAll, true) : getAll(keys);
  }

  @Override
  List<Buffer> lockArbiters(List<Buffer> keys, boolean locksPresent) {
    return locks.levelsCount() ? keyLocks.lockAbsent(keys, this::getAll, false) : getAll(keys);
  }

  private StorageTransaction writable() {
    if (readsSnapshot()) throw SqlState.READ_ONLY_SQL_TRANSACTION.error("cannot write in a read-only transaction");
    return opened();
  }

  @Override
  void put(Buffer key, Buffer value) {
    if (key.equals(SqlKeys.VERSION)) {
      bind(false);
      replacesCatalog = true;
    }
    waits.await(SqlKeys.write(writable(), key, value));
    writtenBytes += CatalogVersion.bytes(key, value);

    cache.put(key, value);
  }

  @Override
  public Point point() { return new Point(unlocked.size(), locks.mark(), deferred()); }

  @Override
  public Point savepoint(int number) {
    confirm();
    if (!readsSnapshot()) waits.await(opened().savepoint(Integer.toString(number)));
    return point();
  }

  @Override
  public void rollBackTo(int number, Point point) {
    undo(point);
    cache.clear();
    unlocked.subList(point.writes(), unlocked.size()).clear();
    if (!readsSnapshot()) waits.await(opened().rollbackTo(Integer.toString(number)));
  }

  @Override
  public void release(int number) {
    if (!readsSnapshot()) waits.await(opened().release(Integer.toString(number)));
  }

  @Override
  public void commit() {
    confirm();
    lockKeys(unlocked, RowLock.Strength.NO_KEY_UPDATE, TableLocks.Purpose.WRITE);
    locks.confirm();
    boolean isLeased = !bound && isLeased();
    if (isLeased && writtenBytes > 0 && mayRepeat && versions.commitUnderLease(open, catalog)) return;
    if (!isLeased || writtenBytes > 0) bind(!bound && followsCatalog());
    locks.confirm();
    if (replacesCatalog) versions.commitChange(open, catalog);
    else if (open != null) waits.awaitToTheEnd(open.commit());
  }

  /** A lock at a region is not kept for a silent client. */
  @Override
  public void keepAlive() {
    if (open != null && lastLocked == null) open.get(SqlKeys.UNUSED);
  }

  @Override
  public void rollBack() {
    if (open != null) open.rollback();
  }
}
