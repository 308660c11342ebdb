package io.vertikv.proof.run;

import io.vertikv.tools.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node in a JVM of its own, started as this JVM was: same Java, flags and class path, so that neither a packaged
 * distribution nor a shell stands in between and a kill hits the node itself. What it prints goes to a file.
 */
public final class NodeProcess implements AutoCloseable {
  private static final Pattern REDIS_PORT = Pattern.compile("\\s+Redis protocol\\s+\\S+:(\\d+)\\s.*");
  private static final Pattern ADMIN_PORT = Pattern.compile("\\s+admin HTTP\\s+\\S+:(\\d+)\\s.*");
  private static final Pattern READY = Pattern.compile("Ready after .*");
  /** The banner under {@code logging.format = json}. */
  private static final Pattern JSON_READY = Pattern
      .compile("\\{.* ready after .*:(\\d+) \\(admin HTTP\\).*:(\\d+) \\(Redis protocol\\).*");
  private static final int START_SECONDS = 240;
  private static final int STOP_SECONDS = 60;
  private static final int QUOTED_LINES = 5;
  /** Waiting longer for a pooled process would cost more than a new one. */
  private static final Duration RELEASE_MAX = Duration.ofSeconds(6);

  private final Process process;
  private final Thread copier;
  private final CompletableFuture<Integer> port = new CompletableFuture<>();
  /** Fails when {@link #port} does, and never succeeds. */
  private final CompletableFuture<Void> failedStart = port.thenCompose(_ -> new CompletableFuture<>());
  private final Path output;
  /** The end of the output, without the frames of stack traces. */
  private final Queue<String> lastLines = new ConcurrentLinkedQueue<>();

  /** Returns the process to its {@link NodePool}. Null: it belongs to none. */
  private final Runnable backToPool;

  private volatile int adminPort;
  private volatile boolean idle;

  private NodeProcess(Process process, Path output, Runnable backToPool) {
    this.process = process;
    this.output = output;
    this.backToPool = backToPool;
    copier = Thread.ofPlatform().daemon().name("output of " + process.pid()).unstarted(this::follow);
  }

  /** Starts a node on free ports, and blocks until it serves in this shape. The flags are for Java, the settings for the node. */
  public static NodeProcess start(Shape shape, List<String> javaFlags, Path data, Path output, List<String> settings)
      throws IOException, InterruptedException {
    NodeProcess node = launch(Main.class, javaFlags, data, output, shape.flags(settings));
    boolean ready = false;
    try {
      int port = node.awaitPort();
      shape.establish(List.of(port), node.adminPort());
      ready = true;
      return node;
    } finally {
      if (!ready) node.close();
    }
  }

  /** Launches {@code mainClass start} with free ports; the settings are further flags. */
  public static NodeProcess launch(Class<?> mainClass, Path data, Path output, List<String> settings)
      throws IOException {
    return launch(mainClass, List.of(), data, output, settings);
  }

  /** The same with flags for Java, after those that this process has. */
  public static NodeProcess launch(Class<?> mainClass, List<String> javaFlags, Path data, Path output,
      List<String> settings) throws IOException {
    List<String> all = new ArrayList<>(List.of("--port", "0", "--admin-port", "0", "--node-port", "0"));
    all.addAll(List.of("--data", data.toString()));
    all.addAll(settings);
    return launch(Program.own(mainClass), javaFlags, all, output);
  }

