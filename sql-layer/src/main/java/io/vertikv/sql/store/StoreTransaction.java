package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawClient;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.RawTransaction;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.RowLock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A transaction on raw keys that was planned with a catalog from a cache. It reads the catalog's version too, so it gives no result if
 * that catalog is outdated, and does not commit if the catalog changes. Only for one thread, which it blocks.
 */
public final class StoreTransaction {
  private static final int UNCHECKED_MAX = 500;
  private static final int FIRST_BATCH_KEYS = 3;
  private static final int BATCH_KEYS_MAX = 512;
  private static final int BATCH_BYTES = 512 << 10;
  /** What a node keeps for a key, besides its bytes. */
  private static final int KEY_BYTES = 200;
  /** What a session has been building without progress for so long may be removed. */
  static final long LEASE_MILLIS = 60_000;

  public enum Isolation {
    /** One request for the version and the keys, which is atomic without a transaction. It becomes a snapshot if it begins with a scan. */
    ONE_READ,
    SNAPSHOT,
    SERIALIZABLE
  }

  private record Unchecked(Future<Buffer> before, Supplier<RuntimeException> duplicate) {}

  private final RawClient raw;
  private final Waits waits;
  private final Buffer version;
  private final ReadCache cache = new ReadCache();
  private final Deque<Unchecked> unchecked = new ArrayDeque<>();
  private final Set<Long> usedTables = new HashSet<>();
  private final Set<Long> usedCounters = new HashSet<>();
  private long writtenBytes;
  private long keysRead;
  private int longestValue = 1;
  private Isolation isolation;
  private volatile RawTransaction open;
  private Future<Buffer> storedVersion;
  private boolean confirmed;
  private volatile Buffer lastLocked;

  public StoreTransaction(RawClient raw, Waits waits, StoredCatalog catalog, Isolation isolation) {
    this.raw = raw;
    this.waits = waits;
    this.version = catalog.version();
    this.isolation = isolation;
  }

  RawClient raw() { return raw; }

  Waits waits() { return waits; }

  public void use(TableLayout table) { usedTables.add(table.rows().id()); }

  public boolean hasUsed(TableLayout table) { return usedTables.contains(table.rows().id()); }

  /** True the first time for each counter. */
  boolean beginsToUse(StoredCounters.Counter counter) {
    return usedCounters.add(counter.id());
  }

  long writtenBytes() { return writtenBytes; }

  void renewLease(long id) { waits.await(writable().put(SqlKeys.build(id), Buffer.buffer(), LEASE_MILLIS)); }

  public Isolation isolation() { return isolation; }

  ReadCache cache() { return cache; }

  /** Begins the transaction, if that has not happened. */
  public RawTransaction open() {
    if (open != null) return open;
    if (isolation == Isolation.ONE_READ) {
      if (confirmed) throw new Restart(Restart.Cause.NEEDS_SNAPSHOT);
      isolation = Isolation.SNAPSHOT;
    }
    open = raw.begin(isolation == Isolation.SNAPSHOT ? RawMode.READ_ONLY : RawMode.SERIALIZABLE);
    if (!confirmed) storedVersion = open.get(SqlKeys.VERSION);
    return open;
  }

  <T> T await(Future<T> future) {
    confirm();
    return waits.await(future);
  }

  /** @throws Restart if the catalog is outdated */
  public void confirm() {
    if (confirmed) return;
    if (isolation == Isolation.ONE_READ) expect(waits.await(raw.get(SqlKeys.VERSION)));
    else {
      open();
      expect(waits.await(storedVersion));
    }
  }

  private void expect(Buffer stored) {
    if (!Objects.equals(stored, version)) throw new Restart(Restart.Cause.CATALOG_CHANGED);
    confirmed = true;
  }

  /** How many keys to read at once. The size of their values is guessed from those that were read. */
  int batchKeys() {
    return Math.min(Math.clamp(keysRead * 4, FIRST_BATCH_KEYS, BATCH_KEYS_MAX),
        Math.max(1, BATCH_BYTES / longestValue));
  }

  Buffer get(Buffer key) { return getAll(List.of(key)).getFirst(); }

