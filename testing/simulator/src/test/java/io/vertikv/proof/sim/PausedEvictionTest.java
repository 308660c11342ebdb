package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.proof.sim.fault.SimNemesis;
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
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of the leaders' layout, while a drained store keeps its leaders because {@code evict-leaders} is paused. */
class PausedEvictionTest {
  private static final int REGIONS = 5;
  private static final long DRAINED = 1;
  private static final long LEADING = 2;

  @AutoClose
  private DrawnCluster drawn;
  private SimCluster cluster;

  private static boolean gathersWithoutEvictions(FaultProfile profile) {
    PlacementProfile placement = profile.placement();
    return profile.stores == 3 && placement.gathersLeaders() && placement.balancesLeaders() && placement.repairs()
        && !placement.evictsLeaders();
  }

  @ParameterizedTest
  @CsvSource({"3, false, true", "5, false, false", "3, true, true"})
  void theOtherLeadersAreOverloadedIfThereAreAny(int held, boolean merges, boolean spreads) {
    drawn = new DrawnCluster(EnumSet.of(SimFeature.PLACEMENT),
        profile -> gathersWithoutEvictions(profile) && profile.placement().merges() == merges);
    cluster = drawn.cluster();
    cluster.heal();
    drawn.repeatUntil(() -> leaders().size() == REGIONS, this::split);
    drawn.repeatUntil(() -> cluster.usage().gatherable(cluster.store(LEADING)) == REGIONS - held, () -> drain(held));
    drawn.repeatUntil(this::isGathered, () -> {});

    new LayoutTrial(cluster, drawn::step).run();

    assertEquals(spreads, cluster.trace().counts().containsKey("has spread the leaders of an overloaded store"));
    assertEquals(merges ? 1 : held, SimUsage.led(cluster.store(DRAINED)));
  }

  @Test
  void noStoreIsOwedTheLeadersOfTheDrainedOne() {
    drawn = new DrawnCluster(EnumSet.of(SimFeature.PLACEMENT), profile -> profile.stores == 3
        && !profile.placement().gathersLeaders() && !profile.placement().balancesLeaders()
        && !profile.placement().evictsLeaders() && !profile.placement().merges());
    cluster = drawn.cluster();
    cluster.heal();
    drawn.repeatUntil(() -> leaders().size() == REGIONS, this::split);
    drawn.repeatUntil(() -> cluster.usage().gatherable(cluster.store(LEADING)) == 0, () -> drain(REGIONS));
    assertFalse(LayoutTrial.isOwedLeaders(cluster, cluster.node(LEADING)));

    drawn.repeatUntil(() -> cluster.usage().gatherable(cluster.store(LEADING)) == REGIONS, () -> setDrained(false));
    assertTrue(LayoutTrial.isOwedLeaders(cluster, cluster.node(LEADING)));
  }

  private void setDrained(boolean drained) {
    cluster.nodes().forEach(node -> node.store().placement().propose(new ClusterCommand.DrainStore(DRAINED, drained)));
  }

  private void split() {
    TreeSet<Bytes> cuts = new TreeSet<>();
    for (int i = 1; i < REGIONS; i++) cuts.add(Bytes.utf8("k" + i));
    leaders().forEach(leader -> SimNemesis.split(cluster, leader, cuts));
  }

  /** Gives that many regions to the drained store, and the others to the leading one. */
  private void drain(int held) {
    setDrained(true);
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
}
