package io.vertikv.server.core;

import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;

/** Follows the replicas of a store without passing over all of them. Called on the loop of these replicas. */
public interface ReplicaObserver {
  /** Called once a second, with the replicas that are new or have changed, and a few others in turn. */
  void visit(StoreLoop loop, List<RegionHost.Hosted> replicas);

  /** The replica has left the loop, for good or in order to move. */
  void gone(StoreLoop loop, RegionHost.Hosted replica);
}
