package io.vertikv.sql.table;

import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.store.TableReader;
import io.vertikv.sql.store.UpcomingRows;
import io.vertikv.sql.type.RowLock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Reads one table for one statement. Each supplier gives row after row, and then null. */
public final class TableRows {
  private final StatementScope scope;
  private final TableDefinition table;
  private final TableReader reader;

  private TableRows(StatementScope scope, TableDefinition table) {
    this.scope = scope;
    this.table = table;
    reader = new TableReader(scope.transaction(), table.layout(), scope.shared(UpcomingRows.class, UpcomingRows::new));
  }

  public static TableRows of(StatementScope scope, TableDefinition table) {
    return scope.shared(TableRows.class, () -> new IdentityHashMap<TableDefinition, TableRows>(2))
        .computeIfAbsent(table, _ -> new TableRows(scope, table));
  }

  /** The only row of a sequence. */
  public static Object[] ofSequence(StatementScope scope, Relation sequence) {
    StoredCounters.CounterState state = scope.context().counters().state(((SequenceDefinition) sequence).counter());
    return new Object[]{state.lastValue(), 0L, state.called()};
  }

  TableReader reader() { return reader; }

  private Supplier<StoredRow> rows(Supplier<Object[]> fields) {
    return () -> {
      scope.check();
      return StoredRow.of(table, fields.get());
    };
  }

  /** @param wanted how many rows will probably be used; 0: not known */
  public Supplier<StoredRow> all(int wanted) {
    return rows(reader.all(wanted));
  }

  /**
   * In the index's order, or backwards. Both bounds are included, are in the index's order, and have values of its first columns, which
   * need not fit the columns' modifiers or ranges, and may be null.
   *
   * @param intended what the statement will probably do with the rows; may be null
   */
  public Supplier<StoredRow> range(IndexDefinition index, List<Object> from, List<Object> to, boolean backwards,
      int wanted, RowLock intended) {
    IndexLayout layout = index.layout();
    List<Object> first = StoredFields.keys(from);
    List<Object> last = StoredFields.keys(to);
    if (layout.identifies(first) && Arrays.deepEquals(first.toArray(), last.toArray()))
      return rows(reader.withKeys(layout, List.of(first), false, intended));
    return rows(reader.scan(layout, layout.range(first, last), backwards, wanted));
  }

  /** The rows of each key in turn, read in batches. A key has values of the index's first columns. */
  public Supplier<StoredRow> withKeys(IndexDefinition index, List<List<Object>> keys, boolean backwards,
      RowLock intended) {
    List<List<Object>> fields = new ArrayList<>(keys.size());
    for (List<Object> key : keys) fields.add(StoredFields.keys(key));
    return rows(reader.withKeys(index.layout(), fields, backwards, intended));
  }

  /** The first or last row whose first indexed column is not null; null if there is none. */
  public StoredRow end(IndexDefinition index, boolean first) {
    return rows(reader.scan(index.layout(), index.layout().rangeOfValues(), !first, 1)).get();
  }

  public long count() { return reader.count(); }

  /** Returns the row's newest version; null if the row is gone or is to be skipped. */
  public StoredRow lock(StoredRow row, RowLock lock) {
    return newest(row, reader.lock(row.fields(), lock));
  }

  /** As {@link #lock}, for one or more of the first rows that are about to be changed. */
  public List<StoredRow> lockSome(List<StoredRow> rows, List<RowLock.Strength> strengths) {
    List<Object[]> locked = reader.lockSome(rows.stream().map(StoredRow::fields).toList(), strengths);
    return IntStream.range(0, locked.size()).mapToObj(i -> newest(rows.get(i), locked.get(i))).toList();
  }

  private StoredRow newest(StoredRow read, Object[] fields) {
    return fields == read.fields() ? read : StoredRow.of(table, fields);
  }
}
