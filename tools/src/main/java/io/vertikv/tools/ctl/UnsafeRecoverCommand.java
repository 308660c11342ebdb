package io.vertikv.tools.ctl;

import io.vertikv.server.repair.UnsafeRecovery;
import io.vertikv.server.shell.ExitCode;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv ctl unsafe-recover}: the only one of these commands that asks no node, since there is none that could decide. */
@Command(name = "unsafe-recover",
    description = "Let the surviving stores continue after a majority was lost permanently. This loses "
        + "writes. Run it on the data folder of each surviving node while the node is stopped.")
final class UnsafeRecoverCommand extends CtlSubcommand {
  private static final String ALL = "all";

  @CommandLine.Spec
  private CommandLine.Model.CommandSpec spec;
  @Option(names = "--stores", required = true, split = ",", paramLabel = "ID",
      description = "The stores that are lost permanently. Use the same list on every surviving node.")
  private Set<Long> stores;
  @Option(names = "--data", required = true, paramLabel = "FOLDER",
      description = "The data folder of a surviving store.")
  private Path data;
  @Option(names = "--regions", defaultValue = ALL, paramLabel = "all|ID,...",
      description = "The regions to recover, by default all that have lost their majority; 1 is the placement group.")
  private String regions;
  @Option(names = "--yes-i-may-lose-writes",
      description = "Apply the plan. Without this option the command only prints it.")
  private boolean agreed;

  @Override
  public Integer call() {
    int needy = UnsafeRecovery.run(data, new UnsafeRecovery.Order(new TreeSet<>(stores), chosen(), agreed), ctl.out());
    if (needy == 0) ctl.out().println("nothing to do: every group here has a majority without stores " + stores);
    else if (agreed)
      ctl.out().printf(
          """
              %d groups continue with the surviving stores. Acknowledged writes that only stores %s had are LOST.
              Run this command, with the same --stores, on every other surviving store. Then start them. Never start the lost stores.
              """,
          needy, stores);
    ctl.out().flush();
    if (needy == 0 || agreed) return ExitCode.OK;
    ctl.err().printf(
        """
            vertikv: nothing was changed. Recovery may lose acknowledged writes, and stores %s must never be started again: repeat \
            the command with --yes-i-may-lose-writes if this is what you want%n""",
        stores);
    return ExitCode.FAILED;
  }

  private Set<Long> chosen() {
    Set<Long> ids = new TreeSet<>();
    if (regions.equals(ALL)) return ids;
    for (String id : regions.split(",")) {
      if (!id.matches("[0-9]{1,18}"))
        throw new CommandLine.ParameterException(spec.commandLine(), "--regions takes all, or ids: " + regions);
      ids.add(Long.valueOf(id));
    }
    return ids;
  }
}
