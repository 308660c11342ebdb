package io.vertikv.proof.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.proof.ProofMain;
import io.vertikv.proof.power.disk.VolatileDisk;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.server.shell.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code vertikv trial power-cuts}, with a few cuts. */
@Tag("slow")
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PowerCutsTest {
  private final StringWriter printed = new StringWriter();

  @TempDir
  private Path folder;

  @BeforeEach
  void requireMount() throws IOException {
    assumeTrue(VolatileDisk.isPossible(folder), "this process cannot mount FUSE");
  }

  @AfterEach
  void nothingStaysMounted() throws IOException {
    assertFalse(Files.readString(Path.of("/proc/self/mounts")).contains(folder.toString()));
  }

  private int run(String cuts, String sync) {
    PrintWriter out = new PrintWriter(printed);
    return new CommandLine(new PowerCutsCommand()).setOut(out).setErr(out).execute("--cuts=" + cuts, "--sync=" + sync,
        "--seed=1", "--folder=" + folder.resolve("trial"));
  }

  @Test
  void noAcknowledgedWriteIsLostWhenAllNodesOrOneLosePower() {
    assertEquals(ExitCode.OK, run("2", "always"), printed::toString);
    assertTrue(printed.toString().contains("2 cuts under load, 1 of them of all nodes, 1 more during a start"),
        printed::toString);
  }

  @Test
  void withoutSyncsTheTrialFindsLostWrites() {
    assertEquals(ExitCode.FAILED, run("3", "never"), printed::toString);
    assertTrue(printed.toString().contains(" has lost "), printed::toString);
    for (String kept : List.of("node1-after-cut", "node1-data"))
      assertTrue(Files.isRegularFile(folder.resolve("trial/cluster1/" + kept + "/engine/CURRENT")), kept);
  }

  @Test
  void aSignalLeavesNoNodeAndNoMount() throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    Process trial = new ProcessBuilder(Program.own(ProofMain.class).command(List.of(),
        List.of("trial", "power-cuts", "--cuts=9", "--folder=" + folder.resolve("trial")))).redirectErrorStream(true)
        .redirectOutput(output.toFile()).start();
    List<ProcessHandle> nodes = List.of();
    try {
      assertTrue(Poll.until(Duration.ofMinutes(1), 20, () -> trial.children().count() == PowerCut.NODES));
      nodes = trial.children().toList();
      trial.destroy();
      assertTrue(trial.waitFor(1, TimeUnit.MINUTES));
      for (ProcessHandle node : nodes) assertTrue(Poll.until(Duration.ofSeconds(10), 20, () -> !node.isAlive()));
      assertTrue(Files.readString(output).contains("a signal has stopped the trial"), Files.readString(output));
    } finally {
      trial.destroy();
      nodes.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
