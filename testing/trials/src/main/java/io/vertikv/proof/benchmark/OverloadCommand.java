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
        + "leaders that placement has not ordered. Further parts run background work, and kill a node, under a crowd.")
public final class OverloadCommand extends TrialCommand {
  private static final String GATHERED = "gathered";
  private static final String SPREAD = "spread";
  private static final String LOADS = "loads";
  private static final String BACKGROUND = "background";
  private static final String KILL = "kill";

  @Parameters(arity = "0..1", paramLabel = "OTHER", description = "Measure the bin/vertikv of another build instead.")
  private Path other;
  @Option(names = "--only", paramLabel = "PART", split = ",", defaultValue = LOADS + "," + BACKGROUND + "," + KILL,
      description = "The loads; a fourth node, a backup and an index beside SETs; a kill. Default: ${DEFAULT-VALUE}.")
  private List<String> parts;
  @Option(names = "--kill-regions", paramLabel = "N", defaultValue = "10000",
      description = "Of the cluster in which a node is killed. Default: ${DEFAULT-VALUE}.")
  private int killRegions;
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
  @Option(names = "--pairs", paramLabel = "N", defaultValue = "3",
      description = "How often few clients and the crowd alternate after the steps of a Redis load. Default: ${DEFAULT-VALUE}.")
  private int pairs;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    List<CrowdRequest> chosen = loads.stream().filter(name -> !name.equals(TpcbOverload.OPTION)).map(this::named)
        .toList();
    for (String layout : leaders)
      check(List.of(GATHERED, SPREAD).contains(layout), "--leaders = " + layout + ": must be gathered or spread");
    for (int count : regions) checkAtLeast("--regions", count, ClusterWrites.NODES);
    for (String part : parts)
      check(List.of(LOADS, BACKGROUND, KILL).contains(part),
          "--only = " + part + ": must be loads, background or kill");
    checkAtLeast("--kill-regions", killRegions, ClusterWrites.NODES);
    checkAtLeast("--connections", connections, 1);
    checkAtLeast("--keys", keys, 1);
    checkAtLeast("--pairs", pairs, 0);
    check(seconds > 0, "--seconds = " + seconds + ": must be above 0");
    check(warmUp > 0, "--warm-up = " + warmUp + ": must be above 0");
    Competitor build = other == null ? Competitor.thisBuild() : Competitor.otherBuild(other);
    return ScratchFolder.use("vertikv-overload", out, folder -> {
      Contenders servers = new Contenders(folder, 0, connections);
      return servers.stoppingAfter(() -> {
        boolean held = true;
        if (parts.contains(LOADS)) for (int count : regions) held &= measure(servers, build, count, chosen, out);
        if (parts.contains(BACKGROUND)) held &= measureBackground(servers, build, out);
        if (parts.contains(KILL)) for (String layout : leaders) held &= measureKill(servers, build, layout, out);
        return held;
      });
    });
  }

  private OverloadTrial.Settings settings() {
    return new OverloadTrial.Settings(connections, keys, seconds, warmUp, pairs);
  }

  /** A fourth node spreads the leaders, so they are spread from the start. */
  private boolean measureBackground(Contenders servers, Competitor build, PrintWriter out)
      throws IOException, InterruptedException {
    Shape shape = Shape.PRODUCTION.withRegions(regions.getFirst());
    Contender cluster = servers.established(build, shape, List.of());
    settle(servers, cluster, SPREAD);
    boolean held = new CrowdedBackground(servers, cluster, settings(), out).measure(build, shape);
    servers.stopAll();
    return held;
  }

  private boolean measureKill(Contenders servers, Competitor build, String layout, PrintWriter out)
      throws IOException, InterruptedException {
    Contender cluster = servers.established(build, Shape.PRODUCTION.withRegions(killRegions), List.of());
    boolean held = new CrowdedKill(servers, cluster, settings(), out).measure(settle(servers, cluster, layout));
    servers.stopAll();
    return held;
  }

  private static LeaderCounts settle(Contenders servers, Contender cluster, String layout)
      throws IOException, InterruptedException {
    try (LeaderWatch watch = new LeaderWatch(servers.admin(cluster, 0))) {
      if (layout.equals(SPREAD)) watch.forceSpread();
      // Placement would spread the leaders of an overloaded store in the middle of a load.
      else if (watch.gathers()) watch.configure("spread-after-millis", TimeUnit.HOURS.toMillis(1));
      return watch.awaitSettled();
    }
  }

  /** The layouts share a cluster, whose code is then compiled. */
  private boolean measure(Contenders servers, Competitor build, int regionCount, List<CrowdRequest> chosen,
      PrintWriter out) throws IOException, InterruptedException {
    OverloadTrial.Settings settings = settings();
    TpcbOverload tpcb = loads.contains(TpcbOverload.OPTION) ? new TpcbOverload(settings) : null;
    Shape shape = Shape.PRODUCTION.withRegions(regionCount);
    Contender cluster = servers.launch(build, ClusterWrites.NODES, shape, tpcb == null ? _ -> List.of() : tpcb::flags);
    servers.establish(build, cluster, shape);
    OverloadTrial trial = new OverloadTrial(servers, cluster, settings, out);
    boolean held = true;
    for (String layout : Stream.of(GATHERED, SPREAD).filter(leaders::contains).toList()) {
      String title = regionCount + " regions, leaders ";
      for (CrowdRequest load : chosen) held &= trial.measure(load, title + settle(servers, cluster, layout));
      if (tpcb != null) held &= tpcb.measure(trial, cluster, title + settle(servers, cluster, layout));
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
