package io.vertikv.sql.text;

import java.util.List;
import java.util.function.UnaryOperator;

/** One statement. Names of tables are text that the engine can read. */
public sealed interface SqlStatement {
  record Empty() implements SqlStatement {}

  /** @param readOnly null: the statement does not say */
  record Begin(Boolean readOnly) implements SqlStatement {}

  record Commit() implements SqlStatement {}

  record Rollback() implements SqlStatement {}

  record Savepoint(String name) implements SqlStatement {}

  record Release(String name) implements SqlStatement {}

  record RollbackTo(String name) implements SqlStatement {}

  /** @param name null: all settings @param value null: the default */
  record SetSetting(String name, String value, boolean local) implements SqlStatement {}

  record Show(String name) implements SqlStatement {}

  /** @param name of a prepared statement; null: all @param discards the settings are reset too */
  record Deallocate(String name, boolean discards) implements SqlStatement {}

  /** VACUUM or ANALYZE. */
  record Maintenance(String tag) implements SqlStatement {}

  /** @param rows reads what is copied out, or has the columns of what is copied in @param table null for a copy out */
  record Copy(Data rows, String table, CopyFormat format) implements SqlStatement {}

  /** Changes the catalog. */
  sealed interface Definition extends SqlStatement {
    String tag();
  }

  /** @param steps statements for the engine */
  record Ddl(String tag, List<String> steps) implements Definition {}

  record Truncate(List<String> tables, boolean restartsIdentity, boolean cascades) implements Definition {
    @Override
    public String tag() { return "TRUNCATE TABLE"; }
  }

  /**
   * Reads or changes rows.
   *
   * @param verb of the command tag
   * @param body the tokens without RETURNING
   * @param target the table that is changed, without its schema; null for a query
   * @param locks it has FOR UPDATE
   * @param flat it has no subquery
   * @param rowsWanted by a constant LIMIT; 0: not known
   * @param upsert null without ON CONFLICT
   * @param names see {@link ColumnNames#of}
   */
  record Data(String verb, List<SqlToken> tokens, List<SqlToken> body, int parameters, String target, boolean locks,
      boolean flat, int rowsWanted, Upsert upsert, List<String> names) implements SqlStatement {
    public Data rewritten(UnaryOperator<List<SqlToken>> change) {
      return new Data(verb, change.apply(tokens), change.apply(body), parameters, target, locks, flat, rowsWanted,
          upsert, names);
    }
  }

  /**
   * ON CONFLICT. Without columns and a constraint, it is about all unique indexes.
   *
   * @param update the UPDATE of DO UPDATE, up to the AND before the row's key; null for DO NOTHING
   * @param excluded the columns of the refused row that the update uses, as parameters after those of the statement
   */
  record Upsert(List<String> columns, String constraint, List<SqlToken> update, List<String> excluded) {}
}
