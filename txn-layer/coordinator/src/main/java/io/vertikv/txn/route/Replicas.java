package io.vertikv.txn.route;

import io.vertikv.txn.region.RegionFailure;

/** This store's replicas of regions. Any thread. */
public interface Replicas {
  /** Null: there is none of the region here, at the moment. */
  LocalReplica find(long region);

  /** The answer to an operation for a region that is not found: where its keys have gone, if it was merged a short while ago. */
  default RegionFailure absence(long region) {
    return new RegionFailure.NotLeader(0);
  }
}
