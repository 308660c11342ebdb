package io.vertikv.placement.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.cluster.PinnedBoundaries;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.Versions;
import io.vertikv.placement.operator.AddOutcome;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.OperatorStatus;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.operator.SplitBy;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.Leadership;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.report.Traffic;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.topology.StoreState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementDriverTest {
  private static final long GIB = 1 << 30;
  private ClusterState state = ClusterState.EMPTY;
  private long freeBytes = 90 * GIB;
  private long now = 5_000_000;
  private PlacementDriver driver = newLeader();

  private PlacementDriver newLeader() {
    return new PlacementDriver(state, RegionSlots.NONE, new SplittableRandom(3), now);
  }

  private CommandResult apply(ClusterCommand command) {
    ClusterState.Applied applied = state.apply(command);
    state = applied.state();
    driver.recorded(state, now);
    if (applied.result() instanceof CommandResult.Ids ids) driver.idsReserved(ids.first(), ids.count());
    return applied.result();
  }

  private void stores(int count) {
    for (long id = 1; id <= count; id++) {
      apply(new ClusterCommand.PutStore(id, new StoreAddresses("h" + id, "", ""), StoreLabels.NONE));
      hear(id, 1);
    }
  }

  private StoreAnswer hear(long store, int regions) {
    return driver.heard(new StoreReport(store, new StoreReport.Disk(100 * GIB, 10 * GIB, freeBytes), regions, 0,
        StoreReport.Condition.GOOD), now);
  }

  private static RegionReport region(long id, String start, String end, long version, RegionPeer... peers) {
    RegionDescriptor region = new RegionDescriptor(id, Bytes.utf8(start), Bytes.utf8(end),
        new RegionEpoch(version, version), RegionPeers.of(peers));
    return new RegionReport(region, new Leadership(peers[0].id(), version), new RegionSize(1 << 20, 100),
        RegionFlow.NONE, PeerHealth.GOOD);
  }

  private static RegionPeer voter(long id, long store) { return new RegionPeer(id, store, PeerRole.VOTER); }

  /** Applies what the driver wants logged; returns what it wants sent. */
  private List<Order> tick(long millis) {
    now += millis;
    state.stores().keySet().forEach(store -> hear(store, 1));
    TickResult turn = driver.tick(_ -> false, now);
    turn.commands().forEach(this::apply);
    return turn.orders();
  }

  private SchedulerStatus scheduler(SchedulerName name) {
    return driver.overview(now).schedulers().get(name.ordinal());
  }

  /** Region {@code id} of {@code count}, with voters on three stores and a hundred reads a second. */
  private static RegionReport loaded(int id, int count, long leaderStore, long term) {
    RegionReport idle = region(id, id == 1 ? "" : "k" + (10_000 + id), id == count ? "" : "k" + (10_001 + id), 1,
        voter(10L * id + 1, 1), voter(10L * id + 2, 2), voter(10L * id + 3, 3));
    return new RegionReport(idle.region(), new Leadership(10L * id + leaderStore, term), new RegionSize(96 << 20, 100),
        new RegionFlow(new Traffic(6_000, 0), Traffic.NONE, 60_000, List.of()), PeerHealth.GOOD);
  }

  @ParameterizedTest
  @ValueSource(ints = {18, 3_000})
  void aRestartedStoreGetsItsLeadersBackEvenlyWithinAMinute(int count) {
    stores(3);
    for (int id = 1; id <= count; id++) driver.heard(loaded(id, count, 1 + id % 2, 1), now);
    driver.registered(3, 0, now);
    for (int second = 1; second <= 60; second++) {
      for (Order order : tick(1_000)) {
        long to = ((Step.TransferLeader) order.step()).peer() % 10;
        driver.heard(loaded((int) order.region(), count, to, 1 + second), now);
      }
      long led = driver.overview(now).store(3).orElseThrow().share().leaders();
      assertEquals(count / 3.0 * second / 60, led, 1.01 + count / 150, "after " + second + " s");
    }
  }

  @Test
  void nothingIsScheduledBeforeEveryRangeHasBeenReported() {
    stores(4);
    driver.heard(region(1, "", "m", 1, voter(11, 1), voter(12, 2)), now);
    assertEquals(List.of(), tick(1_000));
    assertTrue(driver.overview(now).collecting());
    assertTrue(scheduler(SchedulerName.REPLICA_REPAIR).reasons().containsKey(Reason.COLLECTING));
    driver.heard(region(2, "m", "", 1, voter(21, 1), voter(22, 2), voter(23, 3)), now);
    List<Order> orders = tick(1_000);
    assertFalse(driver.overview(now).collecting());
    assertTrue(orders.stream().anyMatch(order -> order.region() == 1 && order.step() instanceof Step.AddLearner),
        orders.toString());
  }

  @ParameterizedTest
  @CsvSource({"21, 100, true", "19, 99, true", "19, 100, false", "7, 0, false"})
  void aStoreThatIsLowOnSpaceGetsAReplicaOnlyWhileItHasFewAndSomeGibibytes(long freeGib, int replicas, boolean gets) {
    freeBytes = freeGib * GIB;
    stores(3);
    String start = "";
    for (int id = 1; id <= replicas; id++) {
      String end = "k" + (100 + id);
      driver.heard(region(id, start, end, 1, voter(10 * id + 1, 1), voter(10 * id + 2, 2), voter(10 * id + 3, 3)), now);
      start = end;
    }
    driver.heard(region(999, start, "", 1, voter(9991, 1), voter(9992, 2)), now);
    tick(1_000);
    assertEquals(gets, tick(10_000).stream().anyMatch(order -> order.step() instanceof Step.AddLearner));
  }

  @Test
  void reportsAreAwaitedForSomeSecondsUnderANewLeaderAndAfterASplit() {
    stores(1);
    tick(14_000);
    assertTrue(driver.awaitsReports(now));
    assertFalse(driver.awaitsReports(now + 1_000));
    driver.heard(region(1, "", "", 1, voter(11, 1)), now);
    tick(60_000);
    assertFalse(driver.awaitsReports(now));
    driver.heard(region(1, "", "m", 2, voter(11, 1)), now);
    assertTrue(driver.awaitsReports(now));
    tick(15_000);
    assertFalse(driver.awaitsReports(now));
  }

  @Test
  void aRangeWithoutALeaderDoesNotStopTheOthersForEver() {
    stores(4);
    driver.heard(region(1, "", "m", 1, voter(11, 1), voter(12, 2)), now);
    tick(1_000);
    assertEquals(List.of(), tick(298_000));
    assertEquals(1, tick(1_000).size());
    assertEquals(1, driver.overview(now).gaps(), "and nothing is invented for it");
  }

  @Test
  void aLeaderIsToldTheNextStepUntilItIsDoneAndTheStaleOneIsToldSo() {
    stores(4);
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now);
    tick(1_000);
    assertInstanceOf(AddOutcome.Added.class, driver.submit(1, new OperatorGoal.MoveLeader(2), "by hand", now));
    RegionAnswer.Do answer = assertInstanceOf(RegionAnswer.Do.class,
        driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now));
    assertEquals(new Step.TransferLeader(12), answer.order().step());
    assertEquals(1, answer.order().leaderStore());
    RegionReport led = new RegionReport(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)).region(),
        new Leadership(12, 2),
        RegionSize.EMPTY, RegionFlow.NONE, PeerHealth.GOOD);
    assertEquals(RegionAnswer.NOTHING, driver.heard(led, now));
    assertEquals(OperatorStatus.SUCCEEDED, driver.overview(now).history().iterator().next().status());
    assertInstanceOf(RegionAnswer.Stale.class,
        driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now));
  }

  @Test
  void strangersAndRemovedStoresAreToldSo() {
    stores(4);
    assertEquals(StoreAnswer.WELCOME, hear(1, 0));
    assertEquals(StoreAnswer.UNKNOWN, hear(9, 0));
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now);
    tick(1_000);
    apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    tick(1_000);
    assertEquals(StoreState.REMOVING, driver.overview(now).store(4).orElseThrow().state(),
        "it says that it holds something");
    hear(4, 0);
    now += 20_000;
    driver.tick(_ -> false, now).commands().forEach(this::apply);
    assertEquals(StoreAnswer.REMOVED, hear(4, 0));
  }

  @Test
  void aStoreIsServingWhenItHoldsItsShareOrTimeIsUp() {
    stores(3);
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now);
    tick(1_000);
    tick(1_000);
    assertEquals(StoreLife.SERVING, state.stores().get(1L).life());
    apply(new ClusterCommand.SwitchScheduler(SchedulerName.BALANCE_REGIONS, false));
    apply(new ClusterCommand.PutStore(4, new StoreAddresses("h4", "", ""), StoreLabels.NONE));
    tick(1_000);
    assertEquals(StoreLife.PREPARING, state.stores().get(4L).life());
    tick(1_800_000);
    assertEquals(StoreLife.SERVING, state.stores().get(4L).life());
  }

  @Test
  void aNewLeaderFinishesWhatTheOldOneLeftHalfDone() {
    stores(4);
    RegionReport half = region(1, "", "", 2, voter(11, 1), voter(12, 2), new RegionPeer(14, 4, PeerRole.LEARNER));
    driver.heard(half, now);
    driver = newLeader();
    tick(1_000);
    assertEquals(0, driver.overview(now).regionCount());
    driver.heard(half, now);
    List<Order> orders = tick(1_000);
    assertEquals(List.of(new Step.Promote(14)), orders.stream().map(Order::step).toList());
  }

  @Test
  void aSchedulerThatIsSwitchedOffSaysSo() {
    stores(4);
    apply(new ClusterCommand.SwitchScheduler(SchedulerName.REPLICA_REPAIR, false));
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2)), now);
    tick(1_000);
    assertEquals(List.of(), tick(1_000));
    assertFalse(scheduler(SchedulerName.REPLICA_REPAIR).runs());
    assertTrue(scheduler(SchedulerName.REPLICA_REPAIR).reasons().containsKey(Reason.PAUSED));
  }

  @Test
  void questionsHaveAnswers() {
    stores(4);
    apply(new ClusterCommand.Configure(0, Map.of(PlacementSetting.MERGE_AFTER_MILLIS, 1_000L)));
    driver.heard(region(1, "", "m", 1, voter(11, 1), voter(12, 2)), now);
    driver.heard(region(2, "m", "", 1, voter(21, 1), voter(22, 2), voter(23, 3)), now);
    PlacementQueries overview = driver.overview(now);
    assertEquals(1, overview.regionAt(Bytes.utf8("a")).orElseThrow().id());
    assertEquals(List.of(1L, 2L), overview.regionsFrom(Bytes.EMPTY, 10).stream().map(region -> region.id()).toList());
    assertEquals(List.of(2L), overview.regionsOf(3, 0, 10).stream().map(region -> region.id()).toList());
    assertEquals(List.of(1L),
        overview.regions(RegionCondition.MISSING_PEER, Bytes.EMPTY, 10).stream().map(region -> region.id()).toList());
    for (RegionCondition condition : RegionCondition.values())
      assertEquals(overview.regions(condition, Bytes.EMPTY, 10).size(), overview.regionCounts().get(condition),
          condition.name());
    assertEquals(2, overview.hottest(RegionEntry::load, 5).size());
    assertEquals(2, overview.store(1).orElseThrow().share().leaders());
    assertEquals(1_000, overview.settings().get(PlacementSetting.MERGE_AFTER_MILLIS));
    tick(1_000);
    tick(1_000);
    List<String> why = driver.overview(now).explain(1);
    assertTrue(why.getFirst().contains("a voter is missing"), why.toString());
    assertTrue(why.getFirst().contains("Add a replica on store "), why.toString());
    assertTrue(why.contains("merge: not-mergeable"), why.toString());
    assertEquals(List.of("region 9: no-such-region"), overview.explain(9));
  }

  /** Orders a split into three at keys that the leader chooses. The leader finds only the key "m". */
  private void splitByHand(int clusterVersion) {
    stores(1);
    apply(new ClusterCommand.RaiseVersion(clusterVersion, new TreeSet<>(Set.of(1L))));
    driver.heard(region(1, "", "", 1, voter(11, 1)), now);
    tick(1_000);
    AddOutcome outcome = driver.submit(1, new OperatorGoal.SplitRegion(SplitBy.HAND, List.of(), 3), "by hand", now);
    Step.Split split = (Step.Split) assertInstanceOf(AddOutcome.Added.class, outcome).operator().steps().getFirst();
    tick(1_000);
    assertEquals(Set.of(), state.pins().keys());
    Step.Part part = split.parts().getFirst();
    driver.heard(region(1, "", "m", 2, voter(11, 1)), now);
    driver.heard(region(part.region(), "m", "", 2, voter(part.peers().getFirst(), 1)), now);
  }

  @Test
  void theBoundaryThatALeaderChoseForAManualSplitIsPinnedOnceEvenIfACommandIsLost() {
    splitByHand(Versions.MERGES);
    List<Bytes> boundary = List.of(Bytes.utf8("m"));
    assertTrue(driver.tick(_ -> false, now).commands().contains(new ClusterCommand.PinBoundaries(boundary, true)));
    tick(1_000);
    assertEquals(boundary, List.copyOf(state.pins().keys()));
    tick(1_000);
    apply(new ClusterCommand.PinBoundaries(boundary, false));
    tick(1_000);
    assertEquals(Set.of(), state.pins().keys());
  }

  @Test
  void atTheLimitOfPinsABoundaryIsProposedOnlyOnceItFits() {
    splitByHand(Versions.MERGES);
    List<Bytes> oneByte = List.of(Bytes.utf8("a"));
    apply(new ClusterCommand.PinBoundaries(List.of(Bytes.of(new byte[PinnedBoundaries.BYTES_MAX - 1])), true));
    apply(new ClusterCommand.PinBoundaries(oneByte, true));
    assertFalse(
        driver.tick(_ -> false, now).commands().stream().anyMatch(ClusterCommand.PinBoundaries.class::isInstance));
    apply(new ClusterCommand.PinBoundaries(oneByte, false));
    tick(1_000);
    assertTrue(state.pins().contains(Bytes.utf8("m")));
  }

  @Test
  void noBoundaryIsPinnedWhileOlderProgramsCouldNotReadTheCommand() {
    splitByHand(Versions.MERGES - 1);
    tick(1_000);
    assertEquals(Set.of(), state.pins().keys());
  }

  @Test
  void aBusyRegionMayBeReportedBeforeAnyStoreIsOnRecord() {
    RegionReport busy = region(1, "", "", 1, voter(11, 1))
        .with(new RegionFlow(new Traffic(0, 60 * GIB), Traffic.NONE, 60_000, List.of()));
    driver.heard(busy, now);
    tick(1_000);
    assertEquals(List.of(), tick(1_000));
    assertTrue(driver.overview(now).explain(1).contains("split: no-gain"), driver.overview(now).explain(1).toString());
  }

  @Test
  void aNewLeaderAwaitsTheFirstHeartbeatOfEachStoreForThreeSeconds() {
    stores(2);
    driver = newLeader();
    driver.heard(region(1, "", "", 1, voter(11, 1)), now);
    hear(1, 1);
    for (int turn = 0; turn < 2; turn++) driver.tick(_ -> false, now).commands().forEach(this::apply);
    assertTrue(driver.awaitsReports(now + 2_999));
    assertFalse(driver.awaitsReports(now + 3_000));
    hear(2, 0);
    assertFalse(driver.awaitsReports(now));
  }

  @Test
  void laggingVotersCountOnlyWhileTheirRegionsHaveALivingMajority() {
    stores(3);
    RegionReport whole = region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3));
    driver.heard(new RegionReport(whole.region(), whole.leader(), whole.size(), RegionFlow.NONE,
        new PeerHealth(List.of(), List.of(13L))), now);
    assertEquals(List.of(3L), driver.overview(now).storesWithLaggingVoters());
    now += 60_000;
    hear(1, 1);
    assertEquals(List.of(), driver.overview(now).storesWithLaggingVoters());
  }

  @Test
  void aStoreThatIsNotOnRecordHasNoStatusAndAnUnknownOneHoldsNothing() {
    stores(1);
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(18, 8)), now);
    PlacementQueries overview = driver.overview(now);
    assertEquals(Optional.empty(), overview.store(8));
    assertEquals(List.of(), overview.regionsOf(9, 0, 10));
    assertEquals(0, overview.laggingVoters(9));
    assertEquals(0, overview.brokenReplicas(9));
  }

  @Test
  void theHottestRegionsComeFirstAndIdleOnesFillTheList() {
    stores(1);
    List<String> keys = List.of("", "b", "c", "d", "");
    long[] megabytes = {2, 0, 3, 1};
    for (int i = 0; i < megabytes.length; i++)
      driver.heard(region(i + 1, keys.get(i), keys.get(i + 1), 1, voter(11 + i, 1))
          .with(new RegionFlow(new Traffic(0, megabytes[i] << 20), Traffic.NONE, 60_000, List.of())), now);
    PlacementQueries overview = driver.overview(now);
    assertEquals(List.of(3L, 1L), overview.hottest(RegionEntry::load, 2).stream().map(RegionEntry::id).toList());
    assertEquals(List.of(3L, 1L, 4L, 2L),
        overview.hottest(RegionEntry::load, 4).stream().map(RegionEntry::id).toList());
  }

  @Test
  void neighboursThatWouldBeSplitAgainAreNotMergedOnRequestUnlessSplitsArePaused() {
    stores(1);
    apply(new ClusterCommand.Configure(0,
        Map.of(PlacementSetting.SPLIT_REGION_KEYS, 199L, PlacementSetting.MERGE_REGION_KEYS, 0L)));
    driver.heard(region(1, "", "m", 1, voter(11, 1)), now);
    driver.heard(region(2, "m", "", 1, voter(21, 1)), now);
    RegionEntry right = driver.overview(now).region(2).orElseThrow();
    RegionEntry left = driver.overview(now).regionBefore(right).orElseThrow();
    assertTrue(driver.overview(now).mergeObjection(left, right).orElseThrow().contains("split again"));
    apply(new ClusterCommand.SwitchScheduler(SchedulerName.SPLIT, false));
    assertEquals(Optional.empty(), driver.overview(now).mergeObjection(left, right));
  }

  @Test
  void aSilentGatewayIsNotProposedForForgettingAgainWhileTheFirstProposalMayBeUnderWay() {
    apply(new ClusterCommand.PutStore(9, new StoreAddresses("gateway", "", ""), StoreLabels.NONE, true));
    now += PlacementSetting.DOWN_AFTER_MILLIS.standard() + 1;
    ClusterCommand forget = new ClusterCommand.ForgetStore(9);
    assertTrue(driver.tick(_ -> false, now).commands().contains(forget));
    assertFalse(driver.tick(_ -> false, now + 1_000).commands().contains(forget));
    assertTrue(driver.tick(_ -> false, now + PlacementSetting.RESEND_MILLIS.standard()).commands().contains(forget));
  }

  @Test
  void anExplanationNamesWhatACheckWouldDo() {
    stores(3);
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2)), now);
    String repair = "replica-repair: " + new OperatorGoal.AddReplica(3, true).text() + ": a voter is missing";
    assertTrue(driver.overview(now).explain(1).contains(repair));
  }

  @Test
  void allRegionsAreVisitedOnceWhenTooManyBoundariesAreUnpinnedTogether() {
    SmallCluster cluster = new SmallCluster(3);
    RegionEntry unaffected = cluster.region(1, 1, 2, 3);
    cluster.region(5, 1, 2, 3);
    List<Bytes> keys = IntStream.rangeClosed(0, 1_024).mapToObj(i -> Bytes.utf8("f" + i)).toList();
    for (int from = 0; from < keys.size(); from += 205)
      cluster.apply(new ClusterCommand.PinBoundaries(keys.subList(from, from + 205), true));
    AffectedRegions affected = new AffectedRegions(cluster.view(), new RollCalls());
    affected.compare(cluster.view());
    affected.next(100, cluster.view());
    for (int from = 0; from < keys.size(); from += 205)
      cluster.apply(new ClusterCommand.PinBoundaries(keys.subList(from, from + 205), false));
    affected.compare(cluster.view());
    assertEquals(List.of(unaffected, cluster.regions.get(5)), affected.next(100, cluster.view()));
  }

  @Test
  void theOldestPartsOfManualSplitsAreForgottenWhenTooManyWereNeverMade() {
    SmallCluster cluster = new SmallCluster(1);
    cluster.apply(new ClusterCommand.RaiseVersion(Versions.MERGES, new TreeSet<>(List.of(1L))));
    cluster.operators.ids().offer(100_000, 10_000);
    cluster.region(1, 1);
    ManualSplits splits = new ManualSplits();
    List<Long> parts = new ArrayList<>();
    for (int i = 0; i <= 1_024; i++) {
      Operator split = ((AddOutcome.Added) cluster.add(1, OperatorKind.ADMIN,
          new OperatorGoal.SplitRegion(SplitBy.HAND, List.of(), 2))).operator();
      splits.started(split);
      parts.add(((Step.Split) split.steps().getFirst()).parts().getFirst().region());
      cluster.operators.cancel(1, cluster.now);
    }
    cluster.admit(region(parts.get(0), "x", "y", 2, voter(1, 1)));
    cluster.admit(region(parts.get(1), "y", "z", 2, voter(2, 1)));
    assertEquals(List.of(new ClusterCommand.PinBoundaries(List.of(Bytes.utf8("y")), true)),
        splits.wishes(cluster.view()));
  }

  @Test
  void aSchedulerWhoseProposalsAreRefusedHasHadItsTurnAfterFour() {
    stores(4);
    for (int id = 1; id <= 18; id++) driver.heard(loaded(id, 18, 1 + id % 3, 1), now);
    for (long store = 1; store <= 4; store++) apply(new ClusterCommand.ChangeLife(store, StoreLife.SERVING));
    driver.idsReserved(9_001, 1);
    driver.tick(_ -> false, now + 1_000);
    Map<Reason, Long> reasons = scheduler(SchedulerName.BALANCE_REGIONS).reasons();
    assertEquals(4, reasons.get(Reason.NO_IDS), reasons.toString());
  }

  @Test
  void aStoreThatIsForgottenBeforeItsTurnHasNoAffectedRegions() {
    SmallCluster cluster = new SmallCluster(4);
    cluster.region(1, 4);
    AffectedRegions affected = new AffectedRegions(cluster.view(), new RollCalls());
    affected.compare(cluster.view());
    cluster.report(1, new RegionEpoch(1, 3), 101, PeerHealth.GOOD, voter(101, 1));
    cluster.forget(4);
    assertEquals(List.of(), affected.next(10, cluster.view()));
  }

  @Test
  void aLeavingStoreStaysWhileARangeIsUnreportedThatItMayHold() {
    stores(4);
    driver.heard(region(1, "", "m", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now);
    tick(1_000);
    apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    tick(PlacementSetting.COLLECT_MILLIS_MAX.standard());
    ClusterCommand removal = new ClusterCommand.ChangeLife(4, StoreLife.REMOVED);
    hear(4, 0);
    assertFalse(driver.overview(now).collecting());
    assertFalse(driver.tick(_ -> false, now).commands().contains(removal));
    driver.heard(region(2, "m", "", 1, voter(21, 1), voter(22, 2), voter(23, 3)), now);
    assertTrue(driver.tick(_ -> false, now).commands().contains(removal));
  }

  @Test
  void aDrainedStoreDoesNotSucceedALeaderThatIsRemoved() {
    stores(3);
    apply(new ClusterCommand.DrainStore(2, true));
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now);
    AddOutcome removal = driver.submit(1, new OperatorGoal.RemoveReplica(1), "by hand", now);
    assertEquals(List.of(new Step.TransferLeader(13), new Step.RemovePeer(11)),
        assertInstanceOf(AddOutcome.Added.class, removal).operator().steps());
  }

  @Test
  void aRegionWhoseSplitCannotStartIsShownToTheNextCheck() {
    stores(3);
    apply(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, true));
    apply(new ClusterCommand.PutRule(
        new PlacementRule("r", Bytes.utf8("m"), Bytes.EMPTY, 1, List.of(Demand.voters(3, List.of())))));
    driver.heard(region(1, "", "", 1, voter(11, 1), voter(12, 2), voter(13, 3)), now);
    driver.idsReserved(9_001, 1);
    assertEquals(List.of(), driver.tick(_ -> false, now).orders());
    assertTrue(scheduler(SchedulerName.SPLIT).reasons().containsKey(Reason.NO_IDS));
    assertTrue(scheduler(SchedulerName.MERGE).reasons().containsKey(Reason.NOT_MERGEABLE));
  }

  @Test
  void regionsThatMayMergeFromTheSameMomentAreAssessedInSteps() {
    SmallCluster cluster = new SmallCluster(1);
    cluster.set(PlacementSetting.REPLICAS, 1);
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, true));
    RegionCensus census = new RegionCensus(cluster.view(), new RollCalls());
    List<RegionEntry> regions = IntStream.rangeClosed(0, RegionCensus.STEP_MAX)
        .mapToObj(i -> cluster.admit(region(i + 1, "k" + (10_000 + i), "k" + (10_001 + i), 1, voter(i + 1, 1))))
        .toList();
    regions.forEach(census::assess);
    cluster.pass(PlacementSetting.MERGE_AFTER_MILLIS.standard());
    List<Long> found = new ArrayList<>();
    census.advance(cluster.view(), found::add);
    assertEquals(RegionCensus.STEP_MAX, found.size());
    census.advance(cluster.view(), found::add);
    assertEquals(regions.stream().map(RegionEntry::id).toList(), found);
  }
}
