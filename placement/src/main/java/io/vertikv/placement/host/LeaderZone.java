package io.vertikv.placement.host;

import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.RuleBook;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The stores on which the rules want leaders, and so the placement leader: every write needs a timestamp from it. */
final class LeaderZone {
  /** The zone of the present leader counts so much more, so that two zones with about as many leaders do not take turns. */
  private static final double PRESENT_WEIGHT = 1.5;

  private LeaderZone() {}

  /**
   * Of several rules, the zone whose stores lead most regions. Empty if no rule's zone leads any.
   *
   * @param present the store of the placement leader
   */
  static Set<Long> of(RuleBook rules, List<StoreStatus> stores, long present) {
    Set<Long> best = Set.of();
    double most = 0;
    for (PlacementRule rule : rules.rules()) {
      Demand demand = rule.leader();
      if (demand == null) continue;
      Set<Long> zone = new TreeSet<>();
      double leaders = 0;
      for (StoreStatus store : stores) {
        if (!store.record().keepsData() || !demand.allows(store.record().labels())) continue;
        zone.add(store.record().id());
        leaders += store.share().leaders();
      }
      if (zone.contains(present)) leaders *= PRESENT_WEIGHT;
      if (leaders > most) {
        most = leaders;
        best = zone;
      }
    }
    return best;
  }
}
