package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.session.StatementResult;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Preparation;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A statement with its parameters, and then its result. A cursor is a portal too. */
final class Portal implements BoundParameters {
  final PreparedQuery prepared;
  final Formats formats;
  final MemoryLease memory;
  /** What it holds without a result. */
  final long boundBytes;
  /** The client waits for the description, which is sent with the result. */
  boolean describes;
  /** Null until it runs. */
  StatementResult result;
  /** Of a cursor: rises with each one of the connection. Else 0. */
  long serial;
  boolean isHeld;
  /** The Execute that starts it has a limit of rows. */
  boolean isLimited;

  private final BiFunction<Integer, ColumnType, Object> values;
  /** Of the row that was read last, from 1. */
  private long position;
  private Object[] row;

  Portal(PreparedQuery prepared, BiFunction<Integer, ColumnType, Object> values, Formats formats, MemoryLease memory) {
    this.prepared = prepared;
    this.values = values;
    this.formats = formats;
    this.memory = memory;
    boundBytes = memory.held();
  }

  @Override
  public Preparation preparation() { return prepared.preparation; }

  @Override
  public Object value(int index, ColumnType type) { return values.apply(index, type); }

  @Override
  public boolean fetchesInParts() { return serial > 0 || isLimited; }

  StatementResult fetch(SqlStatement.Fetch fetch) {
    if (result == null || result.columns() == null || prepared.statement instanceof SqlStatement.Fetch)
      throw SqlError.unsupported("FETCH from a portal that is no running query");
    long steps = fetch.absolute() ? fetch.count() - position : fetch.count();
    if (steps < 0) throw SqlError.unsupported("moving a cursor backwards");
    boolean single = fetch.onlyLast() || steps == 0;
    for (long left = single ? steps : 0; left > 0 && next() != null;) left--;
    long[] left = {single ? 1 : steps};
    Supplier<Object[]> rows = () -> left[0]-- <= 0 ? null : single ? row : next();
    if (fetch.moves()) return new StatementResult("MOVE " + Stream.generate(rows).takeWhile(Objects::nonNull).count());
    return new StatementResult("FETCH", new Statements.Outcome(result.columns(), rows, 0), memory);
  }

  private Object[] next() {
    if (position == 0 || row != null) position++;
    row = result.next();
    return row;
  }

  void close() {
    if (result != null) result.discard();
    memory.close();
  }
}
