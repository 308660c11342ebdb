package io.vertikv.sql.table;

import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.RowChange;
import io.vertikv.sql.store.TableWriter;
import io.vertikv.sql.type.SqlValues;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * The changes of one statement, to any tables. Its reads do not see them. Values have their columns' types and modifiers. Generated
 * columns are computed here, in the given array.
 */
public final class TableChanges {
  /** Of the row and of each entry of an index, while they are written. */
  private static final long KEY_BYTES = 100;

  private record Pending(TableDefinition table, RowRules rules, List<RowChange> changes) {}

  private final StatementScope scope;
  private final ForeignKeys foreignKeys;
  private final Map<Long, Pending> tables = new LinkedHashMap<>();
  private final Set<Buffer> changedRows = new HashSet<>();
  private long heldBytes;

  public TableChanges(StatementScope scope) {
    this.scope = scope;
    foreignKeys = new ForeignKeys(scope);
  }

  private Pending of(TableDefinition table) {
    return tables.computeIfAbsent(table.oid(),
        _ -> new Pending(table, new RowRules(scope, table, false), new ArrayList<>()));
  }

  /** The default or the next identity; null for a generated column. */
  public Object defaultValue(TableDefinition table, int position) {
    return of(table).rules.defaultValue(position);
  }

  /** See {@link RowRules#completeUpdate}. */
  public void completeUpdate(TableDefinition table, Object[] values, Object[] old, Collection<Integer> assigned) {
    of(table).rules.completeUpdate(values, old, assigned);
  }

  public void insert(TableDefinition table, Object[] values) {
    add(table, new RowChange(null, fields(table, values, null)));
  }

  /** See {@link RowRules#fields}. */
  Object[] fields(TableDefinition table, Object[] values, Object[] before) {
    return of(table).rules.fields(values, before);
  }

  /**
   * INSERT with ON CONFLICT. Returns the rows that were inserted or updated.
   *
   * @param update null for DO NOTHING; else it gets the present row and the refused one, and returns the new values or null
   */
  public List<Object[]> upsert(TableDefinition table, List<Object[]> rows, List<IndexDefinition> arbiters,
      BinaryOperator<Object[]> update) {
    return new ConflictClause(scope, this, table, arbiters, update).apply(rows, of(table).changes);
  }

  public boolean hasChanged(TableDefinition table, StoredRow row) {
    return !changedRows.isEmpty() && changedRows.contains(table.layout().keyOf(row.fields()));
  }

  /** Checks the new values, and returns the change for {@link #add}. @param values null deletes the row */
  public RowChange prepare(TableDefinition table, StoredRow row, Object[] values) {
    return new RowChange(row.fields(), values == null ? null : fields(table, values, row.fields()));
  }

  public void add(TableDefinition table, RowChange change) {
    long bytes = KEY_BYTES * table.indexes().size() + KEY_BYTES + SqlValues.bytes(change.before())
        + SqlValues.bytes(change.after());
    heldBytes += bytes;
    scope.hold(bytes);
    if (change.before() != null) changedRows.add(table.layout().keyOf(change.before()));
    of(table).changes.add(change);
  }

  /** Of the changes that are not written yet. */
  long heldBytes() { return heldBytes; }

  /** Locks and writes, and checks the keys. */
  public void finish() {
    do
      write();
    while (foreignKeys.runNextAction(this));
    foreignKeys.check();
  }

  /** Leaves the foreign keys to {@link #finish}. */
  void write() {
    for (Pending pending : tables.values()) {
      if (pending.changes.isEmpty()) continue;
      new TableWriter(scope.transaction(), pending.table.layout(), new Violations(scope, pending.table)::duplicate)
          .write(pending.changes);
      foreignKeys.note(pending.table, pending.changes);
      pending.changes.clear();
    }
    changedRows.clear();
    scope.release(heldBytes);
    heldBytes = 0;
  }
}
