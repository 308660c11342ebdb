package io.vertikv.store.group;

/**
 * Counts the entries that the groups of one loop hold because the store's log has no room for them. Raft bounds them only for each group,
 * and a store that catches up has thousands of groups. Used only on that loop.
 */
final class RefusedEntries {
  /** A log that is only busy stays below this amount, because a dropped append costs a heartbeat interval. */
  static final long BYTES_MAX = 16 << 20;

  private long bytes;

  void add(long payloadBytes) { bytes += payloadBytes; }

  void remove(long payloadBytes) { bytes -= payloadBytes; }

  /** Whether followers must take no further entries. */
  boolean isFull() { return bytes >= BYTES_MAX; }
}
