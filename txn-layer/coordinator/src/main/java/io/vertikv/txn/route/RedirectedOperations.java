package io.vertikv.txn.route;

import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * What a region remembers of an attempt's operations that were sent back though others can be run: some of their keys do not lie in it any more, and some
 * do; or it does not know whether they were done before, and another leader may. What is behind them in their lanes would overtake them: so it is sent
 * back too. For the region's loop.
 */
public final class RedirectedOperations {
  /** Null: none was sent back in the attempt. */
  private Set<Lane> lanes;
  private long attempt;

  /** One was refused, whatever the reason. Where its keys lie by the region's settings only the region has seen. */
  public void refused(RegionOperation operation, long ofAttempt, RegionFailure why) {
    if (operation.lane() == null || !comesAgain(operation, why)) return;
    if (lanes == null || ofAttempt != attempt) lanes = Collections.newSetFromMap(new IdentityHashMap<>());
    attempt = ofAttempt;
    lanes.add(operation.lane());
  }

  private static boolean comesAgain(RegionOperation operation, RegionFailure why) {
    if (why instanceof RegionFailure.Unknown) return true;
    return why instanceof RegionFailure.EpochNotMatch(List<RegionRoute> current, SharedSettings settings)
        && (settings.number() != 0 || isCut(operation, current.getFirst()));
  }

  private static boolean isCut(RegionOperation operation, RegionRoute region) {
    if (operation.is(OperationTrait.MAY_NEED_OTHER_KEYS)) return true;
    boolean[] lies = new boolean[2];
    operation.routingKeys(key -> lies[region.range().contains(key) ? 0 : 1] = true);
    // One that names no key needs all, and one whose keys are all here needs a coordinator.
    return lies[0] || !lies[1];
  }

  /** True when one of the same lane and attempt was sent back. */
  public boolean has(Lane lane, long ofAttempt) {
    if (lanes != null && ofAttempt > attempt) lanes = null;
    return lanes != null && ofAttempt == attempt && lanes.contains(lane);
  }
}
