package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.DeferredChecks;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.TableWriter;
import io.vertikv.sql.type.PgType;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** What a change of the schema must know of a table's rows, or do for each. */
public final class ExistingRows {
  private static final int BATCH_ROWS = 1_000;

  private ExistingRows() {}

  public static boolean isEmpty(StatementScope scope, TableDefinition table) { return TableRows.of(scope, table).reader().all(1).get() == null; }

  public static void requireNotNull(StatementScope scope, TableDefinition table, int position) {
    int field = table.layout().fields().get(position);
    inBatches(scope, table, rows -> {
      if (rows.stream().anyMatch(row -> row[field] == null)) throw new Violations(scope, table).notNull(position, null);
    });
  }

  public static void require(StatementScope scope, TableDefinition table, TableConstraint constraint) {
    switch (constraint) {
      case TableConstraint.Check check -> {
        Function<Object[], Object> test = scope.engine().formula(scope, table, check.expression(), PgType.BOOL.single());
        inBatches(scope, table, rows -> {
          if (rows.stream().anyMatch(row -> Boolean.FALSE.equals(test.apply(StoredRow.of(table, row).values()))))
            throw new Violations(scope, table).check(check.name(), null);
        });
      }
      case TableConstraint.ForeignKey key -> {
        KeyLink link = new KeyLink(scope, table, key);
        inBatches(scope, table, rows -> {
          List<List<Object>> missing = link.withoutParent(rows.stream().map(link.child::keyOf).filter(KeyLink::refers).distinct().map(link::asParent).toList(), false);
          if (!missing.isEmpty()) throw link.violation(missing.getFirst(), false);
        });
      }
      case TableConstraint.Key _ -> throw new IllegalArgumentException("a key is checked when its index is filled");
    }
  }

  /** Gives the rows their entries in a new index, in this transaction. */
  public static void fill(StatementScope scope, TableDefinition table, IndexDefinition index) {
    TableWriter writer = new TableWriter(scope.transaction(), table.layout(), duplicate(scope, table, index.name()));
    inBatches(scope, table, rows -> writer.fill(index.layout(), rows));
  }

  /** Makes the error for a row that a new unique index refuses. */
  public static BiFunction<IndexLayout, Object[], RuntimeException> duplicate(StatementScope scope, TableDefinition table, String indexName) {
    return (index, row) -> new Violations(scope, table).duplicateInNewIndex(indexName, index, row);
  }

  /** @param verb such as ALTER TABLE */
  public static void requireNoDeferredChecks(StatementScope scope, TableDefinition table, String verb) {
    for (DeferredChecks.KeysToCheck check : scope.transaction().deferred().all()) {
      KeyLink link = ForeignKeys.link(scope, check);
      if (link != null && (check.removed() ? link.parent : link.child).table().oid() == table.oid())
        throw SqlState.OBJECT_IN_USE.error("cannot " + verb + " \"" + table.name() + "\" because it has pending trigger events");
    }
  }

  private static void inBatches(StatementScope scope, TableDefinition table, Consumer<List<Object[]>> work) {
    TableLoad.inBatches(scope, TableRows.of(scope, table).reader().all(BATCH_ROWS), work);
  }
}
