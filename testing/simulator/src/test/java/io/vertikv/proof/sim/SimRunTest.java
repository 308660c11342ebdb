package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.check.range.RangeTally;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.rpc.RequestKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimRunTest {
  private static final int THREADS = 2;
  private static final int SEEDS = 420;
  /** Pairs that the first seeds have not combined are looked for up to here. */
  private static final int PAIR_SEEDS_MAX = 3_000;
  private static final int QUICK_SEEDS = 6;
  private static final int FENCE_SEEDS = 20;
  private static final int WRITE_SKEW_SEEDS_MAX = 60;
  /** Only against a hang: in .ci/run, the seeds get the CPU that other tests leave. */
  private static final int SECONDS_MAX = 5_400;

  /** What must have happened in the fixed set, for the set to be worth anything. */
  private static final Set<String> HAPPENS = Set.of("acknowledges", "answers a read", "is at snapshot",
      "gives leadership away", "is going to fail a sync", "evicts a key", "moves its ballast",
      "is killed", "loses power", "membership changes", "sleeps",
      "starts", "does not know",
      "runs a slow script over several regions", "refuses, TRYAGAIN", "has a full disk",
      "has its clock set back",
      "has its clock set forward",
      "has no room for its log", "is going to fail a write", "finds no room to start", "refuses its damaged log",
      "applies the merge of", "asks CANCEL of a merge and hears Cancelled", "gets a snapshot from after a merge",
      RangeTally.COMMITTED.label(), RangeTally.CONFLICTED.label(),
      "splits a region", "moves a replica", "has destroyed its replica of",
      "gives timestamps to others", "hands placement to", "sends a snapshot of placement to", "is lost",
      "obeys placement: AddLearner", "obeys placement: EnterJoint", "obeys placement: Split",
      "runs the earlier program", "runs the newer program", "refuses earlier programs",
      "knows of a newer cluster version", "moves to another loop its replica of", "has 1 loops", "has 4 loops",
      "returns empty under the name of", "is ready in place of", "has handed over its leaders",
      "has checked a streamed reply", "compares a generated command", "has compared a whole copy",
      "becomes a cluster", "has lost unrecorded changes", "lowers the replicas", "has collected all of TiKV's garbage",
      "TiKV client commits in two phases", "TiKV client commits in one phase", "TiKV client commits async",
      "TiKV client commits another client's lock", "TiKV client is refused an old snapshot",
      "TiKV client reads commits at a resolved timestamp",
      "etcd client owns the election", "etcd client sees a lease expire", "etcd client resumes its watches",
      "finds an index damaged", "cannot write an index", "resumes an index from its commit",
      "has compared an index with its rows");

  @Test
  void theFirstSeedsHold() throws InterruptedException { allHold(1, QUICK_SEEDS); }

  @Test
  @Tag("slow")
  void aFixedSetOfSeedsHoldsAndCombinesEveryPairOfFeatures() throws InterruptedException {
    SimTotals totals = allHold(1 + QUICK_SEEDS, SEEDS - QUICK_SEEDS);
    // Any change of the product changes what acts in a seed, so later seeds that draw a missing pair may stand in.
    for (long seed = SEEDS + 1; seed <= PAIR_SEEDS_MAX && !totals.pairs().empty().isEmpty(); seed++) {
      Set<SimFeature> drawn = SimPlan.of(seed).profile().swarm().present();
      if (totals.pairs().empty().stream().anyMatch(pair -> pair.isIn(drawn))) totals.add(allHold(seed, 1));
    }
    // The rarest events need merges and crashes, which are cheap without a front end.
    for (long seed = 1; seed <= SEEDS && !totals.happened().keySet().containsAll(HAPPENS); seed++) {
      SeedSearch more = search(Stream.of(new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false,
          Set.of(SimFeature.MERGES, SimFeature.CRASHES), Set.of(SimFeature.FRONT_END, SimFeature.PLACEMENT))));
      mustHold(more);
      totals.add(more.totals());
    }
    // A seed changes few definitions of indexes, and there are many commands for that.
    for (long seed = 1; seed <= SEEDS && unsent(totals).stream().anyMatch(name -> name.startsWith("FT.")); seed++) {
      SeedSearch more = search(Stream.of(new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false,
          Set.of(SimFeature.SEARCH), EnumSet.allOf(SimFeature.class))));
      mustHold(more);
      totals.add(more.totals());
    }
    SeedSearch fenced = search(
        LongStream.rangeClosed(1, FENCE_SEEDS)
            .mapToObj(seed -> SimPlan.of(seed, SimFeature.WRITE_FENCE, SimFeature.REGIONS)));
    mustHold(fenced);
    totals.add(fenced.totals());
    System.out.println(totals.text());
    assertEquals(List.of(), totals.pairs().empty());
    assertEquals(List.of(), unsent(totals));
    Set<String> happened = totals.happened().keySet();
    assertTrue(happened.containsAll(HAPPENS), () -> "in all seeds together there was only " + happened);
    for (RequestKind kind : RequestKind.values())
      assertTrue(happened.contains("gets a request of kind " + kind), () -> "no seed sent " + kind);
  }

  private static List<String> unsent(SimTotals totals) {
    return SimulatedCommandsTest.OF_OTHER_WORKLOADS.stream()
        .filter(name -> totals.commands().stream().map(SimulatedCommandsTest::container).noneMatch(name::equals))
        .toList();
  }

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
      """)
  void featuresThatMeetInRareFaultsHoldTogether(long seed, String names) throws InterruptedException {
    SimFeature[] features = Stream.of(names.split(" ")).map(SimFeature::valueOf).toArray(SimFeature[]::new);
    mustHold(search(Stream.of(SimPlan.of(seed, features))));
  }

  private static SimTotals allHold(long first, long count) throws InterruptedException {
    SeedSearch search = search(LongStream.range(first, first + count).mapToObj(SimPlan::of));
    mustHold(search);
    assertEquals(count, search.totals().seeds(), "seeds that ran in " + SECONDS_MAX + " s");
    return search.totals();
  }

  private static SeedSearch search(Stream<SimPlan> plans) {
    return new SeedSearch(plans.iterator(), System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX));
  }

  private static void mustHold(SeedSearch search) throws InterruptedException {
    search.run(THREADS).ifPresent(broken -> fail(broken.result().violation() + "\n"
        + String.join("\n", broken.result().trace()) + "\n" + broken.plan().command()));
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
