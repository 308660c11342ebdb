package io.vertikv.proof.scale;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.Main;
import io.vertikv.tools.bench.BenchCommand;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedClass;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** A single node with a fixed number of regions, and the means to load and observe it. All methods block. */
final class ScaleNode implements AutoCloseable {
  static final int REGIONS = 16;
  private static final int POLL_MILLIS = 200;
  private static final int SPLIT_POLLS_MAX = 600;
  private static final int IDLE_SECONDS_MAX = 5;

  private final NodeProcess process;
  private final Path folder;

  /** @param prefix the command that runs Java, such as taskset; may be empty */
  ScaleNode(Path folder, int loops, List<String> prefix) throws IOException {
    this.folder = Files.createTempDirectory(folder, loops + "-loops-");
    List<String> command = new ArrayList<>(prefix);
    command.addAll(Program.own(Main.class).command(List.of(),
        List.of("start", "--bind", "127.0.0.1", "--port", "0", "--admin-port", "0", "--node-port", "0", "--sync",
            "never",
            "--data", this.folder.resolve("data").toString(), "--server-event-loops", Integer.toString(loops))));
    process = NodeProcess.launch(command, this.folder.resolve("node.log"));
  }

  int port() throws InterruptedException { return process.awaitPort(); }

  long pid() { return process.pid(); }

  /** Waits for the start, stops automatic splits, and splits the key space evenly. */
  void split() throws IOException, InterruptedException {
    process.awaitPort();
    try (AdminPort admin = new AdminPort(process.adminPort())) {
      admin.change("schedulers/pause?name=split");
      for (int poll = 0; poll < SPLIT_POLLS_MAX && regions() < REGIONS; poll++) {
        admin.change("regions/split?even=" + REGIONS);
        Thread.sleep(POLL_MILLIS);
      }
    }
    requireRegions();
  }

  void requireRegions() throws IOException, InterruptedException {
    int regions = regions();
    if (regions != REGIONS) throw new TrialFailed(regions + " regions instead of " + REGIONS + ", see " + folder);
  }

  private int regions() throws IOException, InterruptedException {
    try (AdminPort admin = new AdminPort(process.adminPort())) {
      return new JsonObject(admin.page("/placement/regions")).getInteger("known", 0);
    }
  }

  /** Runs {@code vertikv bench} in this process, so that the generator stays compiled. Returns its JSON report. */
  JsonObject bench(int seconds, List<String> load) throws InterruptedException {
    List<String> options = new ArrayList<>(load);
    options.addAll(List.of("--port=" + port(), "--server-pid=" + pid(), "--seconds=" + seconds, "--warm-up=0", "--json",
        "--quiet"));
    StringWriter report = new StringWriter();
    PrintWriter writer = new PrintWriter(report, true);
    if (BenchCommand.commandLine().setOut(writer).setErr(writer).execute(options.toArray(String[]::new)) != 0)
      throw new TrialFailed("the load failed, see " + folder + ": " + report);
    return new JsonObject(report.toString());
  }

  /** Waits a few seconds at most for flushes and compactions, which would slow down another node's turn. */
  void awaitIdle() throws InterruptedException {
    process.awaitIdle(IDLE_SECONDS_MAX);
  }

  /** Whether RocksDB lets several threads insert into a memtable at once, according to its file of options. */
  boolean insertsConcurrently() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      Path options = files.filter(file -> file.getFileName().toString().matches("OPTIONS-\\d+")).max(Path::compareTo)
          .orElseThrow(() -> new TrialFailed("RocksDB has written no options in " + folder));
      return Files.readString(options).contains("allow_concurrent_memtable_write=true");
    }
  }

  /** Call this before the warm-up, because starting the flight recorder discards compiled code. */
  void recordMonitors() throws IOException, InterruptedException {
    String event = "+jdk.JavaMonitorEnter#";
    jcmd("JFR.start", "settings=none", event + "enabled=true", event + "threshold=0ms", event + "stackTrace=false");
  }

  /** The time that threads waited to enter {@code synchronized} blocks, by the class of the monitor. */
  Map<String, Long> monitorWaitNanos(Instant from, Instant to) throws IOException, InterruptedException {
    Path file = folder.resolve("monitors.jfr");
    jcmd("JFR.dump", "filename=" + file);
    Map<String, Long> waits = new HashMap<>();
    try (RecordingFile recording = new RecordingFile(file)) {
      while (recording.hasMoreEvents()) {
        RecordedEvent event = recording.readEvent();
        if (event.getStartTime().isAfter(from) && event.getStartTime().isBefore(to) && event.hasField("monitorClass")
            && event.getClass("monitorClass") instanceof RecordedClass monitor)
          waits.merge(monitor.getName(), event.getDuration().toNanos(), Long::sum);
      }
    }
    return waits;
  }

  String jcmd(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(
        List.of(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), Long.toString(pid())));
    command.addAll(List.of(words));
    return Executables.output(command, printed -> new TrialFailed("jcmd " + words[0] + " failed: " + printed));
  }

  /** Returns when the process has ended, so that its folder can be deleted. */
  @Override
  public void close() {
    process.close();
    ProcessHandle.of(pid()).ifPresent(handle -> handle.onExit().join());
  }
}
