package io.vertikv.proof;

import io.vertikv.proof.power.PowerCutsCommand;
import io.vertikv.proof.soak.SoakCommand;
import io.vertikv.proof.benchmark.BenchmarkCommand;
import io.vertikv.proof.benchmark.DistanceCommand;
import io.vertikv.proof.benchmark.GoYcsbCommand;
import io.vertikv.proof.benchmark.OverloadCommand;
import io.vertikv.proof.benchmark.SearchBenchCommand;
import io.vertikv.proof.benchmark.SeriesBenchCommand;
import io.vertikv.proof.benchmark.VectorRecallCommand;
import io.vertikv.proof.benchmark.YcsbCommand;
import io.vertikv.proof.chaos.AwayCommand;
import io.vertikv.proof.chaos.BankCommand;
import io.vertikv.proof.chaos.ChaosCommand;
import io.vertikv.proof.chaos.FailoverCommand;
import io.vertikv.proof.chaos.GrowCommand;
import io.vertikv.proof.chaos.HotCommand;
import io.vertikv.proof.chaos.ManyCommand;
import io.vertikv.proof.chaos.MonitoringCommand;
import io.vertikv.proof.chaos.RollingCommand;
import io.vertikv.proof.chaos.SearchChaosCommand;
import io.vertikv.proof.chaos.UpgradeCommand;
import io.vertikv.proof.chaos.busy.BusyCommand;
import io.vertikv.proof.chaos.large.RenameTrialCommand;
import io.vertikv.proof.chaos.merge.MergeTrialCommand;
import io.vertikv.proof.chaos.oracle.OracleCommand;
import io.vertikv.proof.chaos.sick.SickCommand;
import io.vertikv.proof.console.ConsoleCommand;
import io.vertikv.proof.copies.CopiesCommand;
import io.vertikv.proof.copy.BackupTestCommand;
import io.vertikv.proof.copy.MoveTestCommand;
import io.vertikv.proof.crash.CrashTestCommand;
import io.vertikv.proof.decoders.DecodersCommand;
import io.vertikv.proof.differential.ScriptComparisonCommand;
import io.vertikv.proof.differential.trial.DifferentialCommand;
import io.vertikv.proof.differential.trial.RecordAnswersCommand;
import io.vertikv.proof.eviction.EvictionCommand;
import io.vertikv.proof.growth.GrowthCommand;
import io.vertikv.proof.kubernetes.KubernetesCommand;
import io.vertikv.proof.lua.ScriptFuzzCommand;
import io.vertikv.proof.memory.MemoryCommand;
import io.vertikv.proof.neighbours.NeighboursCommand;
import io.vertikv.proof.pause.PauseCommand;
import io.vertikv.proof.programs.JobsCommand;
import io.vertikv.proof.programs.ProgramsCommand;
import io.vertikv.proof.programs.SentinelTrialCommand;
import io.vertikv.proof.pushdown.PushDownCommand;
import io.vertikv.proof.roundtrip.RoundTripCommand;
import io.vertikv.proof.scale.ScaleCommand;
import io.vertikv.proof.search.SearchScaleCommand;
import io.vertikv.proof.sim.SimCommand;
import io.vertikv.proof.sql.PgDumpCommand;
import io.vertikv.proof.sql.PgbenchCommand;
import io.vertikv.proof.sql.SqlDiffCommand;
import io.vertikv.proof.sql.SqlSchedulesCommand;
import io.vertikv.proof.story.ReopenCommand;
import io.vertikv.proof.story.StandbyTrialCommand;
import io.vertikv.proof.story.StoryCommand;
import io.vertikv.proof.tidb.TidbCommand;
import io.vertikv.proof.tikv.TikvBankCommand;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.proof.volume.CatchUpCommand;
import io.vertikv.proof.volume.VolumeCommand;
import io.vertikv.server.NodeAssembly;
import io.vertikv.tools.Main;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The entry point in a source checkout: the commands that ship, and those that test the product. */
public final class ProofMain {
  private ProofMain() {}

  public static void main(String[] arguments) { Main.main(arguments, new NodeAssembly(), ProofMain::commands); }

  /** The commands that only a checkout has: {@code trial}, and each trial under its hidden alias. */
  public static List<?> commands() {
    CommandLine trial = new CommandLine(new TrialList());
    trials().forEach(trial::addSubcommand);
    List<CommandLine> commands = new ArrayList<>(List.of(trial));
    for (TrialCommand each : trials()) {
      CommandLine command = new CommandLine(each);
      command.getCommandSpec().name(alias(command.getCommandName())).usageMessage().hidden(true);
      commands.add(command);
    }
    return commands;
  }

  private static List<TrialCommand> trials() {
    return List.of(new SimCommand(), new CrashTestCommand(), new PowerCutsCommand(), new DifferentialCommand(),
        new ChaosCommand(),
        new FailoverCommand(), new RollingCommand(), new UpgradeCommand(), new AwayCommand(), new GrowCommand(),
        new HotCommand(), new BankCommand(), new BusyCommand(), new MemoryCommand(), new GrowthCommand(),
        new ScaleCommand(), new BenchmarkCommand(), new PauseCommand(), new ManyCommand(), new OracleCommand(),
        new MonitoringCommand(), new MergeTrialCommand(), new RenameTrialCommand(), new YcsbCommand(),
        new GoYcsbCommand(), new StoryCommand(), new ReopenCommand(), new StandbyTrialCommand(),
        new MoveTestCommand(), new RoundTripCommand(),
        new BackupTestCommand(), new KubernetesCommand(),
        new ProgramsCommand(), new ScriptComparisonCommand(), new ScriptFuzzCommand(), new DecodersCommand(),
        new ConsoleCommand(),
        new PushDownCommand(), new TikvBankCommand(), new TidbCommand(),
        new EvictionCommand(), new PgbenchCommand(), new PgDumpCommand(), new SqlDiffCommand(),
        new SqlSchedulesCommand(),
        new SentinelTrialCommand(), new SickCommand(), new JobsCommand(),
        new NeighboursCommand(), new DistanceCommand(), new VolumeCommand(), new CatchUpCommand(),
        new CopiesCommand(), new SearchChaosCommand(), new SearchBenchCommand(), new SearchScaleCommand(),
        new OverloadCommand(), new VectorRecallCommand(), new SeriesBenchCommand(), new RecordAnswersCommand(),
        new SoakCommand());
  }

  private static String alias(String trial) {
    return switch (trial) {
      case "sim", "chaos", "search-chaos", "search-bench" -> trial;
      case "growth", "oracle", "scale", "compare" -> trial + "-bench";
      default -> trial + "-test";
    };
  }

  @Command(name = "trial", header = "Run a long test of VertiKV. Without a name, list them.",
      synopsisSubcommandLabel = "NAME",
      commandListHeading = "%nTrials:%n", footer = {"", "`vertikv trial NAME --help` explains a trial."})
  private static final class TrialList implements Runnable {
    @CommandLine.Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;

    @Override
    public void run() { spec.commandLine().usage(spec.commandLine().getOut()); }
  }
}
