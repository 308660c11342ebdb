package io.vertikv.sql.store;

import io.vertikv.client.Expectation;
import io.vertikv.client.Expectation.State;
import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.storage.StorageReader;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The writes of a {@link BufferedTransaction}, and the stored data on which they rest. It is applied by a short serializable transaction that
 * carries this data as expectations, or else reads it again. So a lost lock, or a writer that takes none, fails the commit and never loses an update.
 */
final class PendingCommit {
  private static final int BATCH_KEYS = 1_000;
  private static final int BATCH_BYTES = 1 << 20;
  /** The limits of a commit with expectations. For a larger commit, one more request means little. */
  private static final int EXPECTED_KEYS_MAX = 128;
  private static final int EXPECTED_BYTES_MAX = 256 << 10;

  /** @param keys the range may lose some of them, and gets no other; null: it stays as it is, with this digest */
  private record ReadRange(RawRange range, Set<Buffer> keys, long digest) {}

  private final SessionLocks locks;
  private final Waits waits;
  /** A null value is an absent key, in these two. */
  private final NavigableMap<Buffer, KeyValue> writes = new TreeMap<>(SqlKeys.ORDER);
  private final NavigableMap<Buffer, KeyValue> values = new TreeMap<>(SqlKeys.ORDER);
  /** These keys stay, with any value. */
  private final NavigableMap<Buffer, KeyValue> present = new TreeMap<>(SqlKeys.ORDER);
  private final List<ReadRange> ranges = new ArrayList<>();
  private final List<Runnable> undo = new ArrayList<>();
  private long heldBytes;

  PendingCommit(SessionLocks locks) {
    this.locks = locks;
    waits = locks.waits();
  }

  boolean hasWrites() { return !writes.isEmpty(); }

  /** Null if it was not written. */
  KeyValue written(Buffer key) { return writes.get(key); }

  NavigableMap<Buffer, KeyValue> written(RawRange range) { return within(writes, range); }

  private static NavigableMap<Buffer, KeyValue> within(NavigableMap<Buffer, KeyValue> all, RawRange range) {
    return all.subMap(range.from(), true,
        SqlKeys.ORDER.compare(range.from(), range.to()) < 0 ? range.to() : range.from(), false);
  }

  /** The key as the commit will leave it; null if that is not known. @param anyValue only its presence counts */
  KeyValue known(Buffer key, boolean anyValue) {
    KeyValue known = writes.get(key);
    if (known == null) known = values.get(key);
    return known == null && anyValue ? present.get(key) : known;
  }

  boolean restsOn(IndexLayout index) {
    return Stream.of(writes, values, present).anyMatch(keys -> !within(keys, SqlKeys.entries(index.id())).isEmpty())
        || ranges.stream().anyMatch(read -> SqlKeys.idOf(read.range.from()) == index.id());
  }

  void put(Buffer key, Buffer value) { enter(writes, new KeyValue(key, value)); }

  /** A key that the transaction has written before needs no further check. */
  void expect(Buffer key, Buffer value, boolean anyValue) {
    if (known(key, anyValue) == null) enter(anyValue ? present : values, new KeyValue(key, value));
  }

  /** @param exactly else keys may go and values may change */
  void expect(RawRange range, List<KeyValue> entries, boolean exactly) {
    long bytes = bytes(new KeyValue(range.from(), range.to()))
        + (exactly ? 0 : entries.stream().mapToLong(PendingCommit::bytes).sum());
    note(bytes, ranges::removeLast);
    ranges.add(exactly
        ? new ReadRange(range, null, digest(entries))
        : new ReadRange(range, entries.stream().map(KeyValue::key).collect(Collectors.toSet()), 0));
  }

  private long digest(List<KeyValue> entries) {
    return entries.stream().mapToLong(entry -> locks.nameOf(Tuple.of(entry.key(), entry.value()).pack())).sum();
  }

  private void enter(Map<Buffer, KeyValue> keys, KeyValue entry) {
    KeyValue before = keys.get(entry.key());
    note(bytes(entry), () -> keys.compute(entry.key(), (_, _) -> before));
    keys.put(entry.key(), entry);
  }

  private static long bytes(KeyValue entry) { return CatalogVersion.bytes(entry.key(), entry.value()); }

  private void note(long bytes, Runnable undoing) {
    locks.shared().memory().take(bytes, heldBytes);
    heldBytes += bytes;
    undo.add(() -> {
      undoing.run();
      free(bytes);
    });
  }

  private void free(long bytes) {
    heldBytes -= bytes;
    locks.shared().memory().give(bytes);
  }

  int mark() { return undo.size(); }

  void returnTo(int mark) {
    while (undo.size() > mark) undo.removeLast().run();
  }

  void close() { free(heldBytes); }

  /** The stored value that the commit requires of the key; null if it requires none. */
  KeyValue expected(Buffer key) {
    return values.get(key);
  }

  /** The keys that exist and will be changed. */
  List<Buffer> replaced() {
    return values.values().stream().filter(entry -> entry.value() != null && SqlKeys.idOf(entry.key()) != 0)
        .map(KeyValue::key).filter(writes::containsKey).toList();
  }

