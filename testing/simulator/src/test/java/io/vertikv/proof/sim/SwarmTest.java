package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The draws of features, without running any seed. */
class SwarmTest {
  private static Set<SimFeature> drawn(SimPlan plan) { return plan.featuresOfLastRun(); }

  @Test
  void theFixedSeedsDrawEveryPairOfFeatures() {
    FeaturePairs pairs = new FeaturePairs();
    for (long seed = 1; seed <= 420; seed++) pairs.add(drawn(SimPlan.of(seed)));
    assertEquals(List.of(), pairs.empty());
  }

  /** A feature that is drawn in too few seeds cannot act in enough of them. */
  @Test
  void freeRunsDrawEachFeatureInATenthOfTheSeeds() {
    int seeds = 3_000;
    FeaturePairs pairs = new FeaturePairs();
    for (long seed = 1; seed <= seeds; seed++) {
      Set<SimFeature> ofBothRuns = new HashSet<>(drawn(SimPlan.of(seed)));
      ofBothRuns.addAll(SimPlan.of(seed).profile().swarm().present());
      pairs.add(ofBothRuns);
    }
    List<SimFeature> seldom = Stream.of(SimFeature.values()).filter(SimFeature::isDrawn)
        .filter(each -> 100 * pairs.seedsOf(each) < SimFeature.ACTING_PERCENT_MIN * seeds).toList();
    assertEquals(List.of(), seldom);
  }

  @Test
  void rareFeaturesAreDrawnOnlyByRunsThatAskForNothing() {
    Set<SimFeature> rare = Set.of(SimFeature.SNAPSHOT_FILES, SimFeature.PACED_WRITES, SimFeature.FINITE_HARDWARE,
        SimFeature.TIGHT_ADMISSION, SimFeature.TRIED_LOCKS, SimFeature.FIELD_COUNTERS, SimFeature.BUSY_LOOPS);
    Set<SimFeature> ofFreeRuns = new HashSet<>();
    for (long seed = 1; seed <= 100; seed++) {
      ofFreeRuns.addAll(drawn(SimPlan.of(seed)));
      assertTrue(Collections.disjoint(rare, drawn(SimPlan.of(seed, SimFeature.MERGES))));
      assertTrue(Collections.disjoint(rare, drawn(SimPlan.of(seed, Mutation.REQUEST_IDS_IGNORED))));
    }
    assertTrue(ofFreeRuns.containsAll(rare));
  }

  /** A recovery would replace that sickness with one that makes a store slow. */
  @Test
  void aRunThatAsksForAnotherSicknessDrawsNoRecovery() {
    Set<SimFeature> withCutLinks = new HashSet<>();
    Set<SimFeature> withStarvedNodes = new HashSet<>();
    for (long seed = 1; seed <= 30; seed++) {
      withCutLinks.addAll(drawn(SimPlan.of(seed, SimFeature.SERVICE_CHECK, SimFeature.CUT_LINKS)));
      withStarvedNodes.addAll(drawn(SimPlan.of(seed, SimFeature.SERVICE_CHECK, SimFeature.STARVED_NODES)));
    }
    assertFalse(withCutLinks.contains(SimFeature.RECOVERY));
    assertTrue(withStarvedNodes.contains(SimFeature.RECOVERY));
  }

  @Test
  void aFeatureLessChangesNoOtherDraw() {
    for (long seed = 1; seed <= 100; seed++) {
      SimPlan without = new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, Set.of(),
          Set.of(SimFeature.QUEUES));
      Set<SimFeature> expected = new HashSet<>(drawn(SimPlan.of(seed)));
      expected.remove(SimFeature.QUEUES);
      assertEquals(expected, drawn(without));
      assertEquals(SimPlan.of(seed).profile().region(), without.profile().region());
    }
  }

  @Test
  void aMutationHasWhatItNeedsWithItsPrerequisites() {
    for (long seed = 1; seed <= 20; seed++) {
      Set<SimFeature> features = drawn(SimPlan.of(seed, Mutation.CLUSTER_VERSION_NOT_ASKED));
      assertTrue(features.containsAll(Set.of(SimFeature.UPGRADE, SimFeature.PLACEMENT, SimFeature.REGIONS)));
      assertFalse(features.contains(SimFeature.STREAMS));
    }
  }

  /** A direct read would bypass the operation that the mutation breaks. */
  @Test
  void aMutationDrawsNoDirectReads() {
    for (long seed = 1; seed <= 20; seed++)
      assertFalse(drawn(SimPlan.of(seed, Mutation.REPLICA_SESSIONS_READ_STALE)).contains(SimFeature.DIRECT_READS));
  }

  @Test
  void theReportNamesAPairThatNeverActedInOneSeed() {
    FeaturePairs pairs = new FeaturePairs();
    pairs.add(EnumSet.complementOf(EnumSet.of(SimFeature.CHANGE_FEED)));
    pairs.add(EnumSet.complementOf(EnumSet.of(SimFeature.EVICTION)));
    assertTrue(pairs.text().endsWith("empty pairs: change-feed + eviction"), pairs::text);
  }

  @Test
  void theReportNamesTwentyEmptyPairsAndCountsTheOthers() {
    FeaturePairs pairs = new FeaturePairs();
    String line = pairs.text().lines().toList().getLast();
    assertEquals(20, line.chars().filter(each -> each == '+').count(), line);
    assertTrue(line.endsWith(" and " + (pairs.empty().size() - 20) + " more"), line);
  }
}
