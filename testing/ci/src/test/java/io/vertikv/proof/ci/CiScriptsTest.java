package io.vertikv.proof.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dry runs of the scripts, which start the planner from its sources. */
@Tag("slow")
class CiScriptsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      .ci/run --dry-run --changed store/pom.xml      | 0 | These runs select every slow test
      .ci/run --dry-run "ChaosTest seeds:3" lint:raft | 0 | named: lint:raft seeds:3 ChaosTest
      .ci/run --dry-run --all quick long             | 0 | part long: long:
      .ci/run NoSuchTest                             | 2 | no such check: NoSuchTest
      .ci/run --all --base HEAD                      | 2 | usage:
      .ci/change --dry-run raft/pom.xml              | 0 | RaftMutationTest
      """)
  void aScriptPrintsItsSelectionOrWhyItHasNone(String command, int status, String expected, @TempDir Path cache)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", command).directory(Path.of("../..").toFile())
        .redirectErrorStream(true);
    builder.environment().put("XDG_CACHE_HOME", cache.toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process script = builder.start();
    String printed = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(status, script.waitFor(), printed);
    assertTrue(printed.contains(expected), printed);
  }
}
