package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.load.CheckedClient;
import io.vertikv.proof.scale.load.ErrorTally;
import io.vertikv.proof.scale.load.RequestLoad;
import io.vertikv.proof.scale.load.RequestLoad.Request;
import io.vertikv.proof.scale.load.SlotPorts;
import io.vertikv.proof.scale.load.WrittenKeys;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.Main;
import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * A cluster of one size in the production shape, with its keys, and the means to load it and to measure its CPU time. That time is
 * read from /proc, so the nodes do not notice the measurement. All methods block.
 */
final class MeasuredCluster {
  /** Further nodes join later, because a cluster of five founders would have five replicas of each region. */
  static final int FOUNDERS = 3;
  static final int PIPELINE = 200;
  /** An INFO that walks through thousands of regions takes tens of seconds. */
  private static final int ANSWER_MILLIS = 180_000;
  /** Longer than a region stays awake after its last request. */
  private static final int QUIET_SECONDS_MIN = 5;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int POLL_MILLIS = 100;

  /** A plain client sends all keys to its own node. A cluster client follows the slot map that its node gives it. */
  enum ClientKind {
    PLAIN, CLUSTER
  }

  interface Steps {
    void run(MeasuredCluster cluster) throws IOException, InterruptedException;
  }

  /** Reads a figure from the nodes while they are under load. */
  interface Sampler {
    void sample() throws IOException;
  }

  /** @param figures where the results of this size go */
  record Setup(ScalePlan plan, int nodes, int regions, CostTable.Column figures, PrintWriter out) {
    /** Starts the cluster in a new folder within this one, runs the steps, and ends the nodes. */
    void run(Path folder, Steps steps) throws IOException, InterruptedException {
      Path own = Files.createDirectory(folder.resolve(nodes + "-nodes-" + regions + "-regions"));
      try (ChaosCluster processes = ChaosCluster.of(Shape.PRODUCTION.withRegions(1), FOUNDERS, nodes - FOUNDERS,
          Main.class, own, List.of("--sync", "always"))) {
        MeasuredCluster cluster = new MeasuredCluster(this, processes);
        cluster.prepare();
        steps.run(cluster);
      }
    }
  }

  private final Setup setup;
  private final ScalePlan plan;
  private final ChaosCluster processes;
  private final RegionSetUp layout;
  private final WrittenKeys written;

  private MeasuredCluster(Setup setup, ChaosCluster processes) {
    this.setup = setup;
    this.processes = processes;
    plan = setup.plan;
    layout = new RegionSetUp(processes, FOUNDERS, setup.regions);
    written = new WrittenKeys(plan.keys());
  }

  ScalePlan plan() { return plan; }

  ChaosCluster processes() { return processes; }

  CostTable.Column figures() { return setup.figures; }

