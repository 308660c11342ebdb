package io.vertikv.proof.benchmark;

import io.vertikv.placement.host.StoreReporter;
import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.benchmark.ProductionRun.Case;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Checks on three nodes of this build when placement spreads the leaders, and when it gathers them. Each check has a new cluster. */
final class LeaderTrial {
  @FunctionalInterface
  private interface Check {
    void run(LeaderTrial trial) throws IOException, InterruptedException;
  }

  /** What is checked under a load. */
  @FunctionalInterface
  private interface Observation {
    void run() throws IOException, InterruptedException;
  }

  private static final String SECTION = "Where placement puts the leaders of three nodes";
  /** The lowest value that placement accepts. */
  private static final long SPREAD_AFTER_MILLIS_MIN = 1_000;
  /** Beyond placement's own wait: for the stores' reports, the moves, and a slow machine. */
  private static final Duration MOVES_MAX = Duration.ofSeconds(90);
  private static final Duration REPLICA_MOVES_MAX = Duration.ofMinutes(5);
  private static final int PIPELINE = 16;
  /** The client shares the processors, and with GETs it would take so much of them that the loops could not be busy. */
  private static final String COSTLY_SCRIPT = "local s=0 for i=1,2000 do s=s+i end return redis.call('GET',KEYS[1])";
  /** Of the peak. They lie around the loads at which leaders gather and spread. */
  private static final List<Double> STEADY_SHARES = List.of(0.35, 0.55, 0.75);
  private static final int ROW_CACHE_MIB = 16;
  private static final int KEYS_OF_ROW_CACHE = (ROW_CACHE_MIB << 20)
      / (BenchmarkSettings.KEY_BYTES + BenchmarkSettings.VALUE_BYTES);
  private static final int FEW_KEYS = KEYS_OF_ROW_CACHE / 10;
  /** Too many for one store's cache, but a third fits. So the misses end when the leaders spread, although the cause remains. */
  private static final int MANY_KEYS = 3 * KEYS_OF_ROW_CACHE / 2;
  /** Far too few to keep the loops busy. */
  private static final String READ_RATE = "--rate=4000";

  private final ProductionRun run;
  private final Competitor build;
  private final Contender cluster;
  private final LeaderWatch leaders;
  private final Duration spreadAfter;
  private final Duration gatherAfter;

  private LeaderTrial(ProductionRun run, Competitor build, Contender cluster, LeaderWatch leaders) {
    this.run = run;
    this.build = build;
    this.cluster = cluster;
    this.leaders = leaders;
    spreadAfter = Duration
        .ofMillis(Math.max(SPREAD_AFTER_MILLIS_MIN, (long) (1_000 * run.settings().prepareSeconds() / 3)));
    gatherAfter = spreadAfter.multipliedBy(2);
  }

  /** Busy loops spread the leaders, which stay spread under that load and gather after it. */
  static void busyLoops(ProductionRun run) throws IOException, InterruptedException {
    // Only processor time counts as busy, and on a small machine two loops hardly get enough of it beside the client.
    check(run, List.of("--server-event-loops", "1"), LeaderTrial::busyLoops);
  }

  /** The same for data that outgrows the row cache. */
  static void smallCache(ProductionRun run) throws IOException, InterruptedException {
    check(run, List.of("--memory-version-cache=" + ROW_CACHE_MIB + "MiB"), LeaderTrial::smallCache);
  }

  /** The leaders do not move back and forth under loads that neither idle nor saturate the loops. */
  static void steadyLoads(ProductionRun run) throws IOException, InterruptedException {
    check(run, List.of(), LeaderTrial::steadyLoads);
  }

  /** A fourth node gets its share of the leaders. */
  static void fourthNode(ProductionRun run) throws IOException, InterruptedException {
    check(run, List.of(), LeaderTrial::fourthNode);
  }

  private static void check(ProductionRun run, List<String> flags, Check check)
      throws IOException, InterruptedException {
    run.measureEach(run.competitors(Kind.THIS_BUILD), build -> {
      Contender cluster = run.servers().established(build, run.settings().clusterShape(), flags);
      try (LeaderWatch leaders = new LeaderWatch(run.servers().admin(cluster, 0))) {
        LeaderTrial trial = new LeaderTrial(run, build, cluster, leaders);
        trial.prepare();
        check.run(trial);
      }
    });
    run.report();
  }

  private void prepare() throws IOException, InterruptedException {
    // The nodes share this machine's disk. If it were nearly full, a new node would get no replicas.
    leaders.configure("low-space-permille", 0);
    leaders.configure("spread-after-millis", spreadAfter.toMillis());
    leaders.configure("gather-after-millis", gatherAfter.toMillis());
    leaders.awaitStill("gathered", LeaderCounts::isGathered, gatherAfter.plus(MOVES_MAX));
  }

  private void busyLoops() throws IOException, InterruptedException {
    under(new SteadyLoad(costlyScripts(), leadingNode()), () -> {
      awaitOverload("busy loops");
      requireSpreading("busy loops");
    });
    requireGathering("busy loops");
  }

