package io.vertikv.proof.memory;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.server.node.ExitCode;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv memory-test}. */
@Command(name = "memory-test", hidden = true, sortOptions = false,
    header = "Use values of all sizes on a node with little memory.",
    description = "Values, elements, counts and pipelines have sizes from one byte to 16 MiB, and some clients do not take their replies. Others hoard subscriptions, watches and unread messages. Fails when the node ends, lacks anything that it has acknowledged, or turns away a client that holds little.")
public final class MemoryCommand implements Callable<Integer> {
  private static final int MINUTES_MAX = 24 * 60;
  private static final int CLIENTS_MAX = 100;
  private static final int HEAP_MIN = 128;

  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "1",
      description = "How long. Default: ${DEFAULT-VALUE}.")
  private int minutes;

  @Option(names = "--clients", paramLabel = "N", defaultValue = "6",
      description = "How many at the same time; each may take some hundred megabytes here. Default: ${DEFAULT-VALUE}.")
  private int clients;

  @Option(names = "--heap", paramLabel = "MB", defaultValue = "375",
      description = "Of the node: what it has on a machine with 1.5 GB. Default: ${DEFAULT-VALUE}.")
  private int heapMegabytes;

  @Option(names = "--seed", paramLabel = "N", description = "What the clients draw from. Default: a new one.")
  private Long seed;

  @Override
  public Integer call() throws IOException, InterruptedException {
    check(minutes > 0 && minutes <= MINUTES_MAX, "--minutes = " + minutes + ": must be from 1 to " + MINUTES_MAX);
    check(clients > 0 && clients <= CLIENTS_MAX, "--clients = " + clients + ": must be from 1 to " + CLIENTS_MAX);
    check(heapMegabytes >= HEAP_MIN, "--heap = " + heapMegabytes + ": must be at least " + HEAP_MIN);
    MemoryTrial.Plan plan = new MemoryTrial.Plan((int) TimeUnit.MINUTES.toSeconds(minutes), clients, heapMegabytes,
        seed == null ? ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : seed);
    PrintWriter out = spec.commandLine().getOut();
    boolean held = ScratchFolder.use("vertikv-memory", out,
        folder -> MemoryTrial.run(Main.class, folder, plan, out));
    return held ? ExitCode.OK : ExitCode.FAILED;
  }

  private void check(boolean right, String otherwise) {
    if (!right) throw new CommandLine.ParameterException(spec.commandLine(), otherwise);
  }
}
