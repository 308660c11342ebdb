package io.vertikv.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.core.LeaderlessRegion;
import io.vertikv.server.core.ReplicaLeaders;
import io.vertikv.server.node.Readiness;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.health.RoundTrips;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Store 1 of five, each of which leads two of ten regions. */
class DataCheckTest {
  private static final List<Long> OTHERS = List.of(2L, 3L, 4L, 5L);
  private static final int REGIONS = 10;
  private static final int LONG_SECONDS = 20;

  private final RouteCache routes = new RouteCache();
  private final Map<Long, ProbedStatus> answers = new TreeMap<>();
  private final List<LeaderlessRegion> leaderless = new ArrayList<>();
  private final ClusterReach reach = new ClusterReach(1);
  private boolean reachesPlacement = true;
  private boolean bare;
  private final DataCheck check = new DataCheck(routes, new Replicas(), reach, () -> !answers.isEmpty(), List::of);

  @BeforeEach
  void connect() {
    for (int i = 0; i < REGIONS; i++) {
      KeyRange range = new KeyRange(edge(i), edge(i + 1));
      routes.put(List.of(new RegionRoute(i + 1, range, new RegionEpoch(1, 1), 1 + i % 5, OTHERS)));
    }
    for (long store : OTHERS) answers.put(store, status(ProbedStatus.Pace.HEALTHY, 2, true));
  }

  private static byte[] edge(int i) { return i % REGIONS == 0 ? new byte[0] : new byte[]{(byte) i}; }

  private static ProbedStatus status(ProbedStatus.Pace pace, int leaders, boolean reachesThisStore) {
    return new ProbedStatus(new ProbedStatus.Clocks(0, 0, true), pace, leaders,
        RoundTrips.of(new TreeMap<>(Map.of(reachesThisStore ? 1L : 9L, 100)), Integer::intValue));
  }

  private void loseLeader(long region, Long... voters) {
    leaderless.add(new LeaderlessRegion(region, List.of(List.of(voters))));
  }

  private Readiness.Check after(int seconds) {
    for (int i = 0; i < seconds; i++) {
      reach.everySecond(new ClusterReach.Sight(OTHERS, answers, bare ? 0 : 2, REGIONS, reachesPlacement));
      check.everySecond();
    }
    return check.get();
  }

  @Test
  void aRegionThatHasLostItsMajorityLeavesTheNodeReadyAndIsNamed() {
    assertTrue(after(1).passes());
    answers.keySet().removeAll(List.of(4L, 5L));
    loseLeader(7, 1L, 4L, 5L);
    for (int i = 0; i < LONG_SECONDS; i++)
      assertEquals(Readiness.Check.pass("no leader is known of region 7, whose keys are not served"), after(1));
    reachesPlacement = false;
    assertTrue(after(LONG_SECONDS).passes(), "most regions are still served");
  }

  @Test
  void slowElectionsOfTheWholeClusterLeaveARunningNodeReady() {
    assertTrue(after(1).passes());
    loseLeader(7, 1L, 2L, 3L);
    assertTrue(after(LONG_SECONDS).passes());
  }

  @Test
  void aNodeOnTheSmallerSideOfAPartitionTurnsUnreadyAfterAMomentAndReturns() {
    assertTrue(after(1).passes());
    answers.keySet().retainAll(List.of(2L));
    reachesPlacement = false;
    loseLeader(7, 1L, 4L, 5L);
    assertTrue(after(DataCheck.FAULT_SECONDS_MAX).passes());
    assertEquals(Readiness.Check
        .fail("no leader is known of region 7: this node reaches neither the placement leader nor the leaders of "
            + "most regions"),
        after(1));
    reachesPlacement = true;
    assertTrue(after(1).passes());
  }

  @Test
  void aNodeThatALeaderCannotConnectToIsUnready() {
    assertTrue(after(1).passes());
    loseLeader(7, 1L, 2L, 3L);
    answers.put(2L, status(ProbedStatus.Pace.HEALTHY, 0, false));
    assertTrue(after(LONG_SECONDS).passes(), "a store that leads nothing may be the one whose links are down");
    answers.put(2L, status(ProbedStatus.Pace.HEALTHY, 2, false));
    assertEquals(Readiness.Check.fail("no leader is known of region 7: store 2 cannot connect to this node"),
        after(LONG_SECONDS));
  }

  @Test
  void aStartedNodeWaitsForEachRegionThatCanHaveALeaderAndForNoOther() {
    answers.remove(4L);
    answers.put(5L, status(new ProbedStatus.Pace(30, 0, 0, 0, false), 0, true));
    loseLeader(7, 1L, 4L, 5L);
    loseLeader(8, 1L, 2L, 5L);
    assertFalse(check.get().passes());
    assertEquals(Readiness.Check.fail("no leader is known of region 8"), after(LONG_SECONDS));
    leaderless.removeLast();
    assertTrue(check.get().passes());
  }

  @Test
  void aStartedNodeGivesTheOtherStoresTimeToAnswer() {
    answers.keySet().removeAll(List.of(4L, 5L));
    loseLeader(7, 1L, 4L, 5L);
    assertFalse(after(ClusterReach.ABSENT_SECONDS).passes());
    assertTrue(after(1).passes());
  }

  @Test
  void aJointChangeNeedsBothMajorities() {
    LeaderlessRegion region = new LeaderlessRegion(7, List.of(List.of(1L, 2L, 3L), List.of(1L, 2L, 4L)));
    assertTrue(region.hasMajority(store -> store <= 2));
    assertFalse(region.hasMajority(store -> store == 1 || store == 3));
  }

  @Test
  void aNodeWithoutRegionsNeedsAStoreThatLeadsOne() {
    bare = true;
    assertEquals(Readiness.Check.pass("no region is here: commands are forwarded"), after(1));
    answers.clear();
    assertFalse(after(LONG_SECONDS).passes());
  }

  @Test
  void missingTimestampsAreTheClustersFaultOnlyIfAllNodesOnItsLargerSideLackThem() {
    ProbedStatus waiting = status(new ProbedStatus.Pace(0, 9, 0, 0, false), 2, true);
    answers.put(2L, waiting);
    after(1);
    assertFalse(reach.allLackTimestamps());
    answers.replaceAll((_, _) -> waiting);
    after(1);
    assertTrue(reach.allLackTimestamps());
    answers.keySet().retainAll(List.of(2L));
    after(1);
    assertFalse(reach.allLackTimestamps());
  }

  private final class Replicas implements ReplicaLeaders {
    @Override
    public long leaderOf(long region) { return 0; }

    @Override
    public int led() { return 2; }

    @Override
    public Stream<LeaderlessRegion> leaderless() { return leaderless.stream(); }

    @Override
    public boolean isBare() { return bare; }
  }
}
