package io.vertikv.proof.sim;

import static io.vertikv.proof.sim.SeedRuns.mustHold;
import static io.vertikv.proof.sim.SeedRuns.search;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.check.range.RangeTally;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimRunTest {
  private static final int WRITE_SKEW_SEEDS_MAX = 60;

  @Test
  @Tag("slow")
  void seedsWithWriteFencesHold() throws InterruptedException { mustHold(SeedRuns.withWriteFences()); }

  /** The checker has refused every other anomaly, or the seeds would not hold. */
  @Test
  @Tag("slow")
  void snapshotIsolationShowsWriteSkewAndNothingWorse() {
    for (long seed = 1; seed <= WRITE_SKEW_SEEDS_MAX; seed++) {
      SimPlan plan = new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, true, Set.of(), Set.of());
      SimResult result = SimRun.run(plan);
      assertTrue(result.held(), () -> result.violation() + "\n" + plan.command());
      if (result.happened().containsKey(RangeTally.WRITE_SKEW.label())) return;
    }
    fail("no write skew in " + WRITE_SKEW_SEEDS_MAX + " seeds");
  }

  /**
   * Each of these combinations has exposed a fault of the product or of a check. Any change moves the seeds, so direct tests replay
   * those faults, and this test looks for their neighbours.
   */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource(textBlock = """
      876801458, QUEUES PARTITIONS LEADER_TRANSFERS
      1464, PIPELINES CLOCK_JUMPS LEADER_TRANSFERS
      451058141, MERGES
      2119786330, RANGES REGIONS
      325979618, RANGES MERGES COLD_READS
      108508938, PLACEMENT_RULE FRONT_END CRASHES
      108509160, GRACEFUL_STOPS FALSE_SUSPICIONS
      2283, SNAPSHOTS PLACEMENT
      30, SEARCH SLOW_NETWORK CRASHES
      176156641, GENERATED_COMMANDS SINGLE_NODE LOOP_MOVES
      176157652, CHANGE_FEED LARGE_VALUES
      176155818, EVICTION REGIONS
      176154918, PLACEMENT_RULE DRAINS
      176155964, SQL UPGRADE LOST_STORE
      176157366, SERVICE_CHECK OVERLOAD
      773214727, SEARCH REORDERING
      749751198, PLACEMENT UPGRADE
      219630768, GENERATED_COMMANDS CHANGE_FEED
      862281856, QUEUES REGIONS
      740486008, SQL REGIONS
      740486953, QUEUES REGIONS
      740487843, REGIONS
      94601016, GENERATED_COMMANDS REGIONS
      94602481, GENERATED_COMMANDS REGIONS
      160342252, TRANSACTIONS REGIONS
      136274837, SERVICE_CHECK REGIONS
      233021555, CHANGED_ROWS REGIONS
      1372063173, LOST_STORE SLOW_DISKS
      1533850273, DRAINS REGIONS
      1533851179, PIPELINES REGIONS
      1533852189, GENERATED_COMMANDS REGIONS
      1533852352, OLDER_COPIES REGIONS
      393292706, LONG_ABSENCES PIPELINES
      1674463937, OLDER_COPIES DEMOTIONS REPLICA_MOVES
      """)
  void featuresThatMeetInRareFaultsHoldTogether(long seed, String names) throws InterruptedException {
    SimFeature[] features = Stream.of(names.split(" ")).map(SimFeature::valueOf).toArray(SimFeature[]::new);
    mustHold(search(Stream.of(SimPlan.of(seed, features))));
  }

  @Test
  @Tag("slow")
  void severalThreadsDoNotDisturbEachOther() throws InterruptedException {
    SeedSearch search = search(
        LongStream.rangeClosed(1, 20)
            .mapToObj(seed -> SimPlan.of(seed, Mutation.REQUEST_IDS_IGNORED)));
    SeedSearch.Failure noticed = search.run(2).orElseThrow();
    assertEquals(noticed.result(), SimRun.run(noticed.plan()));
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 8, 21})
  void theSameSeedDoesTheSameAgain(long seed) {
    SimResult once = SimRun.run(SimPlan.of(seed));
    SimResult again = SimRun.run(SimPlan.of(seed));
    assertEquals(once, again);
  }

  /** Each run has new objects, so a walk through a hash table of objects without hashCode takes another order. */
  @Test
  @Tag("slow")
  void waitingForTheCopiesOfManyRegionsRepeatsToo() {
    for (long seed = 1; seed <= 4; seed++) {
      SimPlan plan = SimPlan.of(seed, SimFeature.REGIONS, SimFeature.KEYSPACE_EVENTS);
      assertEquals(SimRun.run(plan), SimRun.run(plan));
    }
  }

  @Test
  @Tag("slow")
  void searchRepeatsToo() {
    SimPlan plan = SimPlan.of(1, SimFeature.SEARCH, SimFeature.REGIONS, SimFeature.CRASHES);
    assertEquals(SimRun.run(plan), SimRun.run(plan));
  }

  @Test
  @Tag("slow")
  void finiteHardwareRepeatsToo() {
    SimPlan plan = SimPlan.of(1, SimFeature.FINITE_HARDWARE, SimFeature.FRONT_END, SimFeature.REGIONS);
    assertEquals(SimRun.run(plan), SimRun.run(plan));
  }

  /** Few random runs of a cluster stay free of the faults after which the order is not promised. */
  @Test
  @Tag("slow")
  void aSteadyClusterKeepsMessagesInTheOrderOfTheirCommits() {
    Set<SimFeature> with = Set.of(SimFeature.BROADCASTS, SimFeature.KEYSPACE_EVENTS, SimFeature.MERGES,
        SimFeature.LEADER_TRANSFERS, SimFeature.COLD_READS, SimFeature.SLOW_SCRIPTS);
    Set<SimFeature> without = EnumSet.allOf(SimFeature.class);
    for (long seed = 1; seed <= 4; seed++) {
      SimResult result = SimRun.once(new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, with, without));
      assertTrue(result.held(), result::violation);
    }
  }

  /** A simulated node has more databases than the default, which must not keep its reads in the queue. */
  @Test
  void aCalmNodeAnswersReadsDirectly() {
    Set<SimFeature> with = Set.of(SimFeature.SINGLE_NODE, SimFeature.REGISTERS, SimFeature.DIRECT_READS);
    SimResult result = SimRun
        .once(new SimPlan(1, SimPlan.STEPS, Mutation.NONE, false, false, with, EnumSet.allOf(SimFeature.class)));
    assertTrue(result.held(), result::violation);
    assertTrue(result.acted().contains(SimFeature.DIRECT_READS));
  }

  @Test
  void anotherSeedDoesSomethingElse() {
    assertNotEquals(SimRun.run(SimPlan.of(1)).traceHash(), SimRun.run(SimPlan.of(2)).traceHash());
  }

  @Test
  @Tag("slow")
  void tableEntriesSurviveCrashesOnlyBecauseAStartRemovesTablesThatAreAhead() throws InterruptedException {
    Set<SimFeature> with = Set.of(SimFeature.CHANGE_FEED, SimFeature.CRASHES, SimFeature.REGIONS);
    for (long seed = 1; seed <= 6; seed++) {
      SimResult result = SimRun
          .once(new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, with, EnumSet.allOf(SimFeature.class)));
      assertTrue(result.held(), result::violation);
    }
    SeedSearch.Failure noticed = search(
        LongStream.rangeClosed(1, 40).mapToObj(seed -> SimPlan.of(seed, Mutation.TABLES_OF_LOST_BATCHES_KEPT))).run(1)
        .orElseThrow();
    assertTrue(noticed.result().violation().contains("does not hold what the log"), noticed.result().violation());
  }

  @Test
  void aRunThatFailsSaysWhatHappenedAndHowToSeeItAgain() {
    SimPlan plan = SimPlan.of(1, Mutation.WRITE_BEHIND_LOSES_NEWEST_ROW);
    SimResult result = SimRun.run(plan);
    assertFalse(result.held());
    assertFalse(result.trace().isEmpty());
    assertEquals("bin/vertikv trial sim --seed 1 --mutation write-behind-loses-newest-row", plan.command());
    assertEquals(result.violation(), SimRun.run(plan).violation());
  }
}
