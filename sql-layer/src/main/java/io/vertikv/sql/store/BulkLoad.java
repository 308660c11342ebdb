package io.vertikv.sql.store;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Fills a table that no other transaction knows yet, in many small transactions, so that its size has no limit. Its keys are marked as
 * garbage meanwhile, and the transaction that has made the table removes the marks when it commits.
 */
public final class BulkLoad implements AutoCloseable {
  /** The value of a mark that a cleaner may replace once the lease has ended. The owner then conflicts with that. */
  static final String LOADING = "loading";
  private static final long PART_BYTES = 4 << 20;

  private final StoreTransaction owner;
  private final List<Long> ids;
  private final TableLayout table;
  private final BiFunction<IndexLayout, Object[], RuntimeException> duplicate;
  private StoreTransaction part;
  private long count;

  /** @param owner has not {@linkplain StoreTransaction#hasUsed used} the table, and will not return to a savepoint before this */
  public BulkLoad(StoreTransaction owner, TableLayout table, BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    this.table = table;
    this.duplicate = duplicate;
    this.owner = owner;
    ids = table.all().stream().map(IndexLayout::id).toList();
    owner.use(table);
    part = owner.beside();
    for (long id : ids) part.put(SqlKeys.garbage(id), Buffer.buffer(LOADING));
  }

  public void add(List<Object[]> rows) {
    new TableWriter(part(), table, duplicate).write(rows.stream().map(row -> new RowChange(null, row)).toList());
    count += rows.size();
  }

  private StoreTransaction part() {
    if (part.writtenBytes() < PART_BYTES) return part;
    commitPart();
    part = owner.beside();
    requireMarks(part);
    return part;
  }

  private void commitPart() {
    for (long id : ids) part.renewLease(id);
    try {
      part.commit();
    } catch (SqlError failure) {
      if (failure.state() != SqlState.STATEMENT_COMPLETION_UNKNOWN) throw failure;
      // The owner fails, so nobody will see these rows.
      throw new SqlError(SqlState.SERIALIZATION_FAILURE, failure.getMessage(), failure);
    }
  }

  private void requireMarks(StoreTransaction transaction) {
    for (long id : ids) {
      if (!Buffer.buffer(LOADING).equals(transaction.get(SqlKeys.garbage(id))))
        throw SqlState.SERIALIZATION_FAILURE
            .error("the rows of COPY were removed, because it made no progress for a minute");
    }
  }

  /** Returns the number of rows. */
  public long finish() {
    commitPart();
    requireMarks(owner);
    for (long id : ids) owner.put(SqlKeys.garbage(id), null);
    return count;
  }

  @Override
  public void close() { part.rollBack(); }
}
