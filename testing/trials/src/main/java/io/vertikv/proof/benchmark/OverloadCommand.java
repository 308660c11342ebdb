package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vertikv trial overload}. */
@Command(name = "overload", header = "Offer three nodes half, twice and ten times their peak.",
    description = "Measures the peak with few clients, and then lets a crowd offer more. Prints the served rate beside "
        + "the offered one, and the p99 of a modest client at each node. Fails after an error reply, or a change of "
        + "leaders that placement has not ordered.")
public final class OverloadCommand extends TrialCommand {
  private static final String GATHERED = "gathered";
  private static final String SPREAD = "spread";

  @Parameters(arity = "0..1", paramLabel = "OTHER", description = "Measure the bin/vertikv of another build instead.")
  private Path other;
  @Option(names = "--loads", paramLabel = "LOAD", split = ",", defaultValue = "set,mset,hot,tpcb",
      description = "SETs, MSETs of 10 keys, a script on hot keys, or pgbench's TPC-B. Default: ${DEFAULT-VALUE}.")
  private List<String> loads;
  @Option(names = "--leaders", paramLabel = "LAYOUT", split = ",", defaultValue = GATHERED + "," + SPREAD,
      description = "Where the leaders are kept. Default: ${DEFAULT-VALUE}.")
  private List<String> leaders;
  @Option(names = "--regions", paramLabel = "N", split = ",", defaultValue = "16,1000",
      description = "Each number gets new nodes. Default: ${DEFAULT-VALUE}.")
  private List<Integer> regions;
  @Option(names = "--connections", paramLabel = "N", defaultValue = "1500",
      description = "Of the crowd. Default: ${DEFAULT-VALUE}.")
  private int connections;
  @Option(names = "--keys", paramLabel = "N", defaultValue = "200000",
      description = "Size of the key space. Default: ${DEFAULT-VALUE}.")
  private int keys;
  @Option(names = "--seconds", paramLabel = "S", defaultValue = "10",
      description = "Length of each of a load's steps. Default: ${DEFAULT-VALUE}.")
  private double seconds;
  @Option(names = "--warm-up", paramLabel = "S", defaultValue = "20",
      description = "Seconds of each load before its steps. Default: ${DEFAULT-VALUE}.")
  private double warmUp;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    List<CrowdRequest> chosen = loads.stream().filter(name -> !name.equals(TpcbOverload.OPTION)).map(this::named).toList();
    for (String layout : leaders)
      check(List.of(GATHERED, SPREAD).contains(layout), "--leaders = " + layout + ": must be gathered or spread");
    for (int count : regions) checkAtLeast("--regions", count, ClusterWrites.NODES);
    checkAtLeast("--connections", connections, 1);
    checkAtLeast("--keys", keys, 1);
    check(seconds > 0, "--seconds = " + seconds + ": must be above 0");
    check(warmUp > 0, "--warm-up = " + warmUp + ": must be above 0");
    Competitor build = other == null ? Competitor.thisBuild() : Competitor.otherBuild(other);
    return ScratchFolder.use("vertikv-overload", out, folder -> {
      Contenders servers = new Contenders(folder, 0, connections);
      Thread onSignal = new Thread(servers::abort);
      Runtime.getRuntime().addShutdownHook(onSignal);
      try {
        boolean held = true;
        for (int count : regions) held &= measure(servers, build, count, chosen, out);
        return held;
      } finally {
        servers.stopAll();
        Runtime.getRuntime().removeShutdownHook(onSignal);
      }
    });
  }

  /** The layouts share a cluster, whose code is then compiled. */
  private boolean measure(Contenders servers, Competitor build, int regionCount, List<CrowdRequest> chosen,
      PrintWriter out) throws IOException, InterruptedException {
    OverloadTrial.Settings settings = new OverloadTrial.Settings(connections, keys, seconds, warmUp);
    TpcbOverload tpcb = loads.contains(TpcbOverload.OPTION) ? new TpcbOverload(settings) : null;
    Shape shape = Shape.PRODUCTION.withRegions(regionCount);
    Contender cluster = servers.launch(build, ClusterWrites.NODES, shape, tpcb == null ? _ -> List.of() : tpcb::flags);
    servers.establish(build, cluster, shape);
    OverloadTrial trial = new OverloadTrial(servers, cluster, settings, out);
    boolean held = true;
    try (LeaderWatch watch = new LeaderWatch(servers.admin(cluster, 0))) {
      // Placement would spread the leaders of an overloaded store in the middle of a load.
      if (watch.gathers()) watch.configure("spread-after-millis", TimeUnit.HOURS.toMillis(1));
      for (String layout : Stream.of(GATHERED, SPREAD).filter(leaders::contains).toList()) {
        if (layout.equals(SPREAD)) watch.forceSpread();
        for (CrowdRequest load : chosen)
          held &= trial.measure(load, regionCount + " regions, leaders " + watch.awaitSettled());
        if (tpcb != null) held &= tpcb.measure(trial, cluster, regionCount + " regions, leaders " + watch.awaitSettled());
      }
    }
    servers.stopAll();
    return held;
  }

  private CrowdRequest named(String name) {
    Optional<CrowdRequest> found = Stream.of(CrowdRequest.values()).filter(each -> each.option().equals(name))
        .findAny();
    check(found.isPresent(), "--loads = " + name + ": must be set, mset, hot or tpcb");
    return found.orElseThrow();
  }
}
