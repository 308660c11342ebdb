package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.benchmark.ProductionRun.Case;
import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Four loads of writes on three new nodes in the production shape: their rates, and the CPU time of the busiest node. The clusters of both
 * builds and the peer run at once, in {@link PairedTurns}.
 */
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
    Map<Contender, LeaderWatch> clusters = new LinkedHashMap<>();
    try {
      for (Competitor build : run.competitors(Kind.THIS_BUILD, Kind.OTHER_BUILD)) {
        Contender cluster = run.servers().established(build, settings.clusterShape().withRegions(layout.regions),
            List.of());
        clusters.put(cluster, new LeaderWatch(run.servers().admin(cluster, 0)));
        if (layout == Layout.SPREAD) clusters.get(cluster).forceSpread();
      }
      measure(clusters);
    } finally {
      clusters.values().forEach(LeaderWatch::close);
    }
    run.servers().stopAll();
    run.report();
  }

  private void measure(Map<Contender, LeaderWatch> clusters) throws IOException, InterruptedException {
    PairedTurns turns = new PairedTurns(settings, run.turns());
    Map<Contender, LeaderCounts> before = new HashMap<>();
    for (Contender cluster : clusters.keySet()) {
      before.put(cluster, clusters.get(cluster).awaitSettled());
      SequencedMap<String, BenchmarkLoad> loads = loads(cluster, request -> run.load(request).atAllNodes());
      // The turns are load too, so the middle one is to come at the end of the whole warm-up.
      double turnsSeconds = settings.pairs() * loads.size() * settings.turnSeconds();
      turns.add(cluster, loads, settings.productionWarmUpSeconds() - turnsSeconds / 2);
    }
    for (Competitor competitor : peers()) {
      Contender peer = Contenders.requireLogin(run.servers().replicated(competitor));
      // The warm-up is for the load generator, which runs in this process and is not compiled yet.
      turns.add(peer, loads(peer, request -> run.load(request + " ; WAIT 1 0").bench()), settings.prepareSeconds() / 3);
    }
    turns.measure(layout.title);
    putRows(turns);
    for (Contender cluster : clusters.keySet())
      run.note("%s, %s: %s before the load, %s after it (%s)".formatted(cluster.name(), layout.title,
          before.get(cluster), clusters.get(cluster).counts(), LeaderWatch.LEGEND));
    run.note(layout.title + ": the servers have used " + BenchmarkTable.text("%.1f", 100 * turns.waitingShare())
        + " % of their CPU time during the turns of others");
  }

  /** The peer's turns take time, so it joins only the first layout of a run. */
  private List<Competitor> peers() {
    return run.replicatedPeer().stream()
        .filter(peer -> Stream.of(Layout.values()).noneMatch(each -> run.has(rate(each, SET), peer))).toList();
  }

  private static SequencedMap<String, BenchmarkLoad> loads(Contender server, Function<String, BenchmarkLoad> load)
      throws IOException {
    SequencedMap<String, BenchmarkLoad> loads = new LinkedHashMap<>();
    loads.put(SET, load.apply(ProductionRun.SET).clients(CLIENTS));
    for (MeasuredTransaction each : MeasuredTransaction.values())
      loads.put(each.title(), load.apply(each.requestTo(server)).clients(CLIENTS));
    return loads;
  }

  private void putRows(PairedTurns turns) {
    for (String title : turns.titles()) {
      for (Figure figure : turns.figures(title, turn -> turn.speed().perSecond())) run.put(rate(layout, title), figure);
      Case busiest = new Case("CPU of the busiest node for each request, " + layout.title, title, Unit.MICROS);
      for (Figure figure : turns.figures(title, PairedTurns.Turn::busiestProcessMicros))
        run.put(busiest, figure.withoutCpu());
    }
  }

  private Case rate(Layout of, String title) {
    return new Case("Three nodes with fsync, " + (settings.clusterShape().lease() ? "a lease" : "no lease") + " and "
        + of.title + ", " + CLIENTS + " clients at all nodes; a peer with two replicas and WAIT 1", title,
        Unit.PER_SECOND);
  }
}
