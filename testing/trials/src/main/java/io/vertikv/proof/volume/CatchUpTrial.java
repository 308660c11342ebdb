package io.vertikv.proof.volume;

import io.vertikv.proof.chaos.PlacementView;
import io.vertikv.proof.chaos.ReplicaComparison;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Measures what it costs to bring a node up to date: one that has missed some writes, and a new one. Counts of bytes decide the verdict. Times
 * are only printed, because all nodes share this machine's processors and disk.
 */
final class CatchUpTrial {
  static final int FOUNDERS = 3;
  private static final long MB = 1_000_000;
  private static final long MIB = 1 << 20;
  private static final double RECEIVED_FLOOR = 3;
  private static final double RECEIVED_GOAL = 1.3;
  private static final double WRITTEN_FLOOR = 2;
  private static final double P99_FLOOR = 2;
  /** Of all regions. An even share is three quarters, and balancing stops a little short of it. */
  private static final double FILLED_SHARE = 0.6;
  private static final SeededKeys KEYS = SeededKeys.spread(1);
  private static final long KEY_BYTES = KEYS.nameBytes() + SeededKeys.LARGE_BYTES;
  private static final KeyClients.Pipelining PIPELINING = new KeyClients.Pipelining(4, 512);
  private static final int LOOK_MILLIS = 250;
  private static final int LOOKS_PER_LINE = 12;
  private static final int WARM_UP_MILLIS = 2_000;
  private static final int BASELINE_MILLIS = 10_000;
  private static final Duration PATIENCE = Duration.ofHours(1);
  private static final String RECEIVED = "vertikv_wire_bytes_received_total";

  enum Part {
    RETURN, FILL, ABSENCE
  }

  /**
   * @param boundedBytes written during a second absence, which exceeds {@code logBytesMax}; 0: there is none
   * @param logBytesMax  the sum of {@code log.total-size} and {@code log.retention-size}
   */
  record Plan(long dataBytes, long missedBytes, long boundedBytes, long logBytesMax, List<String> settings) {
    static final Plan MODEL = new Plan(100 * MB, 17 * MB, 100 * MB, 48 * MIB,
        List.of("--log-segment-size", "1MiB", "--log-total-size", "16MiB", "--log-retention-size", "32MiB"));

    static Plan of(int gigabytes) { return new Plan(gigabytes * 1000 * MB, gigabytes * 100 * MB, 0, 0, List.of()); }
  }

  private final ChaosCluster cluster;
  private final Plan plan;
  private final PrintWriter out;
  private final List<String> problems = new ArrayList<>();
  /** The node that is killed. Clients use the other founders. */
  private final ChaosNode away;

  CatchUpTrial(ChaosCluster cluster, Plan plan, PrintWriter out) {
    this.cluster = cluster;
    this.plan = plan;
    this.out = out;
    away = cluster.node(FOUNDERS - 1);
  }

  /** Returns what has missed its floor. */
  List<String> run(Set<Part> parts) throws IOException, InterruptedException {
    ReplicaComparison.prepare(cluster);
    cluster.startFounders();
    say("%d nodes, %s; values of %,d random bytes; %d small SETs a second are timed", FOUNDERS, cluster.shape(),
        SeededKeys.LARGE_BYTES, SteadySets.PER_SECOND);
    long beganNanos = System.nanoTime();
    write(KEYS, plan.dataBytes, () -> {});
    say("%,d MB loaded in %.0f s", plan.dataBytes / MB, secondsSince(beganNanos));
    await(away, this::isWhole);
    if (parts.contains(Part.RETURN)) missAndReturn();
    if (parts.contains(Part.FILL)) fillNewNode();
    say("%s", ReplicaComparison.run(cluster, FOUNDERS));
    if (parts.contains(Part.ABSENCE) && plan.boundedBytes > 0) stayAway();
    return problems;
  }

  private void missAndReturn() throws IOException, InterruptedException {
    double withAll;
    try (SteadySets sets = steadySets()) {
      withAll = baseline(sets);
    }
    away.kill();
    write(KEYS.withValues(2), plan.missedBytes, () -> {});
    try (SteadySets sets = steadySets(); AdminPort admin = away.admin()) {
      double without = baseline(sets);
      away.start();
      away.awaitReady();
      double starting = sets.takeP99Millis();
      sets.restart();
      long beganNanos = System.nanoTime();
      await(away, () -> admin.isReady() && admin.figure("vertikv_catch_up_regions") == 0 && isWhole());
      double during = sets.takeP99Millis();
      double received = admin.figure(RECEIVED);
      say("%s missed %,d MB, and has caught up %.1f s after its start, with %.0f snapshots", away.name(),
          plan.missedBytes / MB, secondsSince(beganNanos),
          admin.figure("vertikv_snapshots_installed_total{group=\"data\"}"));
      say("  it received %,.1f MB and wrote %,.1f MB", received / MB, (double) writtenBy(away) / MB);
      judge("bytes received for a byte missed", received / plan.missedBytes, RECEIVED_FLOOR,
          " (goal " + RECEIVED_GOAL + ")");
      say("  p99 of SET: %.1f ms with all nodes, %.1f ms without this one, %.1f ms while its Java starts on this machine",
          withAll, without, starting);
      sayLatency(sets, during, withAll);
    }
  }

