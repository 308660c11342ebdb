package io.vertikv.sql.table;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.SystemTable;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.CopyFormat;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.TypeModifiers;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** COPY FROM. Its data comes only once, so it never makes its statement begin again after it has asked for that. */
public final class CopyIn {
  private final StatementScope scope;
  private final TableDefinition table;
  private final CopyFormat format;
  private final List<Integer> positions;
  private final RowRules rules;

  public CopyIn(StatementScope scope, SqlStatement.Copy copy) {
    this.scope = scope;
    format = copy.format();
    Relation relation = scope.existingRelation(copy.table());
    if (relation instanceof SystemTable) throw SqlError.unsupported("changing a table of the system");
    if (!(relation instanceof TableDefinition stored))
      throw SqlState.WRONG_OBJECT_TYPE.error("cannot copy to "
          + (relation instanceof ViewDefinition ? "view" : "sequence") + " \"" + relation.name() + "\"");
    table = stored;
    rules = new RowRules(scope, table, false);
    positions = copy.columns().isEmpty()
        ? table.visiblePositions().filter(position -> !table.columns().get(position).isGenerated()).boxed().toList()
        : copy.columns().stream().map(this::positionOf).toList();
    scope.require(Privilege.INSERT, table, null);
    scope.requireWritable(table, "COPY FROM");
    for (List<String> forced : List.of(format.forced().notNull(), format.forced().toNull()))
      for (String name : forced)
        if (!positions.contains(positionOf(name)))
          throw SqlState.INVALID_COLUMN_REFERENCE.error("column \"" + name + "\" is not referenced by COPY");
  }

  public TableDefinition table() { return table; }

  private int positionOf(String name) {
    int position = table.positionOf(name);
    String column = "column \"" + name + "\"";
    if (position < 0)
      throw SqlState.UNDEFINED_COLUMN.error(column + " of relation \"" + table.name() + "\" does not exist");
    if (table.columns().get(position).isGenerated())
      throw SqlState.INVALID_COLUMN_REFERENCE.error(column + " is a generated column");
    return position;
  }

  /**
   * Returns the number of rows that were inserted.
   *
   * @param begin is told the number of columns, and returns the pieces of the data and then null
   * @param wanted tests a row with its defaults
   * @param isNew whether this transaction has made the table's keys, and after its last savepoint
   */
  public long run(IntFunction<Supplier<byte[]>> begin, Predicate<Object[]> wanted, boolean isNew,
      boolean hasSavepoints) {
    scope.transaction().lockForStatement(table.layout(), LockClaim.Mode.ROW_EXCLUSIVE);
    boolean inBulk = isNew && !hasSavepoints && !scope.transaction().hasUsed(table.layout())
        && table.foreignKeys().isEmpty();
    scope.transaction().serving(table.layout()).forbidRestart(table.layout());
    Supplier<byte[]> pieces = begin.apply(positions.size());
    if (format.freezes() && !isNew)
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error(
          "cannot perform COPY FREEZE because the table was not created or truncated in the current subtransaction");
    List<ColumnDefinition> columns = positions.stream().map(table.columns()::get).toList();
    CopyRows input = CopyRows.of(pieces, format, columns, scope.zone());
    try {
      Supplier<Object[]> rows = () -> nextRow(input, wanted);
      return inBulk ? TableLoad.fill(scope, table, rows, rules, new Violations(scope, table)::duplicate) : insert(rows);
    } catch (SqlError failure) {
      // Keys are checked some lines later.
      boolean late = failure.state() == SqlState.UNIQUE_VIOLATION || failure.state() == SqlState.FOREIGN_KEY_VIOLATION;
      throw failure.with('W', "COPY " + table.name() + (late ? "" : ", line " + input.line()));
    }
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

  /** Null after the last. */
  private Object[] nextRow(CopyRows input, Predicate<Object[]> wanted) {
    for (Object[] given; (given = input.next()) != null; scope.check()) {
      Object[] row = row(given);
      if (wanted.test(row)) return row;
    }
    return null;
  }

  private Object[] row(Object[] given) {
    Object[] values = new Object[table.columns().size()];
    for (int i = 0; i < given.length; i++)
      values[positions.get(i)] = fitted(table.columns().get(positions.get(i)).type(), given[i]);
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
