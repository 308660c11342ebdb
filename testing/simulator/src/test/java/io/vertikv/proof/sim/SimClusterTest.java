package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.PlacementProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.version.Feature;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rules of the simulated cluster without which the checks would blame a correct product. */
class SimClusterTest {
  private static final int STEPS = 2_000;

  /** A merge may close a replica in the step of its last commit, before any check looks at it. */
  @Test
  void theLedgerLearnsOfCommitsWithoutTheChecks() {
    SimPlan plan = new SimPlan(1, STEPS, Mutation.NONE, false, false, Set.of(), EnumSet.allOf(SimFeature.class));
    SimRandom random = new SimRandom(plan.seed());
    SimScheduler time = new SimScheduler(random.of("ties"));
    SimCluster cluster = new SimCluster(random, time, new SimTrace(time, false), Mutation.NONE, plan.profile());
    for (int i = 0; i < STEPS; i++) time.step();
    cluster.nodes().forEach(node -> node.store().close());
    assertTrue(cluster.ledger().committed() > 0);
  }

  /** Otherwise one range merges and splits every second, and none of its regions lives until its scan for garbage. */
  @Test
  void theSplitLimitsStayOffOnceTheFaultsHaveEnded() {
    PlacementProfile profile = SimPlan.of(1, SimFeature.PLACEMENT).profile().placement();
    PlacementConfig limited = configured(profile, PlacementConfig.STANDARD, 1, false);
    PlacementConfig unlimited = configured(profile, limited, Integer.MAX_VALUE, false);
    assertTrue(splitKeys(unlimited) > splitKeys(limited));
    assertEquals(splitKeys(limited), splitKeys(configured(profile, unlimited, 1, false)));
    assertEquals(splitKeys(unlimited), splitKeys(configured(profile, unlimited, 1, true)));
  }

  private static PlacementConfig configured(PlacementProfile profile, PlacementConfig now, int regions,
      boolean healed) {
    return profile.next(now, Feature.NEWEST, regions, healed).orElse(null) instanceof ClusterCommand.Configure change
        ? now.with(change.changes())
        : now;
  }

  private static long splitKeys(PlacementConfig config) { return config.get(PlacementSetting.SPLIT_REGION_KEYS); }
}
