package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawClient;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.RawTransaction;
import io.vertikv.client.Scan;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All objects of the database, as they are stored. Immutable. */
public final class StoredCatalog {
  public static final StoredCatalog EMPTY = new StoredCatalog(List.of());
  private static final int VERSION_BYTES = 16;

  private final List<CatalogEntry> entries;
  private final Map<Buffer, Buffer> stored = new LinkedHashMap<>();
  private final Buffer version;

  public StoredCatalog(List<CatalogEntry> unordered) {
    entries = unordered.stream()
        .sorted(Comparator.comparing(CatalogEntry::kind).thenComparing(CatalogEntry::schema)
            .thenComparing(CatalogEntry::name))
        .toList();
    entries.forEach(entry -> stored.put(entry.key(), entry.value()));
    version = entries.isEmpty() ? null : hash(stored);
  }

  /** Unlike a counter, it does not repeat for another catalog after a restore. */
  private static Buffer hash(Map<Buffer, Buffer> stored) {
    MessageDigest digest = sha256();
      stored.forEach((key, value) -> digest.update(Tuple.of(key, value).pack().getBytes()));
      return Buffer.buffer(Arrays.copyOf(digest.digest(), VERSION_BYTES));
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException absent) {
      throw new IllegalStateException("every Java has SHA-256", absent);
    }
  }

  public static StoredCatalog load(RawClient raw, Waits waits) {
    RawTransaction snapshot = raw.begin(RawMode.READ_ONLY);
    try {
      Buffer version = waits.await(snapshot.get(SqlKeys.VERSION));
      List<KeyValue> found = waits.await(snapshot.scan(Scan.of(RawRange.prefix(SqlKeys.CATALOG))));
      StoredCatalog catalog = new StoredCatalog(found.stream().map(CatalogEntry::read).toList());
      if (Objects.equals(version, catalog.version)) return catalog;
      throw SqlState.DATA_CORRUPTED.error("the catalog does not match its version: is a restore under way?");
    } finally {
      snapshot.rollback();
    }
  }

  /** Ordered by kind. */
  public List<CatalogEntry> entries() { return entries; }

  /** Null for the empty catalog. */
  Buffer version() { return version; }

  public boolean isSameAs(StoredCatalog other) { return Objects.equals(version, other.version); }

  StoredCatalog withLayouts(UnaryOperator<TableLayout> change) {
    return new StoredCatalog(entries.stream().map(entry -> entry.layout() == null
        ? entry
        : new CatalogEntry(entry.kind(), entry.schema(), entry.name(), entry.sql(), entry.id(),
            change.apply(entry.layout())))
        .toList());
  }

  Stream<TableLayout> layouts() { return entries.stream().map(CatalogEntry::layout).filter(Objects::nonNull); }

  /** Whether it has the rows, or any of the indexes. */
  public boolean has(TableLayout table) { return table.all().stream().map(IndexLayout::id).anyMatch(ids()::contains); }

  Set<Long> ids() {
    return Stream
        .concat(entries.stream().map(CatalogEntry::id),
            layouts().flatMap(table -> table.all().stream()).map(IndexLayout::id))
        .filter(id -> id != 0).collect(Collectors.toSet());
  }

  /** Writes what differs from the catalog that the transaction sees, and marks the keys that nothing uses any more. */
  public void replace(StoredCatalog old, StoreTransaction transaction) {
    if (isSameAs(old)) return;
    for (Buffer key : old.stored.keySet()) if (!stored.containsKey(key)) transaction.put(key, null);
    stored.forEach((key, value) -> {
      if (!value.equals(old.stored.get(key))) transaction.put(key, value);
    });
    Set<Long> used = ids();
    for (long id : old.ids()) if (!used.contains(id)) transaction.put(SqlKeys.garbage(id), Buffer.buffer());
    transaction.put(SqlKeys.VERSION, version);
  }
}
