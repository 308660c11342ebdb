package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.ClusterTrialCommand;
import io.vertikv.proof.chaos.TrialPlan;
import io.vertikv.proof.run.SignalCleanup;
import io.vertikv.proof.tikv.TikvCluster;
import io.vertikv.proof.workload.WorkloadKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code vertikv trial soak}. */
@Command(name = "soak", header = "Run every kind of client under faults for a long time, and look for leaks.",
    description = "Three nodes serve clients of Redis, SQL, TiKV, search, the event bus and the change feed, with backups and a standby. "
        + "One node has another locale "
        + "and time zone. Fails on a wrong history, on a copy that differs, on a gap in service, or if heap, native memory, mappings, threads, "
        + "open files or disk keep growing. Needs Linux.",
    defaultValueProvider = SoakCommand.Defaults.class)
public final class SoakCommand extends ClusterTrialCommand {
  @Option(names = "--minutes", paramLabel = "M", defaultValue = "60",
      description = "How long. A run below about 30 minutes cannot judge growth, and says so. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(names = "--round-seconds", paramLabel = "S", defaultValue = "30",
      description = "How long the faults go on between two samples of the nodes. Default: ${DEFAULT-VALUE}.")
  private int roundSeconds;

  @Option(names = "--gap-seconds", paramLabel = "S", defaultValue = "10",
      description = "How long a healthy node may fail to serve the keys of a region. Default: ${DEFAULT-VALUE}.")
  private int gapSeconds;

  /** The clients of the histories are only some of this trial's clients, so they ask less than in other trials. */
  static final class Defaults implements IDefaultValueProvider {
    @Override
    public String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option
          ? Map.of("--clients", "6", "--rate", "80").get(option.longestName())
          : null;
    }
  }

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(minutes > 0, "--minutes = " + minutes + ": must be more than 0");
    checkAtLeast("--round-seconds", roundSeconds, 1);
    checkAtLeast("--gap-seconds", gapSeconds, 1);
    TrialPlan plan = plan(WorkloadKind.LASTING,
        "soak --minutes " + minutes + " --round-seconds " + roundSeconds + " --gap-seconds " + gapSeconds);
    if (plan.nodes() != TikvCluster.NODES) Files.delete(plan.folder());
    check(plan.nodes() == TikvCluster.NODES, "--nodes = " + plan.nodes() + ": must be 3 in this trial");
    try (SignalCleanup cleanup = SignalCleanup.ofThisThread()) {
      try {
        return finish(plan, SoakTrial.run(plan, Duration.ofMillis((long) (minutes * TimeUnit.MINUTES.toMillis(1))),
            Duration.ofSeconds(roundSeconds), Duration.ofSeconds(gapSeconds), out));
      } finally {
        if (cleanup.isSignalled()) out.println("a signal has stopped the trial and killed its nodes");
      }
    }
  }
}
