package io.vertikv.sql.h2;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.TableWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.h2.engine.SessionLocal;
import org.h2.result.Row;

/**
 * The changes of one statement to its table. H2 writes and checks row by row. As in PostgreSQL, they are written here only when the
 * statement has read all that it needs, and foreign keys are checked after the last write.
 */
final class RowChanges {
  /** One of the rows is null for an insert or a delete. */
  private record RowChange(Row before, Row after) {}

  private final List<RowChange> changes = new ArrayList<>();
  private final Set<Tuple> changedKeys = new HashSet<>();
  private StoredTable table;
  private int written;

  void add(StoredTable changed, Row before, Row after) {
    if (table != null && table != changed) throw SqlError.unsupported("changing two tables in one statement");
    table = changed;
    if (before != null && !changedKeys.add(key(before)))
      throw SqlState.CARDINALITY_VIOLATION.error("a statement cannot change a row a second time");
    changes.add(new RowChange(before, after));
  }

  boolean has(StoredTable of, Row row) { return table == of && changedKeys.contains(key(row)); }

  private Tuple key(Row row) { return Tuple.of(table.layout.rows().valuesOf(fields(row)).toArray()); }

  private Object[] fields(Row row) { return row == null ? null : table.fields(row); }

  /** Writes what was added since the last call. */
  void write() {
    if (written == changes.size()) return;
    TableWriter writer = table.writer();
    List<RowChange> fresh = changes.subList(written, changes.size());
    for (RowChange each : fresh) if (each.before != null) writer.remove(fields(each.before), fields(each.after));
    for (RowChange each : fresh) if (each.after != null) writer.add(fields(each.before), fields(each.after));
    written = changes.size();
  }

  /** Also runs the keys' cascades. */
  void checkForeignKeys(SessionLocal session) {
    for (RowChange each : changes) table.fireAfterRow(session, each.before, each.after, false);
  }
}
