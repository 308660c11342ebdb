package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs one job, and kills its client, a working node and the placement leader in turn. The storage lets the job advance in steps, so each
 * kill meets it midway at any speed. Afterwards the storage's own counts must show that the finished share was not moved again.
 */
final class JobUnderKills {
  private static final int CLIENT_AT_PERCENT = 10;
  private static final int WORKER_AT_PERCENT = 30;
  private static final int LEADER_AT_PERCENT = 50;
  private static final int STEPS = 10;
  /** The job records its progress once a second. */
  private static final int PROGRESS_MILLIS = 1_200;
  private static final Duration PROGRESS_PATIENCE = Duration.ofSeconds(8);
  private static final int LOOK_MILLIS = 250;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  /** A backup counts its progress in regions, whose sizes differ a little. */
  private static final int TOLERANCE_PERCENT = 5;
  /** A node works on at most so many ranges at once. */
  private static final int RANGES_PER_NODE = Math.min(4, Runtime.getRuntime().availableProcessors());

  /** @param moment of the storage */
  private record Kill(String victim, int finishedPercent, int moment) {}

  private final CopiedCluster cluster;
  private final MeteredS3 storage;
  private final CopiesReport report;
  private final long stepBytes;
  private final String activity;
  private final List<Kill> kills = new ArrayList<>();
  private String id;

  /** @param activity what JOB LIST shows while the job moves the data */
  JobUnderKills(CopiedCluster cluster, MeteredS3 storage, CopiesReport report, long dataBytes, String activity) {
    this.cluster = cluster;
    this.storage = storage;
    this.report = report;
    this.activity = activity;
    stepBytes = dataBytes / STEPS;
  }

  /** All nodes are up again afterwards. */
  void run(Object... command) throws IOException, InterruptedException {
    Set<String> leases = cluster.leases();
    storage.allow(0);
    // The node that takes the order coordinates the job, so the last kill usually ends the coordinator too.
    try (ToolProcess client = cluster.startTool(cluster.placementLeader(), command, storage.jobOptions())) {
      id = client.awaitJobId();
      advanceTo(CLIENT_AT_PERCENT);
      note("the client");
    }
    advanceTo(WORKER_AT_PERCENT);
    ChaosNode worker = cluster.nodes().get((cluster.placementLeader().index() + 1) % CopiedCluster.NODES);
    kill(worker, "a working node");
    step();
    advanceTo(LEADER_AT_PERCENT);
    restart(worker);
    ChaosNode leader = cluster.placementLeader();
    kill(leader, "the placement leader");
    storage.allow(Long.MAX_VALUE);
    report.say("%s", cluster.tool("backup", "jobs", "follow", id).lastLine());
    restart(leader);
    kills.forEach(this::requireFinishedRangesKept);
    if (!leases.containsAll(cluster.leases())) throw new TrialFailed("the job has left a lease: " + cluster.leases());
  }

  private void advanceTo(int percent) throws IOException, InterruptedException {
    while (finishedPercent(activeJob()) < percent) step();
  }

  private void step() throws IOException, InterruptedException {
    int before = finishedPercent(activeJob());
    storage.allow(stepBytes);
    boolean isHeld = Poll.until(PATIENCE, LOOK_MILLIS, () -> {
      activeJob();
      return storage.holdsAPart();
    });
    if (!isHeld) throw new TrialFailed("the job does not advance: " + activeJob());
    Thread.sleep(PROGRESS_MILLIS);
    // A step on an outdated figure could let a small job finish. A step may also finish no range, so the wait may end without a change.
    Poll.until(PROGRESS_PATIENCE, LOOK_MILLIS, () -> finishedPercent(activeJob()) > before);
  }

  private int finishedPercent(JsonObject job) {
    return job.getString("activity").equals(activity) ? Math.max(0, job.getInteger("percent")) : 0;
  }

  private JsonObject activeJob() throws IOException {
    cluster.requireNoCrash();
    JsonObject job = cluster.job(id);
    if (!job.getBoolean("active"))
      throw new TrialFailed("the job has ended after " + kills.size() + " of 3 kills: " + job);
    return job;
  }

  private void kill(ChaosNode node, String role) throws IOException, InterruptedException {
    note(role + (activeJob().getLong("coordinator") == node.storeId() ? ", which coordinates the job" : ""));
    node.kill();
  }

  private void note(String victim) throws IOException {
    kills.add(new Kill(victim, finishedPercent(activeJob()), storage.moveCount()));
    report.say("%s, %d %%: kill -9 of %s", activity, kills.getLast().finishedPercent, victim);
  }

  private static void restart(ChaosNode node) throws IOException, InterruptedException {
    node.start();
    node.awaitReady();
  }

  private void requireFinishedRangesKept(Kill kill) {
    Map<String, Long> parts = storage.parts();
    double percentBytes = parts.values().stream().mapToLong(Long::longValue).sum() / 100.0;
    double keptPercent = storage.bytesUntouchedSince(kill.moment) / percentBytes;
    report.say(
        "%d %% were finished at the kill of %s; %.0f %% of the parts were not moved again, and %.0f %% moved after it",
        kill.finishedPercent, kill.victim, keptPercent, storage.bytesMovedSince(kill.moment) / percentBytes);
    // A restore that repeats a range also reads the next range's first part, unless that begins a series and so a value.
    long sharedBytes = parts.entrySet().stream().filter(part -> !part.getKey().endsWith("-00000.gz"))
        .mapToLong(Map.Entry::getValue).max().orElse(0) * RANGES_PER_NODE * CopiedCluster.NODES;
    if (keptPercent < kill.finishedPercent - TOLERANCE_PERCENT - sharedBytes / percentBytes)
      throw new TrialFailed("the job has repeated finished ranges after the kill of " + kill.victim);
  }
}
