package io.vertikv.proof.scale;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.scale.cluster.NodeScaleCommand;
import io.vertikv.proof.scale.cluster.RegionScaleCommand;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial scale}. */
@Command(name = "scale", header = "Measure how a node uses several processors, or how costs grow with a cluster.",
    description = "Without a subcommand, prints each thread's share of the CPU under SET and GET, and estimates the speed-up on 16 and 32 processors. "
        + "Then compares a node on one processor with a node on two. Needs Linux and taskset. A missed goal is not a failure.",
    commandListHeading = "%nCommands:%n",
    subcommands = {RegionScaleCommand.class, NodeScaleCommand.class, RouteScaleCommand.class})
public final class ScaleCommand extends TrialCommand {
  private static final List<String> PARTS = List.of("threads", "pinned");
  private static final int KEYS_MIN = 1_000;

  @Option(names = "--only", paramLabel = "PART", description = "threads or pinned. Default: both.")
  private String only;
  @Option(names = "--loops", paramLabel = "N", split = ",", defaultValue = "1,2,4",
      description = "Event loops of each node in the part threads. Default: ${DEFAULT-VALUE}.")
  private List<Integer> loops;
  @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
      description = "Length of a measurement in the part threads. Default: ${DEFAULT-VALUE}.")
  private int seconds;
  @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
      description = "Turns of each node under each load in the part pinned. Default: ${DEFAULT-VALUE}.")
  private int rounds;
  @Option(names = "--turn", paramLabel = "SECONDS", defaultValue = "3",
      description = "Length of such a turn. Default: ${DEFAULT-VALUE}.")
  private int turnSeconds;
  @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "10",
      description = "Time that each load runs on each node before it is measured. Default: ${DEFAULT-VALUE}.")
  private int warmUpSeconds;
  @Option(names = "--keys", paramLabel = "N", defaultValue = "500000",
      description = "Number of strings, and of members of all sorted sets together. Default: ${DEFAULT-VALUE}.")
  private int keys;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(only == null || PARTS.contains(only), "--only = " + only + ": must be one of " + String.join(", ", PARTS));
    for (int each : loops) checkRange("--loops", each, 1, ScaleNode.REGIONS);
    checkAtLeast("--seconds", seconds, 1);
    checkAtLeast("--rounds", rounds, 1);
    checkAtLeast("--turn", turnSeconds, 1);
    checkAtLeast("--warm-up", warmUpSeconds, 1);
    checkAtLeast("--keys", keys, KEYS_MIN);
    check("threads".equals(only) || Runtime.getRuntime().availableProcessors() > 1,
        "the part pinned needs two processors; use --only threads");
    ScaleTrial.Plan plan = new ScaleTrial.Plan(keys, warmUpSeconds, seconds, rounds, turnSeconds);
    return ScratchFolder.use("vertikv-scale", out, folder -> {
      ScaleTrial trial = new ScaleTrial(plan, folder, out);
      if (!"pinned".equals(only)) trial.threads(loops);
      if (!"threads".equals(only)) trial.pinned();
      return true;
    });
  }
}
