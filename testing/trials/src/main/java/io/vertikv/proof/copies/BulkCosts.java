package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.OlderBuild;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.volume.FileTraffic;
import io.vertikv.proof.volume.SteadySets;
import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The part {@code bulk}: an import, a backup at full speed and one at the default rate, and a restore into a new cluster. */
final class BulkCosts {
  private static final int WARM_UP_SECONDS_MAX = 10;
  private static final int JOB_LOOK_MILLIS = 500;
  private static final Duration CANCEL_PATIENCE = Duration.ofMinutes(3);
  /** If the jobs' threads have moved a smaller share of the backup, the trial has looked at the wrong threads. */
  private static final double SEEN_SHARE_MIN = 0.9;

  /** The CPU time of the nodes and the command together. */
  private record LoadCosts(double importSeconds, double restoreSeconds) {}

  private record MeasuredLoad(ToolProcess.Ended client, double cpuSeconds) {}

  private final CopyFixtures fixtures;
  private final CopiesPlan plan;
  private final CopiesReport report;
  private final SeededDump data;

  BulkCosts(CopyFixtures fixtures) throws IOException {
    this.fixtures = fixtures;
    plan = fixtures.plan();
    report = fixtures.report();
    data = fixtures.data();
  }

  /** @param baseline the folder of an earlier build; null: there is none */
  void run(Path baseline) throws IOException, InterruptedException {
    report.say("%,d keys with %,d bytes", data.keys(), data.bytes());
    LoadCosts before = baseline == null ? new LoadCosts(Double.NaN, Double.NaN) : costsOf(baseline);
    CopiedCluster source = fixtures.start("source", plan.regions());
    report.judge(CopyFigure.IMPORT_CPU, load(source, "import", data.file()).cpuSeconds / before.importSeconds);
    data.requireIn(source);
    Path storage = fixtures.newFolder("backup");
    FileTraffic startUp = source.tool("backup", "jobs", "list").traffic();
    backUp(source, storage, startUp);
    timeSetsDuringBackup(source);
    source.discard();

    CopiedCluster target = fixtures.start("restored", plan.regions());
    List<JobTraffic> traffic = watch(target);
    MeasuredLoad restore = load(target, "restore", storage, "--on-nodes");
    report.judge(CopyFigure.RESTORE_CPU, restore.cpuSeconds / before.restoreSeconds);
    report.judge(CopyFigure.RESTORE_CLIENT, clientPercent(restore.client, startUp, storage));
    report.judge(CopyFigure.RESTORE_NODE, busiestPercent(traffic, FileTraffic::readBytes, storage));
    data.requireIn(target);
    report.say("the restored cluster has every key");
    Folders.delete(storage);
    fixtures.leaveLoaded(target);
  }

  /** A kept folder has the figures of an earlier run with the same build, sizes, shape and flags for Java. */
  private LoadCosts costsOf(Path baseline) throws IOException, InterruptedException {
    Program program = Program.of(baseline);
    String conditions = plan.megabytes() + " MB, " + plan.shape().withRegions(plan.regions()) + ", " + program.flags();
    Path file = fixtures.kept()
        .resolve("baseline-%s-%08x.json".formatted(baseline.getFileName(), conditions.hashCode()));
    if (Files.exists(file)) {
      report.say("the baseline's figures in %s are used again", file);
    } else {
      LoadCosts costs = measureBaseline(program, OlderBuild.clusterVersion(baseline));
      Files.writeString(file, JsonObject
          .of("conditions", conditions, "importSeconds", costs.importSeconds, "restoreSeconds", costs.restoreSeconds)
          .encode());
    }
    JsonObject figures = new JsonObject(Files.readString(file));
    return new LoadCosts(figures.getDouble("importSeconds"), figures.getDouble("restoreSeconds"));
  }

  private LoadCosts measureBaseline(Program program, int clusterVersion) throws IOException, InterruptedException {
    CopiedCluster source = fixtures.start("baseline-source", plan.regions(), program, clusterVersion);
    double importSeconds = load(source, "import", data.file()).cpuSeconds;
    Path storage = fixtures.newFolder("baseline-backup");
    report.say("%s", source.tool("backup", "create", storage, "--mib-per-second", 0).lastLine());
    source.discard();
    CopiedCluster target = fixtures.start("baseline-restored", plan.regions(), program, clusterVersion);
    double restoreSeconds = load(target, "restore", storage).cpuSeconds;
    long keys = target.keyCount();
    if (keys != data.keys())
      throw new TrialFailed("the baseline has restored " + keys + " of " + data.keys() + " keys");
    target.discard();
    Folders.delete(storage);
    return new LoadCosts(importSeconds, restoreSeconds);
  }

