package io.vertikv.proof.sim.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.proof.sim.DrawnCluster;
import io.vertikv.proof.sim.fault.Sickness;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimUsage;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.group.RaftGroup;
import java.util.EnumSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of a sick store, while one other voter is drained, and the last one may be leaving. {@code replica-repair} is paused. */
class SlowStoreChecksTest {
  private static final long DRAINED = 1;
  private static final long LAST = 2;
  private static final long SICK = 3;

  @AutoClose
  private final DrawnCluster drawn = new DrawnCluster(
      EnumSet.of(SimFeature.PLACEMENT, SimFeature.FRONT_END, SimFeature.SERVICE_CHECK),
      profile -> profile.stores == 5 && !profile.placement().repairs() && !profile.placement().evictsLeaders()
          && !profile.placement().gathersLeaders() && !profile.placement().balancesLeaders());
  private final SimCluster cluster = drawn.cluster();
  private final SimNode sick = cluster.node(SICK);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSlowStoreLosesItsRegionIfAnotherVoterAcceptsLeaders(boolean lastLeaves) {
    prepare(lastLeaves, SICK);
    expectRelief(Sickness.begin(SimFeature.STARVED_NODES, sick, cluster, new SplittableRandom(1)));
    assertEquals(lastLeaves ? 1 : 0, SimUsage.led(sick.store()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFarStoreLosesPlacementIfAnotherVoterAcceptsLeaders(boolean lastLeaves) {
    prepare(lastLeaves, DRAINED);
    long roundTripNanos = 2 * FaultProfile.ROUND_NANOS;
    cluster.network().delay(SICK, roundTripNanos / 2);
    expectRelief(new Sickness(SimFeature.LONG_DELAYS, sick, sick, roundTripNanos, () -> {}));
    assertEquals(lastLeaves, sick.leadsPlacement());
  }

  private void prepare(boolean lastLeaves, long regionLeader) {
    cluster.heal();
    // The simulator sets one scheduler in each round.
    new ServiceWatch(cluster, drawn::step).pass(2 * SchedulerName.values().length);
    decide(new ClusterCommand.DrainStore(DRAINED, true));
    if (lastLeaves) decide(new ClusterCommand.ChangeLife(LAST, StoreLife.REMOVING));
    drawn.repeatUntil(() -> sick.leadsPlacement() && SimUsage.led(cluster.store(regionLeader)) == 1, () -> {
      cluster.replicas().forEach(replica -> transfer(replica.group(), regionLeader));
      cluster.nodes().forEach(node -> transfer(node.store().replicas().oracle().group(), SICK));
    });
  }

  private void decide(ClusterCommand command) {
    boolean[] decided = {false};
    drawn.repeatUntil(() -> decided[0],
        () -> cluster.nodes().forEach(node -> node.store().placement().propose(command, () -> decided[0] = true)));
  }

  private static void transfer(RaftGroup group, long store) {
    if (group.leads() && group.leaderStore() != store)
      group.transferLeader(group.addresses().peerOn(store, group.membership()));
  }

  private void expectRelief(Sickness sickness) {
    ServiceWatch watch = new ServiceWatch(cluster, drawn::step);
    watch.pass(ServiceWatch.ROUNDS_TO_SERVE);
    new SlowStoreChecks(cluster, watch).expectRelief(sickness);
  }
}
