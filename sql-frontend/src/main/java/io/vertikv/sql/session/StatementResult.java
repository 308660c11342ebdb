package io.vertikv.sql.session;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.type.ResultColumn;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What a statement returns. Its rows may still be in the store, and can then be read only while its transaction lasts. */
public final class StatementResult {
  private static final int AHEAD_BYTES_MAX = 256 << 10;

  private final String verb;
  private final boolean counts;
  private final List<ResultColumn> columns;
  private final Deque<Object[]> ahead = new ArrayDeque<>();
  private Supplier<Object[]> source;
  private BooleanSupplier readInput = () -> false;
  private boolean hasReadInput;
  private Runnable atEnd = () -> {};
  /** Null if the rows were given at once. */
  private MemoryLease memory;
  private boolean lost;
  private long count;

  /** @param tag null for an empty query */
  public StatementResult(String tag) { this(tag, null, List.of()); }

  StatementResult(String tag, List<ResultColumn> columns, List<Object[]> rows) {
    verb = tag;
    counts = false;
    this.columns = columns;
    ahead.addAll(rows);
  }

  /** @param memory counts the rows that are read before the client takes them */
  public StatementResult(String verb, Statements.Outcome source, MemoryLease memory) {
    this.memory = memory;
    this.verb = verb;
    counts = !verb.equals("EXPLAIN");
    columns = source.columns();
    this.source = columns == null ? null : source.rows();
    readInput = source.readInput();
    count = source.changed();
  }

  /** Null if it has no rows. */
  public List<ResultColumn> columns() { return columns; }

  /** Once all rows were read. */
  public String tag() { return counts ? verb + " " + count : verb; }

  /** Null after the last. */
  public Object[] next() {
    Object[] row = ahead.poll();
    if (row == null) row = read();
    else if (memory != null) memory.release(SqlValues.bytes(row));
    if (row != null) count++;
    return row;
  }

  private Object[] read() {
    if (lost && source != null) throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("this portal has failed");
    if (lost) throw SqlState.INVALID_CURSOR_NAME.error("the transaction of this portal has ended");
    if (source == null) return null;
    // A failure leaves it lost, so that no row is skipped after a return to a savepoint.
    lost = true;
    Object[] row = source.get();
    lost = false;
    if (row == null) end();
    return row;
  }

  private void readAhead(long bytesMax) {
    Object[] row;
    for (long total = 0; total < bytesMax && (row = read()) != null;) {
      long bytes = SqlValues.bytes(row);
      ahead.add(row);
      memory.hold(bytes);
      total += bytes;
    }
  }

  /** Reads the first rows, so that a short result is known before the client sees any of it. */
  void readAhead() {
    readAhead(AHEAD_BYTES_MAX);
  }

  public void readAll() { readAhead(Long.MAX_VALUE); }

  /** Before the transaction writes, because a query does not see what is changed after it has begun. */
  void readBeforeWrites() {
    if (isComplete() || hasReadInput) return;
    lost = true;
    hasReadInput = readInput.getAsBoolean();
    lost = false;
    if (!hasReadInput) readAll();
  }

  /** No further row is wanted. */
  public void discard() {
    close();
    ahead.clear();
  }

  boolean isComplete() { return source == null || lost; }

  /** The rows that have not been read are not wanted, or can be read no more. */
  public void close() {
    lost |= source != null;
    end();
  }

  /** Its other rows are read after its statement has ended. */
  void goOnLater(StoreTransaction store) {
    StoreTransaction.OpenQuery query = store.later();
    Supplier<Object[]> rows = source;
    BooleanSupplier input = readInput;
    source = () -> query.resume(rows);
    readInput = () -> query.resume(input::getAsBoolean);
    atEnd = query::close;
  }

  private void end() {
    source = null;
    atEnd.run();
  }
}
