package io.vertikv.proof.chaos;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import io.vertikv.proof.chaos.fault.FaultKind;
import io.vertikv.proof.workload.WorkloadKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** {@code vertikv trial search-chaos}. */
@Command(name = "search-chaos",
    header = "Write and search at all nodes of a cluster under faults, and check every answer.",
    description = "Clients write hashes, JSON and a large vector set, and query them with FT.SEARCH, FT.AGGREGATE and VSIM. "
        + "Leaders and replicas move all the time, for which the cluster has one more node. No query may miss a write that was "
        + "acknowledged before it began, or return a deleted or doubled key. At the end, every node's answers must equal the rows.")
public final class SearchChaosCommand extends ClusterTrialCommand {
  private static final List<FaultKind> POSSIBLE = Stream.of(FaultKind.values())
      .filter(kind -> kind != FaultKind.DISK_FULL && !FaultKind.PRELOADED.contains(kind)).toList();

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "2",
      description = "How long. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(names = "--faults", paramLabel = "KINDS", split = ",", defaultValue = "kill,merge,lost-index,damaged-index",
      description = "Some of kill, merge (which also splits), lost-index, damaged-index, pause, partition, slow-network, reset, "
          + "cut-link, long-delay, starved, all-down. Default: ${DEFAULT-VALUE}.")
  private List<String> faults;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(minutes > 0, "--minutes = " + minutes + ": must be more than 0");
    List<FaultKind> kinds = new ArrayList<>();
    for (String name : faults) {
      Optional<FaultKind> kind = POSSIBLE.stream().filter(each -> each.option().equals(name)).findFirst();
      check(kind.isPresent(), "--faults: there is no " + name + "; --help names them");
      kinds.add(kind.orElseThrow());
    }
    TrialPlan plan = plan(List.of(WorkloadKind.COUNTERS),
        "search-chaos --minutes " + minutes + " --faults " + String.join(",", faults));
    return finish(plan,
        SearchChaosTrial.run(plan, kinds, Duration.ofMillis((long) (minutes * TimeUnit.MINUTES.toMillis(1))), out));
  }
}
