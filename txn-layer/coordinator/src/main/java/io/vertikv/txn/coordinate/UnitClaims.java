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
  /** A coordinator that takes the writers of all loops until then, so that they share its rounds. */
  record Collector(Coordinator home, long untilNanos) {}

  /** Null: none. */
  volatile Collector collector;
  /** When a large batch last lost a conflict, or took locks against one; null: never. */
  volatile Long costlyConflictNanos;
  final ConcurrentHashMap<Bytes, Claim> byUnit = new ConcurrentHashMap<>();
  /** The last number of a {@link Claim}. */
  final AtomicLong numbers = new AtomicLong();
  final AtomicLong roundNanos = new AtomicLong();
  /** The clients of this node with an operation over several regions under way, here or at another store; see {@link Handovers#countsClients}. */
  final AtomicInteger clients = new AtomicInteger();
}
