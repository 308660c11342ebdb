package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.cluster.SmallDisk;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.server.shell.ExitCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The part {@code failures}: each fault meets a job after some of its work, and must end it with the cause and without leftovers. */
final class FailingJobs {
  private static final int REGIONS = 16;
  /** The storage takes so much less than the data that the backup cannot fit. */
  private static final int DATA_OVER_ROOM = 3;
  private static final String DAMAGE = "is damaged";

  private final CopyFixtures fixtures;
  private final CopiesReport report;
  private final SeededDump data;
  private CopiedCluster cluster;
  private Set<String> leases;

  FailingJobs(CopyFixtures fixtures) throws IOException {
    this.fixtures = fixtures;
    report = fixtures.report();
    data = fixtures.smallData();
  }

  void run() throws IOException, InterruptedException {
    fixtures.discardLoaded();
    cluster = fixtures.start("failures", REGIONS);
    cluster.importFile(data);
    leases = cluster.leases();
    fillDisk();
    refuseParts();
    damagePart();
    cluster.discard();
  }

  /** The first backup of a chain has the most to clean up, because it also creates the lease for the next one. */
  private void fillDisk() throws IOException, InterruptedException {
    Path folder = fixtures.newFolder("small-disk");
    if (!SmallDisk.possible(folder))
      throw new TrialFailed("a full disk cannot be tried, because this process may not mount a file system");
    try (SmallDisk disk = SmallDisk.mount(folder)) {
      disk.fillExcept(data.bytes() / DATA_OVER_ROOM);
      Path storage = folder.resolve("backups");
      String cause = fail("No space left", "backup", "create", storage, "--incremental", "--on-nodes", "--cpu-percent",
          100);
      requireNothingLeft("a full disk", cause, filesIn(storage));
    }
  }

  private void refuseParts() throws IOException, InterruptedException {
    try (MeteredS3 storage = new MeteredS3(fixtures.newFolder("bucket"))) {
      storage.refuseAfter(data.bytes() / DATA_OVER_ROOM);
      String cause = fail(MeteredS3.REFUSAL, "backup", "create", storage.jobOptions(), "--incremental");
      if (storage.moveCount() == 0) throw new TrialFailed("the job has ended before it wrote a part: " + cause);
      requireNothingLeft("a refusing S3", cause, storage.keys());
    }
  }

  /** With {@code --replace}, the restore must find the damage before it deletes anything. Without, it meets the damage while it loads. */
  private void damagePart() throws IOException, InterruptedException {
    Path storage = fixtures.newFolder("backup");
    cluster.tool("backup", "create", storage, "--on-nodes", "--cpu-percent", 100);
    List<Path> files = filesIn(storage);
    Path part = files.stream().filter(file -> file.getFileName().toString().startsWith("part-")).toList().getLast();
    String damage = part.getFileName() + " " + DAMAGE;
    flipBit(part);
    String cause = fail(damage, "restore", storage, "--on-nodes", "--replace");
    requireNothingLeft("a damaged file, with --replace", cause, newFilesIn(storage, files));
    data.requireIn(cluster);

    cluster.call("FLUSHALL");
    cause = fail(damage, "restore", storage, "--on-nodes");
    cluster.tool("backup", "accept-restore");
    requireNothingLeft("a damaged file, into an empty cluster", cause, newFilesIn(storage, files));

    flipBit(part);
    cluster.tool("restore", storage, "--on-nodes", "--replace");
    data.requireIn(cluster);
    report.say("the repaired backup is restored with every key");
  }

  private static void flipBit(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
  }

  /** Returns the job's cause, which both the command and JOB LIST must name. */
  private String fail(String expected, Object... command) throws IOException, InterruptedException {
    try (ToolProcess client = cluster.startTool(cluster.anyNode(), command)) {
      String id = client.awaitJobId();
      String printed = client.await(ExitCode.FAILED).printed();
      JsonObject job = cluster.job(id);
      String cause = job.getString("cause");
      if (job.getBoolean("active") || !cause.contains(expected) || !printed.contains(expected))
        throw new TrialFailed("the job has not ended with \"" + expected + "\": " + job + "\n" + printed);
      return cause;
    }
  }

  private void requireNothingLeft(String fault, String cause, Collection<?> files) throws IOException {
    if (!files.isEmpty()) throw new TrialFailed(fault + " has left the files " + files);
    Set<String> now = cluster.leases();
    if (!now.equals(leases)) throw new TrialFailed(fault + " has changed the leases from " + leases + " to " + now);
    report.say("%s ends the job, and leaves no lease or file: %s", fault, cause);
  }

  private static List<Path> newFilesIn(Path storage, List<Path> before) throws IOException {
    return filesIn(storage).stream().filter(file -> !before.contains(file)).toList();
  }

  private static List<Path> filesIn(Path storage) throws IOException {
    if (!Files.exists(storage)) return List.of();
    try (Stream<Path> files = Files.walk(storage)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
