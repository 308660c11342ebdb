package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.benchmark.Competitor.Kind;
import io.vertikv.proof.benchmark.ProductionRun.Case;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** Kills the leading node of three under load, once in each round, and measures what the clients notice. */
final class LeaderFailover {
  /** @param node counted from 0 */
  private record Kill(int node, double perSecondBefore, double gapSeconds, double halfSeconds, long errors) {}

  private static final String SECTION = "kill -9 of the leading node of three, under SETs of " + ClusterWrites.CLIENTS
      + " clients at all nodes";
  /** Long enough to see leaders that move a second time after their election. */
  private static final int WATCHED_SECONDS_MIN = 10;
  private static final int WATCHED_SECONDS_MAX = 60;
  private static final int READING_MILLIS = 50;

  private final ProductionRun run;
  private final BenchmarkSettings settings;

  LeaderFailover(ProductionRun run) {
    this.run = run;
    settings = run.settings();
  }

  void measure() throws IOException, InterruptedException {
    run.measureEach(run.competitors(Kind.THIS_BUILD, Kind.OTHER_BUILD), this::cluster);
    run.report();
  }

  private void cluster(Competitor build) throws IOException, InterruptedException {
    Contender cluster = run.servers().established(build, settings.clusterShape(), List.of());
    List<Kill> kills = new ArrayList<>(List.of(killUnderLoad(cluster, settings.prepareSeconds())));
    while (kills.size() < settings.rounds()) {
      cluster = run.servers().startAgain(cluster, kills.getLast().node);
      run.servers().awaitReady(cluster, kills.getLast().node);
      kills.add(killUnderLoad(cluster, settings.prepareSeconds() / 3));
    }
    run.put(new Case(SECTION, "rate before the kill: median", Unit.PER_SECOND), cluster,
        Median.of(kills.stream().mapToDouble(Kill::perSecondBefore)));
    put(cluster, "longest gap", kills, Kill::gapSeconds);
    put(cluster, "until the rate is back at half", kills, Kill::halfSeconds);
    run.put(new Case(SECTION, "error replies in all kills", Unit.COUNT), cluster,
        kills.stream().mapToDouble(Kill::errors).sum());
  }

  private void put(Contender cluster, String title, List<Kill> kills, ToDoubleFunction<Kill> seconds) {
    run.put(new Case(SECTION, title + ": median", Unit.SECONDS), cluster,
        Median.of(kills.stream().mapToDouble(seconds)));
    run.put(new Case(SECTION, title + ": worst", Unit.SECONDS), cluster,
        kills.stream().mapToDouble(seconds).max().orElseThrow());
  }

  private Kill killUnderLoad(Contender cluster, double warmUpSeconds) throws IOException, InterruptedException {
    try (LeaderWatch leaders = new LeaderWatch(run.servers().admin(cluster, 0))) {
      leaders.awaitSettled();
      try (ClosedLoopSets load = new ClosedLoopSets(cluster, settings.keys())) {
        TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(warmUpSeconds));
        double perSecond = rate(load);
        LeaderCounts before = leaders.counts();
        int node = cluster.nodeOfStore(before.centralStore());
        load.takeLongestWaitSeconds();
        long errorsBefore = load.errors();
        run.servers().process(cluster, node).kill();
        ServedTimeline timeline = watch(load, perSecond);
        Kill kill = new Kill(node, perSecond, load.takeLongestWaitSeconds(), timeline.secondsUntilHalf().orElseThrow(),
            load.errors() - errorsBefore);
        run.note("%s, leaders %s before the kill and %s after it; the rate in each second over the earlier rate: %s"
            .formatted(cluster.name(), before, countsAt(cluster, (node + 1) % ClusterWrites.NODES), timeline));
        return kill;
      }
    }
  }

  private double rate(ClosedLoopSets load) throws InterruptedException {
    long startNanos = System.nanoTime();
    long served = load.served();
    TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(2 * settings.turnSeconds()));
    if (load.served() == served) throw new TrialFailed("no SET was served before the kill");
    return (load.served() - served) / SustainedTurns.secondsSince(startNanos);
  }

  /** Returns when the rate is back at half, and the shortest time has passed. */
  private static ServedTimeline watch(ClosedLoopSets load, double perSecondBefore) throws InterruptedException {
    long killedNanos = System.nanoTime();
    long servedBefore = load.served();
    ServedTimeline timeline = new ServedTimeline(perSecondBefore);
    while (true) {
      Thread.sleep(READING_MILLIS);
      load.requireRunning();
      double seconds = SustainedTurns.secondsSince(killedNanos);
      timeline.add(seconds, load.served() - servedBefore);
      if (seconds >= WATCHED_SECONDS_MIN && timeline.secondsUntilHalf().isPresent()) return timeline;
      if (seconds >= WATCHED_SECONDS_MAX) throw new TrialFailed("the rate is not back at half: " + timeline);
    }
  }

  private LeaderCounts countsAt(Contender cluster, int node) throws IOException, InterruptedException {
    try (LeaderWatch leaders = new LeaderWatch(run.servers().admin(cluster, node))) {
      return leaders.counts();
    }
  }
}
