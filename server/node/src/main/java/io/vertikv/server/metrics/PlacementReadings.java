package io.vertikv.server.metrics;

import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.RegionCondition;
import io.vertikv.placement.driver.RegionHealth;
import io.vertikv.placement.driver.ReplicaWarning;
import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.OperatorStatus;
import io.vertikv.placement.scheduler.LayoutStatus;
import io.vertikv.placement.scheduler.Obstacle;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A copy of what the placement leader knows, which any thread may read.
 *
 * @param gaps    ranges that no region has reported to this leader
 * @param running operators by kind
 * @param ended   operators by outcome, in this leader's term
 */
public record PlacementReadings(List<StoreStatus> stores, int regions, int leaderless, int gaps,
    Map<RegionCondition, Integer> conditions,
    Map<OperatorKind, Integer> running, Map<OperatorStatus, Long> ended, PlacementConfig config,
    List<ReplicaWarning> warnings, long removalLeftMillis, List<Obstacle> obstacles, LayoutStatus layout) {

  /** On the loop of the placement group. */
  public static PlacementReadings of(PlacementQueries cluster) {
    Map<OperatorKind, Integer> running = new EnumMap<>(OperatorKind.class);
    for (OperatorKind kind : OperatorKind.values()) running.put(kind, 0);
    for (Operator operator : cluster.operators()) running.merge(operator.kind(), 1, Integer::sum);
    Map<OperatorStatus, Long> ended = new EnumMap<>(OperatorStatus.class);
    for (OperatorStatus how : OperatorStatus.values())
      if (how != OperatorStatus.RUNNING) ended.put(how, cluster.ended(how));
    return new PlacementReadings(cluster.stores(), cluster.regionCount(), cluster.count(RegionHealth.LEADERLESS),
        cluster.gaps(), cluster.regionCounts(), running, ended,
        cluster.record().config(), cluster.warnings(), cluster.removalLeftMillis(), cluster.obstacles(),
        cluster.layout());
  }
}
