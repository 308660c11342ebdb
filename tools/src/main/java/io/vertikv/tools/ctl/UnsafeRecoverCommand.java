package io.vertikv.tools.ctl;

import io.vertikv.server.node.ExitCode;
import io.vertikv.server.repair.UnsafeRecovery;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code vertikv ctl unsafe-recover}: the only one of these commands that asks no node, since there is none that could decide. */
@Command(name = "unsafe-recover",
    description = "After a majority of stores was lost for good: let the stores that are left decide alone. Loses writes. Works on the data folder of a node that does not run; do the same on each that is left.")
final class UnsafeRecoverCommand implements Callable<Integer> {
  private static final String ALL = "all";

  @ParentCommand
  private CtlCommand ctl;
  @CommandLine.Spec
  private CommandLine.Model.CommandSpec spec;
  @Option(names = "--stores", required = true, split = ",", paramLabel = "ID",
      description = "The stores that are lost for good and never come back: the same everywhere.")
  private Set<Long> stores;
  @Option(names = "--data", required = true, paramLabel = "FOLDER",
      description = "The data folder of a store that is left.")
  private Path data;
  @Option(names = "--regions", defaultValue = ALL, paramLabel = "all|ID,...",
      description = "By default all that have lost their majority; 1 is the placement group.")
  private String regions;
  @Option(names = "--yes-i-may-lose-writes", description = "Do it. Without this it is only said what would be done.")
  private boolean agreed;

  @Override
  public Integer call() {
    int needy = UnsafeRecovery.run(data, new UnsafeRecovery.Order(new TreeSet<>(stores), chosen(), agreed), ctl.out());
    if (needy == 0) ctl.out().println("nothing to do: every group here can decide without stores " + stores);
    else if (agreed)
      ctl.out().printf(
          """
              %d groups are decided by the stores that are left. What stores %s had acknowledged and no log that is left has is LOST.
              Do the same, with the same --stores, on every other store that is left. Then start them, and never the lost ones.
              """,
          needy, stores);
    ctl.out().flush();
    if (needy == 0 || agreed) return ExitCode.OK;
    spec.commandLine().getErr().printf(
        """
            vertikv: nothing was changed. Writes that were acknowledged may be lost by this, and stores %s may never be started again: repeat \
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
