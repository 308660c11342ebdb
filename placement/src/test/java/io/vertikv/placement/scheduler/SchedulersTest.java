package io.vertikv.placement.scheduler;

import static io.vertikv.placement.SmallCluster.GIB;
import static io.vertikv.placement.SmallCluster.MIB;
import static io.vertikv.placement.SmallCluster.peers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.OperatorStatus;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.operator.SplitBy;
import io.vertikv.placement.report.Leadership;
import io.vertikv.placement.report.LoadBucket;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.Traffic;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.DemandRole;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.Succession;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulersTest {
  private SmallCluster cluster = new SmallCluster(4);
  private final SchedulerCounts tally = new SchedulerCounts();

  private OperatorGoal wish(Scheduler scheduler) {
    Proposal proposal = scheduler.propose(cluster.view(), tally);
    return proposal == null ? null : proposal.wish();
  }

  private OperatorGoal wish(RegionCheck check, RegionEntry region) {
    Proposal proposal = check.check(region, cluster.view(), tally);
    return proposal == null ? null : proposal.wish();
  }

  /** What is proposed once the present loads have lasted. */
  private OperatorGoal lastingWish(HotRegions hot) {
    assertNull(wish(hot));
    cluster.pass(HotRegions.LASTING_MILLIS);
    return wish(hot);
  }

  private void nothing(Reason reason, Scheduler scheduler) {
    long before = tally.of(scheduler.name(), reason);
    assertNull(wish(scheduler));
    assertTrue(tally.of(scheduler.name(), reason) > before, tally.of(scheduler.name()).toString());
  }

  private void nothing(Reason reason, RegionCheck check, RegionEntry region) {
    long before = tally.of(check.name(), reason);
    assertNull(wish(check, region));
    assertTrue(tally.of(check.name(), reason) > before, tally.of(check.name()).toString());
  }

  @Test
  void leadersGoWhereThereAreFewerAndADifferenceOfOneIsLeft() {
    BalanceLeaders balance = new BalanceLeaders();
    cluster.region(1, 1, 2, 3);
    cluster.region(2, 1, 2, 3);
    cluster.apply(new ClusterCommand.DrainStore(4, true));
    assertTrue(((OperatorGoal.MoveLeader) wish(balance)).toStore() > 1);
    cluster.add(1, OperatorKind.LEADER, new OperatorGoal.MoveLeader(2));
    nothing(Reason.BALANCED, balance);
    cluster.set(PlacementSetting.LEADER_OPERATORS_MAX, 1);
    nothing(Reason.OPERATOR_LIMIT, balance);
  }

  @Test
  void aStoreThatRefusesDataIsGivenNoLeaders() {
    cluster = new SmallCluster(2);
    for (int id = 1; id <= 3; id++) cluster.region(id, 1, 2);
    cluster.hear(2, 1000 * GIB, 0, 1);
    nothing(Reason.NO_TARGET, new BalanceLeaders());
    cluster.hear(2, 1000 * GIB, 1, 1);
    assertEquals(2, assertInstanceOf(OperatorGoal.MoveLeader.class, wish(new BalanceLeaders())).toStore());
  }

  @Test
  void aStoreThatIsBehindInOneOfFewRegionsIsGivenNoLeadersOfTheOthers() {
    cluster = new SmallCluster(2);
    for (int id = 1; id <= 4; id++) cluster.region(id, 1, 2);
    RegionEntry behind = cluster.regions.get(4);
    cluster.report(4, new RegionEpoch(1, 2), behind.leader().id(), new PeerHealth(List.of(), List.of(402L)),
        peers(behind));
    nothing(Reason.NO_REGION, new BalanceLeaders());
    for (int id = 5; id <= 60; id++) cluster.region(id, 1, 2);
    assertEquals(2, assertInstanceOf(OperatorGoal.MoveLeader.class, wish(new BalanceLeaders())).toStore());
  }

  @Test
  void aHotLeaderIsNotMovedForTheSakeOfNumbers() {
    cluster = new SmallCluster(2);
    cluster.load(cluster.region(1, 2, 1), 10 * MIB, 0);
    cluster.load(cluster.region(2, 1, 2), MIB, 0);
    cluster.load(cluster.region(3, 1, 2), MIB, 0);
    cluster.load(cluster.region(4, 1, 2), MIB, 0);
    nothing(Reason.NO_REGION, new BalanceLeaders());
  }

  @Test
  void aRegionThatLacksReplicasIsLeftToTheRepair() {
    for (int id = 1; id <= 8; id++) cluster.region(id, 1);
    nothing(Reason.REGION_UNHEALTHY, new BalanceRegions());
  }

  @Test
  void regionsThatLagAreNotTouched() {
    for (int id = 1; id <= 3; id++) {
      RegionEntry region = cluster.regions.get(id) != null ? cluster.regions.get(id) : cluster.region(id, 1, 2, 3);
      cluster.report(id, new RegionEpoch(1, 2), region.leader().id(), new PeerHealth(List.of(), List.of(100L * id + 2)),
          peers(region));
    }
    nothing(Reason.REGION_UNHEALTHY, new BalanceLeaders());
    nothing(Reason.REGION_UNHEALTHY, new BalanceRegions());
  }

  @Test
  void anEmptyStoreIsFilledByReplicasOfTheFullest() {
    BalanceRegions balance = new BalanceRegions();
    for (int id = 1; id <= 4; id++) cluster.region(id, 1, 2, 3);
    OperatorGoal.ReplaceReplica move = assertInstanceOf(OperatorGoal.ReplaceReplica.class, wish(balance));
    assertEquals(4, move.toStore());
    cluster.hear(4, 1000 * GIB, 100 * GIB, 1);
    nothing(Reason.NO_REGION, balance);
    cluster.hear(4, 1000 * GIB, 900 * GIB, 1);
    cluster.set(PlacementSetting.STORE_ADDS_PER_MINUTE, 0);
    nothing(Reason.ADD_RATE, balance);
    cluster.set(PlacementSetting.STORE_REMOVES_PER_MINUTE, 0);
    nothing(Reason.REMOVE_RATE, balance);
  }

  @Test
  void regionsWithoutDataAreSpreadToo() {
    for (int id = 1; id <= 4; id++) sized(id, 0, 0);
    assertEquals(4, assertInstanceOf(OperatorGoal.ReplaceReplica.class, wish(new BalanceRegions())).toStore());
  }

  @Test
  void oneRegionMoreIsNotWorthAMove() {
    cluster.region(1, 1, 2, 3);
    cluster.region(2, 2, 3, 4);
    cluster.region(3, 3, 4, 1);
    nothing(Reason.NO_GAIN, new BalanceRegions());
  }

  @Test
  void replicasAreNotBroughtTogetherForTheSakeOfSize() {
    cluster = new SmallCluster(0);
    for (int id = 1; id <= 4; id++) cluster.store(id, StoreLabels.of("zone", id == 4 ? "z1" : "z" + id));
    for (int id = 1; id <= 6; id++) cluster.region(id, 2, 3, 1);
    for (int i = 0; i < 20; i++) {
      OperatorGoal.ReplaceReplica move = (OperatorGoal.ReplaceReplica) wish(new BalanceRegions());
      assertTrue(move == null || move.fromStore() == 1, "only store 1 is in the zone of store 4: " + move);
    }
    assertTrue(tally.of(SchedulerName.BALANCE_REGIONS, Reason.LESS_ISOLATED) > 0);
  }

  @Test
  void theScoreRisesWithSizeAndWithEveryByteThatIsMissing() {
    SplittableRandom random = new SplittableRandom(7);
    for (int i = 0; i < 10_000; i++) {
      double capacity = (1 + random.nextInt(4000)) * (double) GIB;
      double used = random.nextDouble() * capacity;
      double more = random.nextDouble() * (capacity - used) + MIB;
      double reserve = capacity * random.nextInt(50) / 100;
      double before = RegionScore.of(used, capacity - used, capacity, reserve);
      double after = RegionScore.of(used + more, capacity - used - more, capacity, reserve);
      assertTrue(after > before, capacity + " " + used + " " + more + " " + reserve + ": " + before + " " + after);
      assertTrue(Double.isFinite(after) && before >= 0);
    }
    assertTrue(
        RegionScore.of(10 * GIB, 10 * GIB, 1000 * GIB, 200 * GIB) > RegionScore.of(500 * GIB, 500 * GIB, 1000 * GIB,
            200 * GIB),
        "a full disk outweighs a big share");
  }

  @Test
  void aDrainedStoreLosesItsLeadersToHealthyFollowers() {
    EvictLeaders evict = EvictLeaders.ofDraining();
    RegionEntry region = cluster.region(1, 1, 2, 3);
    nothing(Reason.NOTHING_TO_DO, evict);
    cluster.apply(new ClusterCommand.DrainStore(1, true));
    cluster.region(2, 2, 1, 3);
    assertEquals(new OperatorGoal.MoveLeader(3), wish(evict), "where fewer lead");
    PeerHealth lags = new PeerHealth(List.of(), List.of(102L, 103L));
    cluster.report(1, new RegionEpoch(1, 2), 101, lags, peers(region));
    nothing(Reason.NO_TARGET, evict);
  }

  @Test
  void aMinorityOfSlowStoresIsRelievedUntilItHasRecovered() {
    SlowStores slow = new SlowStores();
    cluster.region(1, 1, 2, 3);
    nothing(Reason.NOTHING_TO_DO, slow);
    cluster.hear(1, 1000 * GIB, 900 * GIB, 80);
    cluster.hear(2, 1000 * GIB, 900 * GIB, 100);
    cluster.hear(3, 1000 * GIB, 900 * GIB, 100);
    assertNull(wish(slow), "most are slow");
    assertTrue(tally.of(slow.name(), Reason.ANOTHER_SLOW_STORE) > 0);
    cluster.hear(3, 1000 * GIB, 900 * GIB, 1);
    assertInstanceOf(OperatorGoal.MoveLeader.class, wish(slow));
    assertTrue(slow.isSlow(1) && slow.isSlow(2));
    cluster.hear(1, 1000 * GIB, 900 * GIB, 11);
    assertNotNull(wish(slow), "better, not well");
    cluster.hear(2, 1000 * GIB, 900 * GIB, 1);
    cluster.hear(1, 1000 * GIB, 900 * GIB, 10);
    assertNull(wish(slow));
    assertFalse(slow.isSlow(1));
    assertEquals(0.5, slow.leaderShare(1, cluster.now + 30_000), 0.01);
    assertEquals(1, slow.leaderShare(1, cluster.now + 60_000));
  }

  @Test
  void aHotLeaderGoesToAFollowerOrElsewhereAndStaysWhereItWouldBeAsHot() {
    HotRegions hot = new HotRegions();
    cluster = new SmallCluster(3);
    cluster.set(PlacementSetting.REPLICAS, 2);
    nothing(Reason.BALANCED, hot);
    cluster.load(cluster.region(1, 1, 2), 10 * MIB, 0);
    assertNull(lastingWish(hot));
    nothing(Reason.NO_GAIN, hot);
    cluster.load(cluster.region(2, 1, 2), 8 * MIB, 0);
    nothing(Reason.NO_GAIN, hot);
    assertEquals(new OperatorGoal.MoveLeader(2), lastingWish(hot));
    cluster.load(cluster.region(3, 2, 1), 10 * MIB, 0);
    assertEquals(new OperatorGoal.ReplaceReplica(1, 3, true), wish(hot), "its follower is as busy");
    cluster.set(PlacementSetting.HOT_OPERATORS_MAX, 0);
    nothing(Reason.OPERATOR_LIMIT, hot);
  }

  @Test
  void hotReplicasMoveForTheirWrites() {
    cluster = new SmallCluster(5);
    for (int id = 1; id <= 4; id++) cluster.load(cluster.region(id, id, 1 + id % 4), 0, 8 * MIB);
    assertNull(lastingWish(new HotRegions()), "they lack their third replica");
    cluster.set(PlacementSetting.REPLICAS, 2);
    OperatorGoal.ReplaceReplica move = assertInstanceOf(OperatorGoal.ReplaceReplica.class,
        lastingWish(new HotRegions()));
    assertEquals(5, move.toStore());
  }

  private RegionEntry sized(long id, long bytes, long keys) {
    RegionEntry region = cluster.regions.get(id) != null ? cluster.regions.get(id) : cluster.region(id, 1, 2, 3);
    return cluster.report(id, new RegionEpoch(1, region.epoch().confVersion() + 1), 100 * id + 1, PeerHealth.GOOD,
        new RegionSize(bytes, keys), peers(region));
  }

  @Test
  void regionsAreSplitBySizeByKeysAndWhereARuleBegins() {
    SplitCheck split = new SplitCheck();
    assertNull(wish(split, sized(1, 256 * MIB, 5)));
    assertEquals(new OperatorGoal.SplitRegion(SplitBy.SIZE, List.of(), 2), wish(split, sized(2, 257 * MIB, 5)));
    assertEquals(new OperatorGoal.SplitRegion(SplitBy.SIZE, List.of(), 8), wish(split, sized(3, 1024 * MIB, 5)));
    assertEquals(new OperatorGoal.SplitRegion(SplitBy.SIZE, List.of(), 10), wish(split, sized(4, 100 * GIB, 5)));
    RegionEntry many = sized(5, MIB, 3_000_000);
    assertEquals(new OperatorGoal.SplitRegion(SplitBy.KEYS, List.of(), 2), wish(split, many));
    cluster.apply(new ClusterCommand.PutRule(
        new PlacementRule("r", Bytes.utf8("fm"), Bytes.EMPTY, 1, List.of(Demand.voters(3, List.of())))));
    assertEquals(OperatorGoal.SplitRegion.at(SplitBy.RULE, List.of(Bytes.utf8("fm"))), wish(split, many));
    cluster.add(5, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(2));
    nothing(Reason.REGION_BUSY, split, many);
  }

  @Test
  void aRegionOfOneKeyIsNotSplitUntilItHasAnother() {
    RegionEntry region = sized(1, 100 * GIB, 5);
    cluster.add(1, OperatorKind.SPLIT, wish(new SplitCheck(), region));
    Operator operator = cluster.operators.of(1);
    cluster.report(1, region.epoch(), 101, PeerHealth.GOOD, new RegionSize(100 * GIB, 5, true), peers(region));
    cluster.operators.tick(cluster.state.config(), cluster.now);
    assertEquals(OperatorStatus.ONE_KEY, operator.status());
    nothing(Reason.ONE_KEY, new SplitCheck(), region);
    assertInstanceOf(OperatorGoal.SplitRegion.class, wish(new SplitCheck(), sized(1, 100 * GIB, 6)));
  }

  @Test
  void aRegionOfOneKeyIsSplitWhereARuleBegins() {
    RegionEntry region = cluster.report(1, RegionEpoch.FIRST, 101, PeerHealth.GOOD, new RegionSize(GIB, 1, true),
        SmallCluster.voter(101, 1));
    cluster.apply(new ClusterCommand.PutRule(
        new PlacementRule("r", Bytes.utf8("bm"), Bytes.EMPTY, 1, List.of(Demand.voters(3, List.of())))));
    assertEquals(OperatorGoal.SplitRegion.at(SplitBy.RULE, List.of(Bytes.utf8("bm"))), wish(new SplitCheck(), region));
  }

  @Test
  void aBusyRegionIsSplitWhereItsLoadPartsAndNotForOneKey() {
    SplitCheck split = new SplitCheck();
    RegionEntry busy = cluster.load(cluster.region(1, 1, 2, 3), 80 * MIB, 0);
    assertEquals(new OperatorGoal.SplitRegion(SplitBy.LOAD, List.of(), 2), wish(split, busy),
        "its leader knows better");
    buckets(busy, 50, 20, 30);
    assertEquals(OperatorGoal.SplitRegion.at(SplitBy.LOAD, List.of(Bytes.utf8("bb"))), wish(split, busy));
    buckets(busy, 10, 80, 10);
    nothing(Reason.ONE_HOT_KEY, split, busy);
  }

  @Test
  void whatIsBusyStaysWholeWhereNoOtherStoreCouldLeadAPartOfIt() {
    cluster = new SmallCluster(1);
    RegionEntry busy = cluster.load(cluster.region(1, 1), 80 * MIB, 0);
    buckets(busy, 50, 20, 30);
    nothing(Reason.NO_GAIN, new SplitCheck(), busy);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 90, 64, false", "1, 2, 90, 64, true", "1, 2, 30, 64, false", "3, 1, 40, 64, true",
      "1, 2, 40, 100, false", "1, 2, 90, 100, true", "1, 2, 30, 32, false"})
  void aRegionThatTakesAThirdOfALoopIsSplitIfAnotherLoopCanTakeAPart(int stores, int loops, int busyPercent,
      long splitLoadMib, boolean splits) {
    cluster = new SmallCluster(stores);
    cluster.hasLoops(1, loops);
    cluster.set(PlacementSetting.SPLIT_LOAD, splitLoadMib * MIB);
    RegionEntry region = cluster.region(1, LongStream.rangeClosed(1, stores).toArray());
    RegionFlow fewSlowCommands = new RegionFlow(Traffic.NONE, new Traffic(2_000, 0), 10_000,
        List.of(new LoadBucket(Bytes.utf8("b"), 50), new LoadBucket(Bytes.utf8("bb"), 50)),
        100L * busyPercent);
    cluster.admit(new RegionReport(region.region(), new Leadership(region.leader().id(), region.term()),
        new RegionSize(region.bytes(), region.keys()), fewSlowCommands, PeerHealth.GOOD));
    assertEquals(splits, new SplitCheck().check(region, cluster.view(), tally) != null);
  }

  @Test
  void commandsWithoutKeysSplitNothing() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    cluster.admit(new RegionReport(region.region(), new Leadership(region.leader().id(), region.term()),
        RegionSize.EMPTY, new RegionFlow(new Traffic(2_000, 0), Traffic.NONE, 10_000, List.of(), 9_000),
        PeerHealth.GOOD));
    nothing(Reason.ONE_HOT_KEY, new SplitCheck(), region);
  }

  @Test
  void trafficAloneDoesNotSplitTheRegionOfASingleNode() {
    cluster = new SmallCluster(1);
    cluster.hasLoops(1, 4);
    nothing(Reason.NO_GAIN, new SplitCheck(), cluster.load(cluster.region(1, 1), 80 * MIB, 0));
  }

  private void buckets(RegionEntry region, long... loads) {
    List<LoadBucket> buckets = List.of(new LoadBucket(Bytes.utf8("b"), loads[0]),
        new LoadBucket(Bytes.utf8("bb"), loads[1]),
        new LoadBucket(Bytes.utf8("bc"), loads[2]));
    cluster.admit(new RegionReport(region.region(), new Leadership(region.leader().id(), region.term()),
        new RegionSize(region.bytes(), region.keys()), new RegionFlow(Traffic.NONE, Traffic.NONE, 0, buckets),
        PeerHealth.GOOD));
  }

  @Test
  void aSmallRegionMergesWithANeighbourThatIsSettledAndCold() {
    MergeCheck merge = new MergeCheck();
    RegionEntry small = sized(1, MIB, 5);
    RegionEntry big = cluster.region(2, 2, 3, 4);
    assertNull(wish(merge, big));
    nothing(Reason.NOT_MERGEABLE, merge, small);
    cluster.pass(3_600_000);
    assertEquals(new OperatorGoal.MergeInto(2), wish(merge, small));
    cluster.load(big, 10 * MIB, 0);
    nothing(Reason.NOT_MERGEABLE, merge, small);
  }

  @Test
  void regionsAreNotMergedIfUnmeasuredOrNearASplitOrOnASilentStore() {
    MergeCheck merge = new MergeCheck();
    RegionEntry small = sized(1, MIB, 5);
    sized(2, 0, 0);
    cluster.pass(3_600_000);
    nothing(Reason.NOT_MERGEABLE, merge, small);
    sized(2, 128 * MIB, 5);
    nothing(Reason.NOT_MERGEABLE, merge, small);
    sized(2, 127 * MIB, 5);
    assertNotNull(wish(merge, small));
    cluster.pass(30_000, 3);
    nothing(Reason.NOT_MERGEABLE, merge, small);
  }

  @Test
  void aPinnedBoundaryStaysUntilItIsUnpinned() {
    RegionEntry left = sized(1, MIB, 5);
    RegionEntry right = sized(2, MIB, 5);
    cluster.pass(3_600_000);
    cluster.apply(new ClusterCommand.PinBoundaries(List.of(right.region().start()), true));
    nothing(Reason.PINNED, new MergeCheck(), left);
    nothing(Reason.PINNED, new MergeCheck(), right);
    cluster.apply(new ClusterCommand.PinBoundaries(List.of(right.region().start()), false));
    assertEquals(new OperatorGoal.MergeInto(1), wish(new MergeCheck(), right));
  }

  @Test
  void aMergedRegionNeedNotWaitForItsNextMerge() {
    RegionEntry left = sized(1, MIB, 5);
    RegionEntry right = sized(2, MIB, 5);
    sized(3, MIB, 5);
    cluster.pass(3_600_000);
    RegionDescriptor both = new RegionDescriptor(1, left.region().start(), right.region().end(),
        new RegionEpoch(left.epoch().version() + 1, left.epoch().confVersion()), left.peers());
    RegionEntry merged = cluster.admit(new RegionReport(both, new Leadership(101, left.term()),
        new RegionSize(2 * MIB, 10), RegionFlow.NONE, PeerHealth.GOOD));
    assertNull(cluster.regions.get(2));
    assertEquals(new OperatorGoal.MergeInto(3), wish(new MergeCheck(), merged));
  }

  @Test
  void regionsOfDifferentRulesAreNotMerged() {
    sized(1, MIB, 5);
    cluster.region(2, 1, 2, 3);
    cluster.pass(3_600_000);
    assertNotNull(wish(new MergeCheck(), cluster.regions.get(1)));
    cluster.apply(new ClusterCommand.PutRule(
        new PlacementRule("r", Bytes.utf8("c"), Bytes.EMPTY, 1, List.of(Demand.voters(3, List.of())))));
    nothing(Reason.NOT_MERGEABLE, new MergeCheck(), cluster.regions.get(1));
  }

  @Test
  void aSlotStaysDividedWhenTheRegionByWhichItWasFoundHasGrownOutOfIt() {
    cluster.slots = region -> region.end().compareTo(Bytes.utf8("e")) <= 0 ? 7 : RegionSlots.NO_SLOT;
    cluster.region(1, 1, 2, 3);
    cluster.region(2, 2, 1, 3);
    RegionEntry last = cluster.region(3, 1, 2, 3);
    DividedSlots divided = new DividedSlots();
    assertEquals(3, divided.next(cluster.view()).size());
    growToTheEnd(last);
    assertEquals(List.of(2L, 1L), divided.next(cluster.view()).stream().map(RegionEntry::id).toList());
    growToTheEnd(cluster.regions.get(1));
    assertEquals(List.of(), divided.next(cluster.view()));
  }

  /** The region absorbs all regions after it, and the next turn begins. */
  private void growToTheEnd(RegionEntry region) {
    RegionDescriptor grown = new RegionDescriptor(region.id(), region.region().start(), Bytes.utf8("z"),
        new RegionEpoch(10 - region.id(), 1), region.peers());
    cluster.admit(new RegionReport(grown, new Leadership(region.leader().id(), region.term()), RegionSize.EMPTY,
        RegionFlow.NONE, PeerHealth.GOOD));
    cluster.pass(1_000);
  }

  @Test
  void theRestOfASlotsTransfersSkipsARegionThatIsGoneAndEndsWhenTheTargetIsDrained() {
    List<RegionEntry> slot = LongStream.rangeClosed(1, 4).mapToObj(id -> cluster.region(id, 1, 2, 3)).toList();
    DecidedTransfers transfers = new DecidedTransfers(OperatorKind.LEADER);
    SlotLeaderMoves.Move move = new SlotLeaderMoves.Move(slot, cluster.stores.get(2));
    assertEquals(1, transfers.begin(move, "test").region());
    cluster.apply(new ClusterCommand.DrainStore(2, true));
    assertNull(transfers.next(cluster.view()));
    cluster.apply(new ClusterCommand.DrainStore(2, false));
    assertEquals(1, transfers.begin(move, "test").region());
    growToTheEnd(slot.get(1));
    assertEquals(2, transfers.next(cluster.view()).region());
    assertNull(transfers.next(cluster.view()));
  }

  @Test
  void aRegionIsNotSplitAtASampledKeyOutsideItsRange() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    List<LoadBucket> buckets = Stream.of("a", "b", "c", "d").map(key -> new LoadBucket(Bytes.utf8(key), 1)).toList();
    cluster.admit(new RegionReport(region.region(), new Leadership(101, 1), new RegionSize(MIB, 1),
        new RegionFlow(new Traffic(0, 600 * GIB), Traffic.NONE, 60_000, buckets), PeerHealth.GOOD));
    nothing(Reason.ONE_HOT_KEY, new SplitCheck(), region);
  }

  @Test
  void theScoreHasNoJumpWhereFreeSpaceMeetsTheCapacityAndGrowsOnATinyDisk() {
    double meeting = RegionScore.of(MIB, 100 * GIB, 100 * GIB, GIB);
    assertEquals(RegionScore.of(MIB, 100 * GIB - MIB, 100 * GIB, GIB), meeting, 0.001);
    assertTrue(
        RegionScore.of(MIB, 99 * MIB, 500 * MIB, 100 * MIB) > RegionScore.of(MIB, 101 * MIB, 500 * MIB, 100 * MIB));
  }

  @Test
  void aRegionInAJointPhaseIsNotSplit() {
    RegionPeer[] joint = peers(cluster.region(1, 1, 2, 3), new RegionPeer(104, 4, PeerRole.INCOMING));
    nothing(Reason.REGION_UNHEALTHY, new SplitCheck(),
        cluster.report(1, new RegionEpoch(1, 2), 101, PeerHealth.GOOD, new RegionSize(GIB, 5), joint));
  }

  @Test
  void aBusyRegionOfASingleNodeIsNotSplitBeforeItsLoopsAreKnown() {
    cluster = new SmallCluster(0);
    cluster.apply(new ClusterCommand.PutStore(1, new StoreAddresses("host1", "", ""), StoreLabels.NONE));
    nothing(Reason.NO_GAIN, new SplitCheck(), cluster.load(cluster.region(1, 1), 80 * MIB, 0));
  }

  @Test
  void slowStoresStaySlowWhenTheOthersFailAndTheyBecomeTheMajority() {
    SlowStores slow = new SlowStores();
    cluster.hear(1, 1000 * GIB, 900 * GIB, 100);
    cluster.hear(2, 1000 * GIB, 900 * GIB, 100);
    assertNull(wish(slow));
    cluster.apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    assertNull(wish(slow));
    assertTrue(slow.isSlow(1) && slow.isSlow(2));
    assertEquals(0, tally.of(slow.name(), Reason.ANOTHER_SLOW_STORE));
  }

  @Test
  void aRoundOfEvictionTriesOnlySomeOfTheRegionsThatHaveNoSuccessor() {
    for (int id = 1; id <= 20; id++) cluster.region(id, 1);
    cluster.apply(new ClusterCommand.DrainStore(1, true));
    EvictLeaders evict = EvictLeaders.ofDraining();
    assertNull(wish(evict));
    assertEquals(16, tally.of(evict.name(), Reason.NO_TARGET));
  }

  @Test
  void twoSmallRegionsThatTogetherKeepALoopBusyAreNotMerged() {
    List<RegionEntry> both = List.of(sized(1, MIB, 5), sized(2, MIB, 5));
    cluster.pass(3_600_000);
    assertNotNull(wish(new MergeCheck(), both.getFirst()));
    for (RegionEntry region : both) {
      for (int i = 0; i < 12; i++)
        cluster.admit(new RegionReport(region.region(), new Leadership(region.leader().id(), region.term()),
            new RegionSize(MIB, 5), new RegionFlow(Traffic.NONE, Traffic.NONE, 60_000, List.of(), 6_000),
            PeerHealth.GOOD));
    }
    nothing(Reason.NOT_MERGEABLE, new MergeCheck(), both.getFirst());
  }

  @Test
  void theRestOfASlotsTransfersSkipsARegionThatWasMovedByHandOrWhoseRuleForbidsTheTarget() {
    List<RegionEntry> slot = LongStream.rangeClosed(1, 4).mapToObj(id -> cluster.region(id, 1, 2, 3)).toList();
    DecidedTransfers transfers = new DecidedTransfers(OperatorKind.LEADER);
    transfers.begin(new SlotLeaderMoves.Move(slot, cluster.stores.get(2)), "test");
    cluster.view().layout().transferred(2, 1);
    cluster.store(1, StoreLabels.of("host", "h1"));
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("r", Bytes.utf8("d"), Bytes.utf8("e"), 1,
        PlacementRule.demands(3, List.of(), List.of(LabelConstraint.in("host", "h1")), List.of()))));
    assertEquals(4, transfers.next(cluster.view()).region());
  }

  /** Begins to move the replicas of a slot of two regions to store 4, and returns the one that is to follow. */
  private Proposal followerOfFirstMove(BalanceRegions balance) {
    cluster.slots = region -> (int) (region.id() + 1) / 2;
    for (int id = 1; id <= 12; id++) cluster.region(id, 1, 2, 3);
    Proposal first = balance.propose(cluster.view(), tally);
    long other = first.region() % 2 == 0 ? first.region() - 1 : first.region() + 1;
    return new Proposal(other, first.kind(), first.wish(), "");
  }

  @ParameterizedTest
  @CsvSource({"none, true", "busy, false", "lagging, false", "short, false", "full, false", "ruled out, false",
      "extra, false", "merged, false", "forgotten, false", "closer, false"})
  void aReplicaFollowsItsSlotOnlyIfItStillMayMove(String change, boolean follows) {
    BalanceRegions balance = new BalanceRegions();
    Proposal follower = followerOfFirstMove(balance);
    long id = follower.region();
    long from = ((OperatorGoal.ReplaceReplica) follower.wish()).fromStore();
    RegionEntry region = cluster.regions.get(id);
    RegionEpoch later = new RegionEpoch(1, 2);
    switch (change) {
      case "busy" -> cluster.add(id, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(2));
      case "lagging" ->
        cluster.report(id, later, 100 * id + 1, new PeerHealth(List.of(), List.of(100 * id + 2)), peers(region));
      case "short" -> cluster.set(PlacementSetting.REPLICAS, 4);
      case "full" -> cluster.hear(4, 1000 * GIB, 0, 1);
      case "ruled out" -> allowOnlyOn(3, List.of(1L, 2L, 3L));
      case "extra" -> allowOnlyOn(2, Stream.of(1L, 2L, 3L, 4L).filter(store -> store != from).toList());
      case "closer" -> cluster.store(from, StoreLabels.of("zone", "apart"));
      case "merged" -> growToTheEndFromFirst();
      case "forgotten" -> {
        cluster.apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
        cluster.apply(new ClusterCommand.ChangeLife(4, StoreLife.REMOVED));
        cluster.apply(new ClusterCommand.ForgetStore(4));
      }
      default -> {}
    }
    Proposal next = balance.propose(cluster.view(), tally);
    assertEquals(follows, next != null && next.region() == id && next.reason().contains("its slot"));
  }

  private void allowOnlyOn(int voters, List<Long> stores) {
    for (long store : stores) cluster.store(store, StoreLabels.of("disk", "fast"));
    cluster.apply(new ClusterCommand.PutRule(new PlacementRule("r", Bytes.EMPTY, Bytes.EMPTY, 1,
        List.of(new Demand(DemandRole.VOTER, voters, List.of(LabelConstraint.in("disk", "fast")), List.of())))));
  }

  private void growToTheEndFromFirst() {
    RegionDescriptor all = new RegionDescriptor(99, Bytes.EMPTY, Bytes.EMPTY, new RegionEpoch(9, 1),
        cluster.regions.get(1).peers());
    cluster.admit(new RegionReport(all, new Leadership(101, 1), RegionSize.EMPTY, RegionFlow.NONE, PeerHealth.GOOD));
  }

  @Test
  void theLayoutSaysWhenTheLeadersGatherAgain() {
    LayoutStatus waiting = new LayoutStatus(Succession.Plan.SPREAD, 0, Optional.of(SpreadCause.LOOPS),
        OptionalLong.of(1_500), 60_000);
    assertTrue(waiting.text().endsWith("They gather on one store in 2 s if the load stays low."), waiting.text());
    LayoutStatus busy = new LayoutStatus(Succession.Plan.SPREAD, 0, Optional.of(SpreadCause.LOOPS),
        OptionalLong.empty(), 60_000);
    assertTrue(busy.text().endsWith("They gather on one store after 60 s of low load."), busy.text());
  }

  @Test
  void aHotLeaderDoesNotGoToALearner() {
    cluster = new SmallCluster(2);
    cluster.set(PlacementSetting.REPLICAS, 1);
    for (int id = 1; id <= 2; id++)
      cluster.load(cluster.report(id, new RegionEpoch(1, 1), 100 * id + 1, PeerHealth.GOOD,
          SmallCluster.voter(100 * id + 1, 1), SmallCluster.learner(100 * id + 2, 2)), 10 * MIB, 0);
    assertNull(lastingWish(new HotRegions()));
  }

  /** A voter may lag by too much for a hand-over, and by too little to be reported. */
  @Test
  void anEvictionTriesTheOtherVotersBeforeItRepeatsOneThatTimedOut() {
    cluster.region(1, 1, 2, 3, 4);
    cluster.apply(new ClusterCommand.DrainStore(1, true));
    List<Long> tried = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      OperatorGoal.MoveLeader move = (OperatorGoal.MoveLeader) wish(EvictLeaders.ofDraining());
      tried.add(move.toStore());
      cluster.add(1, OperatorKind.EVICT, move);
      cluster.pass(PlacementSetting.QUICK_STEP_MILLIS_MAX.standard() + 1);
      cluster.operators.tick(cluster.state.config(), cluster.now);
    }
    assertEquals(List.of(2L, 3L, 4L, 2L), tried);

    cluster.region(2, 1, 2, 3, 4);
    cluster.add(1, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(4));
    assertEquals(new OperatorGoal.MoveLeader(2), wish(EvictLeaders.ofDraining()), "of another region");
    cluster.heard(cluster.report(1, new RegionEpoch(1, 2), 104, PeerHealth.GOOD, peers(cluster.regions.get(1))));
    assertEquals(Map.of(), cluster.operators.failedEvictions(1), "after a success");
  }

  /** Evicts the leader of region 1, which never hands over. Returns the successor, the duration and the result. */
  private String evictInVain() {
    OperatorGoal.MoveLeader move = (OperatorGoal.MoveLeader) wish(EvictLeaders.ofDraining());
    cluster.add(1, OperatorKind.EVICT, move);
    Operator eviction = cluster.operators.of(1);
    while (eviction.status() == OperatorStatus.RUNNING) {
      cluster.operators.tick(cluster.state.config(), cluster.now);
      cluster.pass(1_000);
    }
    return move.toStore() + ": " + (eviction.endedMillis() - eviction.createdMillis()) + " ms, " + eviction.status();
  }

  /** Later evictions time out, so that the failure is reported. */
  @Test
  void aFirstEvictionToAVoterEndsInsteadOfRepeatingItsOrder() {
    cluster.region(1, 1, 2, 3);
    cluster.apply(new ClusterCommand.DrainStore(1, true));
    assertEquals("2: 10000 ms, TARGET_LOST", evictInVain());
    assertEquals("3: 10000 ms, TARGET_LOST", evictInVain());
    assertEquals("2: 31000 ms, TIMED_OUT", evictInVain());
  }

  @Test
  void anEvictionGoesOnIfNoOtherVoterIsHealthy() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    cluster.heard(cluster.report(1, region.epoch(), 101, new PeerHealth(List.of(), List.of(103L)), peers(region)));
    cluster.apply(new ClusterCommand.DrainStore(1, true));
    assertEquals("2: 31000 ms, TIMED_OUT", evictInVain());
  }

  @Test
  void theRestOfASlotsTransfersEndsWhenTheTargetIsForgotten() {
    List<RegionEntry> slot = List.of(cluster.region(1, 1, 2, 3), cluster.region(2, 1, 2, 3));
    DecidedTransfers transfers = new DecidedTransfers(OperatorKind.LEADER);
    transfers.begin(new SlotLeaderMoves.Move(slot, cluster.stores.get(4)), "test");
    cluster.forget(4);
    assertNull(transfers.next(cluster.view()));
  }

  @Test
  void noReplicaFollowsItsSlotFromAStoreThatIsForgotten() {
    BalanceRegions balance = new BalanceRegions();
    long from = ((OperatorGoal.ReplaceReplica) followerOfFirstMove(balance).wish()).fromStore();
    for (long id = 1; id <= 12; id++) {
      long region = id;
      RegionPeer[] rest = LongStream.rangeClosed(1, 4).filter(store -> store != from)
          .mapToObj(store -> SmallCluster.voter(100 * region + store, store)).toArray(RegionPeer[]::new);
      cluster.report(id, new RegionEpoch(1, 3), rest[0].id(), PeerHealth.GOOD, rest);
    }
    cluster.forget(from);
    assertNull(cluster.stores.get(from));
    assertNull(wish(balance));
  }

  @Test
  void gatheredLeadersAreNotSaidToSpreadSoonWithoutBothACauseAndATime() {
    for (Optional<SpreadCause> cause : List.of(Optional.<SpreadCause>empty(), Optional.of(SpreadCause.LOOPS))) {
      String text = new LayoutStatus(new Succession.Plan(1, 2), 0, cause, OptionalLong.empty(), 60_000).text();
      assertTrue(text.contains("They spread after 60 s of overload"), text);
    }
  }

  @Test
  void aRegionThatWasMovedByHandStaysWhenItsSlotIsRelieved() {
    cluster.slots = _ -> 1;
    RegionEntry moved = cluster.region(1, 1, 2, 3);
    RegionEntry other = cluster.region(2, 1, 2, 3);
    cluster.view().layout().transferred(1, 1);
    SlotLeaderMoves moves = new SlotLeaderMoves(cluster.view(), cluster.view().stores());
    assertEquals(List.of(), moves.forLoad(moved, cluster.stores.get(1)));
    assertEquals(List.of(other), moves.forLoad(other, cluster.stores.get(1)));
  }

  @Test
  void aDividedSlotIsForgottenWhenItsKeyLiesInAGap() {
    cluster.slots = _ -> 1;
    cluster.region(1, 1, 2, 3);
    RegionEntry last = cluster.region(2, 2, 1, 3);
    DividedSlots divided = new DividedSlots();
    assertEquals(2, divided.next(cluster.view()).size());
    cluster.slots = _ -> RegionSlots.NO_SLOT;
    RegionDescriptor right = new RegionDescriptor(2, Bytes.utf8("cc"), Bytes.utf8("d"), new RegionEpoch(2, 1),
        last.peers());
    cluster.admit(new RegionReport(right, new Leadership(202, 1), RegionSize.EMPTY, RegionFlow.NONE, PeerHealth.GOOD));
    cluster.pass(1_000);
    assertEquals(List.of(), divided.next(cluster.view()));
  }

  @Test
  void aDividedSlotIsForgottenWhenItsRegionsNeighboursAreOfOtherSlots() {
    cluster.slots = region -> region.id() == 1 ? 1 : region.epoch().version() == 1 ? 2 : 3;
    cluster.region(1, 1, 2, 3);
    RegionEntry first = cluster.region(2, 1, 2, 3);
    cluster.region(3, 2, 1, 3);
    DividedSlots divided = new DividedSlots();
    assertEquals(2, divided.next(cluster.view()).size());
    growToTheEnd(first);
    assertEquals(List.of(), divided.next(cluster.view()));
  }

  @Test
  void storesStandApartOnlyByTheLevelsThatAreAskedFor() {
    for (long id = 1; id <= 4; id++) cluster.store(id, StoreLabels.of("zone", "z" + id));
    assertTrue(cluster.view().placesDiffer(List.of("zone")));
    assertFalse(cluster.view().placesDiffer(List.of()));
  }

  @Test
  void aReplicaIsNotComparedWithItself() {
    for (long id = 1; id <= 4; id++) cluster.store(id, StoreLabels.of("zone", "z" + id));
    Targets targets = new Targets(cluster.view(), tally, SchedulerName.REPLICA_REPAIR);
    RegionEntry region = cluster.region(1, 1, 2, 3);
    assertEquals(targets.isolation(cluster.stores.get(4), cluster.region(2, 1, 3), 1, List.of("zone")),
        targets.isolation(cluster.stores.get(2), region, 1, List.of("zone")));
  }

  @Test
  void noReplicaMovesForIsolationWhileOneLags() {
    for (long id = 1; id <= 4; id++) cluster.store(id, StoreLabels.of("zone", id == 2 ? "z1" : "z" + id));
    RegionEntry region = cluster.region(1, 1, 2, 3);
    assertInstanceOf(OperatorGoal.ReplaceReplica.class, wish(new ReplicaRepair(), region));
    assertNull(wish(new ReplicaRepair(),
        cluster.report(1, region.epoch(), 101, new PeerHealth(List.of(), List.of(103L)), peers(region))));
  }
}
