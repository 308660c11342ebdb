package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.snapshot.TransferThrottle;
import io.vertikv.txn.region.RegionTimings;

/** Tells the throttle of transfers how long commits take, and passes all timings on. */
record ThrottleFeed(TransferThrottle throttle, RegionTimings next) implements RegionTimings {
  /** The timings for a loop's regions. A single node transfers nothing, so its commits are not counted. */
  static RegionTimings timingsOf(NodePorts ports, Loop loop) {
    RegionTimings timings = ports.timings().apply(loop);
    return ports.member().isAlone() ? timings : new ThrottleFeed(ports.throttle(), timings);
  }

  @Override
  public void ran(int operations, long queuedNanos, long executeNanos) {
    next.ran(operations, queuedNanos, executeNanos);
  }

  @Override
  public void committed(int operations, long proposeNanos, long commitNanos) {
    throttle.committed(commitNanos);
    next.committed(operations, proposeNanos, commitNanos);
  }
}
