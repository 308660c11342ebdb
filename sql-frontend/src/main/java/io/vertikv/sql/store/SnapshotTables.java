package io.vertikv.sql.store;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Which tables and indexes a snapshot has, for a transaction that goes on with a newer catalog. All sets are of ids. */
final class SnapshotTables {
  private final Set<Long> readable;
  private final Set<Long> late = new HashSet<>();
  private final Set<Long> copied = new HashSet<>();

  /** @param catalog at the time of the snapshot */
  SnapshotTables(StoredCatalog catalog) {
    readable = catalog.readableIds();
  }

  boolean has(long id) { return readable.contains(id); }

  /** Returns the indexes that a table of the snapshot has got since, and notes them for {@link #isLate}. */
  List<Long> lateIndexes(TableLayout table) {
    if (!has(table.rows().id())) return List.of();
    List<Long> ids = table.indexes().stream().map(IndexLayout::id).filter(id -> !has(id)).toList();
    late.addAll(ids);
    return ids;
  }

  boolean isLate(long id) { return late.contains(id); }

  void noteCopied(List<TableLayout> tables) {
    for (TableLayout table : tables) table.all().forEach(index -> copied.add(index.id()));
  }

  /** Whether the snapshot has the table's rows under other keys, and in another form. */
  boolean isCopied(long id) {
    return copied.contains(id);
  }
}
