package io.vertikv.placement.scheduler;

import static io.vertikv.placement.SmallCluster.learner;
import static io.vertikv.placement.SmallCluster.voter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.group.Succession;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Store 2 has no healthy voter of the regions that store 1 leads. */
class UnfitPeersTest {
  private final SmallCluster cluster = new SmallCluster(2);
  private final SchedulerCounts tally = new SchedulerCounts();

  private RegionEntry withLearner(long id) {
    return cluster.report(id, RegionEpoch.FIRST, 100 * id + 1, PeerHealth.GOOD, voter(100 * id + 1, 1),
        learner(100 * id + 2, 2));
  }

  private RegionEntry withLaggard(long id) {
    return cluster.report(id, RegionEpoch.FIRST, 100 * id + 1, new PeerHealth(List.of(), List.of(100 * id + 2)),
        voter(100 * id + 1, 1), voter(100 * id + 2, 2));
  }

  @Test
  void balancingGivesNoLeaderToALearner() {
    for (int id = 1; id <= 4; id++) withLearner(id);
    assertNull(new BalanceLeaders().propose(cluster.view(), tally));
    assertEquals(1, tally.of(SchedulerName.BALANCE_LEADERS, Reason.NO_REGION));
  }

  @Test
  void aStoreWithoutAFitVoterOfOneRegionCannotLeadItsSlot() {
    List<RegionEntry> unfit = List.of(withLearner(1), withLaggard(2), cluster.region(3, 1));
    RegionEntry fit = addFitRegions();
    SlotLeaderMoves moves = new SlotLeaderMoves(cluster.view(), cluster.view().stores());
    assertEquals(cluster.view().stores(), moves.storesFor(List.of(fit)));
    for (RegionEntry each : unfit) assertEquals(List.of(cluster.stores.get(1)), moves.storesFor(List.of(fit, each)));
  }

  /** Store 2 leads so many that one laggard does not make it a store that is catching up. */
  private RegionEntry addFitRegions() {
    for (int id = 10; id < 70; id++) cluster.region(id, 2, 1);
    return cluster.regions.get(10);
  }

  @Test
  void leadersAreGatheredOnlyWhereTheLeadingStoreVotes() {
    LeaderLayout onSecond = new LeaderLayout(new Succession.Plan(2, 1), _ -> 0, 0);
    ClusterView view = new ClusterView(cluster.state,
        new ClusterView.SoftTables(cluster.stores, cluster.regions, cluster.operators, onSecond), _ -> 1,
        new SplittableRandom(1), cluster.now);
    cluster.region(1, 1);
    withLearner(2);
    withLaggard(3);
    addFitRegions();
    assertNull(GatherLeaders.propose(view, tally));
    cluster.region(4, 1, 2);
    assertEquals(4, GatherLeaders.propose(view, tally).region());
  }
}
