package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableDefinition;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * The changes of one statement, to any tables. Its reads do not see them. Values have their columns' types and modifiers. Generated
 * columns are computed here, in the given array.
 */
public final class TableChanges {
  public TableChanges(StatementScope scope) {}

  /** The default or the next identity; null for a generated column. */
  public Object defaultValue(TableDefinition table, int position) { throw SqlError.unsupported("SKELETON"); }

  public void insert(TableDefinition table, Object[] values) { throw SqlError.unsupported("SKELETON"); }

  /**
   * INSERT with ON CONFLICT. Returns the rows that were inserted or updated.
   *
   * @param update null for DO NOTHING; else it gets the present row and the refused one, and returns the new values or null
   */
  public List<Object[]> upsert(TableDefinition table, List<Object[]> rows, List<IndexDefinition> arbiters, BinaryOperator<Object[]> update) {
    throw SqlError.unsupported("SKELETON");
  }

  /** False, and nothing is done, if the statement has changed the row before. @param values null deletes the row */
  public boolean change(TableDefinition table, StoredRow row, Object[] values) { throw SqlError.unsupported("SKELETON"); }

  /** Locks and writes, and checks the keys. */
  public void finish() { throw SqlError.unsupported("SKELETON"); }
}
