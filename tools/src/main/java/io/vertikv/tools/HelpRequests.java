package io.vertikv.tools;

import io.vertikv.server.shell.ExitCode;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Keeps a request for help from passing as work done. Users of redis-cli write {@code -h HOST}, and a cron job sees only the exit code.
 */
final class HelpRequests {
  private static final String SHORT = "-h";
  private static final String HOST = "--host";

  private HelpRequests() {}

  /** Call it when the tree is complete. */
  static void guard(CommandLine root) {
    acceptHost(root);
    root.setExecutionStrategy(HelpRequests::execute);
  }

  /** Where there is a {@code --host}, a {@code -h} with a value stands for it. Without a value it still asks for help. */
  private static void acceptHost(CommandLine command) {
    command.getSubcommands().values().forEach(HelpRequests::acceptHost);
    if (command.getCommandSpec().findOption(HOST) == null) return;
    command.getCommandSpec().preprocessor((words, _, _, _) -> {
      // A stack: the first word has the highest index.
      for (int at = words.size() - 1; at > 0 && !words.get(at).equals("--"); at--)
        if (words.get(at).equals(SHORT) && !words.get(at - 1).startsWith("-")) words.set(at, HOST);
      return false;
    });
  }

  private static int execute(CommandLine.ParseResult parsed) {
    List<CommandLine> path = parsed.asCommandLineList();
    boolean asks = path.stream().anyMatch(each -> each.isUsageHelpRequested() || each.isVersionHelpRequested());
    int code = new CommandLine.RunLast().execute(parsed);
    // The path has the root in place of the option.
    if (!asks || parsed.originalArgs().size() <= path.size()) return code;
    CommandSpec command = path.getLast().getCommandSpec();
    command.commandLine().getErr()
        .println("vertikv: nothing was done: -h, --help and --version take no other arguments."
            + (command.findOption("--admin") == null ? "" : " A node is named with --admin HOST:PORT."));
    return ExitCode.USAGE;
  }
}
