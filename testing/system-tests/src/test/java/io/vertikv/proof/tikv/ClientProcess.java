package io.vertikv.proof.tikv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.proof.run.CacheFolder;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A running program, whose output goes to a file. */
record ClientProcess(String name, Process process, Path output) implements AutoCloseable {
  static final List<String> LANGUAGES = List.of("go", "java", "python", "rust");
  private static final Path SOURCES = Path.of("src/test/tikv");
  private static final Path BUILT = CacheFolder.of("tikv-clients");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int POLL_MILLIS = 100;
  private static final int SHOWN_LINES = 30;

  /** Skips the test unless the programs were built from the present sources, of which the build keeps a copy. */
  static void assumeBuilt() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = BUILT.resolve("sources").resolve(SOURCES.relativize(file));
        assumeTrue(Files.exists(copy) && Files.mismatch(file, copy) < 0, file + " is not built: run .ci/tikv-clients");
      }
    }
  }

  /** The program of one of the {@link #LANGUAGES}. */
  static ClientProcess start(String language, Path folder, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(switch (language) {
      case "go" -> List.of(BUILT.resolve("go/tikv-load").toString());
      case "java" -> Program.own(JavaClientLoad.class).command(List.of(), List.of());
      case "python" -> List.of("python3.11", SOURCES.resolve("python/load.py").toString());
      case "rust" -> List.of(BUILT.resolve("cargo/debug/tikv-load").toString());
      default -> throw new IllegalArgumentException(language);
    });
    command.addAll(List.of(arguments));
    return start(language, folder, command, Map.of("PYTHONPATH", BUILT.resolve("python").toString()));
  }

  static ClientProcess start(String name, Path folder, List<String> command, Map<String, String> variables)
      throws IOException {
    Path output = Files.createTempFile(folder, name + "-", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().putAll(variables);
    return new ClientProcess(name, builder.start(), output);
  }

  /** Of the lines that it has printed, those that match. */
  long count(String regex) throws IOException {
    return lines().stream().filter(Pattern.compile(regex).asMatchPredicate()).count();
  }

  void awaitRounds(long rounds, String when) throws IOException, InterruptedException {
    boolean inTime = Poll.until(TIMEOUT, POLL_MILLIS, () -> !process.isAlive() || count("round") >= rounds);
    assertTrue(process.isAlive(), report("has ended " + when));
    assertTrue(inTime, report("makes no progress " + when));
  }

  void awaitSuccess() throws IOException, InterruptedException {
    assertTrue(process.waitFor(TIMEOUT), report("does not end"));
    assertEquals(0, process.exitValue(), report("has failed"));
  }

  /** Fails if it has seen a wrong answer, or has repeated a step because of a defect of the server. */
  void stop() throws IOException, InterruptedException {
    process.getOutputStream().close();
    awaitSuccess();
    assertEquals(List.of(), lines().stream().filter(line -> line.contains("internal error: ")).toList(), name);
  }

  private List<String> lines() throws IOException { return Files.readAllLines(output, StandardCharsets.ISO_8859_1); }

  private String report(String what) throws IOException {
    List<String> lines = lines();
    return name + " " + what + ". The end of " + output + ":\n"
        + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
  }

  @Override
  public void close() { process.destroyForcibly().onExit().join(); }
}
