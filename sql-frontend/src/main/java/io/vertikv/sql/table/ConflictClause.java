package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.RowChange;
import io.vertikv.sql.type.SqlValues;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** ON CONFLICT, for one run of an INSERT. It reads the keys of all rows at once, and then decides row by row. */
final class ConflictClause {
  /** @param own this statement has written the row */
  private record KeyHolder(Object[] fields, boolean own) {}

  private final StatementScope scope;
  private final TableChanges changes;
  private final TableDefinition table;
  private final List<IndexLayout> arbiters;
  private final BinaryOperator<Object[]> update;
  /** By their keys in the arbiters. */
  private final Map<Buffer, KeyHolder> holders = new HashMap<>();

  ConflictClause(StatementScope scope, TableChanges changes, TableDefinition table, List<IndexDefinition> arbiters,
      BinaryOperator<Object[]> update) {
    this.scope = scope;
    this.changes = changes;
    this.table = table;
    this.arbiters = arbiters.stream().map(IndexDefinition::layout).toList();
    this.update = update;
  }

  /** @param earlier changes of the statement that are not written yet */
  List<Object[]> apply(List<Object[]> rows, List<RowChange> earlier) {
    List<Object[]> proposed = rows.stream().map(values -> changes.fields(table, values, null)).toList();
    // DO NOTHING does not wait for the other keys of a row that one key refuses.
    for (IndexLayout index : arbiters)
      read(index, update != null || !earlier.isEmpty() || holders.isEmpty()
          ? proposed
          : proposed.stream().filter(row -> keys(row).noneMatch(holders::containsKey)).toList());
    earlier.forEach(this::note);
    List<Object[]> written = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      KeyHolder present = keys(proposed.get(i)).map(holders::get).filter(Objects::nonNull).findFirst().orElse(null);
      Object[] values = present == null ? rows.get(i) : updated(present, rows.get(i));
      if (values == null) continue;
      RowChange change = present == null
          ? new RowChange(null, proposed.get(i))
          : new RowChange(present.fields, changes.fields(table, values, present.fields));
      changes.add(table, change);
      note(change);
      written.add(values);
    }
    return written;
  }

  private void read(IndexLayout index, List<Object[]> proposed) {
    List<List<Object>> keys = proposed.stream().map(index::valuesOf).filter(index::identifies).toList();
    Supplier<Object[]> present = TableRows.of(scope, table).reader().claim(index, keys, update != null);
    for (Object[] row; (row = present.get()) != null;) {
      scope.hold(SqlValues.bytes(row));
      holders.put(index.prefix(index.valuesOf(row)), new KeyHolder(row, false));
    }
  }

  private Object[] updated(KeyHolder present, Object[] refused) {
    if (update == null) return null;
    if (present.own)
      throw SqlState.CARDINALITY_VIOLATION.error("ON CONFLICT DO UPDATE command cannot affect row a second time");
    return update.apply(StoredRow.of(table, present.fields).values(), refused);
  }

  private void note(RowChange change) {
    if (change.before() != null)
      keys(change.before()).forEach(key -> holders.computeIfPresent(key, (_, holder) -> holder.own ? holder : null));
    if (change.after() != null)
      keys(change.after()).forEach(key -> holders.put(key, new KeyHolder(change.after(), true)));
  }

  private Stream<Buffer> keys(Object[] row) {
    return arbiters.stream().filter(index -> index.identifies(index.valuesOf(row)))
        .map(index -> index.prefix(index.valuesOf(row)));
  }
}
