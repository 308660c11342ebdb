package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.SystemTable;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.text.CopyFormat;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.TextForm;
import io.vertikv.sql.type.TypeModifiers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** COPY FROM. Its data comes only once, so it never makes its statement begin again after it has asked for that. */
public final class CopyIn {
  private final StatementScope scope;
  private final TableDefinition table;
  private final List<Integer> positions;
  private final RowRules rules;

  private CopyIn(StatementScope scope, TableDefinition table, List<String> columns) {
    this.scope = scope;
    this.table = table;
    rules = new RowRules(scope, table, false);
    positions = columns.isEmpty()
        ? table.visiblePositions().filter(position -> !isGenerated(position)).boxed().toList()
        : positionsOf(columns);
  }

  /**
   * Returns the number of rows.
   *
   * @param columns none: all
   * @param begin is told the number of columns, and returns the pieces of the data and then null
   * @param isNew whether this transaction has made the table's keys, and has no savepoints
   */
  public static long run(StatementScope scope, List<String> name, List<String> columns, CopyFormat format,
      IntFunction<Supplier<byte[]>> begin, Predicate<TableLayout> isNew) {
    Relation relation = scope.existingRelation(name);
    if (relation instanceof SystemTable) throw SqlError.unsupported("changing a table of the system");
    if (!(relation instanceof TableDefinition table))
      throw SqlState.WRONG_OBJECT_TYPE.error("cannot copy to "
          + (relation instanceof ViewDefinition ? "view" : "sequence") + " \"" + relation.name() + "\"");
    CopyIn copy = new CopyIn(scope, table, columns);
    scope.require(Privilege.INSERT, table, null);
    scope.requireWritable(table, "COPY FROM");
    boolean inBulk = isNew.test(table.layout()) && !scope.transaction().hasUsed(table.layout())
        && table.foreignKeys().isEmpty();
    scope.transaction().serving(table.layout()).forbidRestart(table.layout());
    CopyReader lines = new CopyReader(format, begin.apply(copy.positions.size()));
    try {
      Supplier<Object[]> rows = () -> copy.row(lines.next());
      return inBulk
          ? TableLoad.fill(scope, table, rows, copy.rules, new Violations(scope, table)::duplicate)
          : copy.insert(rows);
    } catch (SqlError failure) {
      // Keys are checked some lines later.
      boolean late = failure.state() == SqlState.UNIQUE_VIOLATION || failure.state() == SqlState.FOREIGN_KEY_VIOLATION;
      throw failure.with('W', "COPY " + table.name() + (late ? "" : ", line " + lines.line()));
    }
  }

  private boolean isGenerated(int position) {
    return table.columns().get(position).generation() == ColumnDefinition.Generation.STORED;
  }

  private List<Integer> positionsOf(List<String> columns) {
    List<Integer> found = new ArrayList<>();
    for (String name : columns) {
      int position = table.positionOf(name);
      String column = "column \"" + name + "\"";
      if (position < 0)
        throw SqlState.UNDEFINED_COLUMN.error(column + " of relation \"" + table.name() + "\" does not exist");
      if (isGenerated(position)) throw SqlState.INVALID_COLUMN_REFERENCE.error(column + " is a generated column");
      if (found.contains(position)) throw SqlState.DUPLICATE_COLUMN.error(column + " specified more than once");
      found.add(position);
    }
    return found;
  }

  private long insert(Supplier<Object[]> rows) {
    TableChanges changes = new TableChanges(scope);
    long count = 0;
    for (Object[] row; (row = rows.get()) != null; count++) {
      changes.insert(table, row);
      if (changes.heldBytes() > Math.min(ExistingRows.BATCH_BYTES, scope.context().memoryBytes() / 2)) changes.write();
    }
    changes.finish();
    return count;
  }

  private Object[] row(List<String> texts) {
    if (texts == null) return null;
    if (texts.size() > positions.size() && !texts.equals(List.of("")))
      throw SqlState.BAD_COPY_FILE_FORMAT.error("extra data after last expected column");
    Object[] values = new Object[table.columns().size()];
    for (int i = 0; i < positions.size(); i++) {
      ColumnDefinition column = table.columns().get(positions.get(i));
      if (i == texts.size())
        throw SqlState.BAD_COPY_FILE_FORMAT.error("missing data for column \"" + column.name() + "\""
            + (i == 1 && Objects.toString(texts.getFirst(), "").isEmpty() ? "\nThe line is empty." : ""));
      if (texts.get(i) != null)
        values[positions.get(i)] = fitted(column.type(), TextForm.read(column.type(), texts.get(i), scope.zone()));
    }
    if (positions.size() < values.length)
      for (int i = 0; i < values.length; i++) if (!positions.contains(i)) values[i] = rules.defaultValue(i);
    return values;
  }

  private static Object fitted(ColumnType type, Object value) {
    if (value == null || type.modifier() < 0) return value;
    return value instanceof List<?> items
        ? items.stream().map(item -> fitted(type.item(), item)).toList()
        : TypeModifiers.fit(type, value, false);
  }
}
