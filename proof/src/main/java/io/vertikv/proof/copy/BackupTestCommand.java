package io.vertikv.proof.copy;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.server.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv backup-test}. */
@Command(name = "backup-test", hidden = true, mixinStandardHelpOptions = true,
    header = "Back up three nodes under load while one is killed; restore on one and on five.")
public final class BackupTestCommand implements Callable<Integer> {
  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Option(names = "--keys", paramLabel = "N", defaultValue = "200000", description = "Default: ${DEFAULT-VALUE}.")
  private int keys;

  @Option(names = "--regions", paramLabel = "N", defaultValue = "50", description = "Default: ${DEFAULT-VALUE}.")
  private int regions;

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    boolean held = ScratchFolder.use("vertikv-backup", out, folder -> {
      List<String> faults = new BackupTrial(new BackupTrial.Plan(keys, regions, 10, List.of(1, 5)), folder, out).run();
      out.println(faults.isEmpty() ? "all holds" : faults);
      return faults.isEmpty();
    });
    return held ? ExitCode.OK : ExitCode.FAILED;
  }
}
