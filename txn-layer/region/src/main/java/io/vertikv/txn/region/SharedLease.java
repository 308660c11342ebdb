package io.vertikv.txn.region;

/**
 * The lease of an idle leader. Leaders that rely on the same promises of other stores have equal leases, so a store checks each lease
 * once for all its regions. Any thread.
 */
public interface SharedLease {
  boolean holds(long nowNanos);
}
