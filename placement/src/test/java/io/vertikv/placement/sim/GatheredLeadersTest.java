package io.vertikv.placement.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.report.Traffic;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.scheduler.LayoutStatus;
import io.vertikv.placement.scheduler.SpreadCause;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.Succession.Plan;
import io.vertikv.store.version.Feature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three stores in three zones. The first leads all regions in the beginning. */
class GatheredLeadersTest {
  private static final long MINUTE = 60_000;
  private static final int REGIONS = 12;
  private static final List<Long> EVEN = List.of(4L, 4L, 4L);

  private final SimulatedCluster cluster = new SimulatedCluster(101);

  private void found(int regions) {
    for (int i = 1; i <= 3; i++) cluster.addStore(1024 * SimulatedCluster.GIB, StoreLabels.of("zone", "z" + i));
    cluster.allServing();
    cluster.addRegions(regions, _ -> new long[]{1, 2, 3});
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, false));
  }

  private void upgrade() {
    cluster.apply(new ClusterCommand.RaiseVersion(Feature.GATHERED_LEADERS.since(), new TreeSet<>(Set.of(1L, 2L, 3L))));
  }

  private void start(int regions) {
    found(regions);
    upgrade();
    cluster.lead();
    cluster.run(MINUTE);
    assertEquals(new Plan(1, 2), layout().plan());
    assertEquals(0, cluster.transfers);
  }

  private LayoutStatus layout() { return cluster.overview().layout(); }

  private List<Long> leaders() {
    return LongStream.rangeClosed(1, 3)
        .mapToObj(store -> cluster.regions().stream().filter(region -> region.leaderStore() == store).count()).toList();
  }

  private SimulatedRegion region(int position) { return List.copyOf(cluster.regions()).get(position); }

  private void set(PlacementSetting setting, long value) {
    cluster.apply(new ClusterCommand.Configure(0, Map.of(setting, value)));
  }

  private void loadLoops(int permille) {
    cluster.usage = share -> new StoreUsage((int) (share * permille), 0, 0, Traffic.NONE);
  }

  private void rule(int regions, String zone) {
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("r", Bytes.EMPTY,
        regions == REGIONS ? Bytes.EMPTY : SimulatedCluster.key(regions), 1,
        PlacementRule.demands(3, List.of(), List.of(LabelConstraint.in("zone", zone)), List.of("zone")))));
  }

  private void newPlacementLeader() {
    cluster.heardPlan = layout().plan();
    cluster.lead();
  }

  /** The leaders come to be so within two minutes, and then none moves. */
  private void expect(List<Long> leaders) {
    cluster.run(2 * MINUTE);
    assertEquals(leaders, leaders(), layout().text());
    long transfers = cluster.transfers;
    cluster.run(10 * MINUTE);
    assertEquals(transfers, cluster.transfers, "leaders move back and forth");
  }

  private void expectSpread(SpreadCause cause) {
    expect(EVEN);
    assertEquals(Optional.of(cause), layout().cause());
    assertEquals("spread", layout().label());
  }

  private void expectGatheredOn(long store) {
    expect(
        LongStream.rangeClosed(1, 3).mapToObj(each -> each == store ? (long) cluster.regions().size() : 0L).toList());
    assertEquals(store, layout().plan().leading());
    assertEquals(store, cluster.overview().gathersOn());
  }

  @Test
  void gatheredLeadersAreExplainedAndNoObstacle() {
    start(REGIONS);
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.BALANCE_LEADERS, false));
    expectGatheredOn(1);
    assertEquals(List.of(), cluster.overview().obstacles());
    assertEquals("Leaders are gathered on store 1, because that makes writes faster. Its successor is store 2. "
        + "They spread after 30 s of overload, or when there are more stores than replicas.", layout().text());
  }

  @Test
  void theyGatherOnlyAfterTheUpgradeAndWithTheSetting() {
    found(REGIONS);
    cluster.lead();
    assertEquals("undecided", layout().label());
    expectSpread(SpreadCause.UPGRADE);
    upgrade();
    expectGatheredOn(1);
    set(PlacementSetting.GATHER_LEADERS, 0);
    expectSpread(SpreadCause.SETTING);
  }

  @Test
  void overloadSpreadsThemAndOnlyAMuchLowerLoadGathersThemWhereTheyWere() {
    start(REGIONS);
    for (int i = 0; i < REGIONS; i++) cluster.handOver(region(i), 3);
    loadLoops(650);
    expectGatheredOn(3);
    loadLoops(900);
    cluster.run(20_000);
    assertTrue(layout().plan().isGathered() && layout().leftMillis().orElseThrow() < 30_000, layout().text());
    expectSpread(SpreadCause.LOOPS);
    loadLoops(450);
    expectSpread(SpreadCause.LOOPS);
    loadLoops(300);
    expectGatheredOn(3);
  }

  @Test
  void spreadLeadersKeepTheLastLeadingStoreUnderANewPlacementLeaderAndGatherThere() {
    start(REGIONS);
    for (int i = 0; i < REGIONS; i++) cluster.handOver(region(i), 3);
    expectGatheredOn(3);
    loadLoops(900);
    expectSpread(SpreadCause.LOOPS);
    newPlacementLeader();
    expectSpread(SpreadCause.EARLIER);
    assertEquals(new Plan(0, 0, 3), layout().plan());
    loadLoops(0);
    expectGatheredOn(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLastLeadingStoreIsForgottenWhenItRestartsOrFallsSilent(boolean restarts) {
    start(REGIONS);
    cluster.reportEvery(10_000);
    set(PlacementSetting.GATHER_LEADERS, 0);
    expectSpread(SpreadCause.SETTING);
    assertEquals(1, layout().plan().lastLeading());
    if (restarts) cluster.driver().registered(1, 0, cluster.now());
    else cluster.kill(1);
    cluster.run(MINUTE);
    cluster.revive(1);
    expectSpread(SpreadCause.SETTING);
    assertEquals(Plan.SPREAD, layout().plan());
  }

  @Test
  void shortOverloadsMoveNothing() {
    start(REGIONS);
    for (int i = 0; i < 20; i++) {
      loadLoops(i % 2 == 0 ? 1000 : 0);
      cluster.run(20_000);
    }
    assertEquals(0, cluster.transfers);
  }

  @Test
  void aLoadThatVariesAroundTheLimitSpreadsThemAfterTheUsualWait() {
    start(REGIONS);
    for (int i = 0; i < 5; i++) {
      loadLoops(i % 2 == 0 ? 720 : 660);
      cluster.run(10_000);
    }
    assertEquals("spread", layout().label());
    expectSpread(SpreadCause.LOOPS);
  }

  @Test
  void busyWorkersSpreadThem() {
    start(REGIONS);
    cluster.usage = share -> new StoreUsage(0, (int) (share * 900), 0, Traffic.NONE);
    expectSpread(SpreadCause.WORKERS);
  }

  @Test
  void dataThatOutgrowsTheCacheSpreadsThemUntilItsLoadEnds() {
    start(REGIONS);
    cluster.reportEvery(10_000);
    cluster.regions().forEach(region -> region.readPerSecond = 50_000);
    cluster.usage = share -> new StoreUsage(0, 0, 1000, share > 0.5 ? new Traffic(1000, 100_000) : Traffic.NONE);
    expectSpread(SpreadCause.CACHE);
    cluster.regions().forEach(region -> region.readPerSecond = 0);
    cluster.usage = _ -> new StoreUsage(0, 0, 1000, Traffic.NONE);
    cluster.run(5 * MINUTE);
    expectGatheredOn(1);
  }

  @Test
  void aLoadThatLooksLowOnlyWhileTheyAreSpreadGathersThemEverMoreSeldom() {
    start(REGIONS);
    cluster.usage = share -> new StoreUsage(share > 0.9 ? 900 : 50, 0, 0, Traffic.NONE);
    cluster.run(150 * MINUTE);
    long transfers = cluster.transfers;
    cluster.run(100 * MINUTE);
    assertEquals(transfers, cluster.transfers);
  }

  @Test
  void aFourthStoreSpreadsThemAlsoWhileItIsDown() {
    start(REGIONS);
    cluster.addStores(1);
    cluster.run(10 * MINUTE);
    assertEquals(List.of(3L, 3L, 3L), leaders());
    cluster.kill(4);
    cluster.run(40 * MINUTE);
    assertEquals(Optional.of(SpreadCause.STORES), layout().cause());
  }

  @Test
  void aDrainedOrSlowStoreGivesAllToItsSuccessorAndGetsNoneBack() {
    start(REGIONS);
    cluster.apply(new ClusterCommand.DrainStore(1, true));
    expectGatheredOn(2);
    cluster.apply(new ClusterCommand.DrainStore(1, false));
    expectGatheredOn(2);
    cluster.slowScore(2, 100);
    expectGatheredOn(3);
    cluster.slowScore(2, 1);
    expectGatheredOn(3);
    assertEquals(2 * REGIONS, cluster.transfers);
  }

  @Test
  void aSlowStoreLosesAllLeadersAndPlacementInOneRoundAndIsNotChosenWhenTheyGatherAgain() {
    start(64);
    cluster.slowScore(1, 100);
    while (cluster.transfers == 0) cluster.run(1_000);
    assertEquals(64, cluster.transfers);
    assertEquals(2, cluster.overview().gathersOn());
    newPlacementLeader();
    expectGatheredOn(2);
    loadLoops(900);
    expect(List.of(0L, 32L, 32L));
    loadLoops(0);
    expectGatheredOn(2);
    assertEquals(3, layout().plan().successor());
  }

  @Test
  void aNewPlacementLeaderGoesOnWithAnEviction() {
    start(3_000);
    cluster.slowScore(1, 100);
    while (layout().plan().leading() == 1) cluster.run(1_000);
    newPlacementLeader();
    cluster.runUntilQuiet(60 * MINUTE);
    assertEquals(List.of(0L, 3_000L, 0L), leaders());
    assertEquals(3_000, cluster.transfers);
  }

  @Test
  void aStoppingStoreIsFollowedByItsSuccessorThoughAnotherLeadsMore() {
    start(REGIONS);
    cluster.handOver(region(0), 3);
    cluster.driver().stopping(1, true);
    cluster.run(3_000);
    assertEquals(new Plan(2, 3), layout().plan());
  }

  @Test
  void leadersThatAFailoverHasScatteredGatherAtOnce() {
    start(REGIONS);
    cluster.kill(1);
    cluster.handOver(region(0), 3);
    newPlacementLeader();
    cluster.run(4_000);
    assertEquals(List.of(0L, 12L, 0L), leaders());
    cluster.revive(1);
    expectGatheredOn(2);
  }

  @Test
  void aTransferOfAllRegionsIsNotUndoneWhileItRuns() {
    start(REGIONS);
    newPlacementLeader();
    for (int i = 0; i < REGIONS; i++) {
      cluster.run(3_000);
      cluster.handOver(region(i), 3);
    }
    expectGatheredOn(3);
    assertEquals(3, cluster.transfers, "placement moves only the rest, once store 3 leads over twice as many");
  }

  @Test
  void regionsThatAnOperatorHasMovedStayAndDrawNoOthers() {
    start(REGIONS);
    for (int i = 0; i < 10; i++)
      cluster.driver().submit(region(i).region.id(), new OperatorGoal.MoveLeader(3), "test", cluster.now());
    expect(List.of(2L, 0L, 10L));
    assertTrue(layout().text().startsWith("Leaders are gathered on store 1 (all but 10)"), layout().text());
    cluster.handOver(region(0), 2);
    expect(List.of(3L, 0L, 9L));
    cluster.handOver(region(0), 3);
    expect(List.of(3L, 0L, 9L));
  }

  @Test
  void rulesWin() {
    start(REGIONS);
    rule(3, "z3");
    expect(List.of(9L, 0L, 3L));
    rule(REGIONS, "z2");
    expectGatheredOn(2);
  }

  @Test
  void aDistantStoreLosesThemUnlessARuleWantsThemThere() {
    start(REGIONS);
    cluster.driver().distant(Set.of(1L));
    cluster.run(8_000);
    cluster.driver().distant(Set.of());
    expectGatheredOn(1);
    cluster.driver().distant(Set.of(1L));
    expectGatheredOn(2);
    assertEquals(3, layout().plan().successor());
    rule(REGIONS, "z1");
    expectGatheredOn(1);
  }

  @Test
  void aNewPlacementLeaderKeepsLeadersSpreadUnderLoad() {
    start(REGIONS);
    loadLoops(900);
    expectSpread(SpreadCause.LOOPS);
    newPlacementLeader();
    expectSpread(SpreadCause.EARLIER);
    assertFalse(layout().leftMillis().isPresent());
  }

  @Test
  void tenThousandRegionsGatherWithOneTransferEach() {
    start(10_000);
    for (SimulatedRegion region : List.copyOf(cluster.regions()).subList(0, 6_000))
      cluster.handOver(region, 2 + region.region.id() / 4 % 2);
    cluster.runUntilQuiet(60 * MINUTE);
    assertEquals(List.of(10_000L, 0L, 0L), leaders());
    assertEquals(6_000, cluster.transfers);
  }
}