  /** Runs a command, and counts the CPU time until the compactions after it have ended. */
  private MeasuredLoad load(CopiedCluster cluster, Object... words) throws IOException, InterruptedException {
    double beforeSeconds = cluster.cpuSeconds();
    ToolProcess.Ended client = cluster.tool(words);
    double duringSeconds = cluster.cpuSeconds() - beforeSeconds;
    report.say("%s", client.lastLine());
    cluster.awaitIdleDisks();
    double nodeSeconds = cluster.cpuSeconds() - beforeSeconds;
    report.say("CPU of the %s: %.1f s in the client, %.1f s in the nodes, and %.1f s more until they were idle",
        words[0],
        client.cpuSeconds(), duringSeconds, nodeSeconds - duringSeconds);
    return new MeasuredLoad(client, client.cpuSeconds() + nodeSeconds);
  }

  private void backUp(CopiedCluster source, Path storage, FileTraffic startUp)
      throws IOException, InterruptedException {
    List<JobTraffic> traffic = watch(source);
    ToolProcess.Ended client = source.tool("backup", "create", storage, "--on-nodes", "--cpu-percent", 100);
    report.say("%s", client.lastLine());
    report.judge(CopyFigure.BACKUP_CLIENT, clientPercent(client, startUp, storage));
    report.judge(CopyFigure.BACKUP_NODE, busiestPercent(traffic, FileTraffic::writtenBytes, storage));
  }

  /** The default rate is a small share of the processors, so this backup is cancelled once enough SETs are timed. */
  private void timeSetsDuringBackup(CopiedCluster source) throws IOException, InterruptedException {
    Path storage = fixtures.newFolder("slow-backup");
    try (SteadySets sets = SteadySets.start(source.redisPorts(), source.login())) {
      TimeUnit.SECONDS.sleep(Math.min(WARM_UP_SECONDS_MAX, plan.seconds()));
      double beforeMillis = p99Millis(sets);
      String id = ReplyParts.text(source.call("JOB", "BACKUP", storage.toString()));
      sets.restart();
      long beganNanos = System.nanoTime();
      Poll.until(Duration.ofSeconds(2L * plan.seconds()), JOB_LOOK_MILLIS, () -> !source.job(id).getBoolean("active"));
      double duringMillis = sets.takeP99Millis();
      JsonObject job = source.job(id);
      if (!job.getString("cause").isEmpty()) throw new TrialFailed("the backup has failed: " + job);
      report.say("at the default rate, the backup has moved %,d bytes in %.0f s",
          job.getBoolean("active") ? job.getLong("bytes") : sizeOf(storage), CopiesReport.secondsSince(beganNanos));
      cancel(source, id);
      double afterMillis = p99Millis(sets);
      report.say("p99 of %d SETs a second: %.1f ms before the backup, %.1f ms during it, %.1f ms after it",
          SteadySets.PER_SECOND, beforeMillis, duringMillis, afterMillis);
      // New nodes still compile their code before the backup, which would make the ratio look too good.
      report.judge(CopyFigure.BACKUP_P99, duringMillis / Math.min(beforeMillis, afterMillis));
    }
    Folders.delete(storage);
  }

  private static void cancel(CopiedCluster cluster, String id) throws IOException, InterruptedException {
    try {
      cluster.call("JOB", "CANCEL", id);
    } catch (Refusal refusal) {
      // A small backup may have finished.
      if (!cluster.job(id).getString("state").equals("succeeded")) throw refusal;
    }
    if (!Poll.until(CANCEL_PATIENCE, JOB_LOOK_MILLIS, () -> !cluster.job(id).getBoolean("active")))
      throw new TrialFailed("the cancelled backup does not end: " + cluster.job(id));
  }

  private double p99Millis(SteadySets sets) throws InterruptedException {
    sets.restart();
    TimeUnit.SECONDS.sleep(plan.seconds());
    return sets.takeP99Millis();
  }

  private static List<JobTraffic> watch(CopiedCluster cluster) throws IOException {
    List<JobTraffic> traffic = new ArrayList<>();
    for (ChaosNode node : cluster.nodes()) traffic.add(new JobTraffic(node.pid()));
    return traffic;
  }

  /** @param startUp the traffic of a command that moves no data, and mostly reads its own classes */
  private static double clientPercent(ToolProcess.Ended client, FileTraffic startUp, Path storage) throws IOException {
    FileTraffic own = client.traffic().minus(startUp);
    return 100.0 * Math.max(0, Math.max(own.readBytes(), own.writtenBytes())) / sizeOf(storage);
  }

  private double busiestPercent(List<JobTraffic> nodes, ToLongFunction<FileTraffic> direction, Path storage)
      throws IOException {
    List<Long> bytes = new ArrayList<>();
    for (JobTraffic node : nodes) bytes.add(direction.applyAsLong(node.ofEndedThreads()));
    long all = bytes.stream().mapToLong(Long::longValue).sum();
    report.say("the backup has %,d bytes; the job's threads at the nodes have moved %s", sizeOf(storage), bytes);
    return all < SEEN_SHARE_MIN * sizeOf(storage) ? Double.NaN : 100.0 * Collections.max(bytes) / all;
  }

  private static long sizeOf(Path storage) throws IOException {
    try (Stream<Path> files = Files.walk(storage)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
