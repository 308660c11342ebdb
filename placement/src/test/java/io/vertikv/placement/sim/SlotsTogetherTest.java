package io.vertikv.placement.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.report.Traffic;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The regions of one slot come to be led by one store, beside all other schedulers, and then nothing moves. */
class SlotsTogetherTest {
  private static final long HOUR = 3_600_000;
  private static final int PER_SLOT = 6;

  private final SimulatedCluster cluster = new SimulatedCluster(81);
  private int slotsLookedUp;

  private static int number(RegionDescriptor region) {
    return region.start().length() == 0 ? 0 : (int) (SimulatedCluster.number(region.start()) >> 20);
  }

  /** The regions of a slot are on the same three stores, as after splits. */
  private void addSlots(int slots, int stores, boolean ledTogether) {
    long[][] ofSlot = new long[slots][];
    for (int slot = 0; slot < slots; slot++) ofSlot[slot] = cluster.anyOf(3, 1, stores);
    cluster.addRegions(slots * PER_SLOT, region -> rotated(ofSlot[region / PER_SLOT], ledTogether ? 0 : region));
    useSlotsOf(PER_SLOT);
  }

  private void useSlotsOf(int regions) {
    cluster.slots = region -> {
      slotsLookedUp++;
      return number(region) / regions;
    };
  }

  private static long[] rotated(long[] stores, int by) {
    return new long[]{stores[by % 3], stores[(by + 1) % 3], stores[(by + 2) % 3]};
  }

  /** The share of regions whose commands the store that leads most of their slot forwards. */
  private double forwarded(int perSlot) {
    Map<Integer, Map<Long, Integer>> led = new HashMap<>();
    for (SimulatedRegion region : cluster.regions())
      led.computeIfAbsent(number(region.region) / perSlot, _ -> new HashMap<>()).merge(region.leaderStore(), 1,
          Integer::sum);
    return 1 - (double) led.values().stream().mapToInt(byStore -> Collections.max(byStore.values())).sum()
        / cluster.regions().size();
  }

  private Evenness even(ToDoubleFunction<StoreStatus> figure) {
    return Evenness.of(cluster.overview().stores(), figure);
  }

  private Evenness leaders() { return even(store -> store.share().leaders()); }

  private void comeToRest() {
    cluster.runUntilQuiet(3 * HOUR);
    long moves = cluster.transfers + cluster.adds;
    cluster.run(HOUR / 30);
    assertEquals(moves, cluster.transfers + cluster.adds, "leaders or replicas move to and fro");
  }

  private void assertEven(Evenness figure, double tolerance) {
    assertTrue(figure.maxOverMean() <= 1 + tolerance && figure.min() / figure.mean() >= 1 - tolerance,
        figure.toString());
  }

  private void print(String scenario) {
    System.out.printf(Locale.ROOT, "slots: %s: %.1f %% forwarded; leaders %s; %d moves, %d transfers%n", scenario,
        100 * forwarded(PER_SLOT), leaders(), cluster.adds, cluster.transfers);
  }

  @Test
  void scatteredLeadersAreGatheredAndStayEven() {
    cluster.addStores(6);
    addSlots(400, 6, false);
    cluster.lead();
    assertEquals(2.0 / 3, forwarded(PER_SLOT), 0.001);
    comeToRest();
    print("scattered leaders");
    assertTrue(forwarded(PER_SLOT) < 0.02, forwarded(PER_SLOT) + " forwarded");
    assertEven(leaders(), 0.03);
  }

  @Test
  void slotsStayTogetherWhileThreeStoresBecomeTwelve() {
    cluster.addStores(12);
    addSlots(300, 3, true);
    cluster.apply(new ClusterCommand.Configure(0, Map.of(PlacementSetting.STORE_REMOVES_PER_MINUTE, 120L)));
    cluster.lead();
    comeToRest();
    print("3 to 12 stores");
    assertTrue(forwarded(PER_SLOT) < 0.05, forwarded(PER_SLOT) + " forwarded");
    assertEven(leaders(), 0.05);
    assertEven(even(store -> store.share().bytes()), 0.03);
    assertTrue(cluster.adds < 1.1 * 300 * PER_SLOT * 3 * 9 / 12, cluster.adds + " moves");
  }

