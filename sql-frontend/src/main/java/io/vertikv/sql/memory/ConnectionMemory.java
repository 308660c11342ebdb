package io.vertikv.sql.memory;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.function.Supplier;

/** What one connection has of the {@link SqlMemory}. Only for its thread. */
public final class ConnectionMemory {
  /** The first block is not counted, so that short statements always run. */
  private static final long BLOCK_BYTES = 128 << 10;
  /** Caches outlast their statement, so they grow only while less than this part of the account is used. */
  private static final int CACHES_PART = 4;

  private final SqlMemory shared;
  private final MemoryLease scratch = newLease();
  private final MemoryLease reads = newLease();
  private final long limit;
  private final TemporaryMemory temporary;
  private long held;
  private long taken;
  private MemoryLease current = newLease();

  public ConnectionMemory(SqlMemory shared, long limit) {
    this.shared = shared;
    this.limit = limit;
    temporary = new TemporaryMemory(shared, this);
  }

  public long limit() { return limit; }

  public TemporaryMemory temporary() { return temporary; }

  public MemoryLease newLease() { return new MemoryLease(this); }

  /** Of the running statement. It lasts while the result is read. */
  public MemoryLease current() { return current; }

  /** What the work holds counts towards the lease. */
  public <T> T within(MemoryLease lease, Supplier<T> work) {
    MemoryLease before = current;
    current = lease;
    try {
      return work.get();
    } finally {
      current = before;
    }
  }

  void change(long bytes) {
    long needed = (held + bytes) & -BLOCK_BYTES;
    if (needed > limit)
      throw SqlState.OUT_OF_MEMORY
          .error("out of memory: the statement needs more than sql.memory, " + limit + " bytes");
    if (needed > taken) shared.take(needed - taken, taken);
    else if (needed < taken) shared.give(taken - needed);
    taken = needed;
    held += bytes;
  }

  /** Whether memory that only saves time may be held. */
  public boolean canSpare(long bytes) {
    return held + bytes < BLOCK_BYTES || staysBelow(2, bytes);
  }

  private boolean staysBelow(int part, long bytes) {
    return held + bytes < limit / part && shared.used() + bytes < shared.limit() / part;
  }

  /** Adds to the lease of a cache; false if there is no memory to spare. */
  public boolean cache(MemoryLease lease, long bytes) {
    if (held + bytes >= taken + BLOCK_BYTES && !staysBelow(CACHES_PART, bytes)) return false;
    try {
      lease.hold(bytes);
      return true;
    } catch (SqlError _) {
      // Another connection has just taken the room.
      return false;
    }
  }

  boolean cacheReads(long bytes) { return bytes <= reads.held() || cache(reads, bytes - reads.held()); }

  public void endTransaction() { reads.close(); }

  void scratch(long bytes) {
    if (bytes > scratch.held()) scratch.resize(bytes);
  }

  /** The value is made. */
  public void endScratch() {
    if (scratch.held() > 0) scratch.close();
  }

  /** No lease is used afterwards. */
  public void close() {
    temporary.close();
    change(-held);
  }
}
