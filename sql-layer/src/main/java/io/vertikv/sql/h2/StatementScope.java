package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.store.TableReader;
import io.vertikv.sql.store.UpcomingRows;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.Tokens;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.h2.api.ErrorCode;
import org.h2.message.DbException;
import org.h2.value.Value;
import org.h2.value.ValueArray;
import org.h2.value.ValueVarchar;

/** The statement that this thread runs. H2 calls tables and functions without it, so they find it here. */
final class StatementScope {
  static final int VALUE_LENGTH_MAX = 16 << 20;
  private static final ScopedValue<StatementScope> CURRENT = ScopedValue.newInstance();
  /** The parts, a builder that doubles, and the result. */
  private static final int BYTES_PER_JOINED_CHARACTER = 4;
  private static final long OPERANDS_LENGTH_MAX = 2L * VALUE_LENGTH_MAX;

  final H2Database database;
  /** Null while the catalog is loaded, as is the transaction. */
  final SqlContext context;
  final StoreTransaction transaction;
  /** Each is null unless the statement is of that kind. */
  SqlStatement.Data data;
  List<Value> parameters;
  SchemaChange change;
  ConflictClause conflicts;
  /** Null again once they are written. */
  RowChanges pending;
  /** Most statements use one regular expression for all rows. */
  Pattern lastPattern;
  private final Map<TableLayout, TableReader> readers = new IdentityHashMap<>();
  private final UpcomingRows upcoming = new UpcomingRows();
  private long rowNumber;
  private long operandsLength;
  private long aggregatedLength;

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
      if (context != null) context.waits().check();
      throw H2Errors.translate(failure);
    }
  }

  void check() {
    try {
      if (context != null) context.waits().check();
    } catch (SqlError stop) {
      throw forH2(stop);
    }
  }

  /** For any other exception of a function, H2 formats a message with many copies of the arguments, which may be long. */
  private static DbException forH2(SqlError error) {
    return DbException.get(ErrorCode.GENERAL_ERROR_1, error, "");
  }

  TableReader reader(TableLayout table) {
    return readers.computeIfAbsent(table, _ -> new TableReader(transaction, table, upcoming));
  }

  /** Whether a look-up in the table is for a row that will be changed. A lock makes others wait instead of conflict. */
  boolean locks(StoredTable table) {
    return data != null && (data.locks() || table.getName().equals(data.target()) && !data.verb().startsWith("INSERT"));
  }

  /** The constants and parameters in lists after {@code column IN} and {@code column = ANY}. */
  List<Value> listedFor(String column) {
    List<Value> listed = new ArrayList<>();
    Tokens.visit(data == null ? List.of() : data.tokens(), (tokens, at) -> {
      int words = Tokens.has(tokens, at + 1, "in") ? 1 : Tokens.has(tokens, at + 1, "=", "any") ? 2 : 0;
      if (words == 0 || !tokens.get(at).text().equals(column)) return;
      List<SqlToken> list = Tokens.at(tokens, at + words + 1).inner();
      if (!Tokens.has(list, 0, "select")) Tokens.visit(list, (items, item) -> listed.addAll(valuesOf(items.get(item))));
    });
    return listed;
  }

  private List<Value> valuesOf(SqlToken token) {
    if (token.isString() || token.kind() == SqlToken.Kind.NUMBER) return List.of(ValueVarchar.get(token.text()));
    if (!token.isParameter()) return List.of();
    Value value = parameters.get(token.parameter() - 1);
    return value instanceof ValueArray array ? List.of(array.getList()) : List.of(value);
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
  void allowOperand(long length) {
    allow(length);
    if (length > VALUE_LENGTH_MAX >> Byte.SIZE) operandsLength += length;
    if (operandsLength > OPERANDS_LENGTH_MAX) throw tooLong();
  }

  /** Before a value joins an aggregate of strings. All groups count together, because H2 keeps them all. */
  void allowAggregated(long length) {
    check();
    aggregatedLength += length;
    if (aggregatedLength > context.memoryBytes() / BYTES_PER_JOINED_CHARACTER)
      throw forH2(SqlState.OUT_OF_MEMORY.error("out of memory: the statement's aggregates need more than sql.memory"));
  }

  private static DbException tooLong() {
    return forH2(
        SqlState.PROGRAM_LIMIT_EXCEEDED.error("a value would be longer than " + VALUE_LENGTH_MAX + " characters"));
  }
}
