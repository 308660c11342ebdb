package io.vertikv.proof.volume;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.store.version.Feature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A single node with 1.5 GiB of memory, which the trial starts several times on one folder. All methods block. */
final class VolumeNode implements AutoCloseable {
  private static final int HEAP_MIB = 384;
  private static final int POLL_MILLIS = 250;
  private static final int REPLY_POLL_MILLIS = 20;
  private static final Duration FIRST_REPLY_MAX = Duration.ofMinutes(5);
  private static final Duration SETTLE_MAX = Duration.ofHours(1);
  /** A background check may read for hours without writing anything. */
  private static final Duration ONLY_READING_MAX = Duration.ofMinutes(2);
  /** An idle node still writes its reports and canary writes. */
  private static final long IDLE_BYTES_PER_POLL = 64 << 10;

  /** What placement knows. @param complete all ranges have been reported */
  record PlacementCounts(int regions, long keys, boolean complete) {}

  private final Program program;
  private final Map<String, String> settings;
  private final VolumePlan plan;
  private final Path folder;
  private final PrintWriter out;
  private NodeProcess process;
  private int port;

  /** @param settings by their names in the configuration file */
  VolumeNode(Program program, Map<String, String> settings, VolumePlan plan, Path folder, PrintWriter out)
      throws IOException {
    this.program = program;
    this.settings = settings;
    this.plan = plan;
    this.folder = Files.createDirectories(folder);
    this.out = out;
  }

  Path folder() { return folder; }

  Path data() { return folder.resolve("data"); }

  long pid() { return process.pid(); }

  /** Starts the node on an empty folder. */
  void create() throws IOException, InterruptedException {
    launch(Map.of(), List.of());
    plan.shape().establish(List.of(port), process.adminPort(), Feature.OLDEST);
  }

  /** Starts the node on its data, and returns the time until it has answered a GET. */
  Duration open() throws IOException, InterruptedException {
    return open(Map.of(), List.of());
  }

