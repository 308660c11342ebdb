package io.vertikv.placement.scheduler;

import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;

/**
 * How far a placement rule is met.
 *
 * @param split regions begin at both ends of its range
 * @param regions those for which it is the rule that counts
 * @param placed those of them that have exactly the voters that it demands, on stores that are not lost
 * @param led those of them that are led where it demands
 */
public record RuleProgress(PlacementRule rule, boolean split, int regions, int placed, int led) {
  public boolean met() { return split && placed == regions && led == regions; }

  /** The share of one region in the progress of its rule; null if no rule counts for the region. */
  public static RuleProgress of(RegionEntry region, ClusterView view) {
    PlacementRule rule = view.record().rules().covering(region.region().start(), region.region().end());
    if (rule == null) return null;
    boolean isLed = rule.leader() == null || rule.leader().allows(view.store(region.leader().store()).labels());
    return new RuleProgress(rule, false, 1, isPlaced(region, view) ? 1 : 0, isLed ? 1 : 0);
  }

  /** @param sum of the shares of the rule's regions; null if it has none */
  public static RuleProgress of(PlacementRule rule, RuleProgress sum, ClusterView view) {
    RuleProgress none = new RuleProgress(rule, begins(rule.start(), view) && begins(rule.end(), view), 0, 0, 0);
    return sum == null ? none : none.plus(sum, 1);
  }

  /** Adds the counts of a share, or with the sign -1 takes them away. */
  public RuleProgress plus(RuleProgress share, int sign) {
    return new RuleProgress(rule, split, regions + sign * share.regions, placed + sign * share.placed,
        led + sign * share.led);
  }

  private static boolean begins(Bytes edge, ClusterView view) {
    RegionEntry region = view.regions().at(edge);
    return edge.length() == 0 || region != null && region.region().start().equals(edge);
  }

  private static boolean isPlaced(RegionEntry region, ClusterView view) {
    RegionFit fit = new RegionFit(view, region);
    if (fit.missing() != null || !fit.extra().isEmpty() || region.peers().isJoint() || view.holdsReplicas(region))
      return false;
    for (int p = 0; p < region.peers().size(); p++) {
      RegionPeer peer = region.peers().at(p);
      if (fit.lost(peer) || fit.demandOf(p).role().votes() == (peer.role() == PeerRole.LEARNER)) return false;
    }
    return true;
  }
}
