package io.vertikv.sql.memory;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;

/**
 * The account for the rows of one session's temporary tables. These rows outlast their statements, so they get only a part of sql.memory,
 * and statements can always run. Only for the connection's thread.
 */
public final class TemporaryMemory {
  /** The temporary rows of one session may take this part of the connection's limit. */
  private static final int SESSION_PART = 4;

  private final SqlMemory shared;
  private final MemoryLease lease;
  private final long limit;

  TemporaryMemory(SqlMemory shared, ConnectionMemory connection) {
    this.shared = shared;
    lease = connection.newLease();
    limit = connection.limit() / SESSION_PART;
  }

  /** @throws SqlError if there is no room; nothing more is held then */
  public void hold(long bytes) {
    if (lease.held() + bytes > limit)
      throw SqlState.OUT_OF_MEMORY.error(
          "out of memory: the temporary tables of a session may hold " + limit + " bytes, a quarter of sql.memory");
    shared.takeTemporary(bytes);
    try {
      lease.hold(bytes);
    } catch (SqlError full) {
      shared.giveTemporary(bytes);
      throw full;
    }
  }

  public void release(long bytes) {
    lease.release(bytes);
    shared.giveTemporary(bytes);
  }

  void close() { release(lease.held()); }
}
