package io.vertikv.proof.pause;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.server.node.ExitCode;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv pause-test}. */
@Command(name = "pause-test", hidden = true, sortOptions = false,
    header = "Measure how long heavy commands keep another client waiting.",
    description = "Each scenario has a node of its own, with little memory. Fails when the node ends, or an answer is neither right nor a refusal that names a limit. Long pauses are reported and fail nothing.")
public final class PauseCommand implements Callable<Integer> {
  private static final int HEAP_MIN = 128;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--only", paramLabel = "NAME", split = ",",
      description = "Of ${COMPLETION-CANDIDATES}. Default: all.")
  private List<Scenario> scenarios = List.of(Scenario.values());

  @Option(names = "--heap", paramLabel = "MB", defaultValue = "375",
      description = "Of the node: what it has on a machine with 1.5 GB. Default: ${DEFAULT-VALUE}.")
  private int heapMegabytes;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (heapMegabytes < HEAP_MIN) {
      throw new CommandLine.ParameterException(spec.commandLine(),
          "--heap = " + heapMegabytes + ": must be at least " + HEAP_MIN);
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println(PauseTrial.HEADING);
    boolean held = true;
    for (Scenario each : scenarios) {
      held &= ScratchFolder.use("vertikv-pause", out,
          folder -> new PauseTrial(Main.class, folder, heapMegabytes, out).run(each));
    }
    return held ? ExitCode.OK : ExitCode.FAILED;
  }
}
