package io.vertikv.proof.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.shell.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code vertikv trial volume} with 40 MB, which is more than its smallest cache holds. */
@Tag("slow")
class VolumeTrialTest {
  private final StringWriter printed = new StringWriter();

  @TempDir
  private Path folder;

  /** The first figure in the first row with this title. */
  private double figure(String title) {
    Matcher row = Pattern.compile("\\| +" + Pattern.quote(title) + " +\\| +([\\d,.]+) \\|").matcher(printed.toString());
    assertTrue(row.find(), () -> "no row " + title + " in " + printed);
    return Double.parseDouble(row.group(1).replace(",", ""));
  }

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void theTrialSeesTheNodesThreadsWritesAndReadsAndGetsEveryKeyBack() {
    PrintWriter out = new PrintWriter(printed);
    int code = new CommandLine(new VolumeCommand()).setOut(out).setErr(out).execute("--sizes=0.01,0.04",
        "--only=scan,cold-get,slow-disk,read-back,flush", "--set=engine.blobs-from=0",
        "--folder=" + folder.resolve("trial"));
    assertEquals(ExitCode.OK, code, printed::toString);
    assertEquals(58_308, figure("keys read back"), printed::toString);
    assertTrue(figure("bytes written for a byte, with the log") >= 1, printed::toString);
    // A figure of 0 means that the trial looks at the wrong thread or system call.
    for (String title : new String[]{"loops", "apply", "log", "cold GET: KiB read", "at most", "GETs a second"})
      assertTrue(figure(title) > 0, () -> title + " is 0 in " + printed);
  }
}
