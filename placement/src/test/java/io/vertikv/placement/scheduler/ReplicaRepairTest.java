package io.vertikv.placement.scheduler;

import static io.vertikv.placement.SmallCluster.learner;
import static io.vertikv.placement.SmallCluster.peers;
import static io.vertikv.placement.SmallCluster.voter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.DemandRole;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaRepairTest {
  private static final RegionEpoch LATER = new RegionEpoch(1, 9);
  private SmallCluster cluster = new SmallCluster(5);
  private final SchedulerCounts tally = new SchedulerCounts();

  private OperatorGoal wish(RegionEntry region) {
    Proposal proposal = new ReplicaRepair().check(region, cluster.view(), tally);
    return proposal == null ? null : proposal.wish();
  }

  private void nothing(Reason reason, RegionEntry region) {
    long before = tally.of(SchedulerName.REPLICA_REPAIR, reason);
    assertNull(wish(region));
    assertEquals(before + 1, tally.of(SchedulerName.REPLICA_REPAIR, reason),
        tally.of(SchedulerName.REPLICA_REPAIR).toString());
  }

  private void rule(Demand... demands) {
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("r", Bytes.EMPTY, Bytes.EMPTY, 1, List.of(demands))));
  }

  @Test
  void aSoundRegionIsLeftAlone() {
    nothing(Reason.NOTHING_TO_DO, cluster.region(1, 1, 2, 3));
    cluster.add(1, OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    nothing(Reason.REGION_BUSY, cluster.regions.get(1));
  }

  @Test
  void aMissingReplicaIsMadeOnTheEmptiestStore() {
    cluster.region(2, 4, 2, 3);
    assertEquals(new OperatorGoal.AddReplica(5, true), wish(cluster.region(1, 1, 2)));
  }

  @Test
  void aLearnerThatStandsForAVoterIsPromotedAndAnotherOneGoes() {
    RegionEntry region = cluster.region(1, 1, 2);
    assertEquals(new OperatorGoal.PromoteReplica(4),
        wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, peers(region, learner(104, 4)))));
    RegionPeer[] four = {voter(101, 1), voter(102, 2), voter(103, 3), learner(104, 4)};
    assertEquals(new OperatorGoal.RemoveReplica(4), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, four)),
        "left behind by somebody");
  }

  @Test
  void timeIsGivenToAStoreThatIsSilentAndItIsReplacedWhenItIsDown() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    cluster.pass(60_000, 3);
    nothing(Reason.NOTHING_TO_DO, region);
    cluster.pass(1_800_000, 3);
    OperatorGoal.ReplaceReplica replace = (OperatorGoal.ReplaceReplica) wish(region);
    assertEquals(3, replace.fromStore());
    cluster.pass(0);
    nothing(Reason.NOTHING_TO_DO, region);
  }

  @Test
  void whenAStoreComesBackAfterItWasReplacedTheExtraReplicaGoes() {
    RegionPeer[] four = {voter(101, 1), voter(102, 2), voter(103, 3), voter(104, 4)};
    RegionEntry region = cluster.report(1, LATER, 101, new PeerHealth(List.of(102L), List.of()), four);
    assertEquals(new OperatorGoal.RemoveReplica(2), wish(region), "the broken one");
    cluster.pass(2_000_000, 3);
    assertEquals(new OperatorGoal.RemoveReplica(3), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, four)),
        "the one on the dead store");
  }

  @Test
  void ofTwoVotersThatLeaveTheDeadOneGoesFirst() {
    cluster.set(PlacementSetting.REPLICAS, 1);
    cluster.apply(new ClusterCommand.ChangeLife(2, StoreLife.REMOVING));
    cluster.apply(new ClusterCommand.ChangeLife(3, StoreLife.REMOVING));
    RegionPeer[] three = peers(cluster.region(1, 1, 2, 3));
    for (long dead = 2; dead <= 3; dead++) {
      PeerHealth health = new PeerHealth(List.of(), List.of(100 + dead));
      assertEquals(new OperatorGoal.RemoveReplica(dead), wish(cluster.report(1, LATER, 101, health, three)));
    }
  }

  @Test
  void aVoterThatIsLostStaysUntilTheLearnerVotesThatStandsForIt() {
    RegionPeer[] halfway = {voter(101, 1), voter(102, 2), voter(103, 3), learner(104, 4)};
    cluster.pass(2_000_000, 3);
    PeerHealth lags = new PeerHealth(List.of(), List.of(104L));
    nothing(Reason.REGION_UNHEALTHY, cluster.report(1, LATER, 101, lags, halfway));
    assertEquals(new OperatorGoal.PromoteReplica(4), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, halfway)));
  }

  @Test
  void aBrokenReplicaIsReplacedThoughItsStoreLives() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    RegionEntry broken = cluster.report(1, LATER, 101, new PeerHealth(List.of(102L), List.of()), peers(region));
    assertEquals(new OperatorGoal.ReplaceReplica(2, 4, false), wish(broken));
    RegionEntry lags = cluster.report(1, new RegionEpoch(1, 10), 101, new PeerHealth(List.of(), List.of(102L)),
        peers(region));
    nothing(Reason.NOTHING_TO_DO, lags);
  }

  @Test
  void aBrokenReplicaIsMadeAnewOnItsStoreWhereNoOtherMayHaveIt() {
    cluster = new SmallCluster(3);
    RegionEntry region = cluster.region(1, 1, 2, 3);
    PeerHealth health = new PeerHealth(List.of(102L), List.of());
    assertEquals(new OperatorGoal.RemoveReplica(2), wish(cluster.report(1, LATER, 101, health, peers(region))));
    RegionPeer[] two = {voter(101, 1), voter(103, 3)};
    assertEquals(new OperatorGoal.AddReplica(2, true),
        wish(cluster.report(1, new RegionEpoch(1, 10), 101, PeerHealth.GOOD, two)));
  }

  @Test
  void aBrokenReplicaStaysWhileAnotherStoreMayHaveItLater() {
    cluster = new SmallCluster(4);
    cluster.set(PlacementSetting.STORE_ADDS_PER_MINUTE, 0);
    RegionEntry region = cluster.region(1, 1, 2, 3);
    nothing(Reason.ADD_RATE,
        cluster.report(1, LATER, 101, new PeerHealth(List.of(102L), List.of()), peers(region)));
  }

  @Test
  void aStoreThatIsRemovedGivesItsReplicasAway() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    cluster.apply(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    assertEquals(new OperatorGoal.ReplaceReplica(1, 4, false), wish(region));
    cluster.set(PlacementSetting.STORE_ADDS_PER_MINUTE, 0);
    nothing(Reason.ADD_RATE, region);
  }

  @Test
  void withoutAStoreThatMayHaveItNothingHappens() {
    cluster = new SmallCluster(3);
    RegionEntry region = cluster.region(1, 1, 2);
    cluster.hear(3, 1000 * SmallCluster.GIB, 7 * SmallCluster.GIB, 1);
    nothing(Reason.NO_TARGET, region);
    cluster.hear(3, 1000 * SmallCluster.GIB, 300 * SmallCluster.GIB, 1);
    assertEquals(new OperatorGoal.AddReplica(3, true), wish(region));
    cluster.pass(60_000, 3);
    nothing(Reason.NO_TARGET, region);
  }

  private void leadFromStore(long leader, int replicas) {
    rule(new Demand(DemandRole.LEADER, 1, List.of(LabelConstraint.in("host", "h" + leader)), List.of()),
        Demand.voters(replicas - 1, List.of()));
  }

  private void startWithHosts(int stores) {
    cluster = new SmallCluster(0);
    for (int id = 1; id <= stores; id++) cluster.store(id, StoreLabels.of("host", "h" + id));
  }

  @Test
  void theLeaderMovesWhileNoStoreCanReplaceALostReplica() {
    startWithHosts(3);
    leadFromStore(2, 3);
    RegionEntry region = cluster.region(1, 1, 2, 3);
    cluster.pass(2_000_000, 3);
    assertEquals(new OperatorGoal.MoveLeader(2), wish(region));
    nothing(Reason.NO_TARGET, cluster.region(2, 2, 1, 3));
  }

  @Test
  void theLeaderMovesWhileNoStoreCanTakeAMissingReplica() {
    startWithHosts(3);
    leadFromStore(2, 4);
    assertEquals(new OperatorGoal.MoveLeader(2), wish(cluster.region(1, 1, 2, 3)));
  }

  @Test
  void aLearnerIsPromotedWhileARemovalWaitsForAStore() {
    startWithHosts(4);
    cluster.region(1, 1, 2, 3);
    cluster.apply(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    leadFromStore(4, 4);
    RegionPeer[] halfway = {voter(101, 1), voter(102, 2), voter(103, 3), learner(104, 4)};
    assertEquals(new OperatorGoal.PromoteReplica(4), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, halfway)));
    RegionPeer[] leaving = {learner(101, 1), voter(102, 2), voter(103, 3), voter(104, 4)};
    nothing(Reason.NO_TARGET, cluster.report(1, new RegionEpoch(1, 10), 104, PeerHealth.GOOD, leaving));
  }

  @Test
  void aJointPhaseThatNobodyEndsIsEnded() {
    RegionPeer[] joint = {voter(101, 1), voter(102, 2), new RegionPeer(103, 3, PeerRole.OUTGOING), new RegionPeer(104,
        4, PeerRole.INCOMING)};
    assertEquals(new OperatorGoal.FinishJoint(), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, joint)));
  }

  @Test
  void replicasStandAsFarApartAsTheyCan() {
    cluster = new SmallCluster(0);
    for (int id = 1; id <= 6; id++) cluster.store(id, StoreLabels.of("zone", "z" + id % 2, "host", "h" + id));
    nothing(Reason.NOTHING_TO_DO, cluster.region(1, 1, 2, 3));
    assertEquals(new OperatorGoal.ReplaceReplica(1, 4, false), wish(cluster.region(2, 1, 3, 5)),
        "two zones are better than one");
    cluster.store(7, StoreLabels.of("zone", "z9"));
    OperatorGoal.ReplaceReplica third = (OperatorGoal.ReplaceReplica) wish(cluster.regions.get(1));
    assertEquals(7, third.toStore(), "and three than two");
    cluster.region(3, 1, 2, 7);
    nothing(Reason.NOTHING_TO_DO, cluster.regions.get(3));
  }

  @Test
  void aRuleSaysHowManyWhereAndWhoLeads() {
    cluster = new SmallCluster(0);
    for (int id = 1; id <= 6; id++) cluster.store(id, StoreLabels.of("zone", id <= 2 ? "home" : "away"));
    LabelConstraint home = LabelConstraint.in("zone", "home");
    LabelConstraint away = LabelConstraint.in("zone", "away");
    rule(new Demand(DemandRole.LEADER, 1, List.of(home), List.of()),
        new Demand(DemandRole.FOLLOWER, 2, List.of(away), List.of()),
        new Demand(DemandRole.LEARNER, 1, List.of(away), List.of()));
    RegionEntry region = cluster.region(1, 3, 4, 1);
    assertEquals(new OperatorGoal.AddReplica(5, false), wish(region), "the learner is missing");
    RegionPeer[] full = {voter(103, 3), voter(104, 4), voter(101, 1), learner(105, 5)};
    assertEquals(new OperatorGoal.MoveLeader(1),
        wish(cluster.report(1, new RegionEpoch(1, 2), 103, PeerHealth.GOOD, full)));
    nothing(Reason.NOTHING_TO_DO, cluster.report(1, new RegionEpoch(1, 3), 101, PeerHealth.GOOD, full));
    RegionPeer[] misplaced = {voter(103, 3), voter(104, 4), voter(106, 6), learner(105, 5)};
    OperatorGoal.ReplaceReplica back = (OperatorGoal.ReplaceReplica) wish(
        cluster.report(1, new RegionEpoch(1, 4), 103, PeerHealth.GOOD, misplaced));
    assertTrue(back.toStore() <= 2, "one of the voters has to be at home: " + back);
  }

  @Test
  void aReplicaOnAStoreThatIsNotOnRecordIsReplaced() {
    assertEquals(new OperatorGoal.ReplaceReplica(9, 3, false), wish(cluster.region(1, 1, 2, 9)));
  }

  @Test
  void untilARegionIsSplitAtTheEdgeOfARuleItLosesOnlyALostReplica() {
    cluster.apply(new ClusterCommand.PutRule(
        new PlacementRule("r", Bytes.utf8("bm"), Bytes.EMPTY, 1, List.of(Demand.voters(4, List.of())))));
    RegionEntry region = cluster.region(1, 1, 2, 3, 4);
    nothing(Reason.NOTHING_TO_DO, region);
    cluster.pass(2_000_000, 4);
    assertEquals(new OperatorGoal.RemoveReplica(4), wish(region));
  }

  @Test
  void aFollowerThatLeadsHandsOverToAVoterThatMayLead() {
    startWithHosts(3);
    rule(new Demand(DemandRole.FOLLOWER, 2, List.of(LabelConstraint.in("host", "h1", "h2")), List.of()),
        new Demand(DemandRole.VOTER, 1, List.of(LabelConstraint.in("host", "h3")), List.of()));
    assertEquals(new OperatorGoal.MoveLeader(3), wish(cluster.region(1, 1, 2, 3)));
  }

  @Test
  void aMisplacedLearnerIsReplacedByALearnerAndStandsForNoVoter() {
    startWithHosts(5);
    rule(new Demand(DemandRole.VOTER, 3, List.of(LabelConstraint.in("host", "h1", "h2", "h3")), List.of()),
        new Demand(DemandRole.LEARNER, 1, List.of(LabelConstraint.in("host", "h5")), List.of()));
    assertEquals(new OperatorGoal.AddReplica(3, true),
        wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, voter(101, 1), voter(102, 2), learner(104, 4))));
    assertEquals(new OperatorGoal.ReplaceReplica(4, 5, false),
        wish(cluster.report(2, LATER, 201, PeerHealth.GOOD, voter(201, 1), voter(202, 2), voter(203, 3),
            learner(204, 4))));
  }

  @Test
  void ofTwoExtraLearnersTheBrokenOneGoesFirst() {
    RegionPeer[] four = {voter(101, 1), voter(102, 2), voter(103, 3), learner(104, 4)};
    rule(Demand.voters(3, List.of()));
    assertEquals(new OperatorGoal.RemoveReplica(4), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, four)));
    RegionPeer[] five = {voter(101, 1), voter(102, 2), voter(103, 3), learner(104, 4), learner(105, 5)};
    assertEquals(new OperatorGoal.RemoveReplica(5),
        wish(cluster.report(1, LATER, 101, new PeerHealth(List.of(105L), List.of()), five)));
  }

  @Test
  void aDemandedLearnerIsNotPromotedWhenAnExtraVoterGoes() {
    rule(Demand.voters(2, List.of()), new Demand(DemandRole.LEARNER, 1, List.of(), List.of()));
    RegionPeer[] four = {voter(101, 1), voter(102, 2), voter(103, 3), learner(104, 4)};
    assertEquals(new OperatorGoal.RemoveReplica(3), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, four)));
  }

  @Test
  void aRuleIsMetOnlyByRegionsWithExactlyItsReplicasAndItsLeader() {
    cluster.store(1, StoreLabels.of("host", "h1"));
    rule(new Demand(DemandRole.LEADER, 1, List.of(LabelConstraint.in("host", "h1")), List.of()),
        new Demand(DemandRole.FOLLOWER, 2, List.of(), List.of()));
    RegionPeer[] joint = {voter(401, 1), voter(402, 2), new RegionPeer(403, 3, PeerRole.OUTGOING)};
    List<RegionEntry> regions = List.of(cluster.region(1, 1, 2, 3), cluster.region(2, 2, 1, 3),
        cluster.region(3, 1, 2, 3, 4), cluster.report(4, LATER, 401, PeerHealth.GOOD, joint));
    List<Boolean> met = regions.stream().map(region -> RuleProgress.of(region, cluster.view()))
        .map(share -> RuleProgress.of(share.rule(), share, cluster.view()).met()).toList();
    assertEquals(List.of(true, false, false, false), met);
  }

  @Test
  void aRuleWhoseEdgeLiesInNoReportedRegionIsNotMet() {
    PlacementRule rule = new PlacementRule("r", Bytes.utf8("x"), Bytes.EMPTY, 1, List.of(Demand.voters(3, List.of())));
    assertFalse(RuleProgress.of(rule, null, cluster.view()).met());
  }

  @Test
  void replicasAreNotSpreadFartherWhileOneLags() {
    for (long id = 1; id <= 4; id++) cluster.store(id, StoreLabels.of("zone", id <= 2 ? "a" : "z" + id));
    RegionEntry region = cluster.region(1, 1, 2, 3);
    assertInstanceOf(OperatorGoal.ReplaceReplica.class, wish(region));
    nothing(Reason.NOTHING_TO_DO,
        cluster.report(1, LATER, 101, new PeerHealth(List.of(), List.of(103L)), peers(region)));
  }

  @Test
  void noHealthyReplicaIsRemovedWhileTheLeaderReportsABrokenOne() {
    RegionPeer[] four = {voter(101, 1), voter(102, 2), voter(103, 3), voter(104, 4)};
    nothing(Reason.REGION_UNHEALTHY, cluster.report(1, LATER, 101, new PeerHealth(List.of(105L), List.of()), four));
  }

  @Test
  void aJointPhaseThatOnlyDemotesIsEnded() {
    assertEquals(new OperatorGoal.FinishJoint(), wish(cluster.report(1, LATER, 101, PeerHealth.GOOD, voter(101, 1),
        voter(102, 2), new RegionPeer(103, 3, PeerRole.DEMOTING))));
  }
}
