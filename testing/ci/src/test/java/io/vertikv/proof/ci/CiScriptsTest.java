package io.vertikv.proof.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of the scripts that build nothing. The dry runs start the planner from its sources. */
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

  /** Runs the real scripts with a planner that selects only the linter and notes its commands, and a Maven that does nothing. */
  @ParameterizedTest
  @CsvSource({"--all slow-1, true", "--all --no-record slow-1, false"})
  void aPartThatPassesIsRememberedUnlessThatIsDeclined(String arguments, boolean remembered, @TempDir Path top)
      throws IOException, InterruptedException {
    Path scripts = Files.createDirectory(top.resolve(".ci"));
    for (String name : List.of("run", "builds", "reports"))
      Files.copy(Path.of("../../.ci", name), scripts.resolve(name));
    // A server that seems to run already is not started.
    Files.writeString(scripts.resolve("servers"), "sleep 60 >/dev/null 2>&1 & redis_pid=$!");
    Files.writeString(scripts.resolve("maven"),
        """
            cache=cache
            git() { :; }
            maven() { :; }
            planner() {
              echo "$1" >>commands
              mkdir -p target/ci
              printf '%s\\n' selection tier quick_classes seed_shares mutations >target/ci/plan
              printf '%s\\n' {slow,long}_{real,virtual}_classes lint_{modules,patterns}' a' >>target/ci/plan
            }
            """);
    Process script = new ProcessBuilder("bash", "-c", "bash .ci/run " + arguments).directory(top.toFile())
        .redirectErrorStream(true).start();
    String printed = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, script.waitFor(), printed);
    assertEquals(remembered, Files.exists(top.resolve("cache/ci/part-slow-1")));
    assertEquals(remembered, Files.readAllLines(top.resolve("commands")).contains("passed"));
  }
}
