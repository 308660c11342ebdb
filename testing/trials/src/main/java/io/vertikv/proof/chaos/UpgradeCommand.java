package io.vertikv.proof.chaos;

import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.workload.WorkloadKind;
import io.vertikv.store.version.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial upgrade}. */
@Command(name = "upgrade", header = "Upgrade a cluster from an earlier program, node by node, under load.",
    description = "Regions split, move and change leaders while both programs are members. No request may fail, nothing may be lost, and the cluster's version must rise in the end if this program has a newer one.")
public final class UpgradeCommand extends ClusterTrialCommand {
  @Option(names = "--from", paramLabel = "COMMIT",
      description = "The program to upgrade from; built from git the first time. Default: ${DEFAULT-VALUE}.")
  private String from = Release.last().commit();

  @Option(names = "--from-build", paramLabel = "FOLDER", description = "The same as an unpacked distribution, instead.")
  private Path build;

  @Option(names = "--downgrade", description = "Before the last node is upgraded all others go back once.")
  private boolean downgrade;

  @Option(names = "--no-password", description = "The nodes have no password, and so no secret to prove to each other.")
  private boolean noPassword;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(build == null || Files.isDirectory(build.resolve("lib")),
        "--from-build = " + build + ": is no unpacked distribution");
    String words = "upgrade " + (build == null ? "--from " + from : "--from-build " + build)
        + (downgrade ? " --downgrade" : "") + (noPassword ? " --no-password" : "");
    TrialPlan plan = plan(WorkloadKind.BASIC, words);
    if (noPassword) plan = plan.in(plan.shape().withoutPassword());
    try {
      Path older = build == null ? OlderBuild.of(from, out) : build.toAbsolutePath();
      int olderVersion = OlderBuild.clusterVersion(older);
      check(olderVersion >= Release.FLOOR.clusterVersion(), "a rolling upgrade starts from " + Release.FLOOR.number()
          + " (" + Release.FLOOR.commit() + "): use `trial reopen` for an older program");
      return finish(plan, UpgradeTrial.run(plan, Program.of(older), olderVersion, downgrade, out));
    } catch (TrialFailed failed) {
      out.println("FAILED: " + failed.getMessage());
      return false;
    }
  }
}
