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

/** {@code vertikv bank-test}. */
@Command(name = "bank-test", hidden = true, sortOptions = false,
    header = "Let many clients move money between few accounts in several regions.",
    description = "Fails when the slowest client gets less than a third of the median, or when the total is not exact.")
public final class BankCommand implements Callable<Integer> {
  private static final int CLIENTS_MAX = 1_000;
  private static final int SECONDS_MAX = 3_600;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--clients", paramLabel = "N", defaultValue = "64",
      description = "How many clients. Default: ${DEFAULT-VALUE}.")
  private int clients;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "30",
      description = "For how long. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Override
  public Integer call() throws IOException, InterruptedException {
    check("--clients", clients, CLIENTS_MAX);
    check("--seconds", seconds, SECONDS_MAX);
    PrintWriter out = spec.commandLine().getOut();
    boolean held = ScratchFolder.use("vertikv-bank", out,
        folder -> BankTrial.run(Main.class, folder, clients, seconds, out));
    return held ? ExitCode.OK : ExitCode.FAILED;
  }

  private void check(String option, int value, int most) {
    if (value < 1 || value > most)
      throw new CommandLine.ParameterException(spec.commandLine(),
          option + " = " + value + ": must be from 1 to " + most);
  }
}
