package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.load.WorkloadKind;
import io.vertikv.proof.run.Program;
import io.vertikv.server.node.ExitCode;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv upgrade-test}. */
@Command(name = "upgrade-test", hidden = true, sortOptions = false,
    header = "Upgrade a cluster from an earlier program, node by node, under load.",
    description = "Regions split, move and change leaders while both programs are members. No request may fail, nothing may be lost, and the cluster's version must rise in the end.")
public final class UpgradeCommand implements Callable<Integer> {
  @CommandLine.Spec
  private CommandSpec spec;

  @Mixin
  private TrialOptions options;

  @Option(names = "--from", paramLabel = "COMMIT", defaultValue = "503a928",
      description = "The program to upgrade from; built from git the first time. Default: ${DEFAULT-VALUE}.")
  private String from;

  @Option(names = "--from-build", paramLabel = "FOLDER", description = "The same as an unpacked distribution, instead.")
  private Path build;

  @Option(names = "--downgrade", description = "Before the last node is upgraded all others go back once.")
  private boolean downgrade;

  @Option(names = "--no-password", description = "The nodes have no password, and so no secret to prove to each other.")
  private boolean noPassword;

  @Override
  public Integer call() throws IOException, InterruptedException {
    options.check(build == null || Files.isDirectory(build.resolve("lib")),
        "--from-build = " + build + ": is no unpacked distribution");
    PrintWriter out = spec.commandLine().getOut();
    String words = "upgrade-test " + (build == null ? "--from " + from : "--from-build " + build)
        + (downgrade ? " --downgrade" : "") + (noPassword ? " --no-password" : "");
    TrialPlan plan = options.plan(Main.class, WorkloadKind.BASIC, words);
    if (!noPassword) plan = plan.withPassword("upgrade-test");
    boolean held;
    try {
      Path older = build == null ? OlderBuild.of(from, out) : build.toAbsolutePath();
      held = UpgradeTrial.run(plan, Program.of(older), downgrade, out);
    } catch (ChaosFailed failed) {
      out.println("FAILED: " + failed.getMessage());
      return ExitCode.FAILED;
    }
    if (held) options.tidy(plan);
    return held ? ExitCode.OK : ExitCode.FAILED;
  }
}
