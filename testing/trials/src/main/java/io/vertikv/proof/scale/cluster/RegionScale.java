package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.service.ServiceProbes;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.cluster.MeasuredCluster.ClientKind;
import io.vertikv.proof.scale.load.ErrorTally;
import io.vertikv.proof.scale.load.RequestLoad;
import io.vertikv.proof.scale.load.RequestLoad.Request;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The steps of {@code trial scale regions} at one size. */
public final class RegionScale {
  static final int NODES = 3;

  /** The parts of the trial, in the order in which they run, with their rows of the table. */
  enum Part {
    COMMANDS(ScaleCost.GET, ScaleCost.MGET, ScaleCost.SET, ScaleCost.IDLE, ScaleCost.GET_RATE),
    COUNTS(ScaleCost.INFO, ScaleCost.DBSIZE),
    /** A node writes canaries up to a minute after its metrics were read, so the CPU of reads and of rest is measured before. */
    MESSAGES(ScaleCost.MESSAGES, ScaleCost.COUNTED_GET_RATE),
    KILLS(ScaleCost.GAP, ScaleCost.READY, ScaleCost.KILL_ERRORS),
    /** The cache comes last, because it evicts the keys that the other parts read. */
    CACHE(ScaleCost.NEW_SET, ScaleCost.CACHE_SET, ScaleCost.CACHE_FACTOR, ScaleCost.CACHE_PEAK);

    private final ScaleCost[] costs;

    Part(ScaleCost... costs) { this.costs = costs; }

    @Override
    public String toString() { return name().toLowerCase(Locale.ROOT); }
  }

  private static final List<String> MESSAGE_COUNTERS = List.of("vertikv_wire_messages_sent_total",
      "vertikv_wire_requests_sent_total");
  /** Messages are counted at the same rate of GETs at both sizes, because a slower cluster would forward fewer requests. */
  private static final int COUNTED_GETS_PER_SECOND = 2_000;
  private static final int SCRAPES_MAX = 10;
  private static final int PROBED_KEYS = 16;
  private static final Duration PROBE_PAUSE = Duration.ofMillis(100);
  private static final Duration SERVICE_PATIENCE = Duration.ofMinutes(10);

  /** The messages that a node has sent so far, and when that was read. */
  private record Sent(double messages, long nanos) {}

  private record Recovery(double gapSeconds, double readySeconds) {}

  private final MeasuredCluster cluster;
  private final ScalePlan plan;
  private final CostTable.Column figures;
  private final List<ChaosNode> nodes;

  private RegionScale(MeasuredCluster cluster) {
    this.cluster = cluster;
    plan = cluster.plan();
    figures = cluster.figures();
    nodes = cluster.processes().nodes();
  }

  /** The rows that these parts fill. */
  static List<ScaleCost> costs(Set<Part> parts) {
    return Stream.concat(parts.stream().flatMap(part -> Stream.of(part.costs)), Stream.of(ScaleCost.ERRORS)).sorted()
        .toList();
  }

  static void measure(MeasuredCluster cluster, Set<Part> parts) throws IOException, InterruptedException {
    RegionScale trial = new RegionScale(cluster);
    if (parts.contains(Part.COMMANDS)) trial.measureCommands();
    if (parts.contains(Part.COUNTS)) trial.measureCounts();
    if (parts.contains(Part.MESSAGES)) trial.countMessages();
    if (parts.contains(Part.KILLS)) trial.killInTurn();
    if (parts.contains(Part.CACHE)) FullCache.measure(cluster);
  }

  /** Reads come first, because the writes leave more old versions behind on the faster cluster. */
  private void measureCommands() throws IOException, InterruptedException {
    List<CostRound> gets = cluster.rounds(Request.GET, ClientKind.PLAIN);
    figures.put(ScaleCost.GET, CostRound.median(gets, CostRound::cpuMicros));
    figures.put(ScaleCost.GET_RATE, CostRound.median(gets, CostRound::perSecond));
    figures.put(ScaleCost.MGET, cpuMicros(Request.MGET));
    figures.put(ScaleCost.SET, cpuMicros(Request.SET));
    cluster.readBack(nodes.getFirst());
    figures.put(ScaleCost.IDLE, 100 * cluster.idleProcessors() / NODES);
  }

  private void measureCounts() throws IOException, InterruptedException {
    figures.put(ScaleCost.INFO, cpuMicros(Request.INFO));
    figures.put(ScaleCost.DBSIZE, cpuMicros(Request.DBSIZE));
  }

  private double cpuMicros(Request request) throws IOException, InterruptedException {
    return CostRound.median(cluster.rounds(request, ClientKind.PLAIN), CostRound::cpuMicros);
  }

