package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.proof.sim.fault.SimNemesis;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimUsage;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.PlacementProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.service.LayoutTrial;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.RaftGroup;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of the leaders' layout, while a drained store keeps its leaders because {@code evict-leaders} is paused. */
class PausedEvictionTest {
  private static final int REGIONS = 5;
  private static final long DRAINED = 1;
  private static final long LEADING = 2;
  private static final int ROUNDS_MAX = 200;

  private SimCluster cluster;

  private void start(boolean merges) {
    SimPlan plan = LongStream.iterate(1, seed -> seed + 1)
        .mapToObj(seed -> new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, Set.of(SimFeature.PLACEMENT),
            EnumSet.complementOf(EnumSet.of(SimFeature.PLACEMENT))))
        .filter(each -> gathersWithoutEvictions(each.profile()) && each.profile().placement().merges() == merges)
        .findFirst().orElseThrow();
    SimRandom random = new SimRandom(plan.seed());
    SimScheduler time = new SimScheduler(random.of("ties"));
    cluster = new SimCluster(random, time, new SimTrace(time, true), Mutation.NONE, plan.profile());
    cluster.heal();
  }

  private static boolean gathersWithoutEvictions(FaultProfile profile) {
    PlacementProfile placement = profile.placement();
    return profile.stores == 3 && placement.gathersLeaders() && placement.balancesLeaders() && placement.repairs()
        && !placement.evictsLeaders();
  }

  @AfterEach
  void close() { cluster.nodes().forEach(node -> node.store().close()); }

  @ParameterizedTest
  @CsvSource({"3, false, true", "5, false, false", "3, true, true"})
  void theOtherLeadersAreOverloadedIfThereAreAny(int held, boolean merges, boolean spreads) {
    start(merges);
    repeatUntil(() -> leaders().size() == REGIONS, this::split);
    repeatUntil(() -> cluster.usage().gatherable(cluster.store(LEADING)) == REGIONS - held, () -> drain(held));
    repeatUntil(this::isGathered, () -> {});

    new LayoutTrial(cluster, this::step).run();

    assertEquals(spreads, cluster.trace().counts().containsKey("has spread the leaders of an overloaded store"));
    assertEquals(merges ? 1 : held, SimUsage.led(cluster.store(DRAINED)));
  }

  private void split() {
    TreeSet<Bytes> cuts = new TreeSet<>();
    for (int i = 1; i < REGIONS; i++) cuts.add(Bytes.utf8("k" + i));
    leaders().forEach(leader -> SimNemesis.split(cluster, leader, cuts));
  }

  /** Gives that many regions to the drained store, and the others to the leading one. */
  private void drain(int held) {
    cluster.nodes().forEach(node -> node.store().placement().propose(new ClusterCommand.DrainStore(DRAINED, true)));
    for (SimReplica leader : leaders()) {
      long place = leaders().stream().filter(other -> other.region() < leader.region()).count();
      RaftGroup group = leader.group();
      long store = place < held ? DRAINED : LEADING;
      if (leader.store().id() != store) group.transferLeader(group.addresses().peerOn(store, group.membership()));
    }
  }

  /** By the placement leader, once that has followed the other leaders. */
  private boolean isGathered() {
    return cluster.nodes().stream().flatMap(node -> node.store().placement().overview().stream()
        .filter(overview -> !overview.collecting() && overview.layout().plan().leading() == node.id())).findAny()
        .isPresent();
  }

  private List<SimReplica> leaders() {
    return cluster.replicas().stream().filter(replica -> replica.executor().serving()).toList();
  }

  private void repeatUntil(BooleanSupplier done, Runnable action) {
    for (int round = 0; !done.getAsBoolean(); round++) {
      assertTrue(round < ROUNDS_MAX, "the cluster is not set up");
      action.run();
      long endNanos = cluster.time().nowNanos() + FaultProfile.ROUND_NANOS;
      while (cluster.time().nowNanos() < endNanos) step();
    }
  }

  private void step() { if (cluster.time().step()) cluster.look(); }
}
