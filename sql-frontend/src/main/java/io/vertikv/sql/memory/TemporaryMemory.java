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
  /** Each session gets so much, whatever the others hold. */
  private static final long GRANTED_BYTES = 64 << 10;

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
    long counted = counted(lease.held() + bytes) - counted(lease.held());
    if (counted > 0) shared.takeTemporary(counted, counted(lease.held()));
    try {
      lease.hold(bytes);
    } catch (SqlError full) {
      shared.giveTemporary(counted);
      throw full;
    }
  }

  public void release(long bytes) {
    shared.giveTemporary(counted(lease.held()) - counted(lease.held() - bytes));
    lease.release(bytes);
  }

  private static long counted(long heldBytes) { return Math.max(0, heldBytes - GRANTED_BYTES); }

  void close() { release(lease.held()); }
}
