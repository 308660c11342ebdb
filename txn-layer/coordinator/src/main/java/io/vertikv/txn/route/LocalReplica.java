package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.cache.SharedRows;

/**
 * This store's replica of a region.
 *
 * @param region its id
 * @param store where it lives
 * @param loop it is pinned to
 * @param gateway to its executor, used on that loop
 * @param reads used on that loop
 * @param rows for direct reads on any loop; null: there are none
 */
public record LocalReplica(long region, long store, Loop loop, RegionGateway gateway, LocalReads reads, SharedRows rows,
    RegionLeader leader) {
  /** Whether the replica leads its region, as far as it knows. Any thread. */
  public boolean leads() {
    return leader.leaderStore() == store;
  }
}
