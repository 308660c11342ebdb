package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.ReadGate;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.SqlValues;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A transaction on raw keys that was planned with a catalog from a cache. It checks the {@link CatalogVersion}, and throws {@link Restart} if
 * that catalog is outdated. Only for one thread, which it blocks.
 *
 * <p>The calls that lock return the newest values, with the transaction's own writes, and null where a key is absent.
 */
public abstract sealed class StoreTransaction
    permits NodeTransaction, BufferedTransaction, GuessingTransaction, TemporaryTransaction {
  /** What a session has been building without progress for so long may be removed. */
  static final long LEASE_MILLIS = 60_000;
  private static final int FIRST_BATCH_KEYS = 3;
  private static final int BATCH_KEYS_MAX = 512;
  private static final int BATCH_BYTES = 512 << 10;
  private static final int REMEMBERED_ROWS_MAX = 16;

  public enum Isolation {
    /** One request for the version and the keys, which is atomic without a transaction. It becomes a snapshot if it begins with a scan. */
    ONE_READ,
    SNAPSHOT,
    /** Serializable, and bound to its catalog from its first read, which saves a round trip. */
    ONE_STATEMENT,
    /** The first try of a single statement that changes rows; see {@link GuessingTransaction}. */
    GUESSING,
    SERIALIZABLE,
    REPEATABLE_READ,
    READ_COMMITTED
  }

  /** A state to return to. */
  public record Point(int writes, int locks, DeferredChecks deferred) {}

  final Storage raw;
  final Waits waits;
  final SessionLocks locks;
  final TableLocks tables;
  final CatalogVersion versions;
  final KeyLocks keyLocks;
  StoredCatalog catalog;
  /** The statement changes the schema. */
  boolean defines;
  /** The statement changes rows. */
  boolean writes;
  /** The statement may read after it has waited for a lock. */
  boolean readsAfterWaits;
  /** The transaction may hold FOR UPDATE on a row that it has not changed. */
  boolean hasLockedForUpdate;
  private final Set<Long> usedCounters = new HashSet<>();
  private final List<KeyValue> firstRows = new ArrayList<>(0);
  private DeferredChecks deferred = DeferredChecks.NONE;
  private Buffer seenVersion;
  /** The catalog that {@link #requireCounter} has loaded last; may be null. */
  private StoredCatalog newerCatalog;
  private TemporaryRows temporaryRows;
  private long keysRead;
  private long bytesRead;
  private int longestValue = 1;

  StoreTransaction(SessionLocks locks, StoredCatalog catalog) {
    this.locks = locks;
    this.catalog = catalog;
    raw = locks.raw();
    waits = locks.waits();
    tables = new TableLocks(locks, catalog);
    versions = new CatalogVersion(locks);
    keyLocks = new KeyLocks(this);
  }

  /** The caller ends the transaction's locks. */
  public static StoreTransaction begin(SessionLocks locks, StoredCatalog catalog, Isolation isolation) {
    if (isolation == Isolation.GUESSING) return new GuessingTransaction(locks, catalog);
    if (isolation == Isolation.READ_COMMITTED) return new BufferedTransaction(locks, catalog);
    if (isolation == Isolation.REPEATABLE_READ) return new SnapshotTransaction(locks, catalog);
    // Before a cluster has named locks, only a transaction at a node can lock rows.
    if (isolation != Isolation.SERIALIZABLE || !locks.exist()) return new NodeTransaction(locks, catalog, isolation);
    return locks.levelsCount()
        ? new SerializableTransaction(locks, catalog)
        : new OptimisticTransaction(locks, catalog);
  }

  Storage raw() { return raw; }

  Waits waits() { return waits; }

  public abstract Isolation isolation();

  public int clusterVersion() { return locks.shared().clusterVersion(raw, waits); }

  public boolean defines() { return defines; }

  public SessionLocks locks() { return locks; }

  public TableLocks tables() { return tables; }

  /** Before a temporary table is used. The caller commits or undoes the changes of these rows. */
  public void serveTemporary(TemporaryRows rows) {
    temporaryRows = rows;
  }

  /** The transaction that has the table's keys: this one, unless the table is temporary. */
  public StoreTransaction serving(TableLayout table) {
    return table.isTemporary() ? new TemporaryTransaction(this, temporaryRows) : this;
  }

  /** Before any of its keys is used. */
  public void use(TableLayout table) {
    tables.use(table);
    keyLocks.use(table);
    if (defines) tables.lockAgainstWriters(table);
  }

  /** Before a statement reads or changes the table. @param mode a weak one */
  public void lockForStatement(TableLayout table, LockClaim.Mode mode) {
    tables.lockForStatement(table, mode, true);
  }

  public boolean hasUsed(TableLayout table) { return tables.hasUsed(table); }

  /** True the first time for each counter. */
  boolean beginsToUse(StoredCounters.Counter counter) {
    return usedCounters.add(counter.id());
  }

  /**
   * After a sequence's stored counter was advanced or set. A change of the schema may have replaced that counter since the transaction
   * confirmed its catalog, and the new counter would give the same numbers. A later replacement sees the advanced counter.
   *
   * @throws SqlError if the stored catalog has changed, and lacks the counter
   */
  public void requireCounter(StoredCounters.Counter counter) {
    Buffer version = waits.await(versions.newest(catalog));
    if (Objects.equals(version, catalog.version())) return;
    if (newerCatalog == null || !Objects.equals(version, newerCatalog.version()))
      newerCatalog = StoredCatalog.load(raw, waits);
    if (!newerCatalog.ids().contains(counter.id())) throw schemaChanged();
  }

  public DeferredChecks deferred() { return deferred; }

  public void defer(DeferredChecks checks) { deferred = checks; }

  // ---- statements

  /** Before each try of a statement. @throws Restart if the catalog is outdated */
  public abstract void beginStatement(boolean changesSchema);

  /** Whether a {@link Restart} concerns only the present statement, also if that is the first one. */
  public boolean restartsStatements() {
    return false;
  }

  /** Before a statement that fixes the snapshot of a whole transaction in PostgreSQL. SET, SAVEPOINT and LOCK TABLE do not. */
  public void beginQuery() {}

  /** Once the statement is planned. @param readsAgain it may read after it has waited for a lock */
  public void announce(boolean changesRows, boolean readsAgain) {
    writes = changesRows;
    readsAfterWaits = readsAgain;
  }

  /** Before the statement may wait for a row or an advisory lock. Its later reads must not see what is committed meanwhile. */
  public void beforeWait() {}

  /** After the statement has taken an advisory lock or a lock on a table. */
  public void afterExplicitLock() {}

  /**
   * Before the statement does something that must not rest on a guess, or must not be done twice.
   *
   * @throws Restart if the transaction guesses
   */
  public void stopGuessing() {}

  /** Before an error is reported that rests on what the statement has read. @throws Restart if those reads may be of several moments */
  public void doubtReads() {}

  /** The statement will need more than one read. */
  public abstract void open();

  /** @throws Restart if the catalog is outdated */
  public abstract void confirm();

  /** For a statement that is about to take rows for the table from its client. */
  public abstract void forbidRestart(TableLayout table);

  /** What to throw if a locked row is not as it was read. */
  public RuntimeException changed() { return conflict(); }

  static SqlError conflict() {
    return SqlState.SERIALIZATION_FAILURE.error("could not serialize access due to concurrent update");
  }

  /** A query whose remaining rows are read after its statement has ended. */
  public interface OpenQuery {
    /** Runs a part of the query, with the query's snapshot. */
    <T> T resume(Supplier<T> part);

    default void close() {}
  }

  public OpenQuery later() { return Supplier::get; }

  /** After each try of a statement. */
  public void endStatement() {
    defines = false;
    tables.onlyAddsIndex(false);
    writes = false;
    readsAfterWaits = false;
  }

  // ---- the catalog

  void expect(Buffer storedVersion) {
    seenVersion = storedVersion;
    if (!hasSeen(catalog)) throw new Restart(Restart.Cause.CATALOG_CHANGED);
  }

  /** True if the catalog has the version that was read last. */
  public boolean hasSeen(StoredCatalog other) {
    return Objects.equals(seenVersion, other.version());
  }

  /** True if it cannot go on after a change of the table's definition. */
  public abstract boolean restsOn(TableLayout table);

  /** True if it cannot go on after the table has got a new index. */
  public boolean mayHaveWritten(TableLayout table) {
    return restsOn(table);
  }

  /** Goes on with a newer catalog. @param copied the tables whose rows a change of the schema has copied to new keys */
  public void follow(StoredCatalog newer, List<TableLayout> copied) {
    catalog = newer;
    tables.follow(newer);
  }

  /** A client of the Redis port may have replaced the catalog, which a lease does not prevent. @throws Restart if it has */
  public void doubtLease() {
    if (versions.isLeased(catalog)) expect(waits.await(versions.stored()));
  }

  /** Null unless the process has a lease on the transaction's catalog. */
  SchemaLease.Grant grant() {
    return locks.shared().lease().grantFor(catalog);
  }

  /** Whether the transaction reads a snapshot that is older than its catalog. */
  public boolean isBehindCatalog() {
    return false;
  }

  /** Whether the index was made after the transaction's snapshot, which has the table. */
  boolean isLate(IndexLayout index) {
    return false;
  }

  /** Whether rows may get a {@link RowStamp}. Programs of earlier releases would not keep stamps, and cannot use such a catalog. */
  boolean hasStamps() {
    return catalog.admitsLeases();
  }

  /** The key that tells where the row has gone, if its primary key was changed. */
  Buffer movedKey(Buffer rowKey, long identity) {
    return SqlKeys.moved(SqlKeys.idOf(rowKey), locks.nameOf(rowKey), identity);
  }

  public static SqlError schemaChanged() {
    return SqlState.SERIALIZATION_FAILURE.error("could not serialize access due to a concurrent change of the schema");
  }

  // ---- reads

  abstract ReadCache cache();

  /** True if all reads of the statement are of one moment, and add no conflicts. */
  abstract boolean readsSnapshot();

  /** Reads inside see the newest data, and the commit fails if a range of theirs has got a new key. */
  public <T> T checked(Supplier<T> reads) {
    return reads.get();
  }

  /** How many keys to read at once. The size of their values is guessed from those that were read. */
  int batchKeys() {
    return Math.min(Math.clamp(keysRead * 4, FIRST_BATCH_KEYS, BATCH_KEYS_MAX),
        Math.max(1, BATCH_BYTES / longestValue));
  }

  /** An estimate of the heap that all replies so far have taken. */
  public long bytesRead() { return bytesRead; }

  ReadGate gate() { return locks.shared().memory().reads(); }

  void noteRead(long bytes) {
    bytesRead += bytes;
    RunningWork.scratch(2 * bytes);
  }

  Buffer get(Buffer key) { return getAll(List.of(key)).getFirst(); }

  /** Null where a key is absent. */
  List<Buffer> getAll(List<Buffer> keys) {
    return completed(keys, cache()::get, unknown -> {
      List<Buffer> values = readInTurn(unknown);
      for (int i = 0; i < unknown.size(); i++) cache().put(unknown.get(i), values.get(i));
      return values;
    });
  }

  private List<Buffer> readInTurn(List<Buffer> keys) {
    long table = SqlKeys.idOf(keys.getFirst());
    List<Buffer> values = new ArrayList<>(keys.size());
    while (values.size() < keys.size()) {
      RunningWork.scratch(2 * SqlValues.bytes(values));
      List<Buffer> some = keys.subList(values.size(),
          Math.min(keys.size(), values.size() + gate().valuesAtOnce(table)));
      values.addAll(gate().pass(table, some.size(), () -> read(some)));
      gate().saw(table, values.stream().mapToInt(value -> value == null ? 0 : value.length()).max().orElse(0));
    }
    return values;
  }

  /** The values of the keys, of which only the unknown ones are read. */
  List<Buffer> completed(List<Buffer> keys, Function<Buffer, KeyValue> lookUp, UnaryOperator<List<Buffer>> reader) {
    List<KeyValue> known = new ArrayList<>(keys.size());
    List<Buffer> unknown = new ArrayList<>(keys.size());
    for (Buffer key : keys) {
      known.add(lookUp.apply(key));
      if (known.getLast() == null) unknown.add(key);
    }
    List<Buffer> read = unknown.isEmpty() ? List.of() : reader.apply(unknown);
    keysRead += read.size();
    noteRead(SqlValues.bytes(read));
    for (Buffer value : read) if (value != null) longestValue = Math.max(longestValue, value.length());
    if (read.size() == keys.size()) return read;
    Iterator<Buffer> next = read.iterator();
    return known.stream().map(entry -> entry == null ? next.next() : entry.value()).toList();
  }

  abstract List<Buffer> read(List<Buffer> keys);

  /** Reads the newest values, on which nothing of the transaction rests. They decide which lock it waits for. */
  List<Buffer> peek(List<Buffer> keys) {
    return waits.await(raw.getAll(keys));
  }

  /** Whether the transaction keeps a write of the key for its commit. */
  boolean hasWritten(Buffer key) {
    return false;
  }

  /** Sends the request. The result waits for its answer. */
  abstract Supplier<Scan.Page> page(Scan scan);

  abstract long count(RawRange range);

  // ---- locks and writes

  /** Whether a statement locks its rows one after the other with a {@link RowLocker}, and not only when it writes them. */
  public boolean locksRowByRow() {
    return false;
  }

  /** Why the statement locks these rows of one table, which it reads. */
  TableLocks.Purpose purpose(List<Buffer> keys) {
    return writes && !keys.isEmpty() && tables.mayBeChanged(keys.getFirst())
        ? TableLocks.Purpose.WRITE
        : TableLocks.Purpose.SELECT;
  }

  /** Before rows are read that the statement will probably lock. */
  abstract void lockEarly(List<Buffer> keys, RowLock lock);

  /** FOR UPDATE and its weaker forms. Null if the rows are to be skipped. */
  abstract List<Buffer> lockAll(List<Buffer> keys, RowLock lock);

  /** For keys that will be changed. With KEY_SHARE, for those that must stay: then only their presence counts. */
  abstract List<Buffer> lockForWrite(List<Buffer> keys, RowLock.Strength strength);

  /** See {@link KeyLocks#markWritten}. */
  void markWritten(List<Buffer> rowKeys, RowLock.Strength strength) {
    keyLocks.markWritten(rowKeys, strength);
  }

  /** For unique keys that will be written where they are absent. The result may end after the first that is present. */
  abstract List<Buffer> lockNew(List<Buffer> keys);

  /** As {@link #lockNew}, for keys with new row ids, which no other transaction can want. */
  List<Buffer> claimRowIds(TableLayout table, List<Buffer> keys) {
    return lockNew(keys);
  }

  /** As {@link #lockNew}, for ON CONFLICT. @param locksPresent the keys are of rows, which will be locked if they exist */
  List<Buffer> lockArbiters(List<Buffer> keys, boolean locksPresent) {
    return lockNew(keys);
  }

  /** Fails or begins the statement again if the transaction's only snapshot has other versions of the rows than the newest. */
  void requireInSnapshot(List<Buffer> rowKeys) {}

  /** @param value null deletes the key */
  abstract void put(Buffer key, Buffer value);

  /** As {@link #put}, for a key that a later statement may have to guess. */
  final void putRow(Buffer key, Buffer value) {
    put(key, value);
    if (firstRows.size() < REMEMBERED_ROWS_MAX && RecentWrites.fits(key, value))
      firstRows.add(new KeyValue(key, value));
  }

  /** Takes keys that belong to no table, and writes them with the commit. Null if they must be written after it. */
  public BiConsumer<Buffer, Buffer> otherWrites() {
    return isolation() == Isolation.ONE_READ || isolation() == Isolation.SNAPSHOT ? null : this::put;
  }

  // ---- savepoints and the end

  /** Before a statement, for {@link #undo}. */
  public Point point() { return new Point(0, locks.mark(), deferred); }

  /** After a {@link Restart}. */
  public void undo(Point point) {
    locks.returnTo(point.locks);
    deferred = point.deferred;
  }

  public Point savepoint(int number) { return point(); }

  public void rollBackTo(int number, Point point) { undo(point); }

  public void release(int number) {}

  /** @throws Restart if the catalog is outdated; nothing has been done then */
  public abstract void commit();

  /** After {@link #commit}. A row whose write was undone at a savepoint only causes a wrong guess. */
  public final void rememberRows() {
    firstRows.forEach(locks.shared().recentWrites()::committed);
  }

  /**
   * Any thread. A node drops a transaction on its event bus that is silent for 30 s. If the read that prevents this fails, the
   * transaction's next call does too.
   */
  public abstract void keepAlive();

  /** Does not wait. After a commit it only frees memory. */
  public abstract void rollBack();
}
