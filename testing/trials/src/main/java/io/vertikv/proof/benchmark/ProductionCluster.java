package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.benchmark.ProductionRun.Case;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * The part production with three nodes. All its pieces use the same cluster, whose time is divided into steps:
 *
 * <pre>
 * steps 1 and 2   the enqueue script
 * step 3          the other transactions, if they are measured; the warm-up ends with this step
 * then            the rows of the transactions
 * further steps   the enqueue script; the last step gives the final rate
 * then            the rolling restart
 * </pre>
 */
final class ProductionCluster {
  private static final String WARMING = "warming";
  private static final String TRANSACTIONS = "transactions";
  private static final String ROLLING = "rolling";
  static final List<String> PIECES = List.of(WARMING, TRANSACTIONS, ROLLING);
  static final int WARM_UP_STEPS = 3;

  private static final String NEW = "Three new nodes with fsync and 16 regions under the enqueue script, clients at all nodes";
  private static final String BESIDE_ONE = "The same cluster after its warm-up; peers on one node";
  private static final String BESIDE_REPLICAS = "The same figures beside a peer with two replicas and WAIT 1";
  private static final String RESTARTED = "A rolling restart of the same cluster under SETs at half of the peak";
  private static final int NODES = 3;

  private final ProductionRun run;
  private final BenchmarkSettings settings;
  private final double stepSeconds;

  ProductionCluster(ProductionRun run) {
    this.run = run;
    settings = run.settings();
    stepSeconds = settings.productionWarmUpSeconds() / WARM_UP_STEPS;
  }

  static Case besideOnePeer(String title) { return new Case(BESIDE_ONE, title, Unit.PER_SECOND); }

  private static Case besideReplicas(String title) { return new Case(BESIDE_REPLICAS, title, Unit.PER_SECOND); }

  void measure() throws IOException, InterruptedException {
    if (settings.wants(TRANSACTIONS)) peers();
    run.measureEach(run.competitors(Kind.THIS_BUILD, Kind.OTHER_BUILD), this::cluster);
    run.report();
  }

  private void peers() throws IOException, InterruptedException {
    List<Competitor> peers = run.competitors(Kind.REDIS);
    run.measureEach(
        peers.stream().filter(each -> !run.has(besideOnePeer(MeasuredTransaction.MSET.title()), each)).toList(),
        each -> peer(run.servers().withPassword(each, ProductionRun.SHAPE), run::load,
            ProductionCluster::besideOnePeer));
    run.measureEach(run.replicatedPeer(),
        each -> peer(Contenders.requireLogin(run.servers().replicated(each)),
            request -> run.load(request + " ; WAIT 1 0").bench(), ProductionCluster::besideReplicas));
  }

  private void peer(Contender peer, Function<String, BenchmarkLoad> load, Function<String, Case> row)
      throws IOException, InterruptedException {
    Map<MeasuredTransaction, BenchmarkLoad> loads = loads(peer, load);
    SustainedTurns turns = run.turnsOf(peer);
    turns.sendUntil(System.nanoTime() + SustainedTurns.nanos(settings.warmUpSeconds()), List.copyOf(loads.values()));
    for (MeasuredTransaction each : MeasuredTransaction.values())
      run.put(row.apply(each.title()), throughput(turns, peer, each, loads.get(each)));
  }

  private static Map<MeasuredTransaction, BenchmarkLoad> loads(Contender to, Function<String, BenchmarkLoad> load)
      throws IOException {
    Map<MeasuredTransaction, BenchmarkLoad> loads = new EnumMap<>(MeasuredTransaction.class);
    for (MeasuredTransaction each : MeasuredTransaction.values()) loads.put(each, load.apply(each.requestTo(to)));
    return loads;
  }

  private static Figure throughput(SustainedTurns turns, Contender of, MeasuredTransaction transaction,
      BenchmarkLoad load)
      throws IOException, InterruptedException {
    return turns.throughput(transaction.title() + ", nodes: " + of.pids().size(), load);
  }

