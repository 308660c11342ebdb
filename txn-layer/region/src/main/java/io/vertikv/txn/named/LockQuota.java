package io.vertikv.txn.named;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the locks and owners of the tables that share it, each of which takes about 200 bytes. Any thread. */
public final class LockQuota {
  static final int ENTRIES_MAX = 200_000;

  private final AtomicInteger entries;

  public LockQuota() { this(0); }

  /** @param further entries beyond the usual limit */
  LockQuota(int further) { entries = new AtomicInteger(-further); }

  boolean hasRoomFor(int more) { return entries.get() + more <= ENTRIES_MAX; }

  void add(int change) { entries.addAndGet(change); }
}
