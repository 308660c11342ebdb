package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementSetting;
import java.util.Optional;

/**
 * Times the record's {@code ReplicaHold} by the leader's monotonic clock. A new leader cannot know how long the hold
 * has lasted, so it waits for the whole delay.
 */
final class RemovalDelay {
  private ClusterState record;
  private long sinceMillis;

  RemovalDelay(ClusterState record, long now) {
    this.record = record;
    sinceMillis = now;
  }

  void recorded(ClusterState next, long now) {
    if (next.hold().number() != record.hold().number()) sinceMillis = now;
    record = next;
  }

  /** 0: no replicas are held, or their time is over. */
  long leftMillis(long now) {
    long delay = record.config().get(PlacementSetting.REPLICA_REMOVAL_DELAY_MILLIS);
    return record.hold().isActive() ? Math.max(0, delay - (now - sinceMillis)) : 0;
  }

  Optional<ClusterCommand> wish(long now) {
    return record.hold().isActive() && leftMillis(now) == 0
        ? Optional.of(new ClusterCommand.EndHold(record.hold().number()))
        : Optional.empty();
  }
}