  private void fillNewNode() throws IOException, InterruptedException {
    ChaosNode added = cluster.node(FOUNDERS);
    try (SteadySets sets = steadySets(); AdminPort admin = added.admin(); AdminPort founder = cluster.node(0).admin()) {
      double before = baseline(sets);
      // No replica moves until the files of the start are written, which do not depend on the data.
      founder.change("config?region-operators-max=0");
      cluster.startSpares();
      long writtenBefore = writtenBy(added);
      double receivedBefore = admin.figure(RECEIVED);
      founder.change("config?region-operators-max=256");
      sets.restart();
      long beganNanos = System.nanoTime();
      await(added, () -> view().filter(PlacementView::whole).map(PlacementView::regions).orElse(Integer.MAX_VALUE)
          * FILLED_SHARE <= admin.figure("vertikv_regions"));
      double during = sets.takeP99Millis();
      say("the new %s has %.0f replicas after %.1f s", added.name(), admin.figure("vertikv_regions"),
          secondsSince(beganNanos));
      await(added, () -> admin.figure("vertikv_engine_running_compactions") == 0);
      double written = writtenBy(added) - writtenBefore;
      double received = admin.figure(RECEIVED) - receivedBefore;
      say("  it received %,.1f MB and wrote %,.1f MB", received / MB, written / MB);
      judge("bytes written for a byte received", written / received, WRITTEN_FLOOR, "");
      sayLatency(sets, during, before);
    }
  }

  /** A node checks its log once a second, so the log may exceed its bound by the writes of a second or two. */
  private void stayAway() throws IOException, InterruptedException {
    away.kill();
    long[] mostBytes = new long[1];
    long beganNanos = System.nanoTime();
    write(KEYS.withValues(3), plan.boundedBytes, () -> {
      for (ChaosNode node : cluster.nodes())
        if (node.isUp()) mostBytes[0] = Math.max(mostBytes[0], FolderUse.of(node.data().resolve("log")).bytes());
    });
    double perSecond = plan.boundedBytes / secondsSince(beganNanos);
    say("%s stays away for %,d MB, at %.0f MB a second; the largest log of another node had %d MiB, with a bound of %d MiB",
        away.name(), plan.boundedBytes / MB, perSecond / MB, mostBytes[0] / MIB, plan.logBytesMax / MIB);
    if (mostBytes[0] > plan.logBytesMax + 2 * perSecond) problems.add("a log has outgrown its bound");
    away.start();
    away.awaitReady();
    say("%s", ReplicaComparison.run(cluster, FOUNDERS));
  }

  /** Sets the first keys that have large values. */
  private void write(SeededKeys keys, long bytes, Runnable look) throws InterruptedException {
    KeyClients.KeyJob job = new KeyClients.KeyJob(KeyPipeline.Verb.SET, keys, bytes / KEY_BYTES,
        position -> position + position / 2);
    try (KeyClients clients = KeyClients.start(cluster.node(0).redisPort(), cluster.login(), job, PIPELINING)) {
      while (!clients.endsWithin(LOOK_MILLIS)) look.run();
    }
  }

  private SteadySets steadySets() throws IOException, InterruptedException {
    // Flushes, splits and compactions after a load would make a baseline slow, and so any ratio to it good.
    IdleDisks.await(cluster.nodes());
    return SteadySets.start(List.of(cluster.node(0).redisPort(), cluster.node(1).redisPort()), cluster.login());
  }

  private static double baseline(SteadySets sets) throws InterruptedException {
    Thread.sleep(WARM_UP_MILLIS);
    sets.restart();
    Thread.sleep(BASELINE_MILLIS);
    return sets.takeP99Millis();
  }

  private Optional<PlacementView> view() throws InterruptedException {
    return PlacementView.of(cluster.nodes(), FOUNDERS).filter(PlacementView::known);
  }

  private boolean isWhole() throws InterruptedException { return view().filter(PlacementView::whole).isPresent(); }

  private interface Goal {
    boolean isReached() throws IOException, InterruptedException;
  }

  /** Prints meanwhile what the node says that it lacks. */
  private void await(ChaosNode node, Goal goal) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    try (AdminPort admin = node.admin()) {
      for (int looks = 1; !goal.isReached(); looks++) {
        if (!node.isUp()) throw new TrialFailed(node.name() + " has ended; see " + node.output());
        if (System.nanoTime() - beganNanos > PATIENCE.toNanos())
          throw new TrialFailed(node.name() + " does not catch up");
        if (looks % LOOKS_PER_LINE == 0) {
          say("  %s lacks %.0f regions and %,.0f MB; it expects %.0f s", node.name(),
              admin.figure("vertikv_catch_up_regions"),
              admin.figure("vertikv_catch_up_bytes") / MB, admin.figure("vertikv_catch_up_seconds"));
        }
        Thread.sleep(LOOK_MILLIS);
      }
    }
  }

  private static long writtenBy(ChaosNode node) throws IOException { return FileTraffic.of(node.pid()).writtenBytes(); }

  private void judge(String what, double ratio, double floor, String goal) {
    say("  %s: %.2f, floor %.0f%s", what, ratio, floor, goal);
    if (ratio > floor) problems.add(what + ": the floor is missed");
  }

  private void sayLatency(SteadySets sets, double duringMillis, double beforeMillis) {
    say("  p99 of SET meanwhile: %.1f ms, %.2f times the %.1f ms before, floor %.0f%s", duringMillis,
        duringMillis / beforeMillis, beforeMillis, P99_FLOOR,
        duringMillis > P99_FLOOR * beforeMillis ? ": MISSED" : "");
    if (duringMillis > P99_FLOOR * beforeMillis)
      say("  slow seconds, in UTC: %s", sets.secondsSlowerThan(P99_FLOOR * beforeMillis));
  }

  private static double secondsSince(long nanos) { return (System.nanoTime() - nanos) / 1e9; }

  private void say(String format, Object... arguments) {
    out.printf(Locale.ROOT, format + "%n", arguments);
    out.flush();
  }
}