  private void cluster(Competitor build) throws IOException, InterruptedException {
    Contender cluster = start(build);
    Map<MeasuredTransaction, BenchmarkLoad> loads = loads(cluster, request -> run.load(request).atAllNodes());
    List<BenchmarkLoad> enqueue = List.of(loads.get(MeasuredTransaction.ENQUEUE));
    SustainedTurns turns = run.turnsOf(cluster);
    long startNanos = System.nanoTime();
    step(turns, enqueue, startNanos, 1);
    Figure second = step(turns, enqueue, startNanos, 2);
    int stepsDone = WARM_UP_STEPS;
    if (settings.wants(TRANSACTIONS)) {
      turns.sendUntil(endOfStep(startNanos, WARM_UP_STEPS),
          List.of(loads.get(MeasuredTransaction.TWO_KEYS), loads.get(MeasuredTransaction.MSET)));
      for (MeasuredTransaction each : MeasuredTransaction.values()) {
        Figure figure = throughput(turns, cluster, each, loads.get(each));
        run.put(besideOnePeer(each.title()), figure);
        if (!run.competitors(Kind.REDIS).isEmpty()) run.put(besideReplicas(each.title()), figure);
      }
      while (stepsDone < settings.steps() - 1 && SustainedTurns.secondsSince(startNanos) > stepsDone * stepSeconds)
        stepsDone++;
      if (settings.wants(WARMING)) turns.sendUntil(endOfStep(startNanos, stepsDone), enqueue);
    } else {
      step(turns, enqueue, startNanos, WARM_UP_STEPS);
    }
    if (settings.wants(WARMING)) {
      for (int step = stepsDone + 1; step < settings.steps(); step++) step(turns, enqueue, startNanos, step);
      Figure last = step(turns, enqueue, startNanos, settings.steps());
      run.put(new Case(NEW, titleOfStep(2) + " over the final rate", Unit.SHARE), cluster,
          second.value() / last.value());
    }
    if (settings.wants(ROLLING)) rollingRestart(cluster, turns);
  }

  private Contender start(Competitor build) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Contender cluster = run.servers().launch(build, NODES, ProductionRun.SHAPE, _ -> List.of());
    for (int node = 0; node < NODES; node++) run.servers().awaitReady(cluster, node);
    double readySeconds = SustainedTurns.secondsSince(startNanos);
    run.servers().establish(build, cluster, ProductionRun.SHAPE);
    if (settings.wants(WARMING)) {
      run.put(new Case(NEW, "from start until all pass /readyz", Unit.SECONDS), cluster, readySeconds);
      run.put(new Case(NEW, "from start until they have the user and regions", Unit.SECONDS), cluster,
          SustainedTurns.secondsSince(startNanos));
    }
    return cluster;
  }

  /** Sends the load until the end of this step, counted from 1. A step that begins late still lasts half its time. */
  private Figure step(SustainedTurns turns, List<BenchmarkLoad> load, long startNanos, int step)
      throws IOException, InterruptedException {
    double seconds = Math.max(stepSeconds / 2, step * stepSeconds - SustainedTurns.secondsSince(startNanos));
    Figure figure = turns.sendUntil(System.nanoTime() + SustainedTurns.nanos(seconds), load);
    if (settings.wants(WARMING)) run.put(new Case(NEW, titleOfStep(step), Unit.PER_SECOND), figure);
    return figure;
  }

  private long endOfStep(long startNanos, int step) { return startNanos + SustainedTurns.nanos(step * stepSeconds); }

  private String titleOfStep(int step) {
    return String.format(Locale.ROOT, "seconds %.1f to %.1f", (step - 1) * stepSeconds, step * stepSeconds)
        .replace(".0", "");
  }

  private void rollingRestart(Contender cluster, SustainedTurns turns) throws IOException, InterruptedException {
    BenchmarkLoad sets = run.load(ProductionRun.SET).atAllNodes();
    // The nodes have not seen a SET yet, and a peak that is too low would make the restart easy.
    turns.sendUntil(System.nanoTime() + SustainedTurns.nanos(stepSeconds / 2), List.of(sets));
    Figure peak = turns.throughput("SET, nodes: " + NODES, sets);
    run.put(new Case(RESTARTED, "peak of SET", Unit.PER_SECOND), peak);
    RollingRestart restart = RollingRestart.of(run.servers(), cluster, settings.keys(), peak.value() / 2,
        stepSeconds / 2);
    run.put(new Case(RESTARTED, "served over offered, in the lowest second", Unit.SHARE), cluster, restart.lowest());
    run.put(new Case(RESTARTED, "error replies and lost connections", Unit.COUNT), cluster, restart.errors());
    run.put(new Case(RESTARTED, "time to restart all three", Unit.SECONDS), cluster, restart.seconds());
    run.note(cluster.name() + ", served over offered in each second: " + restart.timeline());
  }
}
