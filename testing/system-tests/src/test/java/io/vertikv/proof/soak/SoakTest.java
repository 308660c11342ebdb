package io.vertikv.proof.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.shell.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code vertikv trial soak}, for two short rounds. It allows long gaps, since it shares the machine with other tests. */
@Tag("slow")
@Tag("long")
class SoakTest {
  @TempDir
  private Path folder;

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void allClientsAreServedAndBothCopiesEqualThePrimary() {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    int code = new CommandLine(new SoakCommand()).setOut(out).setErr(out).execute("--minutes=0.01", "--round-seconds=5",
        "--seed=26", "--sync=never", "--rate=60", "--gap-seconds=30", "--folder=" + folder.resolve("trial"));
    assertEquals(ExitCode.OK, code, printed::toString);
    for (String expected : List.of("the standby equals the primary", "the restored node equals the primary",
        "GROWTH WAS NOT JUDGED"))
      assertTrue(printed.toString().contains(expected), printed::toString);
    assertFalse(printed.toString().contains("everything held"), printed::toString);
  }
}
