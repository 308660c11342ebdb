package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.CrowdClients.Size;
import io.vertikv.proof.benchmark.ModestClients.Sample;
import io.vertikv.proof.benchmark.OverloadReport.Step;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The load {@code tpcb} of {@code trial overload} on one cluster: pgbench's TPC-B at READ COMMITTED. All methods block. */
final class TpcbOverload {
  static final String OPTION = "tpcb";
  private static final List<Integer> FEW_CLIENTS = List.of(12, ClusterWrites.CLIENTS);
  private static final int ACCOUNTS_PER_BRANCH = 100_000;

  private final OverloadTrial.Settings settings;
  private final String pgbench;
  private final List<Integer> ports;
  /** The cluster has the tables, and has run the load. */
  private boolean isWarm;

  TpcbOverload(OverloadTrial.Settings settings) throws IOException {
    this.settings = settings;
    pgbench = Executables.find(Executables.searchPath(), "pgbench").stream().findFirst()
        .orElseThrow(() -> new TrialFailed("the load tpcb needs pgbench on the PATH; --loads chooses others"))
        .toString();
    ports = ChaosPorts.free(ClusterWrites.NODES).stream().map(ChaosPorts::admin).toList();
  }

  /** What this node, counted from 0, must be started with. The sessions of a step may outlast its clients for a moment. */
  List<String> flags(int node) {
    return List.of("--sql-port=" + ports.get(node), "--sql-read-committed=true",
        "--sql-connections-max=" + (settings.connections() + ClusterWrites.CLIENTS));
  }

  /** Returns false after an error, or a change of leaders that placement has not ordered. */
  boolean measure(OverloadTrial trial, Contender cluster, String layout) throws IOException, InterruptedException {
    List<String> urls = ports.stream().map(port -> "postgresql://" + cluster.login().address(port) + "/vertikv")
        .toList();
    int scale = Math.ceilDiv(settings.keys(), ACCOUNTS_PER_BRANCH);
    if (!isWarm)
      Executables.output(List.of(pgbench, "--initialize", "--quiet", "--scale=" + scale, urls.getFirst()));
    try (ModestClients modest = new ModestClients(cluster)) {
      // The compilers take longer for SQL than one warm-up lasts, and few clients on cold code would flatter the crowd.
      if (!isWarm) step(urls, settings.connections(), settings.warmUpSeconds(), modest);
      isWarm = true;
      step(urls, FEW_CLIENTS.getLast(), settings.warmUpSeconds(), modest);
      return trial.judge("pgbench's TPC-B at scale " + scale + ", " + layout, modest,
          report -> steps(report, urls, modest));
    }
  }

  private List<Step> steps(OverloadReport report, List<String> urls, ModestClients modest)
      throws IOException, InterruptedException {
    List<Step> steps = new ArrayList<>();
    for (int clients : FEW_CLIENTS) steps.add(step(urls, clients, settings.stepSeconds(), modest));
    double peak = steps.stream().mapToDouble(Step::perSecond).max().orElseThrow();
    steps.add(step(urls, settings.connections(), settings.stepSeconds(), modest));
    for (Step step : steps) report.add(step, "", peak);
    return steps;
  }

  private Step step(List<String> urls, int clients, double seconds, ModestClients modest)
      throws IOException, InterruptedException {
    try (PgbenchCrowd crowd = new PgbenchCrowd(pgbench, urls, clients)) {
      crowd.awaitStart();
      TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(OverloadTrial.LEAD_SHARE * seconds));
      List<Sample> all = new ArrayList<>(modest.take());
      crowd.mark();
      TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos((1 - OverloadTrial.LEAD_SHARE) * seconds));
      double perSecond = crowd.perSecond();
      List<Sample> measured = modest.take();
      all.addAll(measured);
      Map<String, Long> errors = crowd.errors();
      for (Sample sample : all) if (sample.error() != null) errors.merge(sample.error(), 1L, Long::sum);
      return new Step(new Size(clients, 1, CrowdClients.UNLIMITED), perSecond, errors,
          ModestClients.p99Millis(measured, "GET"), ModestClients.p99Millis(measured, "SET"));
    }
  }
}
