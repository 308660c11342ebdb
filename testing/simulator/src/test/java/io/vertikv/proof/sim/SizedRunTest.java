package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.invariant.Check;
import io.vertikv.proof.sim.invariant.Checks;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.CostCounts;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.TrafficKind;
import io.vertikv.proof.sim.node.VisitKind;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.sized.CostComparison;
import io.vertikv.proof.sim.sized.PhaseCosts;
import io.vertikv.proof.sim.sized.SizedCosts;
import io.vertikv.proof.sim.sized.SizedPhase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SizedRunTest {
  @Test
  void aSmallClusterHoldsAndEachPhaseHasItsCounts() {
    SimResult result = held(plan(4, 8, Mutation.NONE));
    assertEquals(List.of(SizedPhase.values()), result.phases().stream().map(PhaseCosts::phase).toList());
    assertEquals(result.virtualNanos(), result.phases().stream().mapToLong(PhaseCosts::nanos).sum());

    PhaseCosts idle = phase(result, SizedPhase.IDLE);
    assertEquals(0, idle.requests());
    assertEquals(0, idle.counts().messages().get(TrafficKind.OPERATIONS));

    PhaseCosts reads = phase(result, SizedPhase.READS_ALONE);
    assertTrue(reads.reads() > 0);
    assertEquals(0, reads.writes());

    // A write is sent to two followers, and each of them answers.
    PhaseCosts mixed = phase(result, SizedPhase.READS_AND_WRITES);
    assertTrue(mixed.writes() > 0 && mixed.counts().messages().get(TrafficKind.RAFT) >= 4 * mixed.writes());
    for (TrafficKind kind : List.of(TrafficKind.RAFT, TrafficKind.OPERATIONS, TrafficKind.TIMESTAMPS))
      assertTrue(mixed.counts().messages().get(kind) > 0, kind::name);
    assertTrue(mixed.counts().allBytes() > mixed.counts().allMessages());
    for (VisitKind kind : VisitKind.values())
      assertTrue(result.phases().stream().anyMatch(each -> each.counts().visits().get(kind) > 0), kind::name);

    assertTrue(result.happened().containsKey("loses power"));
    assertTrue(phase(result, SizedPhase.ZONE_FAILS).writes() > 0);
  }

  /** The larger cluster has three times the stores, and each store has twice the replicas. */
  @Test
  @Tag("slow")
  void costsGrowNeitherWithStoresNorWithRegions() {
    SizedCosts small = costs(5, 100);
    SizedCosts large = costs(15, 600);
    CostComparison comparison = new CostComparison(small, large);
    String tables = String.join("\n", comparison.lines());
    assertTrue(comparison.holds(), tables);
    for (VisitKind kind : List.of(VisitKind.LOOP_TASKS, VisitKind.TOUCHED_REPLICAS)) {
      assertTrue(large.eachRequest(SizedPhase.READS_AND_WRITES, visits(kind)) <= 2
          * small.eachRequest(SizedPhase.READS_AND_WRITES, visits(kind)), tables);
    }

    // Idle messages are for each pair of stores.
    assertTrue(large.eachStoreAndSecond(SizedPhase.IDLE, CostCounts::allMessages) / 14 <= 1.25
        * small.eachStoreAndSecond(SizedPhase.IDLE, CostCounts::allMessages) / 4, tables);
    assertTrue(large.eachStoreAndSecond(SizedPhase.IDLE, visits(VisitKind.VISITED_REPLICAS)) <= 1.5
        * small.eachStoreAndSecond(SizedPhase.IDLE, visits(VisitKind.VISITED_REPLICAS)), tables);
    for (SizedPhase phase : List.of(SizedPhase.IDLE, SizedPhase.READS_ALONE))
      assertEquals(0, large.of(phase).counts().visits().get(VisitKind.TOUCHED_REPLICAS), tables);
    assertTrue(large.of(SizedPhase.IDLE).counts().messages().get(TrafficKind.HEARTBEATS) > 0, tables);
  }

  @Test
  void aNewConnectionCostsTheSameAmongMoreStores() {
    double few = messagesOfAConnection(4);
    double many = messagesOfAConnection(12);
    assertTrue(few > 0 && many <= 1.25 * few, many + " messages among 12 stores, and " + few + " among 4");
  }

  /** One store gets new connections to all others at once, as after a partition. */
  private static double messagesOfAConnection(int stores) {
    SimPlan plan = plan(stores, 1, Mutation.NONE);
    SimRandom random = new SimRandom(plan.seed());
    SimScheduler time = new SimScheduler(random.of("ties"));
    SimCluster cluster = new SimCluster(random, time, new SimTrace(time, false), Mutation.NONE, plan.profile());
    otherMessages(cluster, time, 5_000);
    long idle = otherMessages(cluster, time, 1_000);
    SimNode first = cluster.nodes().getFirst();
    for (SimNode other : cluster.nodes()) if (other.id() != first.id()) first.store().connected(other.id());
    long connecting = otherMessages(cluster, time, 1_000);
    cluster.nodes().forEach(node -> node.store().close());
    return (double) (connecting - idle) / (stores - 1);
  }

  private static long otherMessages(SimCluster cluster, SimScheduler time, long millis) {
    long endNanos = time.nowNanos() + millis * SimScheduler.MILLI;
    while (time.nowNanos() < endNanos) if (time.step()) cluster.look();
    return cluster.costs().take().messages().get(TrafficKind.OTHER);
  }

  private static SizedCosts costs(int stores, int regions) {
    return new SizedCosts(new ClusterSize(stores, regions), held(plan(stores, regions, Mutation.NONE)).phases());
  }

  private static ToLongFunction<CostCounts> visits(VisitKind kind) { return counts -> counts.visits().get(kind); }

  @Test
  @Tag("slow")
  void theCommandPrintsBothRunsAndTheirComparison() {
    SimOutput printed = SimOutput.of("--seed 1 --stores 3 --regions 3 --baseline 3");
    assertEquals(0, printed.exitCode(), printed.text());
    for (String part : List.of("3 stores in 3 zones, 3 regions", "for each request, above idle",
        "with 3: at most 2 times as many"))
      assertTrue(printed.text().contains(part), printed.text());
  }

  /** A whole run of this size takes too long for a test, so this one ends when all regions have elected a leader. */
  @Test
  @Tag("slow")
  void theRegionsOfMoreThan64StoresCommitUnderTheChecks() {
    SimPlan plan = plan(66, 66, Mutation.NONE);
    SimRandom random = new SimRandom(plan.seed());
    SimScheduler time = new SimScheduler(random.of("ties"));
    SimCluster cluster = new SimCluster(random, time, new SimTrace(time, false), Mutation.NONE, plan.profile());
    List<Check> checks = Checks.all();
    while (cluster.ledger().all().stream().anyMatch(region -> region.highest() == 0)) {
      assertTrue(time.nowNanos() < 10_000 * SimScheduler.MILLI, "not all regions have committed an entry");
      if (!time.step()) continue;
      cluster.look();
      checks.forEach(check -> check.look(cluster));
    }
    assertEquals(66, cluster.ledger().all().size());
    for (SimNode node : cluster.nodes()) {
      assertEquals(3, node.store().replicas().all().size());
      node.store().close();
    }
  }

  /** The first defect shows in a replica that a step touches, and the second only in one that nothing touches. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource(delimiter = '|', textBlock = """
      WRITE_BEHIND_LOSES_NEWEST_ROW | does not hold what the log
      SLEEPERS_LEFT_ALONE           | without a leader
      """)
  void aSizedRunNoticesAMutation(Mutation mutation, String violation) {
    SimResult result = SimRun.once(plan(3, 120, mutation));
    assertTrue(result.violation().contains(violation), result::violation);
  }

  @Test
  void theCommandForAReplayHasTheSize() {
    assertEquals("bin/vertikv trial sim --seed 1 --stores 100 --regions 20000",
        plan(100, 20_000, Mutation.NONE).command());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --stores 2 --regions 10                | --stores = 2: must be from 3 to 100
      --stores 101 --regions 10              | --stores = 101: must be from 3 to 100
      --stores 5 --regions 0                 | --regions = 0: must be from 1 to 500000
      --stores 5 --regions 500001            | --regions = 500001: must be from 1 to 500000
      --stores 5                             | --stores and --regions must be given together
      --regions 5                            | --stores and --regions must be given together
      --stores 5 --regions 5 --steps 20000   | --stores cannot be combined with
      --stores 5 --regions 5 --ranges        | --stores cannot be combined with
      --stores 5 --regions 5 --with crashes  | --stores cannot be combined with
      --stores 5 --regions 5 --without bank  | --stores cannot be combined with
      --baseline 5                           | --baseline needs --stores and --regions
      --stores 5 --regions 5 --baseline 2    | --baseline = 2: must be from 3 to 5
      --stores 5 --regions 5 --baseline 6    | --baseline = 6: must be from 3 to 5
      --stores 5 --regions 5 --baseline 3 --seeds 2 | --baseline cannot be combined with
      """)
  void badOptionsAreRefused(String arguments, String error) {
    SimOutput printed = SimOutput.of(arguments);
    assertEquals(CommandLine.ExitCode.USAGE, printed.exitCode());
    assertTrue(printed.text().startsWith(error), printed.text());
  }

  private static SimPlan plan(int stores, int regions, Mutation mutation) {
    return new SimPlan(1, SimPlan.STEPS, mutation, false, false, Set.of(), Set.of(),
        Optional.of(new ClusterSize(stores, regions)));
  }

  private static SimResult held(SimPlan plan) {
    SimResult result = SimRun.once(plan);
    assertTrue(result.held(), () -> result.violation() + "\n" + plan.command());
    return result;
  }

  private static PhaseCosts phase(SimResult result, SizedPhase phase) {
    return result.phases().stream().filter(each -> each.phase() == phase).findAny().orElseThrow();
  }
}
