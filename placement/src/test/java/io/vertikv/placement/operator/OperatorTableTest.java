package io.vertikv.placement.operator;

import static io.vertikv.placement.SmallCluster.learner;
import static io.vertikv.placement.SmallCluster.peers;
import static io.vertikv.placement.SmallCluster.voter;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.report.Leadership;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.InFlight;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorTableTest {
  private static final PeerHealth GOOD = PeerHealth.GOOD;
  private final SmallCluster cluster = new SmallCluster(6);
  private final OperatorTable operators = cluster.operators;

  private Operator added(OperatorKind kind, OperatorGoal wish) {
    return assertInstanceOf(AddOutcome.Added.class, cluster.add(1, kind, wish)).operator();
  }

  private void refused(Reason reason, long region, OperatorKind kind, OperatorGoal wish) {
    assertEquals(new AddOutcome.NotAdded(reason), cluster.add(region, kind, wish));
  }

  private RegionEntry now(int conf, long leader, PeerHealth health, RegionPeer... peers) {
    return cluster.report(1, new RegionEpoch(1, conf), leader, health, peers);
  }

  private Step orderedBy(RegionEntry region) {
    Order order = cluster.heard(region);
    return order == null ? null : order.step();
  }

  private void nothingIsUnderWay() {
    for (long store = 1; store <= 6; store++) {
      InFlight load = cluster.stores.get(store).inFlight();
      assertArrayEquals(new long[5],
          new long[]{load.leaders(), load.peers(), load.adding(), load.bytes(), load.leaderLoad()}, "store " + store);
    }
  }

  @Test
  void aReplicaThatLeadsIsReplacedByLearnerTransferAndOneJointChange() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    Operator operator = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    assertEquals(-1, cluster.stores.get(1).inFlight().leaders());
    assertEquals(-1, cluster.stores.get(1).inFlight().peers());
    assertEquals(1, cluster.stores.get(4).inFlight().adding());
    assertEquals(new Step.AddLearner(9001, 4), orderedBy(region));
    PeerHealth lags = new PeerHealth(List.of(), List.of(9001L));
    assertEquals(new Step.AddLearner(9001, 4), orderedBy(now(2, 101, lags, peers(region, learner(9001, 4)))),
        "until it has caught up");
    assertEquals(0, cluster.stores.get(4).inFlight().peers(), "it is counted where it is already");
    assertEquals(1, cluster.stores.get(4).inFlight().adding());
    assertEquals(new Step.TransferLeader(102), orderedBy(now(2, 101, GOOD, peers(region))));
    assertEquals(new Step.EnterJoint(9001, 101), orderedBy(now(2, 102, GOOD, peers(region))));
    RegionPeer[] joint = peers(region, new RegionPeer(9001, 4, PeerRole.INCOMING),
        new RegionPeer(101, 1, PeerRole.OUTGOING));
    assertEquals(new Step.LeaveJoint(), orderedBy(now(3, 102, GOOD, joint)));
    assertNull(orderedBy(now(4, 102, GOOD, voter(102, 2), voter(103, 3), voter(9001, 4))));
    assertEquals(OperatorStatus.SUCCEEDED, operator.status());
    assertEquals(1, operators.ended(OperatorKind.REGION, OperatorStatus.SUCCEEDED));
    assertFalse(operators.busy(1));
    nothingIsUnderWay();
  }

  @Test
  void aJointPhaseThatEndsBeforeAnybodySeesItIsDoneAllTheSame() {
    RegionEntry region = cluster.region(1, 2, 1, 3);
    Operator operator = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    assertEquals(new Step.EnterJoint(9001, 101), orderedBy(now(2, 102, GOOD, peers(region, learner(9001, 4)))));
    assertNull(orderedBy(now(4, 102, GOOD, voter(102, 2), voter(103, 3), voter(9001, 4))));
    assertEquals(OperatorStatus.SUCCEEDED, operator.status());
  }

  @Test
  void whatTheDriverDidNotOrderEndsTheOperator() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    Operator byPeers = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    assertNull(orderedBy(now(2, 101, GOOD, peers(region, learner(777, 5)))));
    assertEquals(OperatorStatus.REGION_CHANGED, byPeers.status());
    Operator byRange = added(OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    assertNull(orderedBy(cluster.report(1, new RegionEpoch(2, 2), 101, GOOD, peers(region))));
    assertEquals(OperatorStatus.REGION_CHANGED, byRange.status());
    nothingIsUnderWay();
  }

  @Test
  void aNewPeerThatSomebodyHasRemovedIsNotOfferedAgain() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    Operator operator = added(OperatorKind.REPLICA, new OperatorGoal.AddReplica(4, true));
    assertEquals(new Step.AddLearner(9001, 4), orderedBy(region));
    assertNull(orderedBy(now(3, 101, GOOD, peers(region))), "it came with one change and went with the next");
    assertEquals(OperatorStatus.REGION_CHANGED, operator.status());
    nothingIsUnderWay();
  }

  @Test
  void aPeerThatLeadsIsNeverRemoved() {
    RegionEntry region = cluster.region(1, 1, 2, 3, 4);
    Operator operator = added(OperatorKind.REPLICA, new OperatorGoal.RemoveReplica(4));
    assertNull(orderedBy(now(2, 104, GOOD, peers(region))), "it leads by now");
    assertEquals(OperatorStatus.UNSAFE, operator.status());
  }

  @Test
  void aLeaderIsAskedToStepDownBeforeItIsRemoved() {
    RegionEntry region = cluster.region(1, 4, 2, 3, 1);
    added(OperatorKind.REPLICA, new OperatorGoal.RemoveReplica(4));
    assertEquals(new Step.TransferLeader(101), orderedBy(region), "to where a leader costs least");
    assertEquals(new Step.RemovePeer(104), orderedBy(now(2, 101, GOOD, peers(region))));
  }

  @Test
  void aStepIsHeldBackWhileTheRestWouldHaveNoMajority() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    added(OperatorKind.REPLICA, new OperatorGoal.ReplaceReplica(3, 4, false));
    RegionPeer[] withLearner = peers(region, learner(9001, 4));
    assertEquals(new Step.EnterJoint(9001, 103),
        orderedBy(now(2, 101, new PeerHealth(List.of(), List.of(102L)), withLearner)),
        "two of the three that stay are whole");
    Operator held = operators.of(1);
    assertEquals(1, held.done());
    assertNull(orderedBy(now(2, 101, new PeerHealth(List.of(), List.of(102L, 9001L)), withLearner)),
        "one of the three is whole");
    assertTrue(operators.busy(1));
  }

  @Test
  void aRegionOfOneReplicaMovesByVotingInTheNewOneFirst() {
    cluster.region(1, 1);
    Operator operator = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 2, false));
    assertEquals(
        List.of(new Step.AddLearner(9001, 2), new Step.Promote(9001), new Step.TransferLeader(9001),
            new Step.RemovePeer(101)),
        operator.steps());
    refused(Reason.REGION_BUSY, 1, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(1));
    assertTrue(operators.cancel(1, cluster.now));
    assertEquals(OperatorStatus.CANCELLED, operator.status());
    assertFalse(operators.cancel(1, cluster.now));
    refused(Reason.UNSAFE, 1, OperatorKind.ADMIN, new OperatorGoal.RemoveReplica(1));
    nothingIsUnderWay();
  }

  @Test
  void aJointPhaseIsNotEndedUnderALeaderThatLeavesWithIt() {
    RegionPeer[] joint = {voter(102, 2), voter(103, 3), new RegionPeer(101, 1, PeerRole.OUTGOING), new RegionPeer(104,
        4, PeerRole.INCOMING)};
    RegionEntry region = now(3, 101, GOOD, joint);
    Operator operator = added(OperatorKind.REPLICA, new OperatorGoal.FinishJoint());
    assertEquals(List.of(new Step.TransferLeader(102), new Step.LeaveJoint()), operator.steps());
    assertEquals(new Step.LeaveJoint(), orderedBy(now(3, 102, GOOD, joint)));
    assertNull(
        orderedBy(cluster
            .admit(new RegionReport(region.region(), new Leadership(101, 9), RegionSize.EMPTY, RegionFlow.NONE, GOOD))),
        "the old one leads again");
    assertTrue(operators.busy(1));
  }

  @Test
  void wishesThatMakeNoSenseAreRefused() {
    cluster.region(1, 1, 2, 3);
    refused(Reason.NO_SUCH_REGION, 9, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(2));
    refused(Reason.UNSAFE, 1, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(1));
    refused(Reason.UNSAFE, 1, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(5));
    refused(Reason.UNSAFE, 1, OperatorKind.ADMIN, new OperatorGoal.ReplaceReplica(1, 2, false));
    refused(Reason.UNSAFE, 1, OperatorKind.ADMIN, new OperatorGoal.AddReplica(3, true));
    refused(Reason.NO_TARGET, 1, OperatorKind.ADMIN, new OperatorGoal.AddReplica(99, true));
    refused(Reason.REGION_UNHEALTHY, 1, OperatorKind.ADMIN, new OperatorGoal.FinishJoint());
    assertThrows(IllegalArgumentException.class, () -> new OperatorGoal.SplitRegion(SplitBy.HAND, List.of(), 11));
  }

  @Test
  void limitsOfKindsAndStoresHold() {
    cluster.set(PlacementSetting.LEADER_OPERATORS_MAX, 1);
    cluster.set(PlacementSetting.STORE_ADDING_MAX, 2);
    cluster.set(PlacementSetting.STORE_ADDS_PER_MINUTE, 12);
    for (int id = 1; id <= 6; id++) cluster.region(id, 1, 2, 3);
    cluster.add(1, OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    refused(Reason.OPERATOR_LIMIT, 2, OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    for (int id = 2; id <= 3; id++) cluster.add(id, OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    refused(Reason.ADDING_LIMIT, 4, OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    cluster.set(PlacementSetting.STORE_ADDING_MAX, 100);
    refused(Reason.ADD_RATE, 4, OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    cluster.pass(5_000);
    assertInstanceOf(AddOutcome.Added.class,
        cluster.add(4, OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false)));
    cluster.set(PlacementSetting.STORE_REMOVES_PER_MINUTE, 0);
    refused(Reason.REMOVE_RATE, 5, OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 5, false));
    assertInstanceOf(AddOutcome.Added.class,
        cluster.add(5, OperatorKind.REPLICA, new OperatorGoal.ReplaceReplica(1, 5, false)),
        "a repair");
  }

  @Test
  void aStepIsSentAgainAndEndsTheOperatorWhenItTakesTooLong() {
    cluster.region(1, 1, 2, 3);
    Operator operator = added(OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    assertEquals(new Order(operator.id(), 1, new RegionEpoch(1, 1), 1, new Step.TransferLeader(102)),
        operators.tick(cluster.state.config(), cluster.now).getFirst());
    assertEquals(List.of(), operators.tick(cluster.state.config(), cluster.now + 9_999));
    assertEquals(1, operators.tick(cluster.state.config(), cluster.now + 10_000).size());
    assertEquals(List.of(), operators.tick(cluster.state.config(), cluster.now + 30_001));
    assertEquals(OperatorStatus.TIMED_OUT, operator.status());
    assertEquals(List.of(operator), List.copyOf(operators.history()));
    nothingIsUnderWay();
  }

  @Test
  void aReplicaIsNotWaitedForOnAStoreThatIsDownOrRemoved() {
    cluster.region(1, 1, 2, 3);
    Operator toDead = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    long downAfter = cluster.state.config().get(PlacementSetting.DOWN_AFTER_MILLIS);
    cluster.set(PlacementSetting.MOVE_STEP_MILLIS_MAX, 10 * downAfter);
    cluster.pass(downAfter, 4);
    operators.tick(cluster.state.config(), cluster.now);
    assertEquals(OperatorStatus.RUNNING, toDead.status());
    cluster.pass(1, 4);
    operators.tick(cluster.state.config(), cluster.now);
    assertEquals(OperatorStatus.TARGET_LOST, toDead.status());
    nothingIsUnderWay();
    Operator elsewhere = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 5, false));
    cluster.pass(downAfter + 1, 3);
    operators.tick(cluster.state.config(), cluster.now);
    assertEquals(OperatorStatus.RUNNING, elsewhere.status(), "another store's loss");
  }

  @Test
  void anEvictionEndsWhenItsSuccessorLagsSoThatAnotherIsChosen() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    Operator eviction = added(OperatorKind.EVICT, new OperatorGoal.MoveLeader(2));
    cluster.report(1, region.epoch(), 101, new PeerHealth(List.of(), List.of(103L)), new RegionSize(1, 1),
        peers(region));
    operators.tick(cluster.state.config(), cluster.now);
    assertEquals(OperatorStatus.RUNNING, eviction.status(), "another peer lags");
    cluster.report(1, region.epoch(), 101, new PeerHealth(List.of(), List.of(102L)), new RegionSize(1, 1),
        peers(region));
    operators.tick(cluster.state.config(), cluster.now);
    assertEquals(OperatorStatus.TARGET_LOST, eviction.status());
    nothingIsUnderWay();
  }

  @Test
  void aVeryLargeRegionMayMoveForAsLongAsItsSnapshotIsUnderWay() {
    RegionEntry small = cluster.region(1, 1, 2, 3);
    cluster.report(1, small.epoch(), 101, GOOD, new RegionSize(100 * SmallCluster.GIB, 1), peers(small));
    cluster.region(2, 1, 2, 3);
    Operator large = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(2, 4, false));
    Operator stuck = assertInstanceOf(AddOutcome.Added.class,
        cluster.add(2, OperatorKind.REGION, new OperatorGoal.ReplaceReplica(2, 4, false))).operator();
    passMinutes(120, 1);
    assertEquals(OperatorStatus.RUNNING, large.status());
    assertEquals(0, large.waitedMillis(cluster.now));
    assertEquals(OperatorStatus.TIMED_OUT, stuck.status(), "the snapshots of other regions do not keep it");
    passMinutes(11, 0);
    assertEquals(OperatorStatus.TIMED_OUT, large.status());
  }

  /** Store 4 leads the large region, and has sent the first of two snapshots for an hour. */
  private Operator mergeAtItsSecondLearner() {
    RegionSize large = new RegionSize(100 * SmallCluster.GIB, 1);
    RegionEntry left = cluster.region(1, 4, 2, 3);
    cluster.report(1, left.epoch(), 104, GOOD, large, peers(left));
    cluster.region(2, 4, 5, 6);
    Operator merge = added(OperatorKind.MERGE, new OperatorGoal.MergeInto(2));
    passMinutes(60, 1);
    cluster.heard(cluster.report(1, new RegionEpoch(1, 2), 104, GOOD, large, peers(left, learner(9_001, 5))));
    assertEquals(new Step.AddLearner(9_002, 6), orderedBy(cluster.report(1, new RegionEpoch(1, 4), 104, GOOD, large,
        SmallCluster.voter(104, 4), SmallCluster.voter(103, 3), SmallCluster.voter(9_001, 5))));
    return merge;
  }

  @Test
  void theTransfersOfAllLearnersAreLeftOutOfTheWait() {
    Operator merge = mergeAtItsSecondLearner();
    passMinutes(5, 1);
    assertEquals(0, merge.waitedMillis(cluster.now));
  }

  @Test
  void anEarlierTransferGivesTheNextLearnerNoMoreTime() {
    Operator merge = mergeAtItsSecondLearner();
    passMinutes(11, 0);
    assertEquals(OperatorStatus.TIMED_OUT, merge.status());
  }

  private void passMinutes(int minutes, int snapshotsOfStore4) {
    for (int i = 0; i < minutes; i++) {
      cluster.pass(60_000);
      StoreReport.Disk disk = cluster.stores.get(4).report().disk();
      cluster.stores.heard(new StoreReport(4, disk, 0, 0, new StoreReport.Condition(1, snapshotsOfStore4)),
          cluster.now);
      operators.tick(cluster.state.config(), cluster.now);
    }
  }

  @Test
  void aStoreWithManyLoopsTakesMoreReplicasAtATimeUnlessTheLimitIsSet() {
    cluster.stores.get(4).inFlight().adding(8);
    assertEquals(Reason.ADDING_LIMIT, operators.takesNone(cluster.stores.get(4), cluster.state.config(), cluster.now));
    cluster.hasLoops(4, 16);
    assertNull(operators.takesNone(cluster.stores.get(4), cluster.state.config(), cluster.now));
    cluster.set(PlacementSetting.STORE_ADDING_MAX, 8);
    assertEquals(Reason.ADDING_LIMIT, operators.takesNone(cluster.stores.get(4), cluster.state.config(), cluster.now));
  }

  @Test
  void aSplitIsDoneWhoeverIsHeardOfFirst() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    Operator operator = added(OperatorKind.SPLIT, OperatorGoal.SplitRegion.at(SplitBy.HAND, List.of(Bytes.utf8("bm"))));
    Step.Split split = assertInstanceOf(Step.Split.class, orderedBy(region));
    assertEquals(List.of(new Step.Part(9001, List.of(9002L, 9003L, 9004L))), split.parts());
    RegionEntry child = cluster.region(2, 1, 2, 3);
    operators.gone(1, child, cluster.now);
    assertEquals(OperatorStatus.REGION_GONE, operator.status(), "not one of its parts");
    Operator again = added(OperatorKind.SPLIT, new OperatorGoal.SplitRegion(SplitBy.SIZE, List.of(), 2));
    assertNull(orderedBy(cluster.report(1, new RegionEpoch(2, 1), 101, GOOD, peers(region))));
    assertEquals(OperatorStatus.SUCCEEDED, again.status());
  }

  @Test
  void aMergeHoldsBothRegionsAndEndsWhenTheLeftLiesUponTheRight() {
    RegionEntry left = cluster.region(1, 1, 2, 3);
    RegionEntry right = cluster.region(2, 1, 2, 3);
    Operator merge = added(OperatorKind.MERGE, new OperatorGoal.MergeInto(2));
    refused(Reason.REGION_BUSY, 2, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(2));
    assertEquals(new Step.MergeInto(1), orderedBy(right));
    assertNull(orderedBy(left));
    operators.gone(2, left, cluster.now);
    assertEquals(OperatorStatus.SUCCEEDED, merge.status());
    assertEquals(0, operators.running().size());
    assertEquals(2, operators.ended(OperatorKind.MERGE, OperatorStatus.SUCCEEDED));
  }

  @Test
  void aMergeThatWasGivenUpFreesBothRegions() {
    RegionEntry left = cluster.region(1, 1, 2, 3);
    cluster.region(2, 1, 2, 3);
    added(OperatorKind.MERGE, new OperatorGoal.MergeInto(2));
    cluster.heard(cluster.report(1, new RegionEpoch(2, 1), 101, GOOD, peers(left)));
    assertEquals(2, operators.ended(OperatorKind.MERGE, OperatorStatus.REGION_CHANGED));
    added(OperatorKind.MERGE, new OperatorGoal.MergeInto(2));
    cluster.pass(30_001);
    assertEquals(List.of(), operators.tick(cluster.state.config(), cluster.now));
    assertEquals(2, operators.ended(OperatorKind.MERGE, OperatorStatus.TIMED_OUT));
  }

  @Test
  void aMergeIsOrderedOnlyWhenBothRegionsAreOnTheSameStores() {
    RegionEntry left = cluster.region(1, 1, 2, 3);
    RegionEntry right = cluster.region(2, 1, 2, 4);
    Operator merge = added(OperatorKind.MERGE, new OperatorGoal.MergeInto(2));
    assertEquals(new Step.AddLearner(9_001, 4), orderedBy(left));
    cluster.pass(60_000);
    operators.tick(cluster.state.config(), cluster.now);
    assertNull(orderedBy(right));
    cluster.heard(cluster.report(1, new RegionEpoch(1, 2), 101, GOOD, peers(left, SmallCluster.learner(9_001, 4))));
    assertNull(orderedBy(right));
    cluster.heard(cluster.report(1, new RegionEpoch(1, 4), 101, GOOD, SmallCluster.voter(101, 1),
        SmallCluster.voter(102, 2), SmallCluster.voter(9_001, 4)));
    assertEquals(List.of(new Step.MergeInto(1)),
        operators.tick(cluster.state.config(), cluster.now).stream().map(Order::step).toList());
    assertEquals(OperatorStatus.RUNNING, merge.status());
  }

  @Test
  void withoutIdsNothingIsMade() {
    OperatorTable poor = new OperatorTable(cluster.stores, cluster.regions, new IdPool(), store -> store);
    cluster.region(1, 1, 2, 3);
    Proposal move = new Proposal(1, OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false), "test");
    assertEquals(new AddOutcome.NotAdded(Reason.NO_IDS), poor.add(move, cluster.state.config(), cluster.now));
    poor.ids().offer(50, 1);
    assertInstanceOf(AddOutcome.Added.class, poor.add(move, cluster.state.config(), cluster.now));
    assertEquals(0, poor.ids().left());
  }

  @Test
  void theOrdersBytesArePinned() {
    String head = "01 0000000000000001 0000000000000007 0000000000000002 0000000000000003 0000000000000004";
    pinned(head + "01 000000000000000b 0000000000000005", new Step.AddLearner(11, 5));
    pinned(head + "02 000000000000000b", new Step.Promote(11));
    pinned(head + "03 000000000000000b 000000000000000c", new Step.EnterJoint(11, 12));
    pinned(head + "04", new Step.LeaveJoint());
    pinned(head + "05 000000000000000b", new Step.RemovePeer(11));
    pinned(head + "06 000000000000000b", new Step.TransferLeader(11));
    pinned(head + "07 03 01 01 6b 01 0000000000000009 01 000000000000000a",
        new Step.Split(SplitBy.LOAD, List.of(Bytes.utf8("k")), List.of(new Step.Part(9, List.of(10L)))));
    pinned(head + "08 000000000000000b", new Step.MergeInto(11));
    pinned(head + "09 000000000000000b", new Step.AcceptMerge(11));
    for (String bad : List.of("0a", "07 06 00 00", "04 00", "05 0000")) {
      assertThrows(MalformedBytes.class,
          () -> OrderCodec.decode(HexFormat.of().parseHex((head + bad).replace(" ", ""))), bad);
    }
  }

  private static void pinned(String text, Step step) {
    Order order = new Order(1, 7, new RegionEpoch(2, 3), 4, step);
    byte[] bytes = HexFormat.of().parseHex(text.replace(" ", ""));
    assertArrayEquals(bytes, OrderCodec.encode(order));
    assertEquals(order, OrderCodec.decode(bytes));
  }

  @Test
  void onlyWholeNeighboursWithEquallyManyVotersAreMerged() {
    RegionEntry left = cluster.region(1, 1, 2, 3);
    OperatorGoal merge = new OperatorGoal.MergeInto(2);
    refused(Reason.NO_SUCH_REGION, 1, OperatorKind.ADMIN, merge);
    cluster.region(3, 1, 2, 3);
    refused(Reason.NOT_MERGEABLE, 1, OperatorKind.ADMIN, new OperatorGoal.MergeInto(3));
    RegionEntry right = cluster.region(2, 1, 2);
    refused(Reason.REGION_UNHEALTHY, 1, OperatorKind.ADMIN, merge);
    cluster.report(2, new RegionEpoch(1, 2), 201, GOOD, peers(right, learner(203, 3)));
    refused(Reason.REGION_UNHEALTHY, 1, OperatorKind.ADMIN, merge);
    cluster.report(2, new RegionEpoch(1, 3), 201, GOOD, peers(right, voter(203, 3)));
    now(1, 101, new PeerHealth(List.of(), List.of(102L)), peers(left));
    refused(Reason.REGION_UNHEALTHY, 1, OperatorKind.ADMIN, merge);
    now(1, 101, GOOD, peers(left));
    cluster.add(2, OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    refused(Reason.REGION_BUSY, 1, OperatorKind.ADMIN, merge);
    assertTrue(operators.cancel(2, cluster.now));
    assertEquals(List.of(new Step.AcceptMerge(2)), added(OperatorKind.ADMIN, merge).steps());
  }

  @Test
  void aMergeThatMustMoveReplicasWaitsForTheirIds() {
    OperatorTable poor = new OperatorTable(cluster.stores, cluster.regions, new IdPool(), store -> store);
    cluster.region(1, 1, 2, 3);
    cluster.region(2, 1, 4, 5);
    poor.ids().offer(50, 1);
    Proposal merge = new Proposal(1, OperatorKind.MERGE, new OperatorGoal.MergeInto(2), "test");
    assertEquals(new AddOutcome.NotAdded(Reason.NO_IDS), poor.add(merge, cluster.state.config(), cluster.now));
    assertEquals(1, poor.ids().left());
  }

  @Test
  void aMergeEndsInBothRegionsWhenThePeersOfOneChange() {
    cluster.region(1, 1, 2, 3);
    RegionEntry right = cluster.region(2, 1, 2, 3);
    added(OperatorKind.MERGE, new OperatorGoal.MergeInto(2));
    assertNull(orderedBy(cluster.report(2, new RegionEpoch(1, 2), 201, GOOD, peers(right, learner(777, 5)))));
    assertEquals(2, operators.ended(OperatorKind.MERGE, OperatorStatus.REGION_CHANGED));
    nothingIsUnderWay();
  }

  @Test
  void aTransferEndsWhenItsTargetIsRemovedOrItsRegionIsGone() {
    cluster.region(1, 1, 2, 3);
    Operator toRemoved = added(OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    assertNull(orderedBy(now(2, 101, GOOD, voter(101, 1), voter(103, 3))));
    assertEquals(OperatorStatus.REGION_CHANGED, toRemoved.status());
    Operator ofMerged = added(OperatorKind.LEADER, new OperatorGoal.MoveLeader(3));
    operators.gone(1, cluster.region(2, 1, 3), cluster.now);
    assertEquals(OperatorStatus.REGION_GONE, ofMerged.status());
    nothingIsUnderWay();
  }

  @Test
  void aWishForAPeerThatIsAbsentOrHasAnotherRoleIsRefused() {
    now(1, 101, new PeerHealth(List.of(), List.of(102L)), voter(101, 1), voter(102, 2), learner(103, 3));
    for (OperatorGoal wish : List.of(new OperatorGoal.PromoteReplica(2), new OperatorGoal.PromoteReplica(4),
        new OperatorGoal.MoveLeader(2), new OperatorGoal.MoveLeader(3), new OperatorGoal.RemoveReplica(4),
        new OperatorGoal.ReplaceReplica(4, 5, false)))
      refused(Reason.UNSAFE, 1, OperatorKind.ADMIN, wish);
    refused(Reason.NO_TARGET, 1, OperatorKind.ADMIN, new OperatorGoal.ReplaceReplica(2, 99, false));
    refused(Reason.NO_TARGET, 1, OperatorKind.ADMIN, new OperatorGoal.ReplaceReplica(99, 4, false));
    assertEquals(List.of(new Step.Promote(103)), added(OperatorKind.ADMIN, new OperatorGoal.PromoteReplica(3)).steps());
  }

  @Test
  void aLeaderWithoutAHealthySuccessorIsNeitherRemovedNorLetGoWithItsJointPhase() {
    PeerHealth lags = new PeerHealth(List.of(), List.of(102L));
    now(1, 101, lags, voter(101, 1), voter(102, 2));
    refused(Reason.UNSAFE, 1, OperatorKind.REPLICA, new OperatorGoal.RemoveReplica(1));
    RegionPeer[] joint = {new RegionPeer(101, 1, PeerRole.OUTGOING), voter(102, 2),
        new RegionPeer(104, 4, PeerRole.INCOMING)};
    now(2, 101, lags, joint);
    refused(Reason.UNSAFE, 1, OperatorKind.REPLICA, new OperatorGoal.FinishJoint());
    now(2, 102, GOOD, joint);
    assertEquals(List.of(new Step.LeaveJoint()), added(OperatorKind.REPLICA, new OperatorGoal.FinishJoint()).steps());
  }

  @Test
  void aLearnerThatARuleAsksForIsNotPromoted() {
    cluster.region(1, 1, 2, 3);
    assertEquals(List.of(new Step.AddLearner(9001, 4)),
        added(OperatorKind.REPLICA, new OperatorGoal.AddReplica(4, false)).steps());
  }

  @Test
  void aSplitHasAtLeastTwoPiecesAndAKeyBetweenEachTwo() {
    assertThrows(IllegalArgumentException.class, () -> new OperatorGoal.SplitRegion(SplitBy.HAND, List.of(), 1));
    assertThrows(IllegalArgumentException.class,
        () -> new OperatorGoal.SplitRegion(SplitBy.HAND, List.of(Bytes.utf8("k")), 3));
  }

  @Test
  void eachGoalNamesItsStoresOrRegions() {
    assertEquals("Add a learner on store 4", new OperatorGoal.AddReplica(4, false).text());
    assertEquals("Move the replica from store 1 to store 4", new OperatorGoal.ReplaceReplica(1, 4, false).text());
    assertEquals("Remove the replica on store 4", new OperatorGoal.RemoveReplica(4).text());
    assertEquals("Let the learner on store 4 vote", new OperatorGoal.PromoteReplica(4).text());
    assertEquals("Move the leader to store 4", new OperatorGoal.MoveLeader(4).text());
    assertEquals("Finish a change of members", new OperatorGoal.FinishJoint().text());
    assertEquals("Merge with region 7", new OperatorGoal.MergeInto(7).text());
  }

  @Test
  void aLimitOnAddingThatWasSetHoldsHoweverManyLoopsAStoreHas() {
    cluster.hasLoops(4, 8);
    cluster.set(PlacementSetting.STORE_ADDING_MAX, 1);
    cluster.region(1, 1, 2);
    cluster.region(2, 1, 2);
    added(OperatorKind.REPLICA, new OperatorGoal.AddReplica(4, true));
    refused(Reason.ADDING_LIMIT, 2, OperatorKind.REPLICA, new OperatorGoal.AddReplica(4, true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMoveEndsWhenItsTargetIsForgottenBetweenTwoTicks(boolean regionReports) {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    Operator move = added(OperatorKind.REGION, new OperatorGoal.ReplaceReplica(1, 4, false));
    cluster.forget(4);
    if (regionReports) cluster.heard(region);
    operators.tick(cluster.state.config(), cluster.now);
    assertEquals(OperatorStatus.TARGET_LOST, move.status());
    cluster.set(PlacementSetting.REPLICAS, 2);
    assertNull(cluster.stores.get(4));
  }

  @Test
  void aStoreThatHasNotReportedTakesTheStandardNumberOfReplicasAtOnce() {
    cluster.apply(new ClusterCommand.PutStore(7, new StoreAddresses("host7", "", ""), StoreLabels.NONE));
    for (long id = 1; id <= PlacementSetting.STORE_ADDING_MAX.standard(); id++) {
      cluster.region(id, 1, 2);
      assertNull(operators.takesNone(cluster.stores.get(7), cluster.state.config(), cluster.now));
      cluster.add(id, OperatorKind.ADMIN, new OperatorGoal.AddReplica(7, false));
    }
    assertEquals(Reason.ADDING_LIMIT, operators.takesNone(cluster.stores.get(7), cluster.state.config(), cluster.now));
    assertEquals(PlacementSetting.STORE_ADDING_MAX.standard(),
        operators.tick(cluster.state.config(), cluster.now).size());
  }

  @Test
  void aMergeFailsIfAnotherRegionThanItsTargetTakesTheRange() {
    cluster.region(1, 1, 2, 3);
    cluster.region(2, 1, 2, 3);
    Operator merge = added(OperatorKind.MERGE, new OperatorGoal.MergeInto(2));
    operators.gone(2, cluster.region(3, 1, 2, 3), cluster.now);
    assertEquals(OperatorStatus.REGION_GONE, merge.status());
    nothingIsUnderWay();
  }

  private OperatorStatus afterTimeout(OperatorKind kind, OperatorGoal wish) {
    Operator operator = added(kind, wish);
    cluster.pass(PlacementSetting.RESEND_MILLIS.standard());
    operators.tick(cluster.state.config(), cluster.now);
    cluster.pass(PlacementSetting.QUICK_STEP_MILLIS_MAX.standard());
    operators.tick(cluster.state.config(), cluster.now);
    return operator.status();
  }

  @Test
  void onlyAnEvictionWhoseTransferHasFailedCountsAgainstItsSuccessor() {
    cluster.region(1, 1, 2, 3);
    assertEquals(OperatorStatus.TIMED_OUT, afterTimeout(OperatorKind.EVICT, new OperatorGoal.RemoveReplica(2)));
    assertEquals(OperatorStatus.TIMED_OUT, afterTimeout(OperatorKind.LEADER, new OperatorGoal.MoveLeader(2)));
    added(OperatorKind.EVICT, new OperatorGoal.MoveLeader(2));
    operators.cancel(1, cluster.now);
    assertEquals(OperatorStatus.TARGET_LOST, afterTimeout(OperatorKind.EVICT, new OperatorGoal.MoveLeader(3)));
    assertEquals(Map.of(3L, 1), operators.failedEvictions(1));
  }

  @Test
  void aReplicaThatIsGoneIsNotSubtractedFromItsStoreAgain() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    Operator removal = added(OperatorKind.REPLICA, new OperatorGoal.RemoveReplica(3));
    assertEquals(List.of(new Influence(3, 0, -1, 0)), removal.influences(region));
    assertEquals(List.of(), removal.influences(now(2, 101, GOOD, voter(101, 1), voter(102, 2))));
  }

  @Test
  void eachHalfOfAMergeNamesTheOtherRegion() {
    assertEquals("merge into region 1", new Step.MergeInto(1).text());
    assertEquals("accept the merge of region 2", new Step.AcceptMerge(2).text());
  }
}
