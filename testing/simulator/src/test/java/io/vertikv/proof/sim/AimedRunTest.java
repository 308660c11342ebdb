package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The unbroken product survives each aimed fault. Otherwise a mutation that needs the fault would be noticed for the wrong reason. */
class AimedRunTest {
  private static final int STRUCK_SEEDS = 2;
  private static final int SEEDS_MAX = 100;

  @ParameterizedTest
  @Tag("slow")
  @CsvSource(textBlock = """
      has missed a merge and was replaced, MERGES PARTITIONS
      resigns while it decides the merge of, MERGES LEADER_TRANSFERS
      needs a snapshot from after a split, REGIONS CRASHES PARTITIONS LEADER_TRANSFERS
      completes an interrupted snapshot of, SNAPSHOT_FILES REPLICA_MOVES POWER_CUTS DIRECT_REQUESTS
      asks CANCEL of a merge and hears Unknown, MERGES PARTITIONS
      restores a snapshot with a joint membership in region, DEMOTIONS PARTITIONS REPLICA_MOVES
      restores a snapshot from during the merge of region, MERGES PARTITIONS
      gets a snapshot from after a merge, MERGES PARTITIONS
      crashes with a joint membership in region, CRASHES DEMOTIONS REPLICA_MOVES
      finds no room to start, FULL_LOGS CRASHES
      is cut off with a lease of, PARTITIONS FALSE_SUSPICIONS
      is asked about held ranges, RANGES REGIONS LEADER_TRANSFERS REORDERING
      is going to lose power in a joint append, SINGLE_NODE BANK POWER_CUTS
      delays a request to a key directory or for quiet regions, CLIENT_CACHES REORDERING
      loses the connection of a handover, JOBS REGIONS
      applies a part in doubt in region, JOINT_COMMITS BANK MESSAGE_LOSS FALSE_SUSPICIONS CONSISTENCY_CHECKS
      crashes during a joint commit, JOINT_COMMITS BANK CRASHES POWER_CUTS
      """)
  void seedsHoldInWhichTheFaultStrikes(String event, String features) {
    Set<SimFeature> with = EnumSet.of(SimFeature.AIMED_FAULTS);
    for (String name : features.split(" ", -1)) with.add(SimFeature.valueOf(name));
    int struck = 0;
    for (long seed = 1; seed <= SEEDS_MAX; seed++) {
      SimPlan plan = new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, with,
          EnumSet.allOf(SimFeature.class));
      SimResult result = SimRun.once(plan);
      assertTrue(result.held(), () -> result.violation() + "\n" + plan.command());
      if (result.happened().containsKey(event) && ++struck == STRUCK_SEEDS) return;
    }
    fail("only " + struck + " of " + SEEDS_MAX + " seeds had the event: " + event);
  }
}
