package io.vertikv.proof.sim.crowd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.crowd.Crowd.Leaders;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.store.background.BackgroundShare;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A crowd that never ends starves neither the work that keeps the cluster alive nor the background. Mutations starve each of them. */
@Tag("slow")
public class WorkClassesTest {
  private static final int REGIONS = 16;
  private static final int CLIENTS = 1_500;
  private static final long LOOK_MILLIS = 250;
  private static final int ENTRIES_UNDER_WAY_MAX = 5;
  private static final Hardware SLOW = new Hardware(2, 8, 200 << 20, 500 * SimScheduler.MICRO);
  /** On {@link #SLOW}, commits are often so late that a leader stops pacing its laggards, which then catch up without any floor. */
  private static final Hardware LESS_SLOW = new Hardware(2, 4, 200 << 20, 500 * SimScheduler.MICRO);

  /** For {@code MutationTest}: whether a mutation that {@linkplain Mutation#needsCrowd needs a crowd} starves its class of work. */
  public static boolean starvesWork(Mutation mutation) {
    return mutation == Mutation.BACKGROUND_WITHOUT_FLOOR ? !catchesUp(mutation) : leaderChanges(mutation) > 0;
  }

  @Test
  void aStoreThatReturnsCatchesUpAtTheFloor() {
    assertTrue(catchesUp(Mutation.NONE));
  }

  private static boolean catchesUp(Mutation mutation) {
    try (Crowd crowd = new Crowd(LESS_SLOW, REGIONS, Leaders.GATHERED, mutation)) {
      SimCluster cluster = crowd.cluster();
      SimNode leader = oracle(cluster);
      SimNode absent = cluster.node(1 + leader.id() % cluster.nodes().size());
      crowd.join(CrowdLoad.PIPELINED_SETS, CLIENTS);
      // Without a floor the share falls only by steps, and must be next to nothing when the store returns.
      crowd.run(4_000);
      cluster.crash(absent, false);
      crowd.run(5_000);
      assertTrue(leader.store().backgroundShare() <= 1.0 / BackgroundShare.SLOWDOWN_MAX);
      cluster.restart(absent);
      boolean caughtUp = within(10_000, crowd, () -> isCurrent(absent, cluster));
      // At a single moment, one node may have admitted all its connections.
      assertTrue(cluster.nodes().stream().anyMatch(node -> node.store().front().statistics().admission().waiting() > 0),
          "the crowd is gone");
      assertTrue(leader.store().backgroundShare() <= 1.0 / BackgroundShare.SLOWDOWN_MAX,
          "the share has left its floor");
      return caughtUp;
    }
  }

  @Test
  void aBusyStoreKeepsItsLeaders() {
    assertEquals(0, leaderChanges(Mutation.NONE));
  }

  private static long leaderChanges(Mutation mutation) {
    try (Crowd crowd = new Crowd(SLOW, REGIONS, Leaders.GATHERED, mutation)) {
      crowd.join(CrowdLoad.PIPELINED_SETS, CLIENTS);
      return crowd.run(5_000).leaderChanges();
    }
  }

  @Test
  void theRegionsOfAStoreThatCrashesGetNewLeaders() {
    try (Crowd crowd = new Crowd(SLOW, REGIONS, Leaders.GATHERED)) {
      SimCluster cluster = crowd.cluster();
      crowd.join(CrowdLoad.PIPELINED_SETS, CLIENTS);
      crowd.run(1_500);
      cluster.crash(oracle(cluster), false);
      assertTrue(within(4_000, crowd,
          () -> led(cluster).stream().filter(each -> each.executor().serving()).count() == REGIONS));
    }
  }

  private static SimNode oracle(SimCluster cluster) {
    return cluster.nodes().stream().filter(SimNode::leadsPlacement).findFirst().orElseThrow();
  }

  private static List<SimReplica> led(SimCluster cluster) {
    return cluster.replicas().stream().filter(each -> each.group().leads()).toList();
  }

  private static boolean isCurrent(SimNode node, SimCluster cluster) {
    return led(cluster).stream().allMatch(leader -> leader.log().lastIndex()
        - cluster.replica(node.id(), leader.region()).log().lastIndex() <= ENTRIES_UNDER_WAY_MAX);
  }

  private static boolean within(long millis, Crowd crowd, BooleanSupplier condition) {
    for (long passed = 0; passed < millis; passed += LOOK_MILLIS) {
      crowd.run(LOOK_MILLIS);
      if (condition.getAsBoolean()) return true;
    }
    return false;
  }
}