  /** Launches {@code program start} with these settings alone; the flags are for Java, after those of the program. */
  public static NodeProcess launch(Program program, List<String> javaFlags, List<String> settings, Path output)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of("start"));
    arguments.addAll(settings);
    return launch(program.command(javaFlags, arguments), output);
  }

  /** Runs a command that starts a node in the same process, as {@code taskset} does. */
  public static NodeProcess launch(List<String> command, Path output) throws IOException {
    NodeProcess node = new NodeProcess(new ProcessBuilder(command).redirectErrorStream(true).start(), output, null);
    node.copier.start();
    return node;
  }

  /** Starts a node in a process that runs {@link ReusableNode}. */
  static NodeProcess inReusable(Process process, List<String> arguments, Path output, Runnable backToPool)
      throws IOException {
    NodeProcess node = new NodeProcess(process, output, backToPool);
    node.copier.start();
    node.send(String.join(ReusableNode.SEPARATOR, arguments));
    return node;
  }

  private void send(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
  }

  /**
   * Ends these nodes, whatever they are doing, and returns when they use no file or port. A pooled process returns to its pool if its
   * node stops soon; all others are killed. The objects must not be used afterwards.
   */
  public static void release(List<NodeProcess> nodes) throws InterruptedException {
    List<NodeProcess> stopping = new ArrayList<>();
    for (NodeProcess node : nodes) if (node.askToStop()) stopping.add(node);
    List<Process> killed = new ArrayList<>();
    long deadlineNanos = System.nanoTime() + RELEASE_MAX.toNanos();
    try {
      for (NodeProcess node : stopping) node.copier.join(Duration.ofNanos(deadlineNanos - System.nanoTime()));
    } finally {
      for (NodeProcess node : nodes) {
        if (node.idle) node.backToPool.run();
        else killed.add(node.process);
      }
      for (Process process : killed) process.toHandle().destroyForcibly();
    }
    for (Process process : killed) process.waitFor();
  }

  private boolean askToStop() {
    if (backToPool == null || port.state() != Future.State.SUCCESS) return false;
    try {
      send(ReusableNode.STOP);
      return true;
    } catch (IOException ended) {
      return false;
    }
  }

  /** Flags for Java, as the launcher chooses them on a machine with four times as much memory as this heap. */
  public static List<String> memoryFlags(int heapMegabytes, Path dumps) {
    return List.of("-Xmx" + heapMegabytes + "m", "-XX:MaxDirectMemorySize=" + heapMegabytes / 2 + "m",
        "-Dvertikv.memory.bytes=" + (4L * heapMegabytes << 20), "-XX:+ExitOnOutOfMemoryError",
        "-XX:+HeapDumpOnOutOfMemoryError", "-XX:HeapDumpPath=" + dumps);
  }

  /** Blocks until the node serves; returns the Redis port. */
  public int awaitPort() throws InterruptedException {
    awaitServing(List.of(this));
    return port.resultNow();
  }

  /**
   * Blocks until all these nodes serve. Founders wait for each other, so the end of any node ends the wait. A failure or an interruption
   * quotes the nodes that do not serve, because CI keeps no files.
   */
  public static void awaitServing(List<NodeProcess> nodes) throws InterruptedException {
    CompletableFuture<Void> all = CompletableFuture
        .allOf(nodes.stream().map(node -> node.port).toArray(CompletableFuture<?>[]::new));
    try {
      CompletableFuture.anyOf(Stream.concat(Stream.of(all), nodes.stream().map(node -> node.failedStart))
          .toArray(CompletableFuture<?>[]::new)).get(START_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw new TrialFailed("a node did not start: " + failed.getCause() + lastLinesOfUnready(nodes));
    } catch (TimeoutException late) {
      throw new TrialFailed("a node did not start in " + START_SECONDS + " s" + lastLinesOfUnready(nodes));
    } catch (InterruptedException stopped) {
      throw new InterruptedException("a node has not started yet" + lastLinesOfUnready(nodes));
    }
  }

  private static String lastLinesOfUnready(List<NodeProcess> nodes) {
    StringBuilder text = new StringBuilder();
    for (NodeProcess node : nodes) {
      if (node.port.state() == Future.State.SUCCESS) continue;
      text.append("\n").append(node.output).append(" ends with:");
      for (String line : node.lastLines) text.append("\n  ").append(line);
    }
    return text.toString();
  }

  /** Once it serves; 0: it has none. */
  public int adminPort() { return adminPort; }

  public long pid() { return process.pid(); }

  /** Blocks until the node hardly uses a processor, or the time is over. */
  public void awaitIdle(int secondsMax) throws InterruptedException {
    IdleProcesses.await(List.of(pid()), secondsMax);
  }

  public boolean isAlive() { return process.isAlive(); }

  /** True when the process ended by itself within this time. */
  public boolean endsWithin(long micros) throws InterruptedException {
    return process.waitFor(micros, TimeUnit.MICROSECONDS);
  }

  /** Waits until it has ended by itself; returns the exit code. */
  public int awaitEnd() throws InterruptedException {
    if (!process.waitFor(START_SECONDS, TimeUnit.SECONDS))
      throw new TrialFailed("the node has not ended in " + START_SECONDS + " s");
    return exitCode();
  }

  /** SIGKILL; returns when the process is gone. */
  public void kill() throws InterruptedException {
    // Through the handle: Process would close the pipe, and the node's last lines would be lost.
    process.toHandle().destroyForcibly();
    process.waitFor();
  }

  /** SIGTERM; returns the exit code. */
  public int terminate() throws InterruptedException {
    process.toHandle().destroy();
    if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS))
      throw new TrialFailed("SIGTERM did not end the node in " + STOP_SECONDS + " s");
    return exitCode();
  }

  /** Of a process that has ended. Returns once its last lines are in the file. */
  private int exitCode() throws InterruptedException {
    if (!copier.join(Duration.ofSeconds(STOP_SECONDS)))
      throw new TrialFailed("the output of the node has not ended " + STOP_SECONDS + " s after the node");
    return process.exitValue();
  }

  @Override
  public void close() { process.destroyForcibly(); }

  private void follow() {
    // The reader stays open for the next node of a pooled process. Java closes the pipe when the process ends.
    BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
    try {
      int announced = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.equals(ReusableNode.STOPPING)) {
          // The node's log ends here, as that of a killed node would.
          idle = lines.lines().anyMatch(ReusableNode.IDLE::equals);
          return;
        }
        Files.writeString(output, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        if (!line.startsWith("\tat ")) lastLines.add(line);
        if (lastLines.size() > QUOTED_LINES) lastLines.remove();
        Matcher redis = REDIS_PORT.matcher(line);
        if (redis.matches()) announced = Integer.parseInt(redis.group(1));
        Matcher admin = ADMIN_PORT.matcher(line);
        if (admin.matches()) adminPort = Integer.parseInt(admin.group(1));
        if (READY.matcher(line).matches()) port.complete(announced);
        Matcher json = JSON_READY.matcher(line);
        if (json.matches()) {
          adminPort = Integer.parseInt(json.group(1));
          port.complete(Integer.parseInt(json.group(2)));
        }
      }
      port.completeExceptionally(new IOException("it ended before it was ready, see " + output));
    } catch (IOException | UncheckedIOException failed) {
      // The pipe of a killed process may end in an error; nobody waits for its port then.
      port.completeExceptionally(failed);
    }
  }
}
