package io.vertikv.sql.table;

import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.SqlValues;
import io.vertikv.sql.type.TextForm;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** What a table demands of each row by itself, for one statement: defaults, generated columns, NOT NULL and checks. */
final class RowRules {
  private final StatementScope scope;
  private final TableDefinition table;
  private final Violations violations;
  private final boolean rewrites;
  private final Map<Integer, Function<Object[], Object>> formulas = new HashMap<>();
  private final Map<Integer, Function<Object[], Object>> onUpdate = new HashMap<>();
  /** PostgreSQL applies them in the order of their names. */
  private final Map<String, Function<Object[], Object>> checks = new TreeMap<>();

  /** @param rewrites the rows are not new, so checks that are NOT VALID do not apply */
  RowRules(StatementScope scope, TableDefinition table, boolean rewrites) {
    this.scope = scope;
    this.table = table;
    this.rewrites = rewrites;
    violations = new Violations(scope, table);
    for (TableConstraint constraint : table.constraints()) {
      if (constraint instanceof TableConstraint.Check check && (check.validated() || !rewrites))
        checks.put(check.name(), scope.engine().formula(scope, table, check.expression(), PgType.BOOL.single()));
    }
  }

  Object defaultValue(int position) {
    ColumnDefinition column = table.columns().get(position);
    return switch (column.generation()) {
      case STORED -> null;
      case NONE -> column.expression() == null ? null : compute(position, new Object[table.columns().size()]);
      case IDENTITY_ALWAYS, IDENTITY_BY_DEFAULT -> identity(column);
    };
  }

  private Object identity(ColumnDefinition column) {
    long number = Sequences.next(scope, (SequenceDefinition) scope.catalog().relation(column.sequence()));
    // The sequence may have a wider type than the column.
    return column.type().is(PgType.INT8)
        ? Long.valueOf(number)
        : TextForm.read(column.type(), Long.toString(number), scope.zone());
  }

  private Object compute(int position, Object[] values) {
    ColumnDefinition column = table.columns().get(position);
    return formulas
        .computeIfAbsent(position, _ -> scope.engine().formula(scope, table, column.expression(), column.type()))
        .apply(values);
  }

  /** Applies DEFAULT ON NULL and ON UPDATE to the new values of a row. @param assigned the positions that the update sets */
  void completeUpdate(Object[] values, Object[] old, Collection<Integer> assigned) {
    List<ColumnDefinition> columns = table.columns();
    for (int i : assigned)
      if (values[i] == null && columns.get(i).options().defaultOnNull())
        values[i] = columns.get(i).isIdentity() ? old[i] : defaultValue(i);
    for (int i = 0; i < values.length; i++) {
      ColumnDefinition column = columns.get(i);
      if (column.options().onUpdate() != null && !assigned.contains(i)
          && assigned.stream()
              .anyMatch(set -> !columns.get(set).isGenerated() && SqlValues.compare(values[set], old[set]) != 0))
        values[i] = onUpdate
            .computeIfAbsent(i, _ -> scope.engine().formula(scope, table, column.options().onUpdate(), column.type()))
            .apply(values);
    }
  }

  /** Computes the generated columns in the array, checks it, and returns the fields. @param before null for a new row */
  Object[] fields(Object[] values, Object[] before) {
    scope.check();
    List<ColumnDefinition> columns = table.columns();
    for (int i = 0; i < values.length; i++)
      if (values[i] == null && before == null && !rewrites && columns.get(i).options().defaultOnNull())
        values[i] = defaultValue(i);
    for (int i = 0; i < values.length; i++)
      if (columns.get(i).generation() == ColumnDefinition.Generation.STORED) values[i] = compute(i, values);
    TableLayout layout = table.layout();
    Object[] fields = new Object[layout.missing().size()];
    for (int i = 0; i < values.length; i++) {
      if (values[i] == null && columns.get(i).notNull()) throw violations.notNull(i, rewrites ? null : values);
      fields[layout.fields().get(i)] = StoredFields.field(scope, table, columns.get(i).type(), values[i]);
    }
    checks.forEach((name, check) -> {
      if (Boolean.FALSE.equals(check.apply(values))) throw violations.check(name, rewrites ? null : values);
    });
    if (layout.rows().parts().isEmpty())
      fields[TableLayout.ROW_ID] = before != null
          ? before[TableLayout.ROW_ID]
          : scope.context().counters().rowId(layout, scope.transaction());
    return fields;
  }
}
