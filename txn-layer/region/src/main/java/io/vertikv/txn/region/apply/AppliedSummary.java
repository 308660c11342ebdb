package io.vertikv.txn.region.apply;

import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.lease.RetentionLeases;

/**
 * An immutable copy of the parts of an {@link AppliedState} that other threads read. {@link RegionApplier} replaces it after each run of
 * entries, before the engine has them.
 */
record AppliedSummary(long commitTs, long rowsTs, RetentionLeases leases, long leaseGeneration, long changesFloor,
    long lastChangeTs, long garbageForgotten, SharedSettings settings) {
  /** True if the change log has entries. */
  boolean hasChanges() { return lastChangeTs > changesFloor; }
}
