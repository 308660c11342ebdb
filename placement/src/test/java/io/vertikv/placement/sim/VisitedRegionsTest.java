package io.vertikv.placement.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.RegionCondition;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.scheduler.RuleProgress;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Placement's work follows the changes and not the size of the cluster. Regions are reported only when they change. */
class VisitedRegionsTest {
  private static final int MINUTE = 60_000;
  private static final int REGIONS_PER_STORE = 100;
  /** A region is looked up to be found, to be assessed, and for each of its neighbours. */
  private static final int VISITS_PER_REGION_MAX = 6;

  private SimulatedCluster cluster;

  /** A balanced cluster in five zones, with a rule for all keys. */
  private void start(int stores, int regions) {
    cluster = new SimulatedCluster(1);
    for (int i = 0; i < stores; i++) cluster.addStore(1L << 42, StoreLabels.of("zone", "z" + i % 5));
    cluster.addRegions(regions, i -> new long[]{1 + i % stores, 1 + (i + 1) % stores, 1 + (i + 2) % stores});
    cluster.allServing();
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, true));
    rule("all", Bytes.EMPTY, Bytes.EMPTY, 3);
    cluster.lead();
    cluster.run(MINUTE);
  }

  private void rule(String id, Bytes start, Bytes end, int replicas, LabelConstraint... leader) {
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule(id, start, end, id.length(),
        PlacementRule.demands(replicas, List.of(), List.of(leader), List.of("zone")))));
  }

  private void set(PlacementSetting setting, long value) {
    cluster.apply(new ClusterCommand.Configure(0, Map.of(setting, value)));
  }

  private long visitsOf(Runnable work) {
    long before = cluster.overview().regionVisits();
    work.run();
    return cluster.overview().regionVisits() - before;
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  void anIdleClusterAndItsCountsVisitNoRegion(int stores) {
    start(stores, stores * REGIONS_PER_STORE);
    assertEquals(0, visitsOf(() -> {
      cluster.run(5 * MINUTE);
      set(PlacementSetting.STORE_ADDS_PER_MINUTE, 60);
      cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.BALANCE_LEADERS, false));
      cluster.run(MINUTE);
      assertEquals(Set.of(0), Set.copyOf(cluster.overview().regionCounts().values()));
      assertEquals(List.of(), cluster.overview().warnings());
    }));
    assertTrue(visitsOf(() -> assertTrue(cluster.overview().rules().getFirst().met())) <= 2);
  }

  @Test
  void aRuleVisitsTheRegionsOfItsRange() {
    List<Long> visits = Stream.of(1_000, 10_000).map(regions -> {
      start(10, regions);
      return visitsOf(() -> {
        rule("range", SimulatedCluster.key(100), SimulatedCluster.key(150), 3);
        cluster.run(MINUTE);
        assertEquals(List.of(regions - 50, 50), cluster.overview().rules().stream().map(RuleProgress::placed).toList());
      });
    }).toList();
    assertEquals(visits.getFirst(), visits.getLast());
    assertTrue(visits.getFirst() <= 50 * VISITS_PER_REGION_MAX, visits::toString);
  }

  @Test
  void aStoreThatIsDownCostsTheSameAmongTenAndAHundred() {
    List<Long> visits = Stream.of(10, 100).map(stores -> {
      start(stores, stores * REGIONS_PER_STORE);
      set(PlacementSetting.DOWN_AFTER_MILLIS, MINUTE);
      set(PlacementSetting.REGION_TOLERANCE_PERMILLE, 1_000);
      set(PlacementSetting.LEADER_TOLERANCE_PERMILLE, 1_000);
      set(PlacementSetting.STORE_ADDS_PER_MINUTE, 10_000);
      set(PlacementSetting.STORE_ADDING_MAX, 1_000);
      return visitsOf(() -> {
        cluster.kill(1);
        cluster.run(3 * MINUTE);
        assertEquals(0, cluster.overview().store(1).orElseThrow().share().peers());
      });
    }).toList();
    assertTrue(visits.getLast() < 1.5 * visits.getFirst(), visits::toString);
  }

  @Test
  void aSettingForAllRegionsVisitsThemOnceInBoundedSteps() {
    start(10, 16_000);
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, false));
    cluster.run(MINUTE);
    long all = visitsOf(() -> {
      assertTrue(visitsOf(() -> set(PlacementSetting.SPLIT_REGION_BYTES, 1 << 30)) < 6_000);
      assertTrue(cluster.overview().isRecounting());
      for (int second = 0; second < 10; second++) assertTrue(visitsOf(() -> cluster.run(1_000)) < 6_000);
    });
    assertEquals(16_000, all, 10);
    assertFalse(cluster.overview().isRecounting());
  }

  @Test
  void smallRegionsWaitUnvisitedUntilTheyMayMergeAndPinnedOnesUntilTheyAreReleased() {
    start(10, 100);
    List<Bytes> pin = List.of(SimulatedCluster.key(1));
    cluster.apply(new ClusterCommand.PinBoundaries(pin, true));
    for (SimulatedRegion region : cluster.regions()) {
      cluster.resize(region, 1_000);
      region.keys = 1;
      cluster.report(region);
    }
    cluster.run(MINUTE);
    assertEquals(0, visitsOf(() -> cluster.run(50 * MINUTE)));
    cluster.run(30 * MINUTE);
    assertEquals(2, cluster.overview().regionCount());
    cluster.apply(new ClusterCommand.PinBoundaries(pin, false));
    cluster.run(5 * MINUTE);
    assertEquals(1, cluster.overview().regionCount());
  }

  /** The census sees only changes, so this compares it with a look at every region. */
  @Test
  void afterAnyMixOfChangesTheCountsAreExactAndNoWorkIsOverlooked() {
    for (long seed = 1; seed <= 12; seed++) {
      start(6, 18);
      set(PlacementSetting.DOWN_AFTER_MILLIS, MINUTE);
      SplittableRandom random = new SplittableRandom(seed);
      long mortal = 1 + random.nextInt(6);
      for (int i = 0; i < 8; i++) {
        change(random, mortal);
        cluster.run(4 * MINUTE);
        assertExact("seed " + seed + ", change " + i);
      }
    }
  }

  private void change(SplittableRandom random, long mortal) {
    long store = 1 + random.nextInt(6);
    int from = 1 + random.nextInt(10);
    StoreRecord record = cluster.state().stores().get(store);
    StoreLabels labels = StoreLabels.of("zone", "z" + random.nextInt(5));
    switch (random.nextInt(9)) {
      case 0 -> cluster.kill(mortal);
      case 1 -> {
        cluster.revive(mortal);
        List.copyOf(cluster.regions()).forEach(cluster::report);
      }
      case 2 -> cluster.apply(new ClusterCommand.DrainStore(store, !record.draining()));
      case 3 -> cluster.apply(new ClusterCommand.PutStore(store, record.addresses(), labels));
      case 4 -> rule("range", SimulatedCluster.key(from), SimulatedCluster.key(from + 5), 3 + random.nextInt(4));
      case 5 -> rule("leaders", SimulatedCluster.key(from), Bytes.EMPTY, 3,
          LabelConstraint.parse("zone=z" + random.nextInt(5)));
      case 6 -> cluster.apply(new ClusterCommand.RemoveRule(List.of("all", "range", "leaders").get(random.nextInt(3))));
      case 7 -> set(PlacementSetting.REPLICAS, 3 + random.nextInt(4));
      default -> cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.REPLICA_REPAIR, random.nextInt(3) > 0));
    }
  }

  private void assertExact(String run) {
    PlacementQueries now = cluster.overview();
    List<RegionEntry> all = now.regionsFrom(Bytes.EMPTY, 1_000);
    Map<RegionCondition, Predicate<RegionEntry>> conditions = Map.of(
        RegionCondition.MISSING_PEER, region -> region.peers().size() < now.demanded(region),
        RegionCondition.EXTRA_PEER, region -> region.peers().size() > now.demanded(region),
        RegionCondition.LOST_STORE,
        region -> region.peers().list().stream().anyMatch(peer -> !cluster.alive(peer.store())));
    conditions.forEach((condition, test) -> assertEquals(all.stream().filter(test).toList(),
        now.regions(condition, Bytes.EMPTY, 1_000), run + ": " + condition));
    for (RuleProgress progress : now.rules()) {
      Predicate<RegionEntry> covered = region -> progress.rule()
          .equals(now.record().rules().covering(region.region().start(), region.region().end()));
      assertEquals(all.stream().filter(covered).count(), progress.regions(), run + ": " + progress);
    }
    if (!now.record().config().runs(SchedulerName.REPLICA_REPAIR)) return;
    for (RegionEntry region : all) {
      List<String> checks = now.explain(region.id());
      assertTrue(checks.stream().noneMatch(line -> line.matches("(replica-repair|split): .*: .*")),
          run + ": " + checks);
    }
  }
}
