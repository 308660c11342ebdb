package io.vertikv.proof.chaos;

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

/** {@code vertikv many-test}. */
@Command(name = "many-test", hidden = true, sortOptions = false,
    header = "Split the data into thousands of regions, and see what they cost.",
    description = "Memory and CPU of idle regions, failover of a store that leads a third of them, and its restart.")
public final class ManyCommand implements Callable<Integer> {
  private static final int REGIONS_MAX = 16_384;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--regions", paramLabel = "N", defaultValue = "10000",
      description = "How many regions. Default: ${DEFAULT-VALUE}.")
  private int regions;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (regions < 2 || regions > REGIONS_MAX)
      throw new CommandLine.ParameterException(spec.commandLine(),
          "--regions = " + regions + ": must be from 2 to " + REGIONS_MAX);
    PrintWriter out = spec.commandLine().getOut();
    boolean held = ScratchFolder.use("vertikv-many", out, folder -> ManyTrial.run(Main.class, folder, regions, out));
    return held ? ExitCode.OK : ExitCode.FAILED;
  }
}
