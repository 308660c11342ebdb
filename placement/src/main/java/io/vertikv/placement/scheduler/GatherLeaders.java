package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.topology.RegionBag;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;

/**
 * Moves leaders to the leading store of the {@link LeaderLayout}: what {@code balance-leaders} does while the leaders are gathered. A
 * region stays where a rule or an operator wants it led. Stores that give up their leaders do so at their own pace.
 */
final class GatherLeaders {
  private static final SchedulerName NAME = SchedulerName.BALANCE_LEADERS;
  private static final int REGIONS_TRIED = 16;

  private GatherLeaders() {}

  static Proposal propose(ClusterView view, SchedulerCounts tally) {
    StoreEntry to = view.store(view.layout().gathersOn(view));
    if (to == null) return tally.none(NAME, Reason.NOTHING_TO_DO);
    if (!view.wantsLeaders(to) || ClusterView.isCatchingUp(to)) return tally.none(NAME, Reason.NO_TARGET);
    Reason reason = Reason.BALANCED;
    for (StoreEntry from : view.stores()) {
      if (from.id() == to.id() || view.leaders(from) == 0) continue;
      if (!view.wantsLeaders(from) && !view.leadsWhileRemoved(from)) continue;
      reason = Reason.NO_REGION;
      RegionEntry region = movable(from.leaders(), to, view);
      if (region != null)
        return new Proposal(region.id(), OperatorKind.LEADER, new OperatorGoal.MoveLeader(to.id()),
            "store " + to.id() + " is to lead all regions");
    }
    return tally.none(NAME, reason);
  }

  /** Null: none of a few regions can move. */
  private static RegionEntry movable(RegionBag led, StoreEntry to, ClusterView view) {
    int begin = led.size() == 0 ? 0 : view.random().nextInt(led.size());
    for (int i = 0; i < Math.min(REGIONS_TRIED, led.size()); i++) {
      RegionEntry region = led.at((begin + i) % led.size());
      RegionPeer peer = region.peers().onStore(to.id());
      boolean able = peer != null && peer.role() == PeerRole.VOTER && region.health().good(peer.id());
      if (able && !view.busy(region) && !view.layout().isTransferred(region) && view.mayLead(region, to))
        return region;
    }
    return null;
  }
}
