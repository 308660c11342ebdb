package io.vertikv.placement.cluster;

import java.util.Map;
import java.util.Optional;

/**
 * What placement must change before other stores join a former single node, so that its data gets replicas. One replica and a paused
 * repair were the only possibility there, so they do not count as an operator's choice.
 */
public final class GrowthSettings {
  private GrowthSettings() {}

  /** Empty: nothing is left to change. Every cluster version knows these commands. */
  public static Optional<ClusterCommand> next(ClusterState record) {
    long replicas = PlacementSetting.REPLICAS.standard();
    if (!record.grows() && record.replicas() < replicas)
      return Optional.of(
          new ClusterCommand.Configure(record.config().version(), Map.of(PlacementSetting.REPLICAS, replicas)));
    return record.config().runs(SchedulerName.REPLICA_REPAIR)
        ? Optional.empty()
        : Optional.of(new ClusterCommand.SwitchScheduler(SchedulerName.REPLICA_REPAIR, true));
  }
}
