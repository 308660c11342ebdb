package io.vertikv.txn.region;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;

/**
 * Where a region is: its range as of an epoch, the stores that hold a replica, and the one that was last known to lead; 0
 * when none was. A hint that may be old: whoever is asked by it checks the epoch.
 *
 * @param term the Raft term in which that store leads, which orders the routes of one epoch; 0: not known. Below cluster version 23 no
 *             route has a term, because older programs cannot decode one.
 */
public record RegionRoute(long region, KeyRange range, RegionEpoch epoch, long leaderStore, List<Long> stores,
    long term) {
  public RegionRoute {
    stores = List.copyOf(stores);
  }

  /** A route without a term. */
  public RegionRoute(long region, KeyRange range, RegionEpoch epoch, long leaderStore, List<Long> stores) {
    this(region, range, epoch, leaderStore, stores, 0);
  }

  /** This route with its leader's term. A route without a leader gets none, so that it never replaces one with a leader. */
  public RegionRoute inTerm(long leaderTerm) {
    return leaderStore == 0 ? this : new RegionRoute(region, range, epoch, leaderStore, stores, leaderTerm);
  }
}
