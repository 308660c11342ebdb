package io.vertikv.placement.operator;

import io.vertikv.placement.cluster.PlacementSetting;

/** What an operator is for, with the limit on how many there may be at a time. */
public enum OperatorKind {
  REPLICA(PlacementSetting.REPLICA_OPERATORS_MAX),
  EVICT(PlacementSetting.LEADER_OPERATORS_MAX),
  SPLIT(PlacementSetting.SPLIT_OPERATORS_MAX),
  HOT(PlacementSetting.HOT_OPERATORS_MAX),
  LEADER(PlacementSetting.LEADER_OPERATORS_MAX),
  REGION(PlacementSetting.REGION_OPERATORS_MAX),
  MERGE(PlacementSetting.MERGE_OPERATORS_MAX),
  /** By hand: as many as somebody types. */
  ADMIN(null);

  private final PlacementSetting limit;

  OperatorKind(PlacementSetting limit) { this.limit = limit; }

  /** Null: none. */
  PlacementSetting limit() {
    return limit;
  }
}
