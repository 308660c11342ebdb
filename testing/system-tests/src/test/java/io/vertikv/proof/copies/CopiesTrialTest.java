package io.vertikv.proof.copies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.shell.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The part of {@code vertikv trial copies} whose checks do not depend on the size of the data. */
@Tag("slow")
class CopiesTrialTest {
  @TempDir
  private Path folder;

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void aFullDiskARefusingS3AndADamagedFileEndAJobWithTheCauseAndLeaveNothing() {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    int code = new CommandLine(new CopiesCommand()).setOut(out).setErr(out).execute("--only=failures",
        "--folder=" + folder);
    assertEquals(ExitCode.OK, code, printed::toString);
    assertTrue(printed.toString().contains("the repaired backup is restored"), printed::toString);
  }
}
