package io.vertikv.txn.route;

import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * The lanes of which a region has sent an operation back during one attempt. The operation needs another region, or another leader, or a later moment:
 * a leader that goes on serving refuses some operations too. Later operations of those lanes are sent back, also if the region has queued them already. That
 * includes operations on other keys, since a write can change a key that it does not name, and the sender's route is too old to order them. For the region's loop.
 */
public final class RedirectedOperations {
  /** Null: none was sent back in the attempt. */
  private Set<Lane> lanes;
  private long attempt;

  /** Notes the end of an operation. @param why null: the operation is done */
  public void refused(RegionOperation operation, long ofAttempt, RegionFailure why) {
    boolean comesAgain = LeaderChannel.bounces(why) || why instanceof RegionFailure.EpochNotMatch;
    // A sender does not wait for its last reads when it ends an attempt, so their refusals may come during a later one.
    if (!comesAgain || operation.lane() == null || ofAttempt < attempt) return;
    if (lanes == null || ofAttempt != attempt) lanes = Collections.newSetFromMap(new IdentityHashMap<>());
    attempt = ofAttempt;
    lanes.add(operation.lane());
  }

  /** True when one of the same lane and attempt was sent back. */
  public boolean has(Lane lane, long ofAttempt) {
    if (lanes != null && ofAttempt > attempt) lanes = null;
    return lanes != null && ofAttempt == attempt && lanes.contains(lane);
  }
}
