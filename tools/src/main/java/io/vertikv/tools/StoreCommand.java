package io.vertikv.tools;

import io.vertikv.server.repair.AcceptedRollback;
import io.vertikv.server.repair.StoreReset;
import io.vertikv.server.repair.UnsafeRecovery;
import io.vertikv.server.shell.ExitCode;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv store}: what is done to the data folder of a node that does not run. */
@Command(name = "store", sortOptions = false, header = "Work on the data folder of a stopped node.",
    synopsisSubcommandLabel = "COMMAND")
final class StoreCommand implements Callable<Integer> {
  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, scope = CommandLine.ScopeType.INHERIT,
      description = "Show this help.")
  private boolean help;

  @Override
  public Integer call() { throw new CommandLine.ParameterException(spec.commandLine(), "A command is needed."); }

  @Command(name = "reset",
      description = "Move aside the data of a removed or damaged store, so that the "
          + "node joins its cluster as a new store. Deletes nothing.")
  int reset(
      @Option(names = "--store", required = true, paramLabel = "ID",
          description = "The store that the folder is expected to hold.") long store,
      @Option(names = "--data", required = true, paramLabel = "FOLDER", description = "The data folder.") Path data) {
    spec.commandLine().getOut().println(StoreReset.run(data, store));
    spec.commandLine().getOut().flush();
    return ExitCode.OK;
  }

  @Command(name = "accept-rollback",
      description = "Let a node start from an older copy of its folder, when all nodes were restored from copies "
          + "of one moment. Later writes are lost.")
  int acceptRollback(
      @Option(names = "--data", required = true, paramLabel = "FOLDER", description = "The data folder.") Path data) {
    spec.commandLine().getOut().println(AcceptedRollback.run(data));
    spec.commandLine().getOut().flush();
    return ExitCode.OK;
  }

  @Command(name = "revive",
      description = "Return a broken replica to service, when too few other replicas are left to replace it.")
  int revive(
      @Option(names = "--region", required = true, paramLabel = "ID",
          description = "The region, by the id that `vertikv ctl regions` shows.") long region,
      @Option(names = "--data", required = true, paramLabel = "FOLDER", description = "The data folder.") Path data) {
    spec.commandLine().getOut().println(UnsafeRecovery.revive(data, region));
    spec.commandLine().getOut().flush();
    return ExitCode.OK;
  }
}
