package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.benchmark.ProductionRun.Case;
import io.vertikv.proof.run.Median;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The part production with one node. All its pieces use the same server, after one warm-up. */
final class ProductionNode {
  private static final String COMMANDS = "commands";
  private static final String PERCENTILE = "percentile";
  private static final String RECOVERY = "recovery";
  static final List<String> PIECES = List.of(COMMANDS, PERCENTILE, RECOVERY);

  private static final String SECTION = "One node with fsync, 16 regions and two loops; peers with appendfsync always";
  private static final String LEASED = "The same node with a backup's lease";
  private static final String GET = "GET {key}";
  private static final String PIPELINED_SET = "SET, pipeline 16";
  private static final List<String> ALSO_WITH_LEASE = List.of(PIPELINED_SET, MeasuredTransaction.ENQUEUE.title());
  private static final int PIPELINE = 16;
  private static final int KEYS_PER_MSET = 100;
  /** The load before each kill, as a share of the warm-up. */
  private static final double LOAD_BEFORE_KILL = 1 / 12.0;

  private final ProductionRun run;
  private final BenchmarkSettings settings;

  ProductionNode(ProductionRun run) {
    this.run = run;
    settings = run.settings();
  }

  void measure() throws IOException, InterruptedException {
    // The machine's speed drifts, so Redis and Valkey run between this build's node and its cluster.
    run.measureEach(settings.wants(COMMANDS) || settings.wants(PERCENTILE)
        ? run.competitors(Kind.KVROCKS, Kind.OTHER_BUILD, Kind.THIS_BUILD, Kind.REDIS)
        : run.competitors(Kind.OTHER_BUILD, Kind.THIS_BUILD), this::measure);
    run.report();
  }

  private void measure(Competitor competitor) throws IOException, InterruptedException {
    Contender server = run.servers().withPassword(competitor, ProductionRun.SHAPE);
    long startNanos = System.nanoTime();
    fill(competitor, server);
    Map<String, BenchmarkLoad> loads = loads(server);
    SustainedTurns turns = run.turnsOf(server);
    turns.sendUntil(server.isPeer()
        ? System.nanoTime() + SustainedTurns.nanos(settings.warmUpSeconds())
        : startNanos + SustainedTurns.nanos(settings.productionWarmUpSeconds()), List.copyOf(loads.values()));
    if (settings.wants(COMMANDS)) commands(competitor, turns, loads);
    if (settings.wants(PERCENTILE)) {
      String title = "p99 of SET at half of each server's peak";
      run.put(new Case(SECTION, title, Unit.MILLIS), turns.latency(title, run.load(ProductionRun.SET)));
    }
    if (server.isPeer()) return;
    ProductionRun.SHAPE.takeLease(server.port());
    if (settings.wants(COMMANDS)) {
      for (String title : ALSO_WITH_LEASE)
        run.put(new Case(LEASED, title, Unit.PER_SECOND), turns.throughput(title + ", lease", loads.get(title)));
    }
    if (settings.wants(RECOVERY)) recovery(server, loads.get(PIPELINED_SET));
  }

  private void fill(Competitor competitor, Contender server) {
    // Kvrocks syncs once for each command of a pipeline, so SETs would take minutes.
    if (competitor.kind() == Kind.KVROCKS)
      run.load("MSET" + " {key} {value}".repeat(KEYS_PER_MSET)).clients(1).run(server, "--distribution=sequential",
          "--requests=" + Math.ceilDiv(settings.keys(), KEYS_PER_MSET));
    else run.load("").run(server, "--load-only");
  }

  /** By their titles. Reads come first, so that no read gives the server time to compact between two rows of writes. */
  private Map<String, BenchmarkLoad> loads(Contender server) throws IOException {
    Map<String, BenchmarkLoad> loads = new LinkedHashMap<>();
    loads.put("GET", run.load(GET));
    loads.put("GET, pipeline 16", run.load(GET).pipeline(PIPELINE));
    loads.put("SET", run.load(ProductionRun.SET));
    loads.put(PIPELINED_SET, run.load(ProductionRun.SET).pipeline(PIPELINE));
    for (MeasuredTransaction each : MeasuredTransaction.values())
      loads.put(each.title(), run.load(each.requestTo(server)));
    return loads;
  }

  private void commands(Competitor competitor, SustainedTurns turns, Map<String, BenchmarkLoad> loads)
      throws IOException, InterruptedException {
    for (Map.Entry<String, BenchmarkLoad> load : loads.entrySet()) {
      String title = load.getKey();
      Figure figure = turns.throughput(title, load.getValue());
      run.put(new Case(SECTION, title, Unit.PER_SECOND), figure);
      // A peer has no leases, and its single server is also the baseline of the cluster.
      if (competitor.isPeer()) run.put(new Case(LEASED, title, Unit.PER_SECOND), figure);
      if (competitor.kind() == Kind.REDIS) run.put(ProductionCluster.besideOnePeer(title), figure);
    }
  }

  private void recovery(Contender node, BenchmarkLoad load) throws IOException, InterruptedException {
    CrashRecovery recovery = new CrashRecovery(run.servers(), run.turns(), node);
    double[] seconds = new double[settings.rounds()];
    for (int round = 0; round < seconds.length; round++)
      seconds[round] = recovery.secondsAfterKill(load, LOAD_BEFORE_KILL * settings.productionWarmUpSeconds());
    String title = "from start to serving after kill -9: ";
    run.put(new Case(LEASED, title + "median", Unit.SECONDS), node, Median.of(DoubleStream.of(seconds)));
    run.put(new Case(LEASED, title + "longest", Unit.SECONDS), node, DoubleStream.of(seconds).max().orElseThrow());
  }
}
