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

/** {@code vertikv hot-test}. */
@Command(name = "hot-test", hidden = true, sortOptions = false,
    header = "Put all load on one range, and see it spread.",
    description = "Fails when a request fails, or when some node still leads much more or less of the load than others after ten minutes.")
public final class HotCommand implements Callable<Integer> {
  private static final int CLIENTS_MAX = 1_000;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--clients", paramLabel = "N", defaultValue = "24",
      description = "How many clients. Default: ${DEFAULT-VALUE}.")
  private int clients;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (clients < 1 || clients > CLIENTS_MAX)
      throw new CommandLine.ParameterException(spec.commandLine(),
          "--clients = " + clients + ": must be from 1 to " + CLIENTS_MAX);
    PrintWriter out = spec.commandLine().getOut();
    boolean held = ScratchFolder.use("vertikv-hot", out, folder -> HotTrial.run(Main.class, folder, clients, out));
    return held ? ExitCode.OK : ExitCode.FAILED;
  }
}
