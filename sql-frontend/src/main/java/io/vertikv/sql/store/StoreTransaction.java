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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A transaction on raw keys that was planned with a catalog from a cache. It checks the {@link CatalogVersion}, and throws {@link Restart} if
 * that catalog is outdated. Only for one thread, which it blocks.
 *
 * <p>The calls that lock return the newest values, with the transaction's own writes, and null where a key is absent.
 */
public abstract sealed class StoreTransaction permits NodeTransaction, BufferedTransaction, TemporaryTransaction {
  /** What a session has been building without progress for so long may be removed. */
  static final long LEASE_MILLIS = 60_000;
  private static final int FIRST_BATCH_KEYS = 3;
  private static final int BATCH_KEYS_MAX = 512;
  private static final int BATCH_BYTES = 512 << 10;

  public enum Isolation {
    /** One request for the version and the keys, which is atomic without a transaction. It becomes a snapshot if it begins with a scan. */
    ONE_READ,
    SNAPSHOT,
    /** Serializable, and bound to its catalog from its first read, which saves a round trip. */
    ONE_STATEMENT,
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
  StoredCatalog catalog;
  /** The statement changes the schema. */
  boolean defines;
  private final Set<Long> usedCounters = new HashSet<>();
  private DeferredChecks deferred = DeferredChecks.NONE;
  private Buffer seenVersion;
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
  }

  /** The caller ends the transaction's locks. */
  public static StoreTransaction begin(SessionLocks locks, StoredCatalog catalog, Isolation isolation) {
    return isolation == Isolation.READ_COMMITTED || isolation == Isolation.REPEATABLE_READ
        ? new BufferedTransaction(locks, catalog, isolation)
        : new NodeTransaction(locks, catalog, isolation);
  }

  Storage raw() { return raw; }

  Waits waits() { return waits; }

  public abstract Isolation isolation();

  public int clusterVersion() { return locks.shared().clusterVersion(raw, waits); }

  public boolean defines() { return defines; }

  public SessionLocks locks() { return locks; }

  public TableLocks tables() { return tables; }

  /** Before a temporary table is used. The caller commits or undoes the changes of these rows. */
  public void serveTemporary(TemporaryRows rows) { temporaryRows = rows; }

  /** The transaction that has the table's keys: this one, unless the table is temporary. */
  public StoreTransaction serving(TableLayout table) {
    return table.isTemporary() ? new TemporaryTransaction(this, temporaryRows) : this;
  }

  /** Before any of its keys is used. */
  public void use(TableLayout table) {
    tables.use(table);
    if (defines) tables.lockIfLevelsCount(table, LockClaim.Mode.EXCLUSIVE);
  }

  public boolean hasUsed(TableLayout table) { return tables.hasUsed(table); }

  /** True the first time for each counter. */
  boolean beginsToUse(StoredCounters.Counter counter) {
    return usedCounters.add(counter.id());
  }

  public DeferredChecks deferred() { return deferred; }

  public void defer(DeferredChecks checks) { deferred = checks; }

  // ---- statements

  /** Before each try of a statement. @throws Restart if the catalog is outdated */
  public abstract void beginStatement(boolean changesSchema);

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

  /** The rest of a query's rows, which may be read during later statements that change nothing. */
  public record LaterRows(Supplier<Object[]> rows, Runnable close) {}

  public LaterRows later(Supplier<Object[]> rows) { return new LaterRows(rows, () -> {}); }

  /** After each try of a statement. */
  public void endStatement() { defines = false; }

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

  /** Goes on with a newer catalog. */
  public void follow(StoredCatalog newer) {
    catalog = newer;
    tables.follow(newer);
  }

  /** A client of the Redis port may have replaced the catalog, which a lease does not prevent. @throws Restart if it has */
  public void doubtLease() {
    if (versions.isLeased(catalog)) expect(waits.await(versions.stored()));
  }

  /** Null unless the process has a lease on the transaction's catalog. */
  SchemaLease.Grant grant() { return locks.shared().lease().grantFor(catalog); }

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

  /** Sends the request. The result waits for its answer. */
  abstract Supplier<Scan.Page> page(Scan scan);

  abstract long count(RawRange range);

  // ---- locks and writes

  /** Before rows are read that the statement will probably lock. */
  abstract void lockEarly(List<Buffer> keys, RowLock lock);

  /** FOR UPDATE and its weaker forms. Null if the rows are to be skipped. */
  abstract List<Buffer> lockAll(List<Buffer> keys, RowLock lock);

  /** For keys that will be changed. With KEY_SHARE, for those that must stay: then only their presence counts. */
  abstract List<Buffer> lockForWrite(List<Buffer> keys, RowLock.Strength strength);

  /** For unique keys that will be written where they are absent. */
  abstract List<Buffer> lockNew(List<Buffer> keys);

  /** As {@link #lockNew}, for ON CONFLICT. */
  List<Buffer> lockArbiters(List<Buffer> keys) { return lockNew(keys); }

  /** Takes the locks for {@link #lockNew}, and keeps those of the keys that the reader finds absent. */
  List<Buffer> lockAbsent(List<Buffer> keys, UnaryOperator<List<Buffer>> reader) {
    tables.takeKeys(keys, RowLock.Strength.NO_KEY_UPDATE, TableLocks.Purpose.INSERT, true);
    List<Buffer> values = reader.apply(keys);
    tables.keepKeys(IntStream.range(0, keys.size()).filter(i -> values.get(i) == null).mapToObj(keys::get).toList(),
        RowLock.Strength.NO_KEY_UPDATE);
    return values;
  }

  /** @param value null deletes the key */
  abstract void put(Buffer key, Buffer value);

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

  /**
   * Any thread. A node drops a transaction on its event bus that is silent for 30 s. If the read that prevents this fails, the
   * transaction's next call does too.
   */
  public abstract void keepAlive();

  /** Does not wait. After a commit it only frees memory. */
  public abstract void rollBack();
}
