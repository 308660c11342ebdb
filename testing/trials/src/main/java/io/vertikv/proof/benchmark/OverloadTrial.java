package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.CrowdClients.Size;
import io.vertikv.proof.benchmark.ModestClients.Sample;
import io.vertikv.proof.benchmark.OverloadReport.Step;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Offers one cluster a load from few clients and then from a crowd, beside {@link ModestClients}. All methods block. */
final class OverloadTrial {
  static final int PIPELINE = 16;
  private static final int SOME_CLIENTS = 255;
  /** So much of a step's time passes before it is measured. Its errors count from the start. */
  static final double LEAD_SHARE = 0.25;
  private static final int RECOVERY_SECONDS_MAX = 15;
  /** A modest client is as fast as before once its requests have taken less than twice its earlier p99 for a second. */
  private static final double SLOWDOWN_MAX = 2;
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int LOOK_MILLIS = 100;
  private static final int IDLE_SECONDS_MAX = 1;

  /**
   * @param warmUpSeconds for each load
   * @param pairs of turns of few clients and the crowd
   */
  record Settings(int connections, int keys, double stepSeconds, double warmUpSeconds, int pairs) {}

  private final Contenders servers;
  private final Contender cluster;
  private final Settings settings;
  private final PrintWriter out;

  OverloadTrial(Contenders servers, Contender cluster, Settings settings, PrintWriter out) {
    this.servers = servers;
    this.cluster = cluster;
    this.settings = settings;
    this.out = out;
  }

  /** Returns false after an error reply, or a change of leaders that placement has not ordered. */
  boolean measure(CrowdRequest load, String layout) throws IOException, InterruptedException {
    Consumer<ByteBuffer> requests = load.requestsTo(cluster, settings.keys);
    try (ModestClients modest = new ModestClients(cluster)) {
      for (int pipeline : List.of(PIPELINE, 1))
        step(new Size(ClusterWrites.CLIENTS, pipeline, CrowdClients.UNLIMITED), settings.warmUpSeconds / 2, requests,
            modest);
      return judge(load.title() + ", " + layout, modest, report -> steps(report, requests, modest));
    }
  }

  /** The steps of one load, from few clients to the crowd. */
  interface Steps {
    List<Step> run(OverloadReport report) throws IOException, InterruptedException;
  }

  /** Runs the steps, and prints what follows their table. Returns as {@link #measure} does. */
  boolean judge(String title, ModestClients modest, Steps load) throws IOException, InterruptedException {
    long changesBefore = unorderedLeaderChanges();
    List<Step> steps = load.run(new OverloadReport(out, title));
    double recoverySeconds = awaitRecovery(modest, SLOWDOWN_MAX * steps.getFirst().setMillis());
    long changes = Math.max(0, unorderedLeaderChanges() - changesBefore);
    out.println(BenchmarkTable.text("The modest clients are as fast as before %.1f s after the crowd has gone. ",
        recoverySeconds) + "Changes of leaders that placement has not ordered: " + changes + ".");
    Map<String, Long> errors = new TreeMap<>();
    for (Step step : steps) step.errors().forEach((text, count) -> errors.merge(text, count, Long::sum));
    errors.forEach((text, count) -> out.println(count + " times: " + text));
    return errors.isEmpty() && changes == 0;
  }

  /** A crowd without pipelines is compared with few clients without pipelines, and the offered rates with the best of all few clients. */
  private List<Step> steps(OverloadReport report, Consumer<ByteBuffer> requests, ModestClients modest)
      throws IOException, InterruptedException {
    List<Step> steps = new ArrayList<>();
    Step best = null;
    double peak = 0;
    for (int pipeline : List.of(1, PIPELINE)) {
      List<Step> few = new ArrayList<>();
      for (int clients : pipeline == 1 ? List.of(ClusterWrites.CLIENTS, SOME_CLIENTS) : List.of(ClusterWrites.CLIENTS))
        few.add(step(new Size(clients, pipeline, CrowdClients.UNLIMITED), settings.stepSeconds, requests, modest));
      for (Step step : few) if (best == null || step.perSecond() > best.perSecond()) best = step;
      peak = best.perSecond();
      if (pipeline == 1)
        few.add(
            step(new Size(settings.connections, 1, CrowdClients.UNLIMITED), settings.stepSeconds, requests, modest));
      for (Step step : few) report.add(step, "", peak);
      steps.addAll(few);
    }
    for (double factor : List.of(0.5, 2.0, 10.0)) {
      steps.add(step(new Size(settings.connections, PIPELINE, factor * peak), settings.stepSeconds, requests, modest));
      report.add(steps.getLast(), BenchmarkTable.text(", %.1f times the peak", factor), peak);
    }
    steps.addAll(pairs(report, best.size(), steps.getLast().size(), requests, modest));
    return steps;
  }