  /** As {@link #open()}, with further settings. @param prefix the command that runs Java */
  Duration open(Map<String, String> further, List<String> prefix) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    launch(further, prefix);
    while (true) {
      try (KeyPipeline pipeline = KeyPipeline.connect(port, plan.shape().login(), KeyPipeline.Verb.GET, plan.keys(),
          1)) {
        if (pipeline.exchange(index -> index, 0, 1).orElse(null) instanceof String refusal)
          throw new IOException(refusal);
        return Duration.ofNanos(System.nanoTime() - beganNanos);
      } catch (IOException refused) {
        if (!process.isAlive() || System.nanoTime() - beganNanos > FIRST_REPLY_MAX.toNanos())
          throw new TrialFailed("the node answers no GET after its start, see " + folder, refused);
      }
      Thread.sleep(REPLY_POLL_MILLIS);
    }
  }

  private void launch(Map<String, String> further, List<String> prefix) throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(settings);
    all.putAll(further);
    List<String> arguments = new ArrayList<>(List.of("start", "--bind", "127.0.0.1", "--port", "0", "--admin-port", "0",
        "--node-port", "0", "--data", data().toString()));
    plan.shape().settings(all)
        .forEach((name, value) -> arguments.addAll(List.of("--" + name.replace('.', '-'), value)));
    List<String> flags = new ArrayList<>(NodeProcess.memoryFlags(HEAP_MIB, folder));
    // A killed node leaves its temporary files behind.
    flags.add("-Djava.io.tmpdir=" + folder);
    flags.addAll(plan.javaFlags());
    List<String> command = new ArrayList<>(prefix);
    // The launcher sets this variable, and the resident memory depends on it.
    command.addAll(List.of("env", "MALLOC_ARENA_MAX=" + System.getenv().getOrDefault("MALLOC_ARENA_MAX", "2")));
    command.addAll(program.command(flags, arguments));
    process = NodeProcess.launch(command, folder.resolve("node.log"));
    port = process.awaitPort();
  }

  /** Stops the node with SIGTERM, so that it also writes a flight recording. */
  void stop() throws InterruptedException {
    int code = process.terminate();
    if (code != 0) throw new TrialFailed("the node has stopped with exit code " + code + ", see " + folder);
  }

  void kill() throws InterruptedException { process.kill(); }

  RespWire connect() throws IOException { return plan.shape().login().connect(port, KeyPipeline.TIMEOUT_MILLIS); }

  KeyClients clients(KeyClients.KeyJob job, KeyClients.Pipelining pipelining) {
    return KeyClients.start(port, plan.shape().login(), job, pipelining);
  }

  FileTraffic traffic() throws IOException { return FileTraffic.of(pid()); }

  /** Since the last start. */
  long peakResidentBytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/" + pid() + "/status")).stream().filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).findFirst().orElseThrow();
  }

  PlacementCounts placement() throws IOException, InterruptedException {
    try (AdminPort admin = admin()) {
      JsonObject page = new JsonObject(admin.page("/placement/regions"));
      if (!page.containsKey("known")) return new PlacementCounts(0, 0, false);
      // Release 1.0.0 has no totals.
      long keys = page.containsKey("totals")
          ? page.getJsonObject("totals").getLong("keys")
          : sumOfKeys(page.getJsonArray("regions"));
      return new PlacementCounts(page.getInteger("known"), keys, page.getLong("gaps") == 0);
    }
  }

  private static long sumOfKeys(JsonArray regions) {
    long keys = 0;
    for (int i = 0; i < regions.size(); i++) keys += regions.getJsonObject(i).getLong("keys");
    return keys;
  }

  private AdminPort admin() { return new AdminPort(process.adminPort(), plan.shape().defaultLogin()); }

  /** How long a node with so much data must leave its files alone to count as idle. Other waits are multiples of this time. */
  static Duration quietTime(long dataBytes) {
    return Duration.ofMillis(Math.clamp(3_000 * dataBytes / VolumeReport.GB, 500, 3_000));
  }

  /** Waits until flushes, compactions and background reads have ended. Returns how long they went on. */
  Duration settle(long dataBytes, CpuMeter cpu) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    long wroteNanos = beganNanos;
    long busyNanos = beganNanos;
    for (FileTraffic before = traffic(); System.nanoTime() - beganNanos < SETTLE_MAX.toNanos();) {
      Thread.sleep(POLL_MILLIS);
      cpu.sample();
      FileTraffic after = traffic();
      FileTraffic added = after.minus(before);
      before = after;
      long now = System.nanoTime();
      if (added.writtenBytes() > IDLE_BYTES_PER_POLL) wroteNanos = now;
      if (added.writtenBytes() + added.readBytes() > IDLE_BYTES_PER_POLL) busyNanos = now;
      boolean quiet = now - busyNanos >= quietTime(dataBytes).toNanos();
      if (!quiet && now - wroteNanos < ONLY_READING_MAX.toNanos()) continue;
      if (!isEngineWorking()) {
        if (!quiet) out.println("  the idle node goes on reading its files, which the following figures include");
        return Duration.ofNanos(busyNanos - beganNanos);
      }
      wroteNanos = now;
      busyNanos = now;
    }
    throw new TrialFailed("compactions have not ended in " + SETTLE_MAX.toMinutes() + " minutes, see " + folder);
  }

  void settle(long dataBytes) throws IOException, InterruptedException { settle(dataBytes, new CpuMeter(pid())); }

  /** A compaction that waits for a sync neither reads nor writes. */
  private boolean isEngineWorking() throws IOException, InterruptedException {
    try (AdminPort admin = admin()) {
      return admin.figure("vertikv_engine_running_compactions") + admin.figure("vertikv_engine_running_flushes") > 0;
    }
  }

  /** Waits until the tables and blob files have at most this size. Returns false if they do not shrink in time. */
  boolean shrinksTo(long bytes, Duration timeout) throws InterruptedException {
    return Poll.until(timeout, POLL_MILLIS, () -> FolderUse.of(data()).engineBytes() <= bytes);
  }

  /** Returns when the process has ended, so that its folder can be deleted. */
  @Override
  public void close() {
    if (process == null || !process.isAlive()) return;
    process.close();
    ProcessHandle.of(pid()).ifPresent(handle -> handle.onExit().join());
  }
}
