package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.type.RowLock;
import java.util.List;
import java.util.function.Supplier;

/** Reads one table for one statement. Each supplier gives row after row, and then null. */
public final class TableRows {
  public static TableRows of(StatementScope scope, TableDefinition table) { throw SqlError.unsupported("SKELETON"); }

  /** The only row of a sequence. */
  public static Object[] ofSequence(StatementScope scope, Relation sequence) { throw SqlError.unsupported("SKELETON"); }

  /** @param wanted how many rows will probably be used; 0: not known */
  public Supplier<StoredRow> all(int wanted) { throw SqlError.unsupported("SKELETON"); }

  /**
   * In the index's order, or backwards. Both bounds are included, are in the index's order, and have values of its first columns, which
   * need not fit the columns' modifiers or ranges, and may be null.
   *
   * @param intended what the statement will probably do with the rows; may be null
   */
  public Supplier<StoredRow> range(IndexDefinition index, List<Object> from, List<Object> to, boolean backwards, int wanted, RowLock intended) {
    throw SqlError.unsupported("SKELETON");
  }

  /** The rows of each key in turn, read in batches. A key has values of the index's first columns. */
  public Supplier<StoredRow> withKeys(IndexDefinition index, List<List<Object>> keys, boolean backwards, RowLock intended) {
    throw SqlError.unsupported("SKELETON");
  }

  /** The first or last row whose first indexed column is not null; null if there is none. */
  public StoredRow end(IndexDefinition index, boolean first) { throw SqlError.unsupported("SKELETON"); }

  public long count() { throw SqlError.unsupported("SKELETON"); }

  /** False if the row is to be skipped. If it has changed since it was read, the statement begins again or fails. */
  public boolean lock(StoredRow row, RowLock lock) { throw SqlError.unsupported("SKELETON"); }
}
