package io.vertikv.placement.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.version.Feature;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class GrowthSettingsTest {
  private static final ClusterState SINGLE = ClusterState.founded(1)
      .apply(new ClusterCommand.RaiseVersion(Feature.NEWEST, new TreeSet<>(Set.of(1L)))).state();

  @Test
  void aNumberOfReplicasThatRisesByItselfOrIsHigherStays() {
    assertEquals(Optional.empty(), GrowthSettings.next(SINGLE));
    assertEquals(Optional.empty(), GrowthSettings.next(withReplicas(5)));
  }

  @Test
  void oneReplicaAndAPausedRepairAreChanged() {
    ClusterState state = withReplicas(1).apply(new ClusterCommand.SwitchScheduler(SchedulerName.REPLICA_REPAIR, false))
        .state();
    for (int i = 0; i < 2; i++) state = state.apply(GrowthSettings.next(state).orElseThrow()).state();
    assertEquals(3, state.replicas());
    assertTrue(state.config().runs(SchedulerName.REPLICA_REPAIR));
    assertEquals(Optional.empty(), GrowthSettings.next(state));
  }

  private static ClusterState withReplicas(long count) {
    return SINGLE.apply(new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, count))).state();
  }
}
