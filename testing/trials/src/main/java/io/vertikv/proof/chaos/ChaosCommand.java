package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.fault.FaultKind;
import io.vertikv.proof.chaos.side.SideKind;
import io.vertikv.proof.workload.WorkloadKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial chaos}. */
@Command(name = "chaos", header = "Trouble a cluster of real nodes under load and check all that clients saw.",
    description = "Starts nodes on throw-away data behind proxies, kills, pauses, partitions and slows them as the seed says, "
        + "and judges the histories of all clients: linearizable, nothing lost, nothing twice. "
        + "The healthy nodes must serve the keys of every region throughout.")
public final class ChaosCommand extends ClusterTrialCommand {
  @Option(names = "--minutes", paramLabel = "M", defaultValue = "2",
      description = "How long. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(names = "--faults", paramLabel = "KINDS", split = ",",
      description = "Some of kill, pause, partition, slow-network, reset, slow-disk, disk-full, merge, hanging-disk, "
          + "clock-step, cut-link, long-delay, starved, all-down. Default: all but all-down.")
  private List<String> faults = List.of();

  @Option(names = "--workloads", paramLabel = "NAMES", split = ",",
      description = "Some of registers, large, counters, lists, bank, transactions, scripts, predicates, queues, caches, streams, users, filters, json, series, copy, ranges, expiry. Default: all but predicates, which get slower by the hour.")
  private List<String> workloads = List.of();

  @Option(names = "--regions", paramLabel = "N",
      description = "Split the key space into so many first. Default: as in the shape.")
  private Integer regions;

  @Option(names = "--all-down", description = "Also kill all nodes at once, now and then.")
  private boolean allDown;

  @Option(names = "--gap-seconds", paramLabel = "S", defaultValue = "10",
      description = "How long a healthy node may fail to serve the keys of a region. Default: ${DEFAULT-VALUE}.")
  private int gapSeconds;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(minutes > 0, "--minutes = " + minutes + ": must be more than 0");
    checkAtLeast("--gap-seconds", gapSeconds, 1);
    checkAtLeast("--regions", regions, 1);
    List<FaultKind> kinds = kinds();
    checkWorkloads();
    List<WorkloadKind> load = load();
    List<SideKind> sides = SideKind.ALL.stream().filter(kind -> isWanted(kind.option())).toList();
    String words = "chaos --minutes " + minutes + " --gap-seconds " + gapSeconds
        + (regions == null ? "" : " --regions " + regions) + " --faults "
        + kinds.stream().map(FaultKind::option).collect(Collectors.joining(","))
        + (workloads.isEmpty() ? "" : " --workloads " + String.join(",", workloads));
    TrialPlan plan = plan(load, words);
    if (regions != null) plan = plan.in(plan.shape().withRegions(regions));
    return finish(plan, ChaosTrial.run(plan, sides, kinds, (long) (minutes * TimeUnit.MINUTES.toMillis(1)),
        Duration.ofSeconds(gapSeconds), out));
  }

  private boolean isWanted(String workload) { return workloads.isEmpty() || workloads.contains(workload); }

  private void checkWorkloads() {
    List<String> known = Stream.concat(WorkloadKind.ALL.stream().map(WorkloadKind::option),
        SideKind.ALL.stream().map(SideKind::option)).toList();
    for (String name : workloads)
      check(known.contains(name), "--workloads: there is no " + name + ", only " + String.join(", ", known));
  }

  /** At least one of them, since somebody must always write. */
  private List<WorkloadKind> load() {
    if (workloads.isEmpty()) return WorkloadKind.LASTING;
    List<WorkloadKind> load = WorkloadKind.ALL.stream().filter(kind -> isWanted(kind.option())).toList();
    return load.isEmpty() ? List.of(WorkloadKind.COUNTERS) : load;
  }

  private List<FaultKind> kinds() {
    List<FaultKind> kinds = new ArrayList<>();
    for (String name : faults) {
      FaultKind kind = List.of(FaultKind.values()).stream().filter(each -> each.option().equals(name)).findFirst()
          .orElse(null);
      check(kind != null, "--faults: there is no " + name + "; --help names them");
      kinds.add(kind);
    }
    if (kinds.isEmpty()) kinds.addAll(FaultKind.USUAL);
    if (allDown && !kinds.contains(FaultKind.ALL_DOWN)) kinds.add(FaultKind.ALL_DOWN);
    return kinds;
  }
}
