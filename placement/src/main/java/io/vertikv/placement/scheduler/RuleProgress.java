package io.vertikv.placement.scheduler;

import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.RuleBook;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

  /** Of all rules, by id. Visits every region. */
  public static List<RuleProgress> of(ClusterView view) {
    RuleBook book = view.record().rules();
    Map<String, RuleProgress> all = new TreeMap<>();
    for (PlacementRule rule : book.rules())
      all.put(rule.id(), new RuleProgress(rule, begins(rule.start(), view) && begins(rule.end(), view), 0, 0, 0));
    for (RegionEntry region : view.regions().all()) {
      PlacementRule rule = book.covering(region.region().start(), region.region().end());
      if (rule != null) all.put(rule.id(), all.get(rule.id()).with(region, view));
    }
    return List.copyOf(all.values());
  }

  private static boolean begins(Bytes edge, ClusterView view) {
    RegionEntry region = view.regions().at(edge);
    return edge.length() == 0 || region != null && region.region().start().equals(edge);
  }

  private RuleProgress with(RegionEntry region, ClusterView view) {
    StoreEntry leader = view.store(region.leader().store());
    boolean isLed = rule.leader() == null || leader != null && rule.leader().allows(leader.labels());
    return new RuleProgress(rule, split, regions + 1, placed + (isPlaced(region, view) ? 1 : 0), led + (isLed ? 1 : 0));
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
