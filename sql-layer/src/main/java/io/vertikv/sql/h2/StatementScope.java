package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.store.TableReader;
import io.vertikv.sql.text.SqlStatement;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.h2.message.DbException;

/** The statement that this thread runs. H2 calls tables and functions without it, so they find it here. */
final class StatementScope {
  static final int VALUE_LENGTH_MAX = 16 << 20;
  private static final ScopedValue<StatementScope> CURRENT = ScopedValue.newInstance();
  private static final long OPERANDS_LENGTH_MAX = 2L * VALUE_LENGTH_MAX;

  final H2Database database;
  /** Null while the catalog is loaded, as is the transaction. */
  final SqlContext context;
  final StoreTransaction transaction;
  /** Each is null unless the statement is of that kind. */
  SqlStatement.Data data;
  SchemaChange change;
  ConflictClause conflicts;
  /** Most statements use one regular expression for all rows. */
  Pattern lastPattern;
  private final Map<TableLayout, TableReader> readers = new IdentityHashMap<>();
  private long rowNumber;
  private long operandsLength;

  StatementScope(H2Database database, SqlContext context, StoreTransaction transaction) {
    this.database = database;
    this.context = context;
    this.transaction = transaction;
  }

  static StatementScope current() { return CURRENT.get(); }

  /** Also turns H2's errors into ours. */
  <T> T call(Supplier<T> work) {
    try {
      return ScopedValue.where(CURRENT, this).call(work::get);
    } catch (DbException | StackOverflowError failure) {
      check();
      throw H2Errors.translate(failure);
    }
  }

  void check() {
    if (context != null) context.waits().check();
  }

  TableReader reader(TableLayout table) {
    return readers.computeIfAbsent(table, _ -> new TableReader(transaction, table));
  }

  /** Whether a look-up in the table is for a row that will be changed. A lock makes others wait instead of conflict. */
  boolean locks(StoredTable table) {
    return data != null && (data.locks() || table.getName().equals(data.target()) && !data.verb().startsWith("INSERT"));
  }

  int rowsWanted() { return data != null && data.flat() ? data.rowsWanted() : 0; }

  /** A row was read or returned. Returns a number that no other row of the statement has. */
  long nextRow() {
    check();
    operandsLength = 0;
    return ++rowNumber;
  }

  /** Before a string of this length is made. */
  void allow(long length) {
    check();
    if (length > VALUE_LENGTH_MAX) throw tooLong();
  }

  /** Before a string is joined to others. Short ones do not count, because rows that come from no table do not reset the sum. */
  void allowOperand(int length) {
    allow(length);
    if (length > VALUE_LENGTH_MAX >> Byte.SIZE) operandsLength += length;
    if (operandsLength > OPERANDS_LENGTH_MAX) throw tooLong();
  }

  private static SqlError tooLong() {
    return SqlState.PROGRAM_LIMIT_EXCEEDED.error("a value would be longer than " + VALUE_LENGTH_MAX + " characters");
  }
}
