package io.vertikv.proof.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.proof.power.disk.VolatileDisk;
import io.vertikv.server.shell.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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
  }
}
