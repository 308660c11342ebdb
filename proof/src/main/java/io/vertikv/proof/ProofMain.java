package io.vertikv.proof;

import io.vertikv.proof.chaos.AwayCommand;
import io.vertikv.proof.chaos.BankCommand;
import io.vertikv.proof.chaos.ChaosCommand;
import io.vertikv.proof.chaos.FailoverCommand;
import io.vertikv.proof.chaos.GrowCommand;
import io.vertikv.proof.chaos.HotCommand;
import io.vertikv.proof.chaos.ManyCommand;
import io.vertikv.proof.chaos.RollingCommand;
import io.vertikv.proof.chaos.UpgradeCommand;
import io.vertikv.proof.chaos.busy.BusyCommand;
import io.vertikv.proof.chaos.oracle.OracleCommand;
import io.vertikv.proof.copy.BackupTestCommand;
import io.vertikv.proof.copy.MoveTestCommand;
import io.vertikv.proof.crash.CrashTestCommand;
import io.vertikv.proof.differential.DifferentialCommand;
import io.vertikv.proof.differential.ScriptComparisonCommand;
import io.vertikv.proof.growth.GrowthCommand;
import io.vertikv.proof.lua.ScriptFuzzCommand;
import io.vertikv.proof.memory.MemoryCommand;
import io.vertikv.proof.pause.PauseCommand;
import io.vertikv.proof.programs.ProgramsCommand;
import io.vertikv.proof.sim.SimCommand;
import io.vertikv.server.NodeAssembly;
import io.vertikv.tools.Main;
import java.util.List;

/** The entry point in a source checkout: the commands that ship, and those that test the product. */
public final class ProofMain {
  private ProofMain() {}

  public static void main(String[] arguments) { Main.main(arguments, new NodeAssembly(), ProofMain::commands); }

  /** Those that only a checkout has. */
  public static List<?> commands() {
    return List.of(new CrashTestCommand(), new SimCommand(), new DifferentialCommand(), new ChaosCommand(),
        new FailoverCommand(), new RollingCommand(), new UpgradeCommand(), new AwayCommand(), new GrowCommand(),
        new HotCommand(), new BankCommand(), new BusyCommand(), new MemoryCommand(), new GrowthCommand(),
        new PauseCommand(), new ManyCommand(), new OracleCommand(), new MoveTestCommand(), new BackupTestCommand(),
        new ProgramsCommand(), new ScriptComparisonCommand(), new ScriptFuzzCommand());
  }
}
