package io.vertikv.sql.table;

import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.BulkLoad;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Fills a table that no other transaction knows yet, with any number of rows. Foreign keys are not checked. */
public final class TableLoad {
  /** Of heap. */
  static final long BATCH_BYTES = 1 << 20;

  private TableLoad() {}

  /** For a change of the schema. Returns the number of rows. @param table has new ids @param rows gives values, and then null */
  public static long fill(StatementScope scope, TableDefinition table, Supplier<Object[]> rows) {
    Violations violations = new Violations(scope, table);
    return fill(scope, table, rows, new RowRules(scope, table, true), (index, row) -> violations.duplicateInNewIndex(violations.nameOf(index), index, row));
  }

  static long fill(StatementScope scope, TableDefinition table, Supplier<Object[]> rows, RowRules rules,
      BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    try (BulkLoad load = new BulkLoad(scope.transaction(), table.layout(), duplicate)) {
      inBatches(scope, () -> rows.get() instanceof Object[] values ? rules.fields(values, null) : null, load::add);
      return load.finish();
    }
  }

  static void inBatches(StatementScope scope, Supplier<Object[]> rows, Consumer<List<Object[]>> work) {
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
