package io.vertikv.sql.session;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.type.ResultColumn;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** What a statement returns. Its rows may still be in the store, and can then be read only while its transaction lasts. */
public final class StatementResult {
  private static final int AHEAD_BYTES_MAX = 256 << 10;
  private static final int VALUE_BYTES = 32;

  private final String verb;
  private final boolean counts;
  private final List<ResultColumn> columns;
  private final Deque<Object[]> ahead = new ArrayDeque<>();
  private Supplier<Object[]> source;
  private Runnable atEnd = () -> {};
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

  StatementResult(String verb, Statements.Outcome source) {
    this.verb = verb;
    counts = !verb.equals("EXPLAIN");
    columns = source.columns();
    this.source = columns == null ? null : source.rows();
    count = source.changed();
  }

  /** Null if it has no rows. */
  public List<ResultColumn> columns() { return columns; }

  /** Once all rows were read. */
  public String tag() { return counts ? verb + " " + count : verb; }

  /** Null after the last. */
  public Object[] next() {
    if (ahead.isEmpty()) readOne();
    Object[] row = ahead.poll();
    if (row != null) count++;
    return row;
  }

  private boolean readOne() {
    if (lost) throw SqlState.INVALID_CURSOR_NAME.error("the transaction of this portal has ended");
    Object[] row = source == null ? null : source.get();
    if (row == null) end();
    else ahead.add(row);
    return row != null;
  }

  /** Reads the first rows, so that a short result is known before the client sees any of it. */
  void readAhead() {
    for (long bytes = 0; bytes < AHEAD_BYTES_MAX && readOne(); bytes += VALUE_BYTES) {
      for (Object value : ahead.getLast())
        bytes += value instanceof String text
            ? VALUE_BYTES + text.length()
            : value instanceof byte[] raw ? raw.length : VALUE_BYTES;
    }
  }

  void readAll() {
    while (readOne()) continue;
  }

  boolean isComplete() { return source == null; }

  

  /** The rows that have not been read are not wanted, or can be read no more. */
  public void close() {
    lost = source != null;
    end();
  }

  /** Its other rows are read after its statement has ended. */
  void goOnLater(StoreTransaction store) {
    StoreTransaction.LaterRows later = store.later(source);
    source = later.rows();
    atEnd = later.close();
  }

  private void end() {
    source = null;
    atEnd.run();
  }
}
