package io.vertikv.sql.ddl;

import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.table.ExistingRows;
import io.vertikv.sql.table.StoredFields;
import io.vertikv.sql.table.StoredRow;
import io.vertikv.sql.table.TableLoad;
import io.vertikv.sql.table.TableRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What one statement's changes of a table's definition mean for its rows. An index that has no keys yet has the id 0.
 *
 * <p>Rows that do not fit the new definition are copied to new ids. The transaction has then read the whole old table, so it does not
 * commit if another one has written there meanwhile.
 */
final class RowWork {
  private final CatalogChange change;
  private final StatementScope scope;
  private final long oid;
  private final Set<Long> built;
  /** Null if the statement has made the table. */
  private final TableDefinition old;
  /** By the numbers of columns: the new value as a function of the old row. */
  private final Map<Integer, Function<Object[], Object>> computed = new HashMap<>();
  private final Set<Long> unchecked = new HashSet<>();
  private boolean discards;
  private Boolean empty;

  RowWork(CatalogChange change, long oid, Set<Long> built) {
    this.change = change;
    this.oid = oid;
    this.built = built;
    scope = change.scope();
    old = change.old().table(oid);
    discards = old == null;
  }

  void compute(int column, Function<Object[], Object> value) { computed.put(column, value); }

  /** @param constraint the OID of a check or a foreign key, which the rows must satisfy unless it is NOT VALID */
  void check(long constraint) {
    unchecked.add(constraint);
  }

  void discardRows() { discards = true; }

  private TableDefinition table() { return change.table(oid); }

  private boolean isEmpty() {
    if (empty == null) empty = discards || ExistingRows.isEmpty(scope, old);
    return empty;
  }

  void store() {
    indexForeignKeys();
    IndexLayout rows = table().layout().rows();
    IndexDefinition primary = table().primaryKey();
    boolean lostOrder = !rows.parts().isEmpty() && (primary == null || !primary.layout().equals(rows));
    if (discards || lostOrder || !computed.isEmpty() || (primary != null && primary.layout().id() == 0 && isEmpty()))
      moveToNewIds();
    else addIndexes();
  }

  /** So that the children of a deleted row are found without a scan. */
  private void indexForeignKeys() {
    TableDefinition table = table();
    List<IndexDefinition> kept = new ArrayList<>(table.visibleIndexes());
    for (TableConstraint.ForeignKey key : table.foreignKeys()) {
      Predicate<IndexDefinition> serves = index -> index.beginsWith(key.columns());
      if (kept.stream().anyMatch(serves)) continue;
      kept.add(table.indexes().stream().filter(serves).findFirst().orElseGet(() -> new IndexDefinition(
          change.newOid(table.schema()),
          ObjectNames.choose(key.name(), List.of(), "idx", name -> change.catalog().oidOf(table.schema(), name) != 0),
          hiddenLayout(key, serves), true)));
    }
    if (!Set.copyOf(kept).equals(Set.copyOf(table.indexes()))) change.put(table.withIndexes(List.copyOf(kept)));
  }

  /** A dropped index keeps its entries for the foreign key if it can, so DROP INDEX also works on a full disk. */
  private IndexLayout hiddenLayout(TableConstraint.ForeignKey key, Predicate<IndexDefinition> serves) {
    return Stream.ofNullable(old).flatMap(table -> table.indexes().stream())
        .filter(
            index -> serves.test(index) && !index.isUnique() && table().layout().fields().containsAll(index.columns()))
        .findFirst()
        .map(index -> index.layout().withId(0))
        .orElseGet(() -> new IndexLayout(0, IndexLayout.Kind.PLAIN,
            key.columns().stream().map(number -> new IndexLayout.Part(number, false, true)).toList()));
  }

