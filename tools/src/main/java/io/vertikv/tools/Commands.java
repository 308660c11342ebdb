package io.vertikv.tools;

import io.vertikv.server.shell.ExitCode;
import io.vertikv.server.shell.NodeServices;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.tools.backup.RestoreCommand;
import io.vertikv.tools.bench.BenchCommand;
import io.vertikv.tools.compare.CompareCommand;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertikv.tools.load.ImportCommand;
import io.vertikv.tools.support.SupportCommand;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Every command that ships. */
@Command(name = "vertikv", synopsisSubcommandLabel = "COMMAND")
public final class Commands implements Runnable {
  private static final List<String> HEADER = List
      .of("VertiKV: a distributed, transactional key-value database that speaks the Redis protocol.", "");
  private static final List<String> FOOTER = List.of("", "Start with:", "  vertikv start", "  redis-cli", "",
      "`vertikv COMMAND --help` explains a command.",
      "In a source checkout, `vertikv trial` builds and lists the long tests of VertiKV.",
      "Exit codes: 0 done; 1 failed; 2 command line or configuration refused; 3 the node could not start;",
      "4 done, but the listed items were left out.");
  private static final List<String> SETTINGS = List.of("",
      "Every setting is a flag and an environment variable too, also those that are not listed below:",
      "limits.bulk-length of the file is --limits-bulk-length and VERTIKV_LIMITS_BULK_LENGTH.",
      "`vertikv config --reference` lists them all.");
  /** Those of the module proof: who types one where it is missing is told where it is. */
  private static final Set<String> OF_A_CHECKOUT = Set.of("trial", "crash-test", "sim", "differential-test", "chaos",
      "failover-test", "rolling-test", "upgrade-test", "away-test", "grow-test", "hot-test", "bank-test", "busy-test",
      "memory-test", "growth-bench", "scale-bench", "compare-bench", "pause-test", "many-test", "oracle-bench",
      "move-test",
      "backup-test",
      "programs-test", "lua-test", "lua-fuzz-test", "kubernetes-test", "ycsb-test");
  private static final int HELP_COLUMNS = 100;

  @CommandLine.Spec
  private CommandLine.Model.CommandSpec spec;

  @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @CommandLine.Option(names = {"-V", "--version"}, versionHelp = true, description = "Show the version.")
  private boolean version;

  private Commands() {}

  /**
   * The program for one command line. Describing all commands would be a large part of a short import, so an import gets a program without
   * the other commands.
   */
  static CommandLine toRun(String[] arguments, NodeServices services, Supplier<List<?>> more) {
    if (arguments.length == 0 || !arguments[0].equals("import")) return of(services, more.get());
    return configured(new CommandLine(new Commands()).addSubcommand(new ImportCommand()));
  }

  /** The services are what {@code start} runs. A new command is one more line here. */
  public static CommandLine of(NodeServices services, List<?> more) {
    CommandLine commands = new CommandLine(new Commands());
    Stream
        .of(withSettings(new StartCommand(services)), withSettings(new ConfigCommand()),
            BenchCommand.commandLine(), new CommandLine(new EngineBenchCommand()),
            new CommandLine(new VersionCommand()), new CommandLine(new CommandLine.HelpCommand()))
        .forEach(command -> commands.addSubcommand(command.getCommandName(), command));
    commands.addSubcommand(new PlaygroundCommand());
    commands.addSubcommand(new SqlServerCommand());
    more.forEach(commands::addSubcommand);
    commands.addSubcommand(new CtlCommand());
    commands.addSubcommand(new SupportCommand());
    commands.addSubcommand(new StoreCommand());
    commands.addSubcommand(new ImportCommand());
    commands.addSubcommand(new CompareCommand());
    commands.addSubcommand(new BackupCommand());
    commands.addSubcommand(withHelp(new RestoreCommand()));
    commands.addSubcommand(new AutoComplete.GenerateCompletion());
    return configured(commands);
  }

  private static CommandLine configured(CommandLine commands) {
    commands.getCommandSpec().usageMessage().header(lines(HEADER)).optionListHeading("%n")
        .commandListHeading("%nCommands:%n")
        .footer(lines(FOOTER));
    commands.setOut(TerminalWriter.around(commands.getOut())).setErr(TerminalWriter.around(commands.getErr()));
    commands.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
    commands.setUsageHelpWidth(HELP_COLUMNS);
    commands.setExpandAtFiles(false); // a password may begin with @
    commands.getCommandSpec().versionProvider(new VersionCommand());
    commands.setParameterExceptionHandler((refused, arguments) -> explain(refused));
    commands.setExecutionExceptionHandler((failure, command, parsed) -> {
      if (failure instanceof RuntimeException unchecked) return Main.explain(unchecked, command.getErr());
      throw failure;
    });
    HelpRequests.guard(commands);
    return commands;
  }

  @Override
  public void run() { throw new CommandLine.ParameterException(spec.commandLine(), "A command is needed."); }

  private static String[] lines(List<String> text) { return text.toArray(String[]::new); }

  /** For one that is another's subcommand too, and inherits the option there. */
  private static CommandLine withHelp(Object command) {
    CommandLine commandLine = new CommandLine(command);
    commandLine.getCommandSpec().addOption(
        CommandLine.Model.OptionSpec.builder("-h", "--help").usageHelp(true).description("Show this help.").build());
    return commandLine;
  }

  private static CommandLine withSettings(Object command) {
    CommandLine commandLine = new CommandLine(command);
    SettingOptions.addTo(commandLine.getCommandSpec());
    commandLine.getCommandSpec().usageMessage().optionListHeading("%n").description(lines(SETTINGS));
    return commandLine;
  }

  /** One line for what is wrong and one for where to look; the whole help would push both out of sight. */
  private static int explain(CommandLine.ParameterException refused) {
    CommandLine command = refused.getCommandLine();
    PrintWriter err = command.getErr();
    if (command.getParent() == null && refused instanceof CommandLine.UnmatchedArgumentException unmatched
        && OF_A_CHECKOUT.contains(unmatched.getUnmatched().getFirst())) {
      err.println("vertikv: " + unmatched.getUnmatched().getFirst()
          + " is not part of the distribution: run it with bin/vertikv of a source checkout");
      return ExitCode.USAGE;
    }
    err.println("vertikv: " + withoutValues(refused));
    if (!CommandLine.UnmatchedArgumentException.printSuggestions(refused, err))
      err.println("`" + command.getCommandSpec().qualifiedName() + " --help` lists the commands and options.");
    return ExitCode.USAGE;
  }

  /** Picocli quotes every word that it could not place. After a mistyped option, one of them may be a password. */
  private static String withoutValues(CommandLine.ParameterException refused) {
    if (!(refused instanceof CommandLine.UnmatchedArgumentException unmatched) || unmatched.getUnmatched().isEmpty())
      return refused.getMessage();
    String first = unmatched.getUnmatched().getFirst();
    if (first.startsWith("-")) return "Unknown option: '" + first.split("=", 2)[0] + "'";
    if (refused.getCommandLine().getCommandSpec().findOption(ConfigLoader.CONFIG) != null)
      return "An argument belongs to no option. Quote a value that has spaces, and name a file with --config.";
    return unmatched.getUnmatched().size() == 1 ? refused.getMessage() : "Unmatched argument: '" + first + "'";
  }
}