  @Test
  void withoutAStoreInCommonSomeLeadersAreGatheredAndNoDataIsCopied() {
    cluster.addStores(12);
    cluster.addRegions(2_400, _ -> cluster.anyOf(3, 1, 12));
    useSlotsOf(PER_SLOT);
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.BALANCE_REGIONS, false));
    cluster.lead();
    double before = forwarded(PER_SLOT);
    comeToRest();
    print("no store in common");
    assertTrue(forwarded(PER_SLOT) < before - 0.15, before + " and then " + forwarded(PER_SLOT));
    assertEven(leaders(), 0.1);
    assertEquals(0, cluster.adds);
  }

  /** Three stores with spread leaders, whose loops are full at reads of 100 MiB a second. The first regions are one slot. */
  private void startSmallCluster(int regions, int ofSlot) {
    cluster.addStores(3);
    cluster.allServing();
    cluster.addRegions(regions, region -> rotated(new long[]{1, 2, 3}, region));
    cluster.slots = region -> number(region) < ofSlot ? 0 : RegionSlots.NO_SLOT;
    cluster.apply(new ClusterCommand.RaiseVersion(Feature.GATHERED_LEADERS.since(), new TreeSet<>(Set.of(1L, 2L, 3L))));
    cluster.apply(new ClusterCommand.Configure(0, Map.of(PlacementSetting.GATHER_LEADERS, 0L)));
    cluster.usageOfReads = bytes -> new StoreUsage((int) Math.min(StoreUsage.FULL, (10 * bytes) >> 20), 0, 0,
        Traffic.NONE);
    cluster.reportEvery(10_000);
    cluster.lead();
  }

  private List<SimulatedRegion> regions(int first, int end) {
    return List.copyOf(cluster.regions()).subList(first, end);
  }

  private List<Long> leadingStores(int first, int end) {
    return regions(first, end).stream().map(SimulatedRegion::leaderStore).distinct().toList();
  }

  /** Lasts until placement knows the new load, and has reacted. */
  private void read(int first, int end, long mibOfAll) {
    for (SimulatedRegion region : regions(first, end)) region.readPerSecond = (mibOfAll << 20) / (end - first);
    cluster.run(HOUR / 10);
    comeToRest();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 6, 11, 16})
  void aSlotOfAnySizeHasOneStoreInASmallClusterAlsoAfterAFailover(int ofSlot) {
    startSmallCluster(16, ofSlot);
    comeToRest();
    assertEquals(1, leadingStores(0, ofSlot).size());
    assertEquals(Math.max(6, ofSlot), leaders().max());
    long failed = leadingStores(0, ofSlot).getFirst();
    cluster.kill(failed);
    cluster.handOver(regions(0, 1).getFirst(), failed == 3 ? 2 : 3);
    comeToRest();
    assertEquals(1, leadingStores(0, ofSlot).size());
    cluster.revive(failed);
    comeToRest();
    assertEquals(1, leadingStores(0, ofSlot).size());
    assertEquals(Math.max(6, ofSlot), leaders().max());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aSlotWithAllTheLoadIsDividedOnlyByAnOverloadAndGatheredOnlyAtALowLoad(long gatherLeaders) {
    startSmallCluster(16, 6);
    cluster.apply(new ClusterCommand.Configure(0, Map.of(PlacementSetting.GATHER_LEADERS, gatherLeaders)));
    read(0, 6, 60);
    assertEquals(1, leadingStores(0, 6).size());
    read(0, 6, 120);
    assertEquals(3, leadingStores(0, 6).size());
    assertEven(even(store -> store.share().leaderLoad()), 0.1);
    read(0, 6, 60);
    assertEquals(3, leadingStores(0, 6).size());
    read(0, 6, 30);
    assertEquals(1, leadingStores(0, 6).size());
  }

  @Test
  void anOverloadedStoreKeepsASlotWithinItsShareAndGivesOtherRegionsAway() {
    startSmallCluster(60, 20);
    read(20, 60, 180);
    read(0, 20, 75);
    assertEquals(1, leadingStores(0, 20).size());
    assertEven(even(store -> store.share().leaderLoad()), 0.2);
  }

  @Test
  void hotSlotsMoveAsAWholeAlsoIfTheyHaveMoreRegionsThanMayMoveAtOnce() {
    cluster.addStores(3);
    cluster.addRegions(9 * 40, region -> rotated(new long[]{1, 2, 3}, region / 120));
    useSlotsOf(40);
    cluster.reportEvery(10_000);
    cluster.lead();
    for (SimulatedRegion region : regions(0, 120)) region.readPerSecond = 1 << 20;
    comeToRest();
    assertEquals(0, forwarded(40));
    assertEven(even(store -> store.share().leaderLoad()), 0.01);
    assertEven(leaders(), 0);
    assertEquals(4 * 40, cluster.transfers);
  }

  @Test
  void aRegionThatAnOperatorHasMovedStaysAndDrawsNoOthers() {
    startSmallCluster(16, 5);
    comeToRest();
    long before = leadingStores(0, 5).getFirst();
    long chosen = before % 3 + 1;
    cluster.driver().submit(regions(0, 1).getFirst().region.id(), new OperatorGoal.MoveLeader(chosen), "test",
        cluster.now());
    comeToRest();
    assertEquals(List.of(chosen), leadingStores(0, 1));
    assertEquals(List.of(before), leadingStores(1, 5));
  }

  @Test
  void aSlotLeavesASlowStoreAndIsNotDividedWhenThatStoreGetsLeadersAgain() {
    startSmallCluster(18, 18);
    useSlotsOf(6);
    cluster.lead();
    comeToRest();
    cluster.slowScore(1, 100);
    comeToRest();
    assertFalse(leadingStores(0, 18).contains(1L));
    assertEquals(0, forwarded(6));
    long transfers = cluster.transfers;
    cluster.slowScore(1, 1);
    comeToRest();
    assertEven(leaders(), 0);
    assertEquals(transfers + 6, cluster.transfers);
  }

  @Test
  void largeSlotsThatKeepTenThousandRegionsUnevenCostFewVisits() {
    cluster.addStores(3);
    cluster.addRegions(10_000, region -> rotated(new long[]{1, 2, 3}, region / 250));
    useSlotsOf(250);
    cluster.lead();
    comeToRest();
    assertEquals(0, cluster.transfers);
    slotsLookedUp = 0;
    cluster.run(1_000);
    assertTrue(slotsLookedUp < 1_500, slotsLookedUp + " look-ups");
  }

  @Test
  void whileStoresReportNoUsageTheHotRegionsOfOneSlotAreSpreadAndStaySo() {
    cluster.addStores(3);
    addSlots(100, 3, true);
    for (SimulatedRegion region : cluster.regions())
      if (number(region.region) < PER_SLOT) region.readPerSecond = 10 << 20;
    cluster.reportEvery(10_000);
    cluster.lead();
    comeToRest();
    assertEven(even(store -> store.share().leaderLoad()), 0.1);
    assertTrue(forwarded(PER_SLOT) < 0.02, forwarded(PER_SLOT) + " forwarded");
  }

  @Test
  void aDrainedStoreAndARuleComeFirst() {
    for (int store = 1; store <= 6; store++)
      cluster.addStore(1024 * SimulatedCluster.GIB, StoreLabels.of("zone", "z" + store % 3));
    cluster.addRegions(600,
        region -> rotated(region / PER_SLOT % 2 == 0 ? new long[]{1, 2, 3} : new long[]{4, 5, 6}, region));
    useSlotsOf(PER_SLOT);
    cluster.apply(new ClusterCommand.Configure(0, Map.of(PlacementSetting.PATROL_MILLIS, 10_000L)));
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("near", Bytes.EMPTY, SimulatedCluster.key(2), 0,
        PlacementRule.demands(3, List.of(), List.of(LabelConstraint.in("zone", "z2")), List.of("zone")))));
    cluster.apply(new ClusterCommand.DrainStore(4, true));
    cluster.lead();
    comeToRest();
    for (SimulatedRegion region : cluster.regions()) {
      assertTrue(region.leaderStore() != 4, region.region::toString);
      assertTrue(number(region.region) >= 2 || region.leaderStore() % 3 == 2, region.region::toString);
    }
    assertTrue(forwarded(PER_SLOT) < 0.05, forwarded(PER_SLOT) + " forwarded");
  }

  /** Few slots of many regions make the largest steps, at which balancing and gathering would most likely undo each other. */
  @ParameterizedTest
  @ValueSource(ints = {2, 5, 17, 60, 300})
  void slotsOfAnySizeComeToRestAlsoAfterAStoreHasFailedAndReturned(int perSlot) {
    cluster.addStores(5);
    cluster.addRegions(300, _ -> cluster.anyOf(3, 1, 4));
    useSlotsOf(perSlot);
    for (SimulatedRegion region : cluster.regions()) region.readPerSecond = cluster.random.nextInt(300 << 10);
    cluster.reportEvery(10_000);
    cluster.lead();
    comeToRest();
    cluster.kill(2);
    cluster.run(60_000);
    cluster.revive(2);
    comeToRest();
    assertEven(leaders(), 0.15);
  }

  @Test
  void aClusterAtRestVisitsNoSlotAndAChangeVisitsOne() {
    cluster.addStores(3);
    cluster.addRegions(6_000, region -> rotated(new long[]{1, 2, 3}, region / PER_SLOT));
    useSlotsOf(PER_SLOT);
    cluster.lead();
    comeToRest();
    slotsLookedUp = 0;
    cluster.run(10_000);
    assertEquals(0, slotsLookedUp);
    SimulatedRegion stray = cluster.regions().iterator().next();
    stray.leader = stray.region.peers().onStore(2).id();
    stray.term++;
    cluster.report(stray);
    cluster.run(3_000);
    assertEquals(0, forwarded(PER_SLOT));
    assertTrue(slotsLookedUp < 10 * PER_SLOT, slotsLookedUp + " look-ups");
  }
}