  private void prepare() throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    processes.startFounders();
    layout.establish();
    say("%,d regions are spread over %d nodes, %.0f s after the start", setup.regions, setup.nodes,
        (System.nanoTime() - beganNanos) / 1e9);
    // The keys come last, because a region that remembers many requests waits for seconds between two splits.
    forAllKeys("written", processes.node(0), (client, keys) -> client.set(processes.node(0).redisPort(), keys));
  }

  void pauseSchedulers(String... names) throws IOException, InterruptedException { layout.pauseSchedulers(names); }

  void awaitBalance() throws IOException, InterruptedException { layout.awaitBalance(); }

  void awaitNoOperators() throws InterruptedException { layout.awaitNoOperators(); }

  /** Waits until a node that was started passes /readyz. */
  void awaitReady(ChaosNode node) throws InterruptedException {
    node.awaitReady();
    try (AdminPort admin = node.admin()) {
      if (!Poll.until(PATIENCE, POLL_MILLIS, admin::isReady))
        throw new TrialFailed(node.name() + " is not ready after " + PATIENCE.toMinutes() + " minutes");
    }
  }

  CheckedClient newClient(ErrorTally errors) {
    return new CheckedClient(RespSession.within(ANSWER_MILLIS, processes.login()), written, errors);
  }

  RequestLoad startLoad(Request request, ClientKind kind, ErrorTally errors) throws IOException {
    int clients = request.isAboutAllKeys() ? 1 : plan.clientsPerNode() * setup.nodes;
    return new RequestLoad(request, clients, plan.keys(), routes(kind), () -> newClient(errors));
  }

  private List<SlotPorts> routes(ClientKind kind) throws IOException {
    List<SlotPorts> routes = new ArrayList<>();
    for (ChaosNode node : processes.nodes())
      routes.add(kind == ClientKind.PLAIN ? new SlotPorts(node.redisPort()) : slotMap(node));
    return routes;
  }

  private static SlotPorts slotMap(ChaosNode node) throws IOException {
    try (RespWire wire = node.connect()) {
      WireReply reply = wire.ask("CLUSTER", "SLOTS");
      if (reply instanceof WireReply.Items) return new SlotPorts(node.redisPort(), reply);
      throw new TrialFailed(node.name() + " answers CLUSTER SLOTS with " + reply);
    }
  }

  /** Warms up and measures one load, which runs without a pause between the rounds. */
  List<CostRound> rounds(Request request, ClientKind kind) throws IOException, InterruptedException {
    return rounds(request, kind, () -> {});
  }

  /** @param sampler runs after each second of a round */
  List<CostRound> rounds(Request request, ClientKind kind, Sampler sampler) throws IOException, InterruptedException {
    ErrorTally errors = new ErrorTally();
    List<CostRound> rounds = new ArrayList<>();
    try (RequestLoad load = startLoad(request, kind, errors)) {
      TimeUnit.SECONDS.sleep(plan.warmUpSeconds());
      load.awaitNextReply();
      for (int round = 0; round < plan.rounds(); round++) {
        // Nodes never answer MOVED, so only a new map tells a client that a leader has moved.
        load.follow(routes(kind));
        CostRound before = reading(load.served());
        for (int second = 0; second < plan.seconds(); second++) {
          TimeUnit.SECONDS.sleep(1);
          sampler.sample();
        }
        load.awaitNextReply();
        rounds.add(reading(load.served()).since(before));
      }
    }
    say("%s%s: %s µs of CPU; %s a second; %s", request, kind == ClientKind.PLAIN ? "" : " by the slot map",
        each(rounds, CostRound::cpuMicros), each(rounds, CostRound::perSecond), errors);
    figures().add(ScaleCost.ERRORS, errors.total());
    return rounds;
  }

  /** The number of processors that all nodes together keep busy without any client. */
  double idleProcessors() throws InterruptedException {
    TimeUnit.SECONDS.sleep(Math.max(QUIET_SECONDS_MIN, plan.warmUpSeconds()));
    List<CostRound> rounds = new ArrayList<>();
    for (int round = 0; round < plan.rounds(); round++) {
      CostRound before = reading(0);
      TimeUnit.SECONDS.sleep(plan.seconds());
      rounds.add(reading(0).since(before));
    }
    say("idle: all nodes use %s %% of a processor", each(rounds, round -> 100 * round.processors()));
    return CostRound.median(rounds, CostRound::processors);
  }

  private CostRound reading(long served) {
    requireNoCrash();
    long cpuNanos = processes.nodes().stream().mapToLong(node -> ProcessUsage.of(node.pid()).cpuNanos()).sum();
    return new CostRound(System.nanoTime(), cpuNanos, served);
  }

  void requireNoCrash() {
    for (ChaosNode node : processes.nodes())
      if (node.hasEndedByItself()) throw new TrialFailed(node.name() + " has ended by itself, see " + node.output());
  }

  /** Fails the trial unless each key has a value that it may have. */
  void readBack(ChaosNode node) throws InterruptedException {
    forAllKeys("read back", node, (client, keys) -> client.get(node.redisPort(), keys));
  }

  /** @param send returns the keys that were not served, which are then sent again */
  private void forAllKeys(String done, ChaosNode node, BiFunction<CheckedClient, List<Integer>, List<Integer>> send)
      throws InterruptedException {
    ErrorTally errors = new ErrorTally();
    try (CheckedClient client = newClient(errors)) {
      for (List<Integer> batch : IntStream.range(0, plan.keys()).boxed().gather(Gatherers.windowFixed(PIPELINE))
          .toList()) {
        List<Integer> left = new ArrayList<>(batch);
        boolean served = Poll.until(PATIENCE, POLL_MILLIS, () -> {
          requireNoCrash();
          left.retainAll(send.apply(client, left));
          return left.isEmpty();
        });
        if (!served) throw new TrialFailed(WrittenKeys.name(left.getFirst()) + " cannot be " + done + "; " + errors);
      }
    }
    say("all keys are %s through %s; %s", done, node.name(), errors);
    figures().add(ScaleCost.ERRORS, errors.total());
  }

  private static String each(List<CostRound> rounds, ToDoubleFunction<CostRound> figure) {
    return rounds.stream().map(round -> String.format(Locale.ROOT, "%.1f", figure.applyAsDouble(round)))
        .collect(Collectors.joining(", "));
  }

  void say(String format, Object... values) {
    setup.out.println(figures().title() + ": " + String.format(Locale.ROOT, format, values));
  }
}
