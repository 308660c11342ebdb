package io.vertikv.proof.copies;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.volume.FileTraffic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One command of {@code vertikv} as a child process. Linux forgets the counters of a process that has ended, but adds them to those of
 * its parent. So a shell runs the command, and then copies its own counters to files.
 */
public final class ToolProcess implements AutoCloseable {
  private static final String SHELL_SCRIPT = "\"$@\"; code=$?; cat /proc/$$/stat > \"$0.stat\"; "
      + "cat /proc/$$/io > \"$0.io\"; exit $code";
  private static final Duration PATIENCE = Duration.ofHours(1);
  private static final int LOOK_MILLIS = 20;
  /** The place of cutime in /proc/PID/stat, counted from the field after the name; cstime follows. */
  private static final int CHILDREN_TICKS = 13;
  private static final double TICKS_PER_SECOND = 100;

  /** @param traffic of files and sockets together */
  public record Ended(String printed, double cpuSeconds, FileTraffic traffic) {
    String lastLine() { return printed.lines().reduce("", (_, line) -> line); }
  }

  private final List<String> arguments;
  private final Path output;
  private final Process shell;

  private ToolProcess(List<String> arguments, Path output, Process shell) {
    this.arguments = arguments;
    this.output = output;
    this.shell = shell;
  }

  /** A word may be a list or an array of words. The output goes to a new file in the folder. */
  public static ToolProcess start(Program program, Path folder, Object... words) throws IOException {
    List<String> arguments = flattened(words).toList();
    Path output = Files.createTempFile(folder, arguments.getFirst(), ".log");
    List<String> command = new ArrayList<>(List.of("sh", "-c", SHELL_SCRIPT, output.toString()));
    command.addAll(program.command(List.of(), arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    Map<String, String> variables = builder.environment();
    // The only S3 server is the trial's own, which must not get the user's real credentials.
    variables.keySet().removeIf(name -> name.startsWith("AWS_"));
    variables
        .putAll(Map.of("AWS_ACCESS_KEY_ID", "trial", "AWS_SECRET_ACCESS_KEY", "trial-secret", "VERTIKV_CTL_PASSWORD",
            Credentials.DEFAULT.password(), "VERTIKV_MASTER_PASSWORD", Credentials.DEFAULT.password()));
    return new ToolProcess(arguments, output, builder.start());
  }

  private static Stream<String> flattened(Object word) {
    return switch (word) {
      case Object[] words -> Stream.of(words).flatMap(ToolProcess::flattened);
      case List<?> words -> words.stream().flatMap(ToolProcess::flattened);
      default -> Stream.of(word.toString());
    };
  }

  /** Blocks until a command with {@code --on-nodes} has printed the id of its job. */
  String awaitJobId() throws IOException, InterruptedException {
    Poll.until(PATIENCE, LOOK_MILLIS, () -> !shell.isAlive() || jobId().isPresent());
    Optional<String> id = jobId();
    if (id.isEmpty()) throw failure("has started no job");
    return id.get();
  }

  private Optional<String> jobId() throws IOException {
    return Pattern.compile("(?m)^job (\\w+)\\n").matcher(printed()).results().map(found -> found.group(1)).findFirst();
  }

  /** Blocks until the command ends. @throws TrialFailed it has another exit code, or does not end */
  public Ended await(int code) throws IOException, InterruptedException {
    try {
      if (!shell.waitFor(PATIENCE)) throw failure("has not ended");
    } finally {
      kill();
    }
    if (shell.exitValue() != code) throw failure("has exited with " + shell.exitValue() + " instead of " + code);
    String stat = Files.readString(Path.of(output + ".stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long ticks = Long.parseLong(fields[CHILDREN_TICKS]) + Long.parseLong(fields[CHILDREN_TICKS + 1]);
    return new Ended(printed().strip(), ticks / TICKS_PER_SECOND, FileTraffic.read(Path.of(output + ".io")));
  }

  private String printed() throws IOException { return Files.readString(output, StandardCharsets.ISO_8859_1); }

  private TrialFailed failure(String what) throws IOException {
    return new TrialFailed("vertikv " + String.join(" ", arguments) + " " + what + ":\n" + printed());
  }

  /** Sends SIGKILL, unless the command has ended. */
  void kill() {
    if (!shell.isAlive()) return;
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    shell.destroyForcibly().onExit().join();
  }

  @Override
  public void close() { kill(); }
}
