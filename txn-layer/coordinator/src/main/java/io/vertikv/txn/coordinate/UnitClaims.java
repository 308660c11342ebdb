package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Which batch of this node uses a unit. Transactions on that unit go to its coordinator and follow it, so that they do not conflict. Correctness does
 * not depend on this table. Any thread.
 */
public final class UnitClaims {
  private static final int COMMITTED_UNITS_MAX = 4_096;

  /** A coordinator that takes the writers of all loops until then, so that they share its rounds. */
  record Collector(Coordinator home, long untilNanos) {}

  /** Null: none. */
  volatile Collector collector;
  final CostlyConflicts costlyConflicts = new CostlyConflicts();
  final ConcurrentHashMap<Bytes, Claim> byUnit = new ConcurrentHashMap<>();
  /** The last number of a {@link Claim}. */
  final AtomicLong numbers = new AtomicLong();
  final AtomicLong roundNanos = new AtomicLong();
  /** The clients of this node with an operation over several regions under way, here or at another store; see {@link Handovers#countsClients}. */
  final AtomicInteger clients = new AtomicInteger();
  /** By unit: when a batch that had locked the unit last committed. */
  private final ConcurrentHashMap<Bytes, Long> commitNanos = new ConcurrentHashMap<>();

  void committed(Bytes lockedUnit, long nowNanos) {
    // Only hot units matter, and their next commits add them again.
    if (commitNanos.size() >= COMMITTED_UNITS_MAX) commitNanos.clear();
    commitNanos.put(lockedUnit, nowNanos);
  }

  /** Returns how long after that time the unit was last committed; 0: not since. */
  long nanosUntilLastCommit(Bytes unit, long sinceNanos) {
    Long last = commitNanos.get(unit);
    return last == null ? 0 : Math.max(0, last - sinceNanos);
  }
}
