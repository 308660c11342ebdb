package io.vertikv.sql.store;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.List;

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
  private StoreTransaction part;

  /** @param owner has not {@linkplain StoreTransaction#hasUsed used} the table, and will not return to a savepoint before this */
  public BulkLoad(StoreTransaction owner, TableLayout table) {
    this.owner = owner;
    ids = table.all().stream().map(IndexLayout::id).toList();
    owner.use(table);
    part = owner.beside();
    for (long id : ids) part.put(SqlKeys.garbage(id), Buffer.buffer(LOADING));
  }

  /** For the next row. */
  public StoreTransaction part() {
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

  public void finish() {
    commitPart();
    requireMarks(owner);
    for (long id : ids) owner.put(SqlKeys.garbage(id), null);
  }

  @Override
  public void close() { part.rollBack(); }
}
