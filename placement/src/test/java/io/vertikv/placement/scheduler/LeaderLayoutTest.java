package io.vertikv.placement.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.report.Traffic;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.store.group.Succession;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderLayoutTest {
  private final SmallCluster cluster = new SmallCluster(3);

  private void allowGathering() {
    for (long store : cluster.state.stores().keySet())
      cluster.apply(new ClusterCommand.PutVersion(store, ClusterVersion.newest().node()));
    cluster.apply(
        new ClusterCommand.RaiseVersion(Feature.GATHERED_LEADERS.since(),
            new TreeSet<>(cluster.state.stores().keySet())));
    assertEquals(Feature.GATHERED_LEADERS.since(), cluster.state.versions().cluster());
  }

  private void uses(long store, int loopsPermille, int workersPermille, int cachePermille) {
    StoreUsage usage = new StoreUsage(loopsPermille, workersPermille, cachePermille, Traffic.NONE);
    cluster.stores.heard(new StoreReport(store, cluster.stores.get(store).report().disk(), 0, 0,
        new StoreReport.Condition(1, 0, 1, usage)), cluster.now);
  }

  @ParameterizedTest
  @CsvSource({"none, 3", "drained, 0", "restarted, 0", "forgotten, 0"})
  void theLastLeadingStoreIsNamedOnlyWhileItServes(String event, long named) {
    cluster.store(4, StoreLabels.NONE);
    cluster.set(PlacementSetting.REPLICAS, 4);
    allowGathering();
    long[] startMillis = {0};
    LeaderLayout layout = new LeaderLayout(new Succession.Plan(3, 2), _ -> startMillis[0], cluster.now);
    layout.advance(cluster.view());
    cluster.set(PlacementSetting.GATHER_LEADERS, 0);
    cluster.store(5, StoreLabels.NONE);
    if (event.equals("restarted")) startMillis[0] = 5;
    if (event.equals("drained")) cluster.apply(new ClusterCommand.DrainStore(3, true));
    if (event.equals("forgotten")) cluster.forget(3);
    layout.advance(cluster.view());
    assertEquals(named, layout.plan().lastLeading());
  }

  @Test
  void nothingIsKnownToFitAStoreThatHasNotReported() {
    cluster.apply(new ClusterCommand.PutStore(4, new StoreAddresses("host4", "", ""), StoreLabels.NONE));
    allowGathering();
    OverloadedStores overloads = new OverloadedStores();
    assertTrue(overloads.fitOneStore(cluster.view().stores().subList(0, 3), cluster.view()));
    assertFalse(overloads.fitOneStore(cluster.view().stores(), cluster.view()));
    uses(1, 900, 0, 0);
    overloads.advance(cluster.view());
    uses(1, 0, 0, 0);
    assertFalse(overloads.fitOneStore(cluster.view().stores().subList(0, 3), cluster.view()), "after an overload");
  }

  @ParameterizedTest
  @CsvSource({"900, 0", "0, 900"})
  void leadersThatHaveSpreadForThreadsGatherAgainThoughTheCachesAreFull(int loopsPermille, int workersPermille) {
    allowGathering();
    for (long id = 1; id <= 2; id++) cluster.load(cluster.region(id, 1, 2, 3), 10 * SmallCluster.MIB, 0);
    LeaderLayout layout = new LeaderLayout(new Succession.Plan(1, 2), _ -> 0, cluster.now);
    for (boolean overloaded : List.of(true, false)) {
      for (long millis : List.of(0L, layout.status(cluster.view()).waitMillis())) {
        cluster.pass(millis);
        uses(1, overloaded ? loopsPermille : 0, overloaded ? workersPermille : 0, 1_000);
        layout.advance(cluster.view());
      }
      assertEquals(!overloaded, layout.plan().isGathered());
    }
  }
}
