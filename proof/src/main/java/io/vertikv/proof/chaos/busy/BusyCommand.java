package io.vertikv.proof.chaos.busy;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.server.node.ExitCode;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv busy-test}. */
@Command(name = "busy-test", hidden = true, sortOptions = false,
    header = "Start a script that never ends, and see who has to wait.",
    description = "Fails when anybody but the clients of the script's region is refused or has to wait for long, or when not everybody goes on after SCRIPT KILL.")
public final class BusyCommand implements Callable<Integer> {
  private static final int SECONDS_MAX = 55;
  private static final int MILLIS_MAX = 60_000;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
      description = "How long the script runs, and how long others are measured before. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--busy-reply-threshold", paramLabel = "MILLIS", defaultValue = "5000",
      description = "Of all nodes: after so long clients of the script's region are told BUSY. Default: ${DEFAULT-VALUE}.")
  private int thresholdMillis;

  @Option(names = "--pause", paramLabel = "MILLIS", defaultValue = "500",
      description = "All others may wait for so much longer than before. Default: ${DEFAULT-VALUE}.")
  private int pauseMillis;

  @Override
  public Integer call() throws IOException, InterruptedException {
    check(seconds > 0 && seconds <= SECONDS_MAX, "--seconds = " + seconds + ": must be from 1 to " + SECONDS_MAX);
    check(thresholdMillis > 0 && thresholdMillis < seconds * 1_000,
        "--busy-reply-threshold = " + thresholdMillis + ": must be from 1 to less than --seconds");
    check(pauseMillis > 0 && pauseMillis <= MILLIS_MAX,
        "--pause = " + pauseMillis + ": must be from 1 to " + MILLIS_MAX);
    PrintWriter out = spec.commandLine().getOut();
    boolean held = ScratchFolder.use("vertikv-busy", out,
        folder -> BusyTrial.run(Main.class, folder, new BusyTrial.Plan(seconds, thresholdMillis, pauseMillis), out));
    return held ? ExitCode.OK : ExitCode.FAILED;
  }

  private void check(boolean right, String otherwise) {
    if (!right) throw new CommandLine.ParameterException(spec.commandLine(), otherwise);
  }
}
