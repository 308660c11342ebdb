package io.vertikv.proof.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** Runs the trials of restarts and upgrades under a light load. */
final class LightTrials {
  private LightTrials() {}

  /** @param folder a new one, for the nodes */
  static void assertHolds(ClusterTrialCommand trial, Path folder, String... options) {
    List<String> words = new ArrayList<>(
        List.of("--clients", "2", "--rate", "50", "--seed", "1", "--folder", folder.toString()));
    words.addAll(List.of(options));
    assertPasses(trial, words.toArray(String[]::new));
  }

  /** The failure has the trial's output, last line first, because CI shows only the beginning of a failure. */
  static void assertPasses(TrialCommand trial, String... words) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    int code = new CommandLine(trial).setOut(out).setErr(out).execute(words);
    assertEquals(0, code, () -> String.join("\n", said.toString().lines().toList().reversed()));
  }

  static void assumeCommit(String commit) throws IOException, InterruptedException {
    Process git = new ProcessBuilder("git", "cat-file", "-e", commit).start();
    assumeTrue(git.waitFor() == 0, "this checkout has no commit " + commit + " to build the older program from");
  }
}
