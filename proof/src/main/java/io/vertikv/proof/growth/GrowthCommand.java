package io.vertikv.proof.growth;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.server.node.ExitCode;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv growth-bench}. */
@Command(name = "growth-bench", hidden = true, sortOptions = false, header = "Measure what ten times the data costs.",
    description = "Builds, reads, removes and lets expire data of every type, and lets a queue of each type go round. What grows like the data has a ratio of ten.")
public final class GrowthCommand implements Callable<Integer> {
  private static final int ELEMENTS_MAX = 1_000_000;
  private static final int TURNS_MIN = 1_000;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--elements", paramLabel = "N", defaultValue = "20000",
      description = "The smaller number. Default: ${DEFAULT-VALUE}.")
  private int elements;

  @Option(names = "--turns", paramLabel = "N", defaultValue = "1000000",
      description = "Of each queue. Default: ${DEFAULT-VALUE}.")
  private int turns;

  @Override
  public Integer call() throws IOException, InterruptedException {
    check(elements > 0 && elements <= ELEMENTS_MAX,
        "--elements = " + elements + ": must be from 1 to " + ELEMENTS_MAX);
    check(turns >= TURNS_MIN, "--turns = " + turns + ": must be at least " + TURNS_MIN);
    ScratchFolder.use("vertikv-growth", spec.commandLine().getOut(), folder -> {
      GrowthTrial.run(Main.class, folder, new GrowthTrial.Plan(elements, turns), spec.commandLine().getOut());
      return true;
    });
    return ExitCode.OK;
  }

  private void check(boolean right, String otherwise) {
    if (!right) throw new CommandLine.ParameterException(spec.commandLine(), otherwise);
  }
}
