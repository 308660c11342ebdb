package io.vertikv.proof.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of the output of .ci/run and .ci/change, for hand-made reports. */
class FailureSummaryTest {
  private static final Path SCRIPT = Path.of("../../.ci/reports").toAbsolutePath().normalize();
  private static final String PASSED = """
        <testcase name="passes" classname="a.GoodTest" time="1">
          <system-out><![CDATA[an answer:
      <error message="only quoted"/>
      ]]></system-out>
        </testcase>
      """;

  @TempDir
  private Path folder;

  @Test
  void aRunWithoutFailuresPrintsNothing() throws Exception {
    assertEquals(List.of(), summary());
    report("GoodTest", PASSED);
    Files.writeString(folder.resolve("build.log"), "[WARNING] A.java: only a warning\n[INFO] BUILD SUCCESS\n");
    assertEquals(List.of(), summary());
  }

  @Test
  void aFailureHasItsMessagesAndTheFramesOfTheProject() throws Exception {
    report("SlowTest", PASSED + """
          <testcase name="" classname="a.SlowTest" time="240">
            <error message="timed out" type="TimeoutException"><![CDATA[TimeoutException: start() timed out
        \tat org.junit.Timeout.create(Timeout.java:1)
        \tSuppressed: InterruptedException: the last answer: [[1]]]]><![CDATA[>
        \t\tat io.vertikv.Split.await(Split.java:2)
        \t\t... 2 more
        ]]></error>
            <system-out><![CDATA[not shown]]></system-out>
          </testcase>
          <testcase name="short" classname="a.SlowTest" time="1">
            <failure message="no trace" type="AssertionError"/>
          </testcase>
        """);
    assertEquals(List.of("Failed tests: 2", "FAILED a.SlowTest", "TimeoutException: start() timed out",
        "Suppressed: InterruptedException: the last answer: [[1]] >", "at io.vertikv.Split.await(Split.java:2)",
        "FAILED a.SlowTest short", "AssertionError: no trace"), summary());
  }

  @Test
  void manyFailuresAndTheErrorsOfTheOtherBuildFitIntoTheEndThatIsKept() throws Exception {
    for (int i = 10; i < 40; i++) report("T" + i, """
        <testcase name="fails" classname="a.T%d" time="1">
          <failure type="AssertionError"><![CDATA[%s]]></failure>
        </testcase>
        """.formatted(i, "a line\n".repeat(100)));
    Files.writeString(folder.resolve("build.log"),
        "[INFO] not shown\n[WARNING] /A.java:[1,2] [UnusedVariable] unused\n" + "[ERROR] more\n".repeat(100));
    List<String> lines = summary();
    assertTrue(lines.size() <= 62, lines::toString);
    assertEquals("[WARNING] /A.java:[1,2] [UnusedVariable] unused", lines.get(1));
    assertTrue(lines.containsAll(List.of("Failed tests: 30", "FAILED a.T10 fails", "a line")), lines::toString);
    assertTrue(lines.getLast().endsWith("a.T39 fails"), lines::getLast);
  }

  private void report(String name, String cases) throws IOException {
    Path reports = Files.createDirectories(folder.resolve("module/target/surefire-reports"));
    Files.writeString(reports.resolve("TEST-a." + name + ".xml"),
        "<testsuite time=\"1\">\n" + cases + "</testsuite>\n");
  }

  private List<String> summary() throws IOException, InterruptedException {
    String script = "set -euo pipefail; cd \"$1\"; . \"$2\"; find_reports; print_build_errors build.log; print_failed_tests";
    return Executables.output(List.of("bash", "-c", script, "bash", folder.toString(), SCRIPT.toString())).lines()
        .map(String::strip).toList();
  }
}