  /** Null where a key is absent. */
  List<Buffer> getAll(List<Buffer> keys) {
    List<KeyValue> known = keys.stream().map(cache::get).toList();
    List<Buffer> unknown = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) if (known.get(i) == null) unknown.add(keys.get(i));
    Iterator<Buffer> read = unknown.isEmpty() ? Collections.emptyIterator() : read(unknown).iterator();
    List<Buffer> values = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      values.add(known.get(i) == null ? read.next() : known.get(i).value());
      if (known.get(i) != null) continue;
      cache.put(keys.get(i), values.getLast());
      keysRead++;
      if (values.getLast() != null) longestValue = Math.max(longestValue, values.getLast().length());
    }
    return values;
  }

  private List<Buffer> read(List<Buffer> keys) {
    if (isolation != Isolation.ONE_READ || confirmed) return await(open().getAll(keys));
    List<Buffer> withVersion = new ArrayList<>(keys);
    withVersion.add(SqlKeys.VERSION);
    List<Buffer> values = waits.await(raw.getAll(withVersion));
    expect(values.getLast());
    return values;
  }

  /** Reads the key, and makes its other writers wait. */
  Buffer lock(Buffer key) {
    if (key.equals(lastLocked)) return get(key);
    Buffer value = await(writable().lock(key));
    lastLocked = key;
    cache.put(key, value);
    return value;
  }

  void lockEarly(List<Buffer> keys, RowLock lock) { keys.forEach(this::lock); }

  List<Buffer> lockAll(List<Buffer> keys, RowLock lock) { return keys.stream().map(this::lock).toList(); }

  List<Buffer> lockForWrite(List<Buffer> keys, RowLock.Strength strength) { return getAll(keys); }

  List<Buffer> lockNew(List<Buffer> keys) { return getAll(keys); }

  public RuntimeException changed() { return SqlState.SERIALIZATION_FAILURE.error("could not serialize access due to concurrent update"); }

  public <T> T checked(Supplier<T> reads) { return reads.get(); }

  public void forbidRestart() {
    open();
    confirm();
  }

  boolean readsSnapshot() { return isolation != Isolation.SERIALIZABLE; }

  public int clusterVersion() { return 20; } // SKELETON locks

  private DeferredChecks deferred = DeferredChecks.NONE;

  public DeferredChecks deferred() { return deferred; }

  public void defer(DeferredChecks checks) { deferred = checks; }

  private RawTransaction writable() {
    if (isolation != Isolation.SERIALIZABLE)
      throw SqlState.READ_ONLY_SQL_TRANSACTION.error("cannot write in a read-only transaction");
    return open();
  }

  /** @param value null deletes the key */
  void put(Buffer key, Buffer value) {
    waits.await(value == null ? writable().delete(key) : writable().put(key, value));
    writtenBytes += KEY_BYTES + key.length() + (value == null ? 0 : value.length());
    cache.put(key, value);
  }

  /** Writes a key that must be absent. Many such checks share a round trip, so the error may come as late as {@link #settle}. */
  void insert(Buffer key, Buffer value, Supplier<RuntimeException> duplicate) {
    KeyValue known = cache.get(key);
    if (known == null) unchecked.add(new Unchecked(writable().get(key), duplicate));
    else if (known.value() != null) throw duplicate.get();
    put(key, value);
    if (unchecked.size() >= UNCHECKED_MAX) settle();
  }

  /** Ends a statement: waits for all that it has left unchecked. */
  public void settle() {
    confirm();
    for (Unchecked next; (next = unchecked.poll()) != null;) if (await(next.before) != null) throw next.duplicate.get();
  }

  long count(RawRange range) { return await(open().count(range)); }

  public void savepoint(int number) {
    confirm();
    if (isolation == Isolation.SERIALIZABLE) waits.await(open().savepoint(Integer.toString(number)));
  }

  public void rollBackTo(int savepoint) {
    cache.clear();
    unchecked.clear();
    if (isolation == Isolation.SERIALIZABLE) waits.await(open().rollbackTo(Integer.toString(savepoint)));
  }

  public void release(int savepoint) {
    if (isolation == Isolation.SERIALIZABLE) waits.await(open().release(Integer.toString(savepoint)));
  }

  public void commit() {
    settle();
    if (open != null) waits.awaitToTheEnd(open.commit());
  }

  /**
   * Any thread. A node drops a transaction on its event bus that is silent for 30 s. That is wanted only if it holds locks.
   * If this read fails, the transaction's next call does too.
   */
  public void keepAlive() {
    if (open != null && lastLocked == null) open.get(SqlKeys.VERSION);
  }

  /** Does not wait, and does nothing after a commit. */
  public void rollBack() {
    if (open != null) open.rollback();
  }
}
