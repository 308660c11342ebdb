package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.store.TableReader;
import io.vertikv.sql.store.TableWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.h2.api.ErrorCode;
import org.h2.command.ddl.CreateTableData;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintReferential;
import org.h2.engine.SessionLocal;
import org.h2.index.Index;
import org.h2.index.IndexType;
import org.h2.message.DbException;
import org.h2.result.LocalResult;
import org.h2.result.Row;
import org.h2.result.SortOrder;
import org.h2.table.Column;
import org.h2.table.IndexColumn;
import org.h2.table.TableBase;
import org.h2.table.TableType;
import org.h2.value.Value;
import org.h2.value.ValueBigint;
import org.h2.value.ValueNull;

/** A table whose rows lie in raw keys. Only a change of the schema, in a database of its own, changes this object. */
final class StoredTable extends TableBase {
  /** There are no statistics, so the optimizer takes all tables for equally large. */
  static final long ROWS_ASSUMED = 10_000;

  /** The scan first. */
  private final List<Index> indexes = new ArrayList<>();
  TableLayout layout;

  StoredTable(CreateTableData data, TableLayout layout) {
    super(data);
    this.layout = layout;
    indexes.add(new StoredIndex(this, 0, getName() + "_scan", new IndexColumn[0], IndexType.createScan(false), null));
  }

  List<StoredIndex> storedIndexes() { return indexes.stream().skip(1).map(StoredIndex.class::cast).toList(); }

  TableReader reader() { return StatementScope.current().reader(layout); }

  TableWriter writer() {
    StatementScope scope = StatementScope.current();
    return new TableWriter(scope.transaction, layout, (index, row) -> duplicate(index, row, scope.context.counters()));
  }

  private SqlError duplicate(IndexLayout index, Object[] row, StoredCounters.Access counters) {
    if (index.parts().isEmpty()) {
      counters.giveUpBlock(index.id());
      return SqlState.SERIALIZATION_FAILURE.error("a row id is in use, because a restore has set its counter back");
    }
    String name = storedIndexes().stream().filter(each -> each.layout.id() == index.id()).map(Index::getName).findAny()
        .orElse("of " + getName() + " that is being built");
    StringJoiner names = new StringJoiner(", ");
    StringJoiner values = new StringJoiner(", ");
    for (IndexLayout.Part part : index.parts()) {
      Column column = columns[layout.fields().indexOf(part.field())];
      names.add(column.getName());
      values.add(StoredFields.value(row[part.field()], column.getType()).getString());
    }
    return SqlState.UNIQUE_VIOLATION
        .error("duplicate key value violates unique constraint \"" + name + "\"\nKey (" + names + ")=(" + values
            + ") already exists.");
  }

  private boolean hasRowIds() { return layout.rows().parts().isEmpty(); }

  Object[] fields(Row row) {
    Object[] fields = new Object[layout.missing().size()];
    if (hasRowIds()) fields[TableLayout.ROW_ID] = row.getKey();
    for (int i = 0; i < columns.length; i++) fields[layout.fields().get(i)] = StoredFields.field(row.getValue(i));
    return fields;
  }

  Row row(Object[] fields) {
    Value[] values = new Value[columns.length];
    for (int i = 0; i < values.length; i++)
      values[i] = H2Values.inZone(StoredFields.value(fields[layout.fields().get(i)], columns[i].getType()));
    long number = StatementScope.current().nextRow();
    return Row.get(values, 1, hasRowIds() ? (Long) fields[TableLayout.ROW_ID] : number);
  }

  /** Takes identity values from the store, because H2 would count in this process alone. */
  @Override
  public void convertInsertRow(SessionLocal session, Row row, Boolean overridingSystem) {
    for (Column column : columns) {
      Value value = H2Values.forColumn(row.getValue(column.getColumnId()), column, session);
      if (column.isIdentity() && (value == null || Boolean.FALSE.equals(overridingSystem)))
        value = ValueBigint.get(SequenceFunctions.next(column.getSequence()));
      else if (column.isIdentity() && column.isGeneratedAlways() && overridingSystem == null)
        throw SqlState.GENERATED_ALWAYS
            .error("cannot insert a non-DEFAULT value into column \"" + column.getName() + "\"");
      else if (value == null && !column.isGenerated() && column.getDefaultExpression() != null)
        value = H2Values.forColumn(column.getDefaultExpression().getValue(session), column, session);
      row.setValue(column.getColumnId(), value);
    }
    super.convertInsertRow(session, row, true);
  }