  /**
   * Commits without a read: the regions compare the keys with what is expected of them. False, and nothing is done, if the commit is not
   * suited to that, or has met a conflict.
   *
   * @param lockNames gives for each key the name of a lock that must be free, or 0
   */
  boolean applyExpecting(CatalogVersion versions, StoredCatalog catalog, ToLongFunction<Buffer> lockNames) {
    if (!isExpectable() || !versions.isLeasedFor(catalog, heldBytes) || !locks.expectationsExist()) return false;
    locks.confirm();
    StorageTransaction transaction = locks.raw().begin(RawMode.SERIALIZABLE);
    try {
      waits.await(transaction
          .expect(allKeys().keySet().stream().map(key -> expectation(key, lockNames.applyAsLong(key))).toList()));
      for (KeyValue write : writes.values()) waits.await(SqlKeys.write(transaction, write.key(), write.value()));
      return versions.commitUnderLease(transaction, catalog);
    } catch (SqlError failure) {
      if (failure.isWorthRepeating()) return false;
      throw failure;
    } finally {
      transaction.rollback();
    }
  }

  /** A time to live is counted from the regions' time, which only a read tells the node. */
  private boolean isExpectable() {
    return heldBytes <= EXPECTED_BYTES_MAX && writes.size() + values.size() + present.size() <= EXPECTED_KEYS_MAX
        && ranges.isEmpty() && !writes.containsKey(SqlKeys.VERSION)
        && writes.keySet().stream().noneMatch(SqlKeys::expires)
        && present.keySet().stream().map(values::get).allMatch(same -> same == null || same.value() != null);
  }

  private Expectation expectation(Buffer key, long lockName) {
    if (values.get(key) instanceof KeyValue(_, Buffer value))
      return new Expectation(key, value == null ? State.ABSENT : State.IS, value, lockName);
    return new Expectation(key, present.containsKey(key) ? State.PRESENT : State.ANY, null, lockName);
  }

  private NavigableMap<Buffer, KeyValue> allKeys() {
    NavigableMap<Buffer, KeyValue> all = new TreeMap<>(writes);
    all.putAll(present);
    all.putAll(values);
    return all;
  }

  /** @param version checks the stored version, unless the catalog is leased @param readsHold checks what else was read */
  void apply(CatalogVersion versions, StoredCatalog catalog, Consumer<Buffer> version,
      Predicate<StorageReader> readsHold) {
    boolean replacesCatalog = writes.containsKey(SqlKeys.VERSION);
    RetryPauses pauses = new RetryPauses(waits, locks.random());
    for (boolean contended = false;; contended = true) {
      locks.confirm();
      StorageTransaction transaction = locks.raw().begin(RawMode.SERIALIZABLE);
      try {
        boolean isLeased = !replacesCatalog && versions.isLeasedFor(catalog, heldBytes);
        Future<Buffer> storedVersion = isLeased ? null : versions.storedIn(transaction);
        boolean holds = keysHold(transaction, contended) && ranges.stream().allMatch(read -> holds(transaction, read))
            && readsHold.test(transaction);
        if (!isLeased) version.accept(waits.await(storedVersion));
        if (!holds) break;
        for (KeyValue write : writes.values()) waits.await(SqlKeys.write(transaction, write.key(), write.value()));
        if (isLeased && versions.commitUnderLease(transaction, catalog)) return;
        if (isLeased) version.accept(waits.await(versions.storedIn(transaction)));
        if (replacesCatalog) versions.commitChange(transaction, catalog);
        else waits.awaitToTheEnd(transaction.commit());
        return;
      } catch (SqlError failure) {
        transaction.rollback();
        pauses.after(failure);
      } finally {
        transaction.rollback();
      }
    }
    throw StoreTransaction.conflict();
  }

  /** @param locking at the regions, in the order of the keys. A parent that is often updated would fail every try otherwise */
  private boolean keysHold(StorageTransaction transaction, boolean locking) {
    NavigableMap<Buffer, KeyValue> rest = allKeys();
    while (!rest.isEmpty()) {
      List<Buffer> keys = new ArrayList<>();
      for (long bytes = 0; !rest.isEmpty() && keys.size() < BATCH_KEYS
          && bytes < BATCH_BYTES; bytes += bytes(rest.pollFirstEntry().getValue()))
        keys.add(rest.firstKey());
      Iterator<Buffer> stored = waits.await(locking ? transaction.lockAll(keys) : transaction.getAll(keys)).iterator();
      for (Buffer key : keys) if (!holds(key, stored.next())) return false;
    }
    return true;
  }

  private boolean holds(Buffer key, Buffer stored) {
    KeyValue expected = values.get(key);
    return (stored != null || !present.containsKey(key))
        && (expected == null || Objects.equals(expected.value(), stored));
  }

  private boolean holds(StorageTransaction transaction, ReadRange read) {
    long digest = 0;
    for (Scan rest = Scan.of(read.range); rest != null;) {
      Scan.Page page = waits.await(transaction.page(rest));
      if (read.keys == null) digest += digest(page.entries());
      else if (!page.entries().stream().map(KeyValue::key).allMatch(read.keys::contains)) return false;
      rest = page.rest();
    }
    return digest == read.digest;
  }
}
