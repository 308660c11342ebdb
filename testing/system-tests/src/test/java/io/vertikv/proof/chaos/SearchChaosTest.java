package io.vertikv.proof.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.shell.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code vertikv trial search-chaos}, for a short time. */
@Tag("slow")
class SearchChaosTest {
  @TempDir
  private Path folder;

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void noQueryMissesAWriteWhileRegionsMoveAndIndexesAreLost() {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    int code = new CommandLine(new SearchChaosCommand()).setOut(out).setErr(out).execute("--minutes=0.25", "--seed=1",
        "--clients=6", "--rate=200", "--folder=" + folder.resolve("trial"));
    assertEquals(ExitCode.OK, code, printed::toString);
    assertTrue(printed.toString().contains(" lost-index"), printed::toString);
  }
}
