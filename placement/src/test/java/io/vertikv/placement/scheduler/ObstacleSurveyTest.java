package io.vertikv.placement.scheduler;

import static io.vertikv.placement.SmallCluster.learner;
import static io.vertikv.placement.SmallCluster.voter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.operator.AddOutcome;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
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
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.DemandRole;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One obstacle at a time, in states that a simulated cluster passes too quickly. Store n has the label host=hn. */
class ObstacleSurveyTest {
  private static final RegionEpoch LATER = new RegionEpoch(1, 9);

  private final SmallCluster cluster = new SmallCluster(0);
  private final ObstacleTally tally = new ObstacleTally();

  private void start(int stores) {
    for (int id = 1; id <= stores; id++) cluster.store(id, StoreLabels.of("host", "h" + id));
  }

  private void drain(long... stores) {
    for (long store : stores) cluster.apply(new ClusterCommand.DrainStore(store, true));
  }

  private void leadOnlyOn(long store) {
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("r", Bytes.EMPTY, Bytes.EMPTY, 1,
        List.of(new Demand(DemandRole.LEADER, 1, List.of(LabelConstraint.in("host", "h" + store)), List.of()),
            new Demand(DemandRole.FOLLOWER, 2, List.of(), List.of())))));
  }

  private List<String> texts() {
    return tally.sums().entrySet().stream().map(
        each -> new ObstacleText(each.getKey().task(), each.getKey().cause(), each.getValue(), cluster.view())
            .obstacle().text())
        .toList();
  }

  private void assertNamed(RegionEntry region, String... obstacles) {
    new RegionObstacles(cluster.view(), tally).visit(region);
    assertEquals(List.of(obstacles), texts());
  }

  @Test
  void theOnlyVoterCannotLeaveADrainedStore() {
    start(2);
    cluster.set(PlacementSetting.REPLICAS, 1);
    drain(1);
    assertNamed(cluster.region(1, 1),
        "Placement cannot move the leaders off drained store 1 (region 1): no other replica votes, so none can lead.");
  }

  @Test
  void aRuleThatLetsNoOtherReplicaLeadKeepsTheLeaderOnADrainedStore() {
    start(3);
    leadOnlyOn(1);
    drain(1);
    assertNamed(cluster.region(1, 1, 2, 3), "Placement cannot move the leaders off drained store 1 (region 1): "
        + "no other store has the labels that the rule r asks for.");
  }

  @Test
  void aFullDiskKeepsTheLeaderFromTheStoreOfItsRule() {
    start(3);
    leadOnlyOn(2);
    cluster.hear(2, 1000 * SmallCluster.GIB, 0, 1);
    assertNamed(cluster.region(1, 1, 2, 3),
        "Placement cannot move leaders to the stores that their rule names (region 1): "
            + "store 2 has too little free disk space (0.0 GiB, 0 %).");
  }

  @Test
  void aStoreWithManyLaggingReplicasTakesNoMissingOne() {
    start(3);
    cluster.set(PlacementSetting.STORE_PENDING_PEERS_MAX, 1);
    cluster.report(2, LATER, 201, new PeerHealth(List.of(), List.of(203L)), voter(201, 1), voter(202, 2),
        voter(203, 3));
    assertNamed(cluster.region(1, 1, 2),
        "Placement cannot add missing replicas (region 1): store 3 has too many replicas that are catching up.");
  }

  @Test
  void aLaggingLearnerCannotStandForAMissingVoter() {
    start(3);
    assertNamed(
        cluster.report(1, LATER, 101, new PeerHealth(List.of(), List.of(103L)), voter(101, 1), voter(102, 2),
            learner(103, 3)),
        "Placement cannot add missing replicas (region 1): store 3 has replicas that are behind or broken.");
  }

  @Test
  void aSurplusReplicaThatLeadsStaysWhileAllOthersAreDrained() {
    start(7);
    cluster.set(PlacementSetting.REPLICAS, 6);
    cluster.apply(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    drain(2, 3, 4, 5, 6, 7);
    assertNamed(cluster.region(1, 1, 2, 3, 4, 5, 6, 7),
        "Placement cannot remove store 1 (region 1): stores 2, 3, 4, 5, 6 and 1 more are drained, stopping or being removed.");
  }

  @Test
  void aJointPhaseLastsWhileItsOutgoingLeaderHasNoSuccessor() {
    start(3);
    drain(2);
    RegionPeer[] joint = {new RegionPeer(101, 1, PeerRole.OUTGOING), voter(102, 2),
        new RegionPeer(103, 3, PeerRole.INCOMING)};
    assertNamed(cluster.report(1, LATER, 101, PeerHealth.GOOD, joint),
        "Placement cannot repair replicas (region 1): store 2 is drained, stopping or being removed.");
  }

  @Test
  void aReplicaThatWaitsForASplitAtTheEdgeOfARuleNeedsNoRepair() {
    start(4);
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.REPLICA_REPAIR, false));
    cluster.apply(new ClusterCommand.PutRule(
        new PlacementRule("r", Bytes.utf8("bm"), Bytes.EMPTY, 1, List.of(Demand.voters(4, List.of())))));
    assertNamed(cluster.region(1, 1, 2, 3, 4));
  }

  private List<String> afterTwoTimeouts(OperatorKind kind, OperatorGoal wish) {
    for (int attempt = 0; attempt < 2; attempt++) {
      assertInstanceOf(AddOutcome.Added.class, cluster.add(1, kind, wish));
      cluster.pass(PlacementSetting.QUICK_STEP_MILLIS_MAX.standard() + 1);
      cluster.operators.tick(cluster.state.config(), cluster.now);
    }
    new FailingOperators(cluster.view()).addTo(tally);
    return texts();
  }

  @ParameterizedTest
  @CsvSource({"HOT, 0, move hot regions", "REPLICA, 0, move leaders to the stores that their rule names",
      "EVICT, 1, move the leaders off slow store 1"})
  void transfersThatKeepTimingOutAreNamedByTheirTask(OperatorKind kind, long slowStore, String task) {
    start(3);
    cluster.slow = slowStore;
    cluster.region(1, 1, 2, 3);
    assertEquals(
        List.of("Placement cannot " + task + " (region 1): its operators for store 2 do not succeed (timed-out)."),
        afterTwoTimeouts(kind, new OperatorGoal.MoveLeader(2)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ADMIN", "EVICT"})
  void manualTransfersAndEvictionsFromAStoreThatIsWellAgainAreNoObstacle(OperatorKind kind) {
    start(3);
    cluster.region(1, 1, 2, 3);
    assertEquals(List.of(), afterTwoTimeouts(kind, new OperatorGoal.MoveLeader(2)));
  }

  @Test
  void removalsThatKeepTimingOutAreNamedForTheStoreThatLeaves() {
    start(4);
    cluster.region(1, 1, 2, 3, 4);
    cluster.apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    assertEquals(List.of("Placement cannot remove store 4 (region 1): its operators do not succeed (timed-out)."),
        afterTwoTimeouts(OperatorKind.REPLICA, new OperatorGoal.RemoveReplica(4)));
  }

  @Test
  void aLeavingStoreThatKeepsMovedReplicasIsNamedAfterAMinute() {
    start(4);
    cluster.apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    RegionDescriptor allKeys = new RegionDescriptor(1, Bytes.EMPTY, Bytes.EMPTY, LATER,
        RegionPeers.of(voter(101, 1), voter(102, 2), voter(103, 3)));
    cluster
        .admit(new RegionReport(allKeys, new Leadership(101, 1), RegionSize.EMPTY, RegionFlow.NONE, PeerHealth.GOOD));
    ObstacleSurvey survey = new ObstacleSurvey(cluster.now);
    for (int seconds = 0; seconds <= 60; seconds += 10) {
      assertEquals(List.of(), survey.obstacles());
      cluster.pass(10_000);
      cluster.stores.heard(new StoreReport(4, cluster.stores.get(4).report().disk(), 1, 0, StoreReport.Condition.GOOD),
          cluster.now);
      survey.tick(cluster.view(), new TreeMap<>(), false, _ -> false);
    }
    assertEquals(List.of("Placement cannot remove store 4: store 4 has not deleted replicas that have moved."),
        survey.obstacles().stream().map(Obstacle::text).toList());
  }

  @Test
  void aDemandedLearnerIsNoMissingVoter() {
    start(3);
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.REPLICA_REPAIR, false));
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("r", Bytes.EMPTY, Bytes.EMPTY, 1,
        List.of(Demand.voters(2, List.of()), new Demand(DemandRole.LEARNER, 1, List.of(), List.of())))));
    assertNamed(cluster.report(1, LATER, 101, PeerHealth.GOOD, voter(101, 1), voter(102, 2), learner(103, 3)));
  }

  private List<String> surveyOfLeavingVoter(int seconds) {
    ObstacleSurvey survey = new ObstacleSurvey(cluster.now);
    for (int passed = 0; passed < seconds; passed += 10) {
      cluster.pass(10_000);
      survey.tick(cluster.view(), new TreeMap<>(), false, store -> store == 4);
    }
    return survey.obstacles().stream().map(Obstacle::text).toList();
  }

  @Test
  void aLeavingStoreWaitsForUnreportedRegionsAndAfterAMinuteForItsVoteInThePlacementGroup() {
    start(4);
    cluster.apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    String unreported = "Placement cannot remove store 4: no leader has reported the regions of some keys.";
    assertEquals(List.of(unreported), surveyOfLeavingVoter(60));
    assertEquals(List.of(unreported,
        "Placement cannot remove store 4: no other store has taken over the vote of store 4 in the placement group."),
        surveyOfLeavingVoter(70));
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.REPLICA_REPAIR, false));
    assertEquals(List.of("Placement cannot remove store 4: the scheduler replica-repair is paused.", unreported),
        surveyOfLeavingVoter(70));
  }

  private List<String> obstaclesToBalance() {
    for (int id = 1; id <= 8; id++) cluster.region(id, 1, 2, 3);
    new BalanceObstacles(cluster.view(), tally).survey(cluster.view());
    return texts();
  }

  @Test
  void allLimitsThatKeepAStoreEmptyAreNamed() {
    start(4);
    cluster.set(PlacementSetting.STORE_ADDS_PER_MINUTE, 0);
    cluster.set(PlacementSetting.STORE_REMOVES_PER_MINUTE, 0);
    String text = obstaclesToBalance().getFirst();
    assertTrue(text.endsWith("store-adds-per-minute, store-removes-per-minute are set to 0."), text);
  }

  @Test
  void aStoreBelowItsReserveIsNoObstacleIfTheOthersAreFullerStill() {
    start(4);
    for (long id = 1; id <= 4; id++)
      cluster.hear(id, 1000 * SmallCluster.GIB, (id == 4 ? 150 : 50) * SmallCluster.GIB, 1);
    assertEquals(List.of(), obstaclesToBalance());
  }

  @Test
  void aFullStoreIsNoObstacleToBalancingRegionsThatLackReplicas() {
    start(4);
    cluster.set(PlacementSetting.REPLICAS, 4);
    cluster.hear(4, 1000 * SmallCluster.GIB, 0, 1);
    assertEquals(List.of(), obstaclesToBalance());
  }

  @Test
  void promotionsThatKeepTimingOutAreNamedAsRepairs() {
    start(3);
    cluster.report(1, LATER, 101, PeerHealth.GOOD, voter(101, 1), voter(102, 2), learner(103, 3));
    assertEquals(
        List.of("Placement cannot repair replicas (region 1): its operators for store 3 do not succeed (timed-out)."),
        afterTwoTimeouts(OperatorKind.REPLICA, new OperatorGoal.PromoteReplica(3)));
  }

  @Test
  void aJointPhaseThatKeepsTimingOutIsNamedAsARepair() {
    start(3);
    cluster.report(1, LATER, 101, PeerHealth.GOOD, voter(101, 1), voter(102, 2),
        new RegionPeer(103, 3, PeerRole.INCOMING));
    assertEquals(List.of("Placement cannot repair replicas (region 1): its operators do not succeed (timed-out)."),
        afterTwoTimeouts(OperatorKind.REPLICA, new OperatorGoal.FinishJoint()));
  }

  @Test
  void aFullStoreIsNoObstacleToBalancingReplicasThatTheirRuleWantsElsewhere() {
    start(4);
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("r", Bytes.EMPTY, Bytes.EMPTY, 1,
        List.of(new Demand(DemandRole.VOTER, 2, List.of(LabelConstraint.in("host", "h1", "h2")), List.of())))));
    cluster.hear(4, 1000 * SmallCluster.GIB, 0, 1);
    assertEquals(List.of(), obstaclesToBalance());
  }

  @ParameterizedTest
  @CsvSource({"STORE_LAGS, 60000", "REPLICA_LAGS, 60000", "PLACEMENT_VOTE, 60000", "STALE_REPLICAS, 60000",
      "LOW_SPACE, 10000"})
  void aCauseThatIsPartOfEveryMoveIsReportedLater(ObstacleCause cause, long millis) {
    assertEquals(millis, cause.patienceMillis());
  }

  @Test
  void removalsThatHaveTimedOutAreStillNamedAfterTheirStoreIsForgotten() {
    start(4);
    cluster.region(1, 1, 2, 3, 4);
    afterTwoTimeouts(OperatorKind.REPLICA, new OperatorGoal.RemoveReplica(4));
    cluster.report(1, LATER, 101, PeerHealth.GOOD, voter(101, 1), voter(102, 2), voter(103, 3));
    cluster.forget(4);
    ObstacleTally later = new ObstacleTally();
    new FailingOperators(cluster.view()).addTo(later);
    assertEquals(List.of(PlacementTask.REPAIR), later.sums().keySet().stream().map(each -> each.task()).toList());
  }

  /** A survey takes several ticks. */
  @Test
  void aStoreThatIsForgottenDuringASurveyLacksNoReplicas() {
    start(4);
    cluster.hear(4, 1000 * SmallCluster.GIB, 0, 1);
    for (int id = 1; id <= 8; id++) cluster.region(id, 1, 2, 3);
    BalanceObstacles balance = new BalanceObstacles(cluster.view(), tally);
    cluster.forget(4);
    balance.survey(cluster.view());
    assertEquals(List.of(), texts());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullStoreThatIsForgottenDuringASurveyIsNamedWithoutItsSpace(boolean returns) {
    start(4);
    cluster.hear(4, 1000 * SmallCluster.GIB, 0, 1);
    obstaclesToBalance();
    cluster.forget(4);
    if (returns) cluster.region(9, 1, 2, 4);
    assertTrue(texts().getFirst().endsWith("store 4 has too little free disk space."), texts().toString());
  }

  @Test
  void additionsThatKeepTimingOutAreNamedAsMissingReplicas() {
    start(3);
    cluster.set(PlacementSetting.MOVE_STEP_MILLIS_MAX, PlacementSetting.QUICK_STEP_MILLIS_MAX.standard());
    cluster.region(1, 1, 2);
    assertEquals(List.of(
        "Placement cannot add missing replicas (region 1): its operators for store 3 do not succeed (timed-out)."),
        afterTwoTimeouts(OperatorKind.REPLICA, new OperatorGoal.AddReplica(3, true)));
  }

  @Test
  void aJointPhaseWhoseLeaderStaysNeedsNoSuccessor() {
    start(3);
    drain(2, 3);
    assertNamed(cluster.report(1, LATER, 101, PeerHealth.GOOD, voter(101, 1), voter(102, 2),
        new RegionPeer(103, 3, PeerRole.INCOMING)));
  }

  @Test
  void aSurplusReplicaThatLeadsMayHandOverToAVoterThatItsRuleDoesNotLetLead() {
    start(4);
    leadOnlyOn(2);
    drain(2);
    cluster.apply(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    assertNamed(cluster.region(1, 1, 2, 3, 4));
  }
}
