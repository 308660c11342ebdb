package io.vertikv.sql.text;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.type.ColumnType;
import java.util.List;

/** One statement. Names of tables are text that the engine can read. */
public sealed interface SqlStatement {
  record Empty() implements SqlStatement {}

  record Begin(String tag, List<SetSetting> modes) implements SqlStatement {}

  record SetModes(List<SetSetting> modes) implements SqlStatement {}

  record LockTables(List<List<String>> names, LockClaim.Mode mode, boolean mayWait) implements SqlStatement {}

  /** @param names none: all */
  record SetConstraints(List<List<String>> names, boolean deferred) implements SqlStatement {}

  /** @param chains a transaction with the same modes begins at once */
  record Commit(boolean chains) implements SqlStatement {}

  record Rollback(boolean chains) implements SqlStatement {}

  record Savepoint(String name) implements SqlStatement {}

  record Release(String name) implements SqlStatement {}

  record RollbackTo(String name) implements SqlStatement {}

  /** @param name null: all settings */
  record Reset(String name) implements SqlStatement {}

  /** @param value null: the default */
  record SetSetting(String name, String value, boolean local) implements SqlStatement {}

  record Show(String name) implements SqlStatement {}

  /** @param channel null: all, for UNLISTEN @param payload empty unless NOTIFY gives one */
  record OfChannel(Verb verb, String channel, String payload) implements SqlStatement {
    public enum Verb { LISTEN, UNLISTEN, NOTIFY }
  }

  /** @param name of a prepared statement; null: all @param discards the settings are reset too */
  record Deallocate(String name, boolean discards) implements OfName {}

  /** Works on the prepared statements or cursors of the connection. */
  sealed interface OfName extends SqlStatement {}

  record Prepare(String name, List<ColumnType> types, Data query) implements OfName {}

  record Execute(String name, List<List<SqlToken>> arguments) implements OfName {}

  record Declare(String name, Data query, boolean held) implements OfName {}

  /** @param absolute the count is from the first row @param onlyLast the rows before the last are skipped @param moves all are */
  record Fetch(String name, long count, boolean absolute, boolean onlyLast, boolean moves) implements OfName {}

  /** @param name null: all */
  record CloseCursor(String name) implements OfName {}

  record DiscardTemporary() implements SqlStatement {}

  record DiscardSequences() implements SqlStatement {}

  /** VACUUM, or a statement that has nothing to do, such as ANALYZE. */
  record Maintenance(String tag) implements SqlStatement {}

  /**
   * @param rows reads what is copied out; null for a copy in
   * @param table null for the copy of a query
   * @param columns none: all
   * @param where selects the rows that are copied in; may be null
   */
  record Copy(Data rows, List<String> table, List<String> columns, CopyFormat format, SqlExpr where)
      implements
        SqlStatement {}

  /** An INSERT of one row whose last result column gets the detail of a duplicate key, in place of the error. */
  record CaughtInsert(Data insert) implements SqlStatement {}

  /** Changes the catalog. @param tokens all of the statement, which is parsed when it runs */
  record Definition(List<SqlToken> tokens) implements SqlStatement {}

  /**
   * Reads or changes rows.
   *
   * @param verb of the command tag
   * @param text its tokens, without comments
   * @param runs false for EXPLAIN without ANALYZE
   * @param changes it may change rows, also within WITH
   * @param locks it has FOR UPDATE or a weaker form
   * @param heapBytes an estimate of its own size
   */
  record Data(String verb, QuerySyntax syntax, String text, int parameters, boolean runs, boolean changes,
      boolean locks, long heapBytes) implements SqlStatement {}
}
