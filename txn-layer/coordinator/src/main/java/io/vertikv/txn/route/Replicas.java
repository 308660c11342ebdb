package io.vertikv.txn.route;

import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionRoute;

/** This store's replicas of regions. Any thread. */
public interface Replicas {
  /** Null: there is none of the region here, at the moment. */
  LocalReplica find(long region);

  /** The store that probably leads the region: the replica here knows best. 0: none is known. */
  default long leaderStore(RegionRoute route) {
    LocalReplica own = find(route.region());
    return own == null ? route.leaderStore() : own.leader().leaderStore();
  }

  /** The answer to an operation for a region that is not found: where its keys have gone, if it was merged a short while ago. */
  default RegionFailure absence(long region) {
    return new RegionFailure.NotLeader(0);
  }
}
