package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CopyRunTest {
  private static final int SEEDS_MAX = 200;
  /** What must have happened, for the seeds to be worth anything. */
  private static final Set<String> HAPPENS = Set.of("the primary's folders are put back",
      "the primary loses power without a sync", "the primary loses its majority", "the standby's folders are put back",
      "the standby equals the primary", "the standby has stopped and kept its data", "a consumer's cursor is refused",
      "a chain of backups is restored", "a backup is a full one after a loss");

  @Test
  @Tag("slow")
  void theSeedsHoldUntilEveryKindOfLossHasStruck() {
    holdUntil(HAPPENS, SimFeature.SECOND_COPY, Set.of());
  }

  /** A switchover needs a standby that no loss has made doubtful, which few of the usual seeds have. */
  @Test
  @Tag("slow")
  void theSeedsHoldUntilTheSitesHaveSwitchedOver() {
    holdUntil(Set.of("the sites have switched over"), SimFeature.SWITCHOVERS,
        Set.of(SimFeature.FOLDERS_PUT_BACK, SimFeature.UNSYNCED_WRITES, SimFeature.LOST_MAJORITY));
  }

  @Test
  @Tag("slow")
  void theSeedsHoldUntilACopyAndADrillHaveSharedTheStorage() {
    holdUntil(Set.of("a copy of the primary has shared its storage", "a drill has shared the primary's storage"),
        SimFeature.SECOND_COPY, Set.of());
  }

  private static void holdUntil(Set<String> events, SimFeature with, Set<SimFeature> without) {
    Set<String> missing = new TreeSet<>(events);
    for (long seed = 1; seed <= SEEDS_MAX && !missing.isEmpty(); seed++) {
      SimPlan plan = new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, Set.of(with), without);
      SimResult result = SimRun.run(plan);
      assertTrue(result.held(),
          () -> result.violation() + "\n" + String.join("\n", result.trace()) + "\n" + plan.command());
      missing.removeAll(result.happened().keySet());
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  @Tag("slow")
  void aSeedWithThreadsDoesTheSameAgain() {
    SimPlan plan = SimPlan.of(1, SimFeature.FOLDERS_PUT_BACK, SimFeature.SWITCHOVERS, SimFeature.CRASHES);
    assertEquals(SimRun.once(plan), SimRun.once(plan));
  }
}
