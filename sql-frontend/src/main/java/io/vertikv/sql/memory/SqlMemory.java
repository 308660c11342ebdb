package io.vertikv.sql.memory;

import io.vertikv.sql.error.SqlState;
import java.util.concurrent.atomic.AtomicLong;

/** The account that all connections of a server share, in bytes. Any thread. */
public final class SqlMemory {
  /** This part of the limit is kept for connections that hold less than it. */
  private static final int RESERVED_PART = 16;
  /** For replies that are under way, on top of the limit. */
  private static final int READS_PART = 6;
  /** The temporary tables of all sessions may take this part of the limit. */
  private static final int TEMPORARY_PART = 2;

  private final long limit;
  private final ReadGate reads;
  private final AtomicLong used = new AtomicLong();
  private final AtomicLong temporary = new AtomicLong();

  public SqlMemory(long limit) {
    this.limit = limit;
    reads = new ReadGate(limit / READS_PART);
  }

  public ReadGate reads() { return reads; }

  public long limit() { return limit; }

  public long used() { return used.get(); }

  /** @param own what the connection has already @throws SqlError if there is no room */
  public void take(long bytes, long own) {
    long reserved = limit / RESERVED_PART;
    long room = (own + bytes > reserved ? limit - reserved : limit) - bytes;
    if (used.getAndUpdate(before -> before > room ? before : before + bytes) > room)
      throw SqlState.OUT_OF_MEMORY
          .error("out of memory: all SQL connections together may hold " + limit + " bytes (sql.memory)");
  }

  public void give(long bytes) { used.addAndGet(-bytes); }

  /**
   * Counts rows of temporary tables towards their own limit; {@link #take} counts them too. A session must leave as much free as it
   * holds, so a few idle sessions cannot take all.
   *
   * @param own what the session has already
   */
  void takeTemporary(long bytes, long own) {
    long room = limit / TEMPORARY_PART - bytes - (own + bytes);
    if (temporary.getAndUpdate(before -> before > room ? before : before + bytes) > room)
      throw SqlState.OUT_OF_MEMORY.error("out of memory: the temporary tables of all sessions may hold "
          + limit / TEMPORARY_PART + " bytes (sql.memory), and no session more than is left");
  }

  void giveTemporary(long bytes) { temporary.addAndGet(-bytes); }
}