  private void moveToNewIds() {
    TableDefinition table = table();
    long rowsId = change.newId(table.schema());
    TableDefinition moved = table.withLayout(TableLayout.empty(rowsId))
        .withColumns(table.columns(), Collections.nCopies(table.layout().missing().size(), null))
        .withIndexes(table.indexes().stream()
            .map(index -> index.withLayout(
                index.isPrimary() ? asRows(index).withId(rowsId) : index.layout().withId(change.newId(table.schema()))))
            .toList());
    change.put(moved);
    if (isEmpty()) return;
    List<Function<Object[], Object>> values = table.columns().stream().map(column -> source(table, column)).toList();
    Supplier<StoredRow> rows = TableRows.of(scope, old).all(0);
    // The constraints are checked afterwards, because those that are NOT VALID do not hold for old rows.
    TableLoad.fill(scope, new TableDefinition(oid, moved.schema(), moved.name(), moved.columns(), moved.indexes(),
        List.of(), moved.layout()), () -> {
          StoredRow row = rows.get();
          return row == null ? null : values.stream().map(value -> value.apply(row.values())).toArray();
        });
  }

  private Function<Object[], Object> source(TableDefinition table, ColumnDefinition column) {
    if (computed.containsKey(column.number())) return computed.get(column.number());
    int position = old.layout().fields().indexOf(column.number());
    if (position >= 0) return row -> row[position];
    Object constant = StoredFields.value(column.type(), table.layout().missing().get(column.number()));
    return _ -> constant;
  }

  private static IndexLayout asRows(IndexDefinition primary) {
    return new IndexLayout(0, IndexLayout.Kind.ROWS, primary.layout().parts());
  }

  private void addIndexes() {
    List<IndexDefinition> all = table().indexes();
    if (all.stream().allMatch(index -> index.layout().id() != 0)) return;
    TableDefinition table = table().withIndexes(all.stream().filter(index -> index.layout().id() != 0).toList());
    for (IndexDefinition index : all) {
      // Entries of other indexes hold the keys of the rows, which must then stay.
      if (index.layout().id() == 0)
        table = table
            .with(filled(table, index.isPrimary() && all.size() == 1 ? index.withLayout(asRows(index)) : index));
    }
    change.put(table);
  }

  private IndexDefinition filled(TableDefinition table, IndexDefinition index) {
    Stream<IndexLayout> complete = old.layout().building().stream()
        .filter(each -> built != null && built.contains(each.id()));
    Optional<IndexLayout> spare = Stream.concat(old.layout().indexes().stream(), complete)
        .filter(each -> each.hasShapeOf(index.layout()) && !table.layout().indexes().contains(each)).findFirst();
    if (spare.isPresent()) return index.withLayout(spare.get());
    long rowsId = old.layout().rows().id();
    // A write to the table fails this try, so it is made once, and the next one builds the key in steps.
    if (index.layout().kind() == IndexLayout.Kind.ROWS && (built == null || built.add(rowsId))
        && ExistingRows.haveKeysOf(scope, old, index))
      return index.withLayout(index.layout().withId(rowsId));
    // Other writers cannot keep up an index on a column that this statement adds.
    if (built != null && old.layout().fields().containsAll(index.columns()) && !isEmpty())
      throw new IndexNeeded(rowsId, index.layout(), ExistingRows.duplicate(scope, old, index.name()));
    IndexDefinition stored = index.withLayout(index.layout().withId(change.newId(table.schema())));
    if (!isEmpty()) ExistingRows.fill(scope, table, stored);
    return stored;
  }

  void validate() {
    if (discards) return;
    TableDefinition table = table();
    IndexDefinition primary = table.primaryKey();
    for (ColumnDefinition column : table.columns()) {
      int number = column.number();
      boolean wasFilled = old.layout().fields().contains(number)
          ? old.column(number).notNull()
          : table.layout().missing().get(number) != null;
      // A copy and a primary key have refused nulls already.
      if (column.notNull() && !wasFilled && computed.isEmpty()
          && (primary == null || !primary.columns().contains(number)))
        ExistingRows.requireNotNull(scope, table, table.positionOf(column.name()));
    }
    for (TableConstraint constraint : table.constraints())
      if (constraint.validated() && unchecked.contains(constraint.oid()))
        ExistingRows.require(scope, table, constraint);
  }
}
