package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.ClusterTrialCommand;
import io.vertikv.proof.chaos.TrialPlan;
import io.vertikv.proof.workload.WorkloadKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial sick}. */
@Command(name = "sick", header = "Make one node, link or clock sick, and check that the cluster goes on serving.",
    description = "Each case runs under load, with its fault at the placement leader and at another node, and with "
        + "gathered and with spread leaders. It prints the longest gap in service, the verdict on the clients' "
        + "history, and how soon the cluster reacted.")
public final class SickCommand extends ClusterTrialCommand {
  private static final Duration REACTION_MAX = Duration.ofSeconds(30);
  /** By default the background check takes a week for all files. */
  private static final List<String> QUICK_CHECKS = List.of("--check-interval", "5s");

  @Option(names = "--only", paramLabel = "CASES", split = ",",
      description = "Some of hanging-disk, clock-step, cut-link, one-way-link, far-node, starved, stopped, "
          + "old-folder, damaged-table, overload, latency. Default: all but the last two.")
  private List<String> only = List.of();

  @Option(names = "--at", paramLabel = "NODES", split = ",", defaultValue = "leader,other",
      description = "Where the fault is: at the placement leader, at another node, or both. Default: ${DEFAULT-VALUE}.")
  private List<String> at;

  @Option(names = "--leaders", paramLabel = "LAYOUTS", split = ",", defaultValue = "gathered,spread",
      description = "With gathered leaders, the placement leader leads all regions; that needs as many replicas as "
          + "nodes. The cases overload and latency always run with spread leaders. Default: ${DEFAULT-VALUE}.")
  private List<String> leaders;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "15",
      description = "How long each fault lasts at least. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--gap-seconds", paramLabel = "S", defaultValue = "10",
      description = "How long a healthy node may fail to serve the keys of a region. Default: ${DEFAULT-VALUE}.")
  private int gapSeconds;

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "10",
      description = "How long the overload lasts. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--seconds", seconds, 1);
    checkAtLeast("--gap-seconds", gapSeconds, 1);
    check(minutes > 0, "--minutes = " + minutes + ": must be more than 0");
    for (String place : at)
      check(List.of("leader", "other").contains(place), "--at = " + place + ": must be leader or other");
    for (String layout : leaders)
      check(List.of("gathered", "spread").contains(layout), "--leaders = " + layout + ": must be gathered or spread");
    List<SickTrial.Step> steps = steps(only.isEmpty() ? SickCase.OF_ONE_NODE : only.stream().map(this::named).toList(),
        at, leaders);
    TrialPlan plan = plan(WorkloadKind.BASIC,
        "sick%s --at %s --leaders %s --seconds %d --gap-seconds %d --minutes %s".formatted(
            only.isEmpty() ? "" : " --only " + String.join(",", only), String.join(",", at), String.join(",", leaders),
            seconds, gapSeconds, minutes));
    SickLimits limits = new SickLimits(Duration.ofSeconds(seconds), Duration.ofSeconds(gapSeconds), REACTION_MAX,
        Duration.ofMillis((long) (minutes * TimeUnit.MINUTES.toMillis(1))));
    return finish(plan, SickTrial.run(plan.with(QUICK_CHECKS), limits, steps, out));
  }

  /** The steps of one layout follow each other, so that they can share a cluster. */
  static List<SickTrial.Step> steps(List<SickCase> cases, List<String> places, List<String> layouts) {
    List<SickTrial.Step> steps = new ArrayList<>();
    for (String layout : layouts) {
      for (SickCase each : cases.stream().filter(SickCase.OF_ONE_NODE::contains).toList()) {
        for (String place : places)
          steps.add(new SickTrial.Step(each, place.equals("leader"), layout.equals("gathered")));
      }
    }
    for (SickCase each : cases)
      if (!SickCase.OF_ONE_NODE.contains(each)) steps.add(new SickTrial.Step(each, false, false));
    return steps;
  }

  private SickCase named(String name) {
    Optional<SickCase> found = Stream.of(SickCase.values()).filter(each -> each.option().equals(name)).findAny();
    check(found.isPresent(), "--only: there is no " + name + "; --help names the cases");
    return found.orElseThrow();
  }
}