  private void smallCache() throws IOException, InterruptedException {
    Contender leading = leadingNode();
    // The same reads of data that fits show that the cache is the cause, and not the load.
    fill(leading, FEW_KEYS);
    under(new SteadyLoad(reads(FEW_KEYS), leading, READ_RATE), () -> {
      LeaderMoves moves = leaders.follow(spreadAfter.plus(gatherAfter));
      if (moves.total() > 0) throw new TrialFailed("reads of data that fits the cache have moved leaders: " + moves);
    });
    // Placement must not take the writes of the filling for the overload.
    leaders.configure("spread-after-millis", MOVES_MAX.toMillis());
    fill(leading, MANY_KEYS);
    under(new SteadyLoad(reads(MANY_KEYS), leading, READ_RATE), () -> {
      leaders.follow(Duration.ofMillis(2 * StoreReporter.STORE_MILLIS));
      leaders.configure("spread-after-millis", spreadAfter.toMillis());
      requireSpreading("small cache");
    });
    leading.ask("FLUSHALL");
    requireGathering("small cache");
  }

  private void steadyLoads() throws IOException, InterruptedException {
    BenchmarkLoad scripts = costlyScripts();
    Contender leading = leadingNode();
    double peak = scripts.run(leading, "--warm-up=" + run.settings().prepareSeconds() / 6,
        "--seconds=" + run.settings().turnSeconds()).perSecond();
    for (double share : STEADY_SHARES)
      under(new SteadyLoad(scripts, leading, "--rate=" + (long) Math.ceil(share * peak)),
          () -> requireNoReturn(BenchmarkTable.text("%.2f of the peak", share)));
    try (ClosedLoopSets sets = new ClosedLoopSets(cluster, run.settings().keys())) {
      requireNoReturn("SETs at all nodes");
      sets.requireRunning();
    }
  }

  private void fourthNode() throws IOException, InterruptedException {
    fill(cluster, MANY_KEYS);
    run.servers().addNode(build, cluster, run.settings().clusterShape());
    await("fourth node", "shared by four stores",
        counts -> counts.byStore().size() > ClusterWrites.NODES && counts.isEven(), REPLICA_MOVES_MAX);
  }

  private static void under(SteadyLoad load, Observation observation) throws IOException, InterruptedException {
    try (load) {
      observation.run();
    }
  }

  /** This time is the machine's and not placement's: the loops share the processors with the client and with Java's compilers. */
  private void awaitOverload(String title) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    String resource = leaders.awaitOverload(MOVES_MAX);
    run.put(new Case(SECTION, title + ": until overloaded", Unit.SECONDS), cluster,
        SustainedTurns.secondsSince(startNanos));
    run.note(title + ", the overloaded resource: " + resource);
  }

  private void requireSpreading(String title) throws IOException, InterruptedException {
    await(title, "spread", LeaderCounts::isSpread, spreadAfter.plus(MOVES_MAX));
    LeaderMoves moves = requireNoReturn(title);
    if (!moves.last().isSpread()) throw new TrialFailed(title + ": the leaders have not stayed spread: " + moves);
  }

  private void requireGathering(String title) throws IOException, InterruptedException {
    await(title, "gathered again", LeaderCounts::isGathered, gatherAfter.plus(MOVES_MAX));
  }

  /** Follows the leaders for twice the time that placement needs to spread and gather them. */
  private LeaderMoves requireNoReturn(String title) throws IOException, InterruptedException {
    LeaderMoves moves = leaders.follow(spreadAfter.plus(gatherAfter).multipliedBy(2));
    run.put(new Case(SECTION, title + ": moves under the steady load", Unit.COUNT), cluster, moves.total());
    run.note(title + ", leaders under the steady load: " + moves);
    if (moves.goBackAndForth()) throw new TrialFailed(title + ": the leaders move back and forth: " + moves);
    return moves;
  }

  private void await(String title, String goal, Predicate<LeaderCounts> isReached, Duration timeout)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    LeaderCounts reached = leaders.awaitStill(goal, isReached, timeout);
    run.put(new Case(SECTION, title + ": until " + goal, Unit.SECONDS), cluster,
        SustainedTurns.secondsSince(startNanos) - leaders.stillSeconds());
    run.note(title + ", " + goal + ": " + reached + " (" + LeaderWatch.LEGEND + ")");
  }

  private Contender leadingNode() throws IOException, InterruptedException {
    return cluster.as(cluster.name(), cluster.allPorts().get(cluster.nodeOfStore(leaders.counts().centralStore())));
  }

  private BenchmarkLoad costlyScripts() throws IOException {
    return new BenchmarkLoad("EVALSHA " + cluster.loadScript(COSTLY_SCRIPT) + " 1 {key}", FEW_KEYS).pipeline(PIPELINE);
  }

  private static BenchmarkLoad reads(int keys) { return new BenchmarkLoad("GET {key}", keys); }

  private static void fill(Contender at, int keys) { new BenchmarkLoad("", keys).run(at, "--load-only"); }
}