  /** The machine's speed changes within a minute, and so does that of new nodes. So only turns that follow each other give a fair ratio. */
  private List<Step> pairs(OverloadReport report, Size few, Size crowd, Consumer<ByteBuffer> requests,
      ModestClients modest) throws IOException, InterruptedException {
    List<Step> ofFew = new ArrayList<>();
    List<Step> ofCrowd = new ArrayList<>();
    for (int pair = 0; pair < settings.pairs; pair++) {
      // What the crowd has left behind would slow the few clients.
      cluster.awaitIdle(IDLE_SECONDS_MAX);
      ofFew.add(step(few, settings.stepSeconds, requests, modest));
      ofCrowd.add(step(crowd, settings.stepSeconds, requests, modest));
    }
    if (settings.pairs > 0) report.addPairs(ofFew, ofCrowd);
    return Stream.concat(ofFew.stream(), ofCrowd.stream()).toList();
  }

  private Step step(Size size, double seconds, Consumer<ByteBuffer> requests, ModestClients modest)
      throws IOException, InterruptedException {
    try (CrowdClients crowd = new CrowdClients(cluster, size, requests)) {
      TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(LEAD_SHARE * seconds));
      List<Sample> all = new ArrayList<>(modest.take());
      double perSecond = crowd.perSecondFor((1 - LEAD_SHARE) * seconds);
      List<Sample> measured = modest.take();
      all.addAll(measured);
      Map<String, Long> errors = crowd.takeErrors();
      for (Sample sample : all) if (sample.error() != null) errors.merge(sample.error(), 1L, Long::sum);
      return new Step(size, perSecond, errors, ModestClients.p99Millis(measured, "GET"),
          ModestClients.p99Millis(measured, "SET"));
    }
  }

  /** Returns the seconds until the last slow request was answered. */
  private static double awaitRecovery(ModestClients modest, double millisMax) throws InterruptedException {
    long goneNanos = System.nanoTime();
    long slowNanos = goneNanos;
    long answeredNanos = goneNanos;
    while (answeredNanos - slowNanos < QUIET_NANOS) {
      if (SustainedTurns.secondsSince(goneNanos) > RECOVERY_SECONDS_MAX) return RECOVERY_SECONDS_MAX;
      Thread.sleep(LOOK_MILLIS);
      for (Sample sample : modest.take()) {
        answeredNanos = sample.answeredNanos();
        if (sample.millis() > millisMax && answeredNanos - slowNanos > 0) slowNanos = answeredNanos;
      }
    }
    return (double) (slowNanos - goneNanos) / QUIET_NANOS;
  }

  /** The terms of all groups, less one for each operator that placement has ended: a transfer takes one term. */
  private long unorderedLeaderChanges() throws IOException, InterruptedException {
    Map<Long, Long> terms = new HashMap<>();
    double operators = 0;
    for (int node = 0; node < cluster.allPorts().size(); node++) {
      try (AdminPort admin = servers.admin(cluster, node)) {
        for (JsonObject group : NodeQuestions.objects(new JsonObject(admin.page("/cluster")), "groups"))
          terms.merge(group.getLong("group"), group.getLong("term"), Math::max);
        operators += admin.figure("vertikv_placement_operators_finished_total{status=\"succeeded\"}");
      }
    }
    return terms.values().stream().mapToLong(Long::longValue).sum() - (long) operators;
  }
}
