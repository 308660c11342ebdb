package io.vertikv.server.core;

import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;

/** Follows the replicas of a store without passing over all of them. Called on the loop of these replicas. */
public interface ReplicaObserver {
  /** Called once a second, with the replicas that are new or have changed, and a few others in turn. */
  void visit(StoreLoop loop, List<RegionHost.Hosted> replicas);

  /**
   * A peer of this leader has caught up after an absence. The peer's store is not ready until that is known of all its replicas, and their
   * visits would take a second for each {@link StoreLoop#GROUPS_PER_SECOND}.
   */
  default void peerReturned(RegionHost.Hosted leader) {}

  /** The replica has left the loop, for good or in order to move. */
  void gone(StoreLoop loop, RegionHost.Hosted replica);
}
