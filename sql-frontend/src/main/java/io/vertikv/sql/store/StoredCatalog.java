package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.buffer.Buffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All objects of the database, as they are stored. All entries have one format. Immutable. */
public final class StoredCatalog {
  public static final StoredCatalog EMPTY = new StoredCatalog(new TreeMap<>(), false);
  private static final int VERSION_BYTES = 16;
  private static final Buffer THIRD_FORMAT = Tuple.of(3).pack();

  private final NavigableMap<CatalogEntry.Place, CatalogEntry> entries;
  private final boolean admitsLeases;
  private final Buffer version;

  private StoredCatalog(NavigableMap<CatalogEntry.Place, CatalogEntry> entries, boolean admitsLeases) {
    this.entries = entries;
    this.admitsLeases = admitsLeases;
    // Unlike a counter, a hash does not repeat for another catalog after a restore.
    MessageDigest digest = sha256();
    for (CatalogEntry entry : entries.values()) digest.update(entry.hashed());
    if (admitsLeases) digest.update(THIRD_FORMAT.getBytes());
    version = entries.isEmpty() ? null : Buffer.buffer(Arrays.copyOf(digest.digest(), VERSION_BYTES));
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException absent) {
      throw new IllegalStateException("every Java has SHA-256", absent);
    }
  }

  public static StoredCatalog of(List<CatalogEntry> entries) { return EMPTY.with(List.of(), entries); }

  public StoredCatalog with(List<CatalogEntry.Place> removed, List<CatalogEntry> written) {
    if (removed.isEmpty() && written.isEmpty()) return this;
    NavigableMap<CatalogEntry.Place, CatalogEntry> changed = new TreeMap<>(entries);
    removed.forEach(changed::remove);
    for (CatalogEntry entry : written) changed.put(entry.place(), entry);
    return new StoredCatalog(changed, admitsLeases);
  }

  /** True if no program of an earlier release can use it. Such a program would change the schema without waiting for leases. */
  boolean admitsLeases() {
    return admitsLeases;
  }

  /** The same entries, which are not of format 1, for programs from cluster version 28 on. */
  public StoredCatalog admittingLeases() {
    return admitsLeases ? this : new StoredCatalog(entries, true);
  }

  public static StoredCatalog load(Storage raw, Waits waits) {
    StorageTransaction snapshot = raw.begin(RawMode.READ_ONLY);
    try {
      Buffer version = waits.await(snapshot.get(SqlKeys.VERSION));
      List<KeyValue> found = waits.await(snapshot.scan(Scan.of(RawRange.prefix(SqlKeys.CATALOG))));
      KeyValue format = new KeyValue(SqlKeys.CATALOG_FORMAT, THIRD_FORMAT);
      StoredCatalog catalog = of(found.stream().filter(each -> !each.equals(format)).map(CatalogEntry::read).toList());
      if (found.contains(format)) catalog = catalog.admittingLeases();
      if (Objects.equals(version, catalog.version)) return catalog;
      throw SqlState.DATA_CORRUPTED.error("the catalog does not match its version: is a restore under way?");
    } finally {
      snapshot.rollback();
    }
  }

  /** Ordered by kind. */
  public Collection<CatalogEntry> entries() {
    return Collections.unmodifiableCollection(entries.values());
  }

  /** Whether programs from before cluster version 20 can read it. */
  public boolean isReleasedFormat() {
    return entries.isEmpty() || entries.firstEntry().getValue().isOfFirstFormat();
  }

  /** Of all entries as they are stored. */
  public long bytes() {
    return entries.values().stream().mapToLong(CatalogEntry::bytes).sum();
  }

  /** Null for the empty catalog. */
  Buffer version() { return version; }

  public boolean isSameAs(StoredCatalog other) { return Objects.equals(version, other.version); }

  StoredCatalog withLayouts(UnaryOperator<TableLayout> change) {
    List<CatalogEntry> changed = new ArrayList<>();
    for (CatalogEntry entry : entries.values()) {
      TableLayout layout = entry.layout() == null ? null : change.apply(entry.layout());
      if (!Objects.equals(layout, entry.layout()))
        changed.add(new CatalogEntry(entry.place(), entry.definition(), entry.id(), layout));
    }
    return with(List.of(), changed);
  }

  Stream<TableLayout> layouts() { return entries.values().stream().map(CatalogEntry::layout).filter(Objects::nonNull); }

  /** Whether it has the rows, or any of the indexes. */
  public boolean has(TableLayout table) {
    List<Long> ids = table.all().stream().map(IndexLayout::id).toList();
    return entries.values().stream().anyMatch(entry -> !Collections.disjoint(entry.ids(), ids));
  }

  /** The ids of rows and of finished indexes. */
  Set<Long> readableIds() {
    return layouts().flatMap(table -> Stream.concat(Stream.of(table.rows()), table.indexes().stream()))
        .map(IndexLayout::id).collect(Collectors.toSet());
  }

  Set<Long> ids() {
    return entries.values().stream().flatMap(entry -> entry.ids().stream()).collect(Collectors.toSet());
  }

  /** Writes what differs from the catalog that the transaction sees, and marks the keys that nothing uses any more. */
  public void replace(StoredCatalog old, StoreTransaction transaction) {
    if (isSameAs(old)) return;
    Set<Long> unused = new TreeSet<>();
    for (CatalogEntry gone : old.notIn(this)) {
      if (!entries.containsKey(gone.place())) transaction.put(gone.place().key(), null);
      // An index's keys belong to the layout of its table.
      if (gone.place().kind() != CatalogEntry.Kind.INDEX) gone.ids().forEach(unused::add);
    }
    for (CatalogEntry entry : notIn(old)) {
      transaction.put(entry.place().key(), entry.value());
      entry.ids().forEach(unused::remove);
    }
    for (long id : unused) transaction.put(SqlKeys.garbage(id), Buffer.buffer());
    if (admitsLeases && !old.admitsLeases) transaction.put(SqlKeys.CATALOG_FORMAT, THIRD_FORMAT);
    transaction.put(SqlKeys.VERSION, version);
  }

  private List<CatalogEntry> notIn(StoredCatalog other) {
    Set<CatalogEntry> shared = new HashSet<>(other.entries.values());
    return entries.values().stream()
        .filter(entry -> !shared.contains(entry) && !entry.isSameAs(other.entries.get(entry.place()))).toList();
  }
}
