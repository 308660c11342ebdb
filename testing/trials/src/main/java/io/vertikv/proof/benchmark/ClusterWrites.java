package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.benchmark.ProductionRun.Case;
import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Four loads of writes on three new nodes in the production shape: their rates, and the CPU time of the busiest node. */
final class ClusterWrites {
  /** The regions of a cluster, and where their leaders are. */
  enum Layout {
    SIXTEEN("16 regions", Shape.PRODUCTION.regions()), //
    SPREAD("16 regions with leaders that are made to spread", Shape.PRODUCTION.regions()), //
    THOUSAND("1,000 regions", 1_000);

    private final String title;
    private final int regions;

    Layout(String title, int regions) {
      this.title = title;
      this.regions = regions;
    }
  }

  static final int NODES = 3;
  /** An equal number at each node. */
  static final int CLIENTS = 51;
  private static final String SET = "SET";

  private final ProductionRun run;
  private final BenchmarkSettings settings;
  private final Layout layout;

  ClusterWrites(ProductionRun run, Layout layout) {
    this.run = run;
    this.layout = layout;
    settings = run.settings();
  }

  void measure() throws IOException, InterruptedException {
    run.measureEach(unmeasured(run.replicatedPeer()), this::peer);
    run.measureEach(unmeasured(run.competitors(Kind.THIS_BUILD, Kind.OTHER_BUILD)), this::cluster);
    run.report();
  }

  /** Figures that do not depend on the layout may be there from an earlier part. */
  private List<Competitor> unmeasured(List<Competitor> competitors) {
    return competitors.stream().filter(each -> !run.has(rate(layout, MeasuredTransaction.MSET.title()), each)).toList();
  }

  private void peer(Competitor competitor) throws IOException, InterruptedException {
    Contender peer = Contenders.requireLogin(run.servers().replicated(competitor));
    // The warm-up is for the load generator, which runs in this process and is not compiled yet.
    measureLoads(peer, request -> run.load(request + " ; WAIT 1 0").bench(), settings.prepareSeconds() / 3,
        List.of(Layout.values()));
  }

  private void cluster(Competitor build) throws IOException, InterruptedException {
    Contender cluster = run.servers().established(build, settings.clusterShape().withRegions(layout.regions),
        List.of());
    try (LeaderWatch leaders = new LeaderWatch(run.servers().admin(cluster, 0))) {
      // The default of an earlier build that never gathers its leaders is also its spread layout.
      boolean isAlsoSpread = build.kind() == Kind.OTHER_BUILD && layout == Layout.SIXTEEN && !leaders.gathers();
      if (layout == Layout.SPREAD) leaders.forceSpread();
      LeaderCounts before = leaders.awaitSettled();
      measureLoads(cluster, request -> run.load(request).atAllNodes(), settings.productionWarmUpSeconds(),
          isAlsoSpread ? List.of(layout, Layout.SPREAD) : List.of(layout));
      run.note("%s, %s: %s before the load, %s after it (%s)".formatted(build.name(), layout.title, before,
          leaders.counts(), LeaderWatch.LEGEND));
    }
  }

  /** @param layouts those in whose rows the figures appear */
  private void measureLoads(Contender server, Function<String, BenchmarkLoad> load, double warmUpSeconds,
      List<Layout> layouts) throws IOException, InterruptedException {
    Map<String, BenchmarkLoad> loads = new LinkedHashMap<>();
    loads.put(SET, load.apply(ProductionRun.SET).clients(CLIENTS));
    for (MeasuredTransaction each : MeasuredTransaction.values())
      loads.put(each.title(), load.apply(each.requestTo(server)).clients(CLIENTS));
    SustainedTurns turns = run.turnsOf(server);
    turns.sendUntil(System.nanoTime() + SustainedTurns.nanos(warmUpSeconds), List.copyOf(loads.values()));
    for (Map.Entry<String, BenchmarkLoad> titled : loads.entrySet()) {
      String title = titled.getKey();
      long[] cpuNanos = server.cpuNanosByProcess();
      Figure figure = turns.throughput(title + ", " + layout.title, titled.getValue());
      double busiestMicros = figure.cpuMicros() * largestShare(cpuNanos, server.cpuNanosByProcess());
      for (Layout each : layouts) {
        run.put(rate(each, title), figure);
        run.put(new Case("CPU of the busiest node for each request, " + each.title, title, Unit.MICROS), server,
            busiestMicros);
      }
    }
  }

  /** The largest share that one process has in the CPU time between two readings. */
  static double largestShare(long[] nanosBefore, long[] nanosAfter) {
    long[] used = IntStream.range(0, nanosBefore.length).mapToLong(i -> nanosAfter[i] - nanosBefore[i]).toArray();
    return (double) LongStream.of(used).max().orElseThrow() / LongStream.of(used).sum();
  }

  private Case rate(Layout of, String title) {
    return new Case("Three nodes with fsync, " + (settings.clusterShape().lease() ? "a lease" : "no lease") + " and "
        + of.title + ", " + CLIENTS + " clients at all nodes; a peer with two replicas and WAIT 1", title,
        Unit.PER_SECOND);
  }
}