  private void countMessages() throws IOException, InterruptedException {
    ErrorTally errors = new ErrorTally();
    double[] perSecond = new double[plan.rounds()];
    try (RequestLoad load = cluster.startLoad(Request.GET, ClientKind.PLAIN, errors)) {
      load.limitRate(COUNTED_GETS_PER_SECOND);
      TimeUnit.SECONDS.sleep(plan.warmUpSeconds());
      load.awaitNextReply();
      List<Sent> before = scrapeAll();
      long servedBefore = load.served();
      long beganNanos = System.nanoTime();
      for (int round = 0; round < plan.rounds(); round++) {
        TimeUnit.SECONDS.sleep(plan.seconds());
        List<Sent> after = scrapeAll();
        for (int i = 0; i < NODES; i++) {
          perSecond[round] += (after.get(i).messages - before.get(i).messages) * 1e9
              / (after.get(i).nanos - before.get(i).nanos);
        }
        before = after;
      }
      figures.put(ScaleCost.COUNTED_GET_RATE, (load.served() - servedBefore) * 1e9 / (System.nanoTime() - beganNanos));
    }
    cluster.say("messages under GET: %s a second; %s", Arrays.stream(perSecond).mapToObj(Math::round).toList(), errors);
    figures.put(ScaleCost.MESSAGES, Median.of(Arrays.stream(perSecond)));
    figures.add(ScaleCost.ERRORS, errors.total());
  }

  private List<Sent> scrapeAll() throws IOException, InterruptedException {
    List<Sent> all = new ArrayList<>();
    for (ChaosNode node : nodes) all.add(scrape(node));
    return all;
  }

  private Sent scrape(ChaosNode node) throws IOException, InterruptedException {
    try (AdminPort admin = node.admin()) {
      for (int tries = 0; tries < SCRAPES_MAX; tries++) {
        try {
          return new Sent(messagesSent(admin.page("/metrics")), System.nanoTime());
        } catch (HttpTimeoutException late) {
          cluster.say("%s has not answered /metrics in time", node.name());
        }
      }
    }
    throw new TrialFailed("the metrics of " + node.name() + " cannot be read");
  }

  /** The sum of Raft messages and requests to other stores. A missing counter fails the trial, so that it cannot pass for 0. */
  public static double messagesSent(String metrics) {
    double sum = 0;
    for (String name : MESSAGE_COUNTERS) {
      String line = metrics.lines().filter(each -> each.startsWith(name + " ")).findFirst()
          .orElseThrow(() -> new TrialFailed("/metrics lacks " + name));
      sum += Double.parseDouble(line.substring(name.length()));
    }
    return sum;
  }

  /** Each round kills another node, so that three rounds include the placement leader. */
  private void killInTurn() throws IOException, InterruptedException {
    List<Recovery> recoveries = new ArrayList<>();
    for (int round = 0; round < plan.rounds(); round++) {
      cluster.awaitBalance();
      recoveries.add(killAndRestart(nodes.get(round % NODES)));
      figures.put(ScaleCost.GAP, recoveries.stream().mapToDouble(Recovery::gapSeconds).max().orElseThrow());
      figures.put(ScaleCost.READY, Median.of(recoveries.stream().mapToDouble(Recovery::readySeconds)));
    }
    cluster.readBack(nodes.get((plan.rounds() - 1) % NODES));
  }

  /**
   * The gap is the longer of two waits. The probes ask for the same few keys all the time, and so see the whole outage of their
   * regions. The load reaches all regions, but sees an outage only from its first request on.
   */
  private Recovery killAndRestart(ChaosNode victim) throws IOException, InterruptedException {
    ErrorTally errors = new ErrorTally();
    long gapNanos;
    RequestLoad load = cluster.startLoad(Request.GET_AND_SET, ClientKind.PLAIN, errors);
    try (load) {
      TimeUnit.SECONDS.sleep(plan.seconds());
      try (ServiceProbes probes = new ServiceProbes(cluster.processes(), PROBE_PAUSE, PROBED_KEYS)) {
        probes.faultBegins("kill -9", List.of(victim));
        load.forgetWaits();
        victim.kill();
        TimeUnit.SECONDS.sleep(plan.seconds());
        if (!probes.awaitAllServed(SERVICE_PATIENCE)) throw new TrialFailed("no service for " + probes.longestGap());
        gapNanos = probes.longestGap().nanos();
      }
    }
    // Under a load that saturates the machine, this time would mostly be the wait of Java's start for a processor.
    long startedNanos = System.nanoTime();
    victim.start();
    cluster.awaitReady(victim);
    double readySeconds = (System.nanoTime() - startedNanos) / 1e9;
    double gapSeconds = Math.max(gapNanos, load.longestWaitNanos()) / 1e9;
    cluster.requireNoCrash();
    cluster.say("%s is killed: longest gap %.1f s; ready %.1f s after its start; %s", victim.name(), gapSeconds,
        readySeconds, errors);
    figures.add(ScaleCost.KILL_ERRORS, errors.total());
    return new Recovery(gapSeconds, readySeconds);
  }
}
