package io.vertikv.proof.story;

import io.vertikv.proof.chaos.OlderBuild;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.store.version.Release;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial story}. */
@Command(name = "story", header = "Take an old single node to two clusters, by the manual's commands and under load.",
    description = "The node is upgraded, grows to three, gets a standby, and switches over and back. "
        + "No acknowledged Redis key, raw key or row may be lost.")
public final class StoryCommand extends TrialCommand {
  private static final int STANDBY_NODES_MAX = 5;

  @Option(names = "--archive", paramLabel = "FILE",
      description = "The release to upgrade to, which is unpacked in a temporary folder. Default: this build.")
  private Path archive;

  @Option(names = "--from", paramLabel = "COMMIT",
      description = "The single node's release, which must have SQL; built from git the first time. Default: ${DEFAULT-VALUE}.")
  private String from = Release.last().commit();

  @Option(names = "--standby-nodes", paramLabel = "N", defaultValue = "3",
      description = "0: end when the node has grown. Default: ${DEFAULT-VALUE}.")
  private int standbyNodes;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(archive == null || Files.isRegularFile(archive), "--archive = " + archive + ": there is no such file");
    checkRange("--standby-nodes", standbyNodes, 0, STANDBY_NODES_MAX);
    return ScratchFolder.use("vertikv-story", out, folder -> {
      try (StoryTrial trial = new StoryTrial(folder, out)) {
        StoryRelease present = archive == null
            ? StoryRelease.of(Program.own(Main.class), folder, out)
            : StoryRelease.unpack(archive, folder, out);
        trial.run(StoryRelease.of(Program.of(OlderBuild.of(from, out)), folder, out), present, standbyNodes);
        out.println("PASSED: nothing acknowledged was lost");
        return true;
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      }
    });
  }
}