  @Override
  public void convertUpdateRow(SessionLocal session, Row row, boolean fromTrigger) {
    for (int i = 0; i < columns.length; i++) row.setValue(i, H2Values.forColumn(row.getValue(i), columns[i], session));
    super.convertUpdateRow(session, row, fromTrigger);
  }

  @Override
  public void addRow(SessionLocal session, Row row) {
    StatementScope scope = StatementScope.current();
    scope.nextRow();
    if (scope.conflicts != null && scope.conflicts.updatesInstead(this, session, row)) return;
    if (hasRowIds()) row.setKey(scope.context.counters().rowId(layout, scope.transaction));
    change(changes -> changes.add(this, null, row));
  }

  @Override
  public void removeRow(SessionLocal session, Row row) { change(changes -> changes.add(this, row, null)); }

  /** @param rows each old row is followed by its new one */
  @Override
  public void updateRows(SessionLocal session, LocalResult rows, Runnable cancellationCheck) {
    StatementScope scope = StatementScope.current();
    change(changes -> {
      while (rows.next()) {
        scope.check();
        Row before = rows.currentRowForTable();
        rows.next();
        Row after = rows.currentRowForTable();
        changes.add(this, before, after);
        if (scope.conflicts != null) scope.conflicts.updated(after);
      }
    });
  }

  /** A cascade writes at once. So does ON CONFLICT, which must find the statement's earlier rows. */
  private static void change(Consumer<RowChanges> adding) {
    StatementScope scope = StatementScope.current();
    RowChanges changes = scope.pending == null ? new RowChanges() : scope.pending;
    adding.accept(changes);
    if (scope.pending == null || scope.conflicts != null) changes.write();
  }

  /** While one session cascades a change, H2 skips this check of the same foreign key in all sessions. */
  @Override
  public void fireAfterRow(SessionLocal session, Row before, Row after, boolean rollback) {
    if (StatementScope.current().pending != null) return;
    super.fireAfterRow(session, before, after, rollback);
    if (after == null) return;
    for (Constraint constraint : getConstraints()) {
      if (constraint instanceof ConstraintReferential key && key.getTable() == this
          && !(key.getDeleteAction().isNoActionOrRestrict() && key.getUpdateAction().isNoActionOrRestrict()))
        requireParent(session, key, before, after);
    }
  }

  private void requireParent(SessionLocal session, ConstraintReferential key, Row before, Row after) {
    Row parent = key.getRefTable().getTemplateRow();
    boolean changed = before == null;
    for (int i = 0; i < key.getColumns().length; i++) {
      int own = key.getColumns()[i].column.getColumnId();
      if (after.getValue(own) == ValueNull.INSTANCE) return;
      changed = changed || !session.areEqual(before.getValue(own), after.getValue(own));
      Column referenced = key.getRefColumns()[i].column;
      parent.setValue(referenced.getColumnId(), referenced.convert(session, after.getValue(own)));
    }
    if (changed && !key.getReferencedConstraint().getIndex().find(session, parent, parent, false).next())
      throw DbException.get(ErrorCode.REFERENTIAL_INTEGRITY_VIOLATED_PARENT_MISSING_1, key.getName());
  }

  @Override
  public boolean isRowLockable() {
    StatementScope scope = StatementScope.current();
    return scope.data != null && (scope.data.locks() || scope.pending != null && scope.data.verb().equals("UPDATE"));
  }

  @Override
  public Row lockRow(SessionLocal session, Row row, int timeoutMillis) {
    RowChanges pending = StatementScope.current().pending;
    // UPDATE with FROM changes a row only for its first match, and H2 skips a row that it cannot lock.
    if (pending != null) return pending.has(this, row) ? null : row;
    if (timeoutMillis != -1) throw SqlError.unsupported("NOWAIT or SKIP LOCKED");
    Object[] locked = reader().lock(fields(row));
    return locked == null ? null : row(locked);
  }

  @Override
  public boolean lock(SessionLocal session, int lockType) {
    if (lockType == EXCLUSIVE_LOCK) StatementScope.current().change.alters(this);
    return false;
  }

