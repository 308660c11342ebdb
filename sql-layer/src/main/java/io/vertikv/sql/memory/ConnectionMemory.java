package io.vertikv.sql.memory;

import java.util.function.Supplier;

/** What one connection has of the {@link SqlMemory}. Only for its thread. */
public final class ConnectionMemory {
  /** The first block is not counted, so that short statements always run. */
  private static final long BLOCK_BYTES = 128 << 10;

  private final SqlMemory shared;
  private long held;
  private long taken;
  private MemoryLease current = newLease();

  public ConnectionMemory(SqlMemory shared) { this.shared = shared; }

  public long limit() { return shared.limit(); }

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
    long needed = (held + bytes) / BLOCK_BYTES * BLOCK_BYTES;
    if (needed > taken) shared.take(needed - taken, taken);
    else if (needed < taken) shared.give(taken - needed);
    taken = needed;
    held += bytes;
  }

  /** Whether memory that only saves time may be held. */
  public boolean canSpare(long bytes) { return held + bytes < BLOCK_BYTES || shared.used() + bytes < shared.limit() / 2; }

  /** No lease is used afterwards. */
  public void close() { change(-held); }
}
