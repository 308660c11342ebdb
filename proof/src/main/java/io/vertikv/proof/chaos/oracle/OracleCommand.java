package io.vertikv.proof.chaos.oracle;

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

/** {@code vertikv oracle-bench}. */
@Command(name = "oracle-bench", hidden = true, sortOptions = false,
    header = "Measure how a cluster gives out timestamps.",
    description = "How many a second and how soon, and how long there are none when the node that gives them is killed. Fails when they do not rise or one is given out twice.")
public final class OracleCommand implements Callable<Integer> {
  private static final int STORES_MAX = 64;
  private static final int SECONDS_MAX = 600;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--stores", paramLabel = "N", defaultValue = "4",
      description = "So many other stores ask at once. Default: ${DEFAULT-VALUE}.")
  private int stores;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
      description = "How long each measurement takes. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--kills", paramLabel = "N", defaultValue = "10",
      description = "How many kills. Default: ${DEFAULT-VALUE}.")
  private int kills;

  @Override
  public Integer call() throws IOException, InterruptedException {
    check(stores > 0 && stores <= STORES_MAX, "--stores = " + stores + ": must be from 1 to " + STORES_MAX);
    check(seconds > 0 && seconds <= SECONDS_MAX, "--seconds = " + seconds + ": must be from 1 to " + SECONDS_MAX);
    check(kills >= 0, "--kills = " + kills + ": must be 0 or more");
    PrintWriter out = spec.commandLine().getOut();
    boolean held = ScratchFolder.use("vertikv-oracle", out,
        folder -> OracleTrial.run(new OracleTrial.Plan(Main.class, folder, stores, seconds, kills), out));
    return held ? ExitCode.OK : ExitCode.FAILED;
  }

  private void check(boolean right, String otherwise) {
    if (!right) throw new CommandLine.ParameterException(spec.commandLine(), otherwise);
  }
}