  @Override
  public Index addIndex(SessionLocal session, String name, int id, IndexColumn[] indexed, int uniqueColumns,
      IndexType type,
      boolean create, String comment) {
    if (type.isSpatial() || uniqueColumns != 0 && uniqueColumns != indexed.length)
      throw SqlError.unsupported("this kind of index");
    List<IndexLayout.Part> parts = new ArrayList<>();
    for (IndexColumn each : indexed) {
      if (each.column.getType().getValueType() == Value.JSON) throw SqlError.unsupported("an index on json");
      int order = database.getDefaultNullOrdering().addExplicitNullOrdering(each.sortType);
      parts
          .add(new IndexLayout.Part(layout.fields().get(each.column.getColumnId()), (order & SortOrder.DESCENDING) != 0,
              (order & SortOrder.NULLS_LAST) != 0));
    }
    IndexLayout stored = StatementScope.current().change.layoutOf(this, new IndexLayout(0, kindOf(type), parts));
    if (type.isPrimaryKey()) {
      for (IndexColumn each : indexed) {
        each.column.setNullable(false);
        each.column.setPrimaryKey(true);
      }
    }
    StoredIndex index = new StoredIndex(this, id, name, indexed, type, stored);
    index.setComment(comment);
    database.addSchemaObject(session, index);
    indexes.add(index);
    setModified();
    return index;
  }

  private static IndexLayout.Kind kindOf(IndexType type) {
    if (type.isPrimaryKey()) return IndexLayout.Kind.PRIMARY;
    if (!type.isUnique()) return IndexLayout.Kind.PLAIN;
    return switch (type.getNullsDistinct()) {
      case DISTINCT -> IndexLayout.Kind.UNIQUE;
      case NOT_DISTINCT -> IndexLayout.Kind.UNIQUE_WITH_NULLS;
      case ALL_DISTINCT -> throw SqlError.unsupported("NULLS ALL DISTINCT");
    };
  }

  @Override
  public void removeChildrenAndResources(SessionLocal session) {
    super.removeChildrenAndResources(session);
    for (StoredIndex index : storedIndexes()) database.removeSchemaObject(session, index);
    StatementScope.current().change.removed(this);
    invalidate();
  }

  /** H2 refuses to drop a column that shares a constraint or an index with others. PostgreSQL drops those too. */
  @Override
  public void dropMultipleColumnsConstraintsAndIndexes(SessionLocal session, ArrayList<Column> dropped) {
    List<Constraint> constraints = new ArrayList<>();
    for (Constraint constraint : getConstraints()) {
      if (Collections.disjoint(constraint.getReferencedColumns(this), dropped)) continue;
      if (constraint.getTable() != this) throw DbException.get(ErrorCode.COLUMN_IS_REFERENCED_1, constraint.getName());
      constraints.add(constraint);
    }
    for (Constraint constraint : constraints)
      if (constraint.isValid()) database.removeSchemaObject(session, constraint);
    for (StoredIndex index : storedIndexes()) {
      if (Collections.disjoint(List.of(index.getColumns()), dropped)) continue;
      for (Constraint other : getConstraints())
        if (other.usesIndex(index)) throw DbException.get(ErrorCode.COLUMN_IS_REFERENCED_1, other.getName());
      database.removeSchemaObject(session, index);
    }
  }

  /** {@link SchemaChange} does it. */
  @Override
  public long truncate(SessionLocal session) { throw DbException.getUnsupportedException("TRUNCATE"); }

  @Override
  public long getRowCount(SessionLocal session) { return reader().count(); }

  @Override
  public boolean canGetRowCount(SessionLocal session) { return true; }

  @Override
  public long getRowCountApproximation(SessionLocal session) { return ROWS_ASSUMED; }

  /** H2 may keep the result of a subquery for as long as its plan lives, and a plan with one lives for one statement. */
  @Override
  public long getMaxDataModificationId() { return 0; }

  @Override
  public Index getScanIndex(SessionLocal session) { return indexes.getFirst(); }

  @Override
  public List<Index> getIndexes() { return indexes; }

  @Override
  public TableType getTableType() { return TableType.TABLE; }

  @Override
  public boolean isDeterministic() { return true; }

  @Override
  public boolean canDrop() { return true; }

  @Override
  public void checkSupportAlter() {}

  @Override
  public void close(SessionLocal session) {}
}
