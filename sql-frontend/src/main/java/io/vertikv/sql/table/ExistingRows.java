package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.BulkLoad;
import io.vertikv.sql.store.DeferredChecks;
import io.vertikv.sql.store.DetailedField;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** What a change of the schema must know of a table's rows, or do for each. */
public final class ExistingRows {
  /** A commit may have to read them again. */
  private static final int COMPARED_ROWS_MAX = 2_000_000;
  private static final int BATCH_ROWS = 1_000;
  /** Of heap. */
  static final long BATCH_BYTES = 1 << 20;

  private ExistingRows() {}

  public static boolean isEmpty(StatementScope scope, TableDefinition table) {
    return TableRows.of(scope, table).reader().all(1).get() == null;
  }

  /** True if each row's id equals its new primary key, as after a load of rows that are numbered from 1. */
  public static boolean haveKeysOf(StatementScope scope, TableDefinition table, IndexDefinition primary) {
    IndexLayout.Part part = primary.layout().parts().getFirst();
    if (primary.columns().size() > 1 || part.descending() || !table.layout().fields().contains(part.field()))
      return false;
    Supplier<Object[]> rows = TableRows.of(scope, table).reader().all(0);
    for (int count = 0; count < COMPARED_ROWS_MAX; count++) {
      Object[] row = rows.get();
      if (row == null || !DetailedField.keyOf(row[TableLayout.ROW_ID]).equals(row[part.field()]))
        return row == null;
    }
    return false;
  }

  public static void requireNotNull(StatementScope scope, TableDefinition table, int position) {
    int field = table.layout().fields().get(position);
    inBatches(scope, table, rows -> {
      if (rows.stream().anyMatch(row -> row[field] == null)) throw new Violations(scope, table).notNull(position, null);
    });
  }

  public static void require(StatementScope scope, TableDefinition table, TableConstraint constraint) {
    switch (constraint) {
      case TableConstraint.Check check -> {
        Function<Object[], Object> test = scope.engine().formula(scope, table, check.expression(),
            PgType.BOOL.single());
        inBatches(scope, table, rows -> {
          if (rows.stream().anyMatch(row -> Boolean.FALSE.equals(test.apply(StoredRow.of(table, row).values()))))
            throw new Violations(scope, table).check(check.name(), null);
        });
      }
      case TableConstraint.ForeignKey key -> {
        KeyLink link = new KeyLink(scope, table, key);
        inBatches(scope, table, rows -> {
          List<List<Object>> missing = link.withoutParent(
              rows.stream().map(link.child::keyOf).filter(KeyLink::refers).distinct().map(link::asParent).toList(),
              false);
          if (!missing.isEmpty()) throw link.violation(missing.getFirst(), false);
        });
      }
      case TableConstraint.Key _ -> throw new IllegalArgumentException("a key is checked when its index is filled");
    }
  }

  /** Gives the rows their entries in a new index, in this transaction. */
  public static void fill(StatementScope scope, TableDefinition table, IndexDefinition index) {
    try (BulkLoad load = new BulkLoad(scope.transaction(), table.layout(), List.of(index.layout()),
        duplicate(scope, table, index.name()))) {
      inBatches(scope, table, rows -> rows.forEach(load::add));
      load.finish();
    }
  }

  /** Makes the error for a row that a new unique index refuses. */
  public static BiFunction<IndexLayout, Object[], RuntimeException> duplicate(StatementScope scope,
      TableDefinition table, String indexName) {
    return (index, row) -> new Violations(scope, table).duplicateInNewIndex(indexName, index, row);
  }

  /** @param verb such as ALTER TABLE */
  public static void requireNoDeferredChecks(StatementScope scope, TableDefinition table, String verb) {
    for (DeferredChecks.KeysToCheck check : scope.transaction().deferred().all()) {
      KeyLink link = ForeignKeys.link(scope, check);
      if (link != null && (check.removed() ? link.parent : link.child).table().oid() == table.oid())
        throw SqlState.OBJECT_IN_USE
            .error("cannot " + verb + " \"" + table.name() + "\" because it has pending trigger events");
    }
  }

  private static void inBatches(StatementScope scope, TableDefinition table, Consumer<List<Object[]>> work) {
    Supplier<Object[]> rows = TableRows.of(scope, table).reader().all(BATCH_ROWS);
    for (Object[] row = rows.get(); row != null; scope.check()) {
      List<Object[]> batch = new ArrayList<>();
      for (long bytes = 0; row != null && bytes < BATCH_BYTES; row = rows.get()) {
        batch.add(row);
        bytes += SqlValues.bytes(row);
      }
      work.accept(batch);
    }
  }
}
