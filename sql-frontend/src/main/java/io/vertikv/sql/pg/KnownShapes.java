package io.vertikv.sql.pg;

import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.text.StatementShape;
import io.vertikv.sql.text.SqlParser;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.memory.ConnectionMemory;
import java.util.Collections;
import java.util.LinkedHashMap;

/**
 * The shapes of the simple queries that a connection has run last, as far as there is memory to spare. A statement runs as it is written
 * until its shape has succeeded once. So a statement that comes only once displaces no plan, and a mistake is reported in its own words.
 */
final class KnownShapes {
  private static final int SHAPES_MAX = 32;
  private static final int ENTRY_BYTES = 128;

  /** @param statement null until the shape comes for the second time */
  private record Known(SqlStatement.Data statement, long heapBytes) {}

  /** The oldest is the first. */
  private final LinkedHashMap<String, Known> shapes = new LinkedHashMap<>(SHAPES_MAX, 1, true);
  private final ConnectionMemory memory;
  private final MemoryLease lease;

  KnownShapes(ConnectionMemory memory) {
    this.memory = memory;
    lease = memory.newLease();
  }

  /** Null if the shape is not known. */
  SqlStatement.Data statementOf(StatementShape shape) {
    Known known = shapes.get(shape.text());
    if (known == null) return null;
    if (known.statement != null) return known.statement;
    SqlStatement.Data parsed = (SqlStatement.Data) SqlParser.parse(shape.text(), memory.current()::hold).getFirst();
    keep(shape, parsed);
    return parsed;
  }

  /** After a query or change of this shape has succeeded as it was written. */
  void learn(StatementShape shape) {
    keep(shape, null);
  }

  static BoundParameters parametersOf(StatementShape shape) {
    return BoundParameters.of(Collections.nCopies(shape.values().size(), PgType.INT4.single()), shape.values());
  }

  private void keep(StatementShape shape, SqlStatement.Data statement) {
    forget(shape.text());
    if (shapes.size() == SHAPES_MAX) forget(shapes.firstEntry().getKey());
    long bytes = ENTRY_BYTES + 2L * shape.text().length() + (statement == null ? 0 : statement.heapBytes());
    if (memory.cache(lease, bytes)) shapes.put(shape.text(), new Known(statement, bytes));
  }

  private void forget(String text) {
    Known known = shapes.remove(text);
    if (known != null) lease.release(known.heapBytes);
  }
}
