package io.vertikv.server.core;

import io.vertikv.store.background.CommitHistogram;
import io.vertikv.txn.region.RegionTimings;

/** Counts how long a loop's commits take, for the share of background work, and passes all timings on. */
record CommitFeed(CommitHistogram times, RegionTimings next) implements RegionTimings {
  @Override
  public void ran(int operations, long queuedNanos, long executeNanos) {
    next.ran(operations, queuedNanos, executeNanos);
  }

  @Override
  public void committed(int operations, long proposeNanos, long commitNanos) {
    times.committed(commitNanos);
    next.committed(operations, proposeNanos, commitNanos);
  }
}
