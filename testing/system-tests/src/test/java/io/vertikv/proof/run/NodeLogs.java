package io.vertikv.proof.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks what real nodes have logged, in either format. */
public final class NodeLogs {
  private static final Pattern RECORD = Pattern.compile("[A-Z]\\w*\\[(\\w+=|])");
  /** A record's default text, an object's default text, a frame of a stack trace, or an error. */
  private static final Pattern UNFIT = Pattern.compile(
      RECORD + "|\\w@[0-9a-f]{6,8}\\b|^\tat |\"stepArray\"|^\\S+ \\S+ ERROR |\"level\":\"ERROR\"");
  /** On a loaded machine this is a true report, and its stack trace is wanted. */
  private static final Pattern BLOCKED_LOOP = Pattern
      .compile("WARN +BlockedThreadChecker .*\\n(?:(?:io\\.vertx|\\t).*\\n)*+");
  /** A failure begins with the unwanted line and so many more, because CI cuts its output and a stack trace would be lost. */
  private static final int LINES_AFTER = 30;

  private NodeLogs() {}

  /** Of the nodes of a {@code ChaosCluster} in this folder. */
  public static void assertClusterIsClean(Path folder) throws IOException {
    assertClusterLacks(UNFIT, folder);
  }

  /** For a cluster in which nodes were killed, where an error may be a true report. */
  public static void assertClusterLogsNoRecord(Path folder) throws IOException {
    assertClusterLacks(RECORD, folder);
  }

  private static void assertClusterLacks(Pattern unwanted, Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> logs = files.filter(file -> file.getFileName().toString().matches("node\\d\\.log")).toList();
      assertTrue(logs.size() >= 3, logs.toString());
      for (Path log : logs)
        assertLacks(unwanted, BLOCKED_LOOP.matcher(Files.readString(log)).replaceAll("").lines().toList());
    }
  }

  /** The lines have no Java objects, stack traces or errors. */
  public static void assertClean(List<String> lines) {
    assertLacks(UNFIT, lines);
  }

  private static void assertLacks(Pattern unwanted, List<String> lines) {
    assertTrue(lines.size() > 3, lines.toString());
    List<String> excerpt = lines.stream().dropWhile(unwanted.asPredicate().negate()).limit(1 + LINES_AFTER).toList();
    assertTrue(excerpt.isEmpty(), () -> String.join("\n", excerpt) + "\nis in\n" + String.join("\n", lines));
  }
}
