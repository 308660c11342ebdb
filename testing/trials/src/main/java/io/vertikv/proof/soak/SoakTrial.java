package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.ReplicaComparison;
import io.vertikv.proof.chaos.TrialPlan;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.cluster.FaultLibrary;
import io.vertikv.proof.chaos.fault.FaultKind;
import io.vertikv.proof.chaos.fault.Nemesis;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.search.SearchClients;
import io.vertikv.proof.chaos.service.ServiceProbes;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.copy.MoveTrial;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.tikv.TikvBankLoad;
import io.vertikv.proof.tikv.TikvCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs rounds of clients, faults and backups on one cluster, and compares the copies and samples the nodes after each round, when they
 * are well and the writers rest. The searchers, the subscribers, the probes of service, the member of the event bus and the position in the
 * change feed stay for the whole run; the {@link RoundClients} are new in each round.
 *
 * <p>A restart hides a leak, so node 1 is never killed, and node 3 only in the first quarter of the run. Node 3 has the other locale, so it
 * must both read its files again and live long. Node 2 takes the remaining kills. All other faults hit any node.
 */
final class SoakTrial {
  private static final int OTHER_LOCALE_NODE = 2;
  /** The second round is the first that deletes data, and that leaves its backup to a job. */
  private static final int ROUNDS_MIN = 2;
  private static final int SEARCH_CLIENTS = 4;
  private static final int SEARCH_REQUESTS_PER_SECOND = 30;
  /** Has no common divisor with the cycles of full backups and of jobs, so every kind of chain is restored. */
  private static final int ROUNDS_PER_RESTORE = 5;
  /** A probe's pause is part of every gap. Shorter pauses would make the probes most of the load. */
  private static final int PROBES_PER_GAP = 10;
  private static final String STANDBY = "standby";
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(1);
  private static final int LOOK_MILLIS = 100;

  private final TrialPlan plan;
  private final Duration duration;
  private final Duration roundLength;
  private final Duration gapMax;
  private final PrintWriter out;
  private final ChaosCluster cluster;
  private final TikvCluster tikv;
  private final List<Integer> sqlPorts;
  /** A full disk needs a file system of its own, whose files would count as memory. */
  private final List<FaultKind> faults = new ArrayList<>(
      Stream.of(FaultKind.values()).filter(kind -> kind != FaultKind.DISK_FULL && kind != FaultKind.ALL_DOWN).toList());
  private final Map<String, SideLoad> lasting = new LinkedHashMap<>();
  private final Map<String, Long> successes = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>();
  private final GrowthVerdict growth;
  /** Null until the rounds begin. */
  private BusMember bus;
  private FeedSteps feed;
  private long beganNanos;

  private SoakTrial(TrialPlan plan, Duration duration, Duration roundLength, Duration gapMax, PrintWriter out,
      ChaosCluster cluster)
      throws IOException {
    this.plan = plan;
    this.duration = duration;
    this.roundLength = roundLength;
    this.gapMax = gapMax;
    this.out = out;
    this.cluster = cluster;
    tikv = new TikvCluster(cluster);
    sqlPorts = cluster.serveSql();
    growth = new GrowthVerdict(List.of(cluster.node(0).name(), cluster.node(OTHER_LOCALE_NODE).name(), STANDBY),
        duration);
  }

  /**
   * True when all held.
   *
   * @param roundLength how long the faults of one round go on
   * @param gapMax how long a healthy node may fail to serve the keys of a region
   */
  static boolean run(TrialPlan plan, Duration duration, Duration roundLength, Duration gapMax, PrintWriter out)
      throws IOException, InterruptedException {
    // The shape's lease is never renewed, and would keep every change. The backups and the standby take leases of their own.
    try (ChaosCluster cluster = ChaosCluster.of(plan.shape().withoutLease(), plan.nodes(), plan.mainClass(),
        plan.folder(),
        plan.with(SoakNodes.SETTINGS).with(SoakNodes.CLUSTER_SETTINGS).with(TikvBankLoad.SETTINGS).settings())) {
      return new SoakTrial(plan, duration, roundLength, gapMax, out, cluster).run();
    }
  }

  private boolean run() throws InterruptedException {
    say("soak, seed %d, in %s", plan.load().seed(), plan.folder());
    try (SoakCopies copies = new SoakCopies(cluster, plan.folder())) {
      startCluster();
      SearchClients search = fillIndexes();
      beginCopies(copies);
      playRounds(search, copies);
      say("%s", ReplicaComparison.run(cluster, plan.nodes()));
    } catch (IOException | RuntimeException failed) {
      if (!(failed instanceof TrialFailed) || failed.getCause() != null) failed.printStackTrace(out);
      problems.add(failed.toString());
    } finally {
      lasting.values().forEach(SideLoad::abandon);
      if (bus != null) bus.close();
    }
    return verdict();
  }

  private void startCluster() throws IOException, InterruptedException {
    for (ChaosNode node : cluster.nodes())
      node.runCommand(
          SoakNodes.command(plan.folder(), node.index() == OTHER_LOCALE_NODE ? SoakNodes.OTHER_LOCALE : List.of()));
    ReplicaComparison.prepare(cluster);
    try {
      cluster.preloadFaults(FaultLibrary.compile(plan.folder()));
    } catch (IOException failed) {
      faults.removeAll(FaultKind.PRELOADED);
      say("left out: slow-disk, hanging-disk and clock-step, whose library cannot be compiled: %s",
          failed.getMessage());
    }
    cluster.start();
    say("%d nodes serve, with %s; %s has %s", plan.nodes(), plan.shape(), cluster.node(OTHER_LOCALE_NODE).name(),
        String.join(" ", SoakNodes.OTHER_LOCALE));
  }

  private SearchClients fillIndexes() throws IOException, InterruptedException {
    LoadPlan load = plan.load();
    SearchClients search = SearchClients.start(cluster.endpoints(), new LoadPlan(SEARCH_CLIENTS,
        SEARCH_REQUESTS_PER_SECOND, List.of(), load.eraMillis(), load.seed(), load.folder()));
    lasting.put("search", search);
    say("the search indexes are filled");
    return search;
  }

  /** Meanwhile the node with the other locale restarts, which the faults of a short run may never ask of it. */
  private void beginCopies(SoakCopies copies) throws IOException, InterruptedException {
    ChaosNode restarted = cluster.node(OTHER_LOCALE_NODE);
    restarted.kill();
    restarted.start();
    copies.begin();
    restarted.awaitReady();
    say("the standby follows, and the first backup is taken");
  }

  private static void awaitService(ServiceProbes service) throws InterruptedException {
    if (!service.awaitAllServed(RECOVERY_MAX))
      throw new TrialFailed("the nodes do not serve all regions after the faults: " + service.longestGap());
  }

  private void playRounds(SearchClients search, SoakCopies copies) throws IOException, InterruptedException {
    lasting.put("pub/sub", BroadcastLoad.start(cluster.endpoints()));
    bus = new BusMember(cluster);
    feed = new FeedSteps(
        cluster.nodes().stream().map(node -> MoveTrial.local(cluster.login(), node.redisPort())).toList());
    SplittableRandom seeds = new SplittableRandom(plan.load().seed());
    beganNanos = System.nanoTime();
    try (ServiceProbes service = new ServiceProbes(cluster, gapMax.dividedBy(PROBES_PER_GAP))) {
      awaitService(service);
      for (int round = 1;; round++) {
        playRound(round, seeds.nextLong(), service, copies);
        compareIndexes(search);
        say("         %s", copies.compareStandby());
        sampleAll(round, copies);
        boolean last = round >= ROUNDS_MIN && elapsed().compareTo(duration) >= 0;
        if (last || round % ROUNDS_PER_RESTORE == 1) say("         %s", copies.compareRestored());
        judgeGaps(service);
        if (last) break;
        search.resume();
      }
      say("longest gap in service at a healthy node: %s", service.longestGap());
    }
    for (SideLoad side : lasting.values()) say("%s", side.finish());
    requireNone(lastingProblems());
  }

  /** Leaves the searchers and their writers paused. */
  private void compareIndexes(SearchClients search) throws InterruptedException {
    Duration began = elapsed();
    search.pauseAndCompare();
    search.forgetReplacedWrites();
    requireNone(lastingProblems());
    say("         the indexes of all nodes equal the rows, after %d s", elapsed().minus(began).toSeconds());
  }

  /** A long gap fails the trial but does not end it, so that growth is still judged. */
  private void judgeGaps(ServiceProbes service) {
    service.problem(gapMax).filter(problem -> !problems.contains(problem)).ifPresent(problem -> {
      problems.add(problem);
      say("THE TRIAL WILL FAIL: %s", problem);
    });
  }

  private void playRound(int round, long seed, ServiceProbes service, SoakCopies copies)
      throws IOException, InterruptedException {
    try (RoundClients clients = new RoundClients(plan, sqlPorts)) {
      clients.deleteData(cluster);
      clients.start(cluster.endpoints(), tikv, seed,
          Map.of("event bus", bus.counter("bus:" + round), "change feed", feed));
      String struck = strike(round, seed, service, copies, clients);
      awaitService(service);
      awaitSuccesses(clients);
      requireNone(clients.finish());
      flattened(clients.successes()).forEach((name, count) -> successes.merge(name, count, Long::sum));
      // The faults may have ended between a merge and its split.
      if (plan.shape().regions() > 1) cluster.split(plan.shape().regions());
      say("%5d s  round %d: the histories held; faults: %s", elapsed().toSeconds(), round, struck);
    }
  }

  /** Requires a new success in each count of each kind of client, so that no client and no node can get stuck unnoticed. */
  private void awaitSuccesses(RoundClients clients) throws InterruptedException {
    Map<String, Long> waiting = successesOfAll(clients);
    boolean served = Poll.until(RECOVERY_MAX, LOOK_MILLIS, () -> {
      Map<String, Long> present = successesOfAll(clients);
      waiting.entrySet().removeIf(kind -> present.get(kind.getKey()) > kind.getValue());
      return waiting.isEmpty() || !problemsOfAll(clients).isEmpty();
    });
    requireNone(problemsOfAll(clients));
    if (!served) throw new TrialFailed("these clients have no success after the faults: " + waiting.keySet());
  }

  private Map<String, Long> successesOfAll(RoundClients clients) {
    Map<String, Map<String, Long>> all = clients.successes();
    lasting.forEach((name, side) -> all.put(name, side.successes()));
    return flattened(all);
  }

  private static Map<String, Long> flattened(Map<String, Map<String, Long>> byKind) {
    Map<String, Long> all = new TreeMap<>();
    byKind.forEach((kind, counts) -> counts.forEach((name, count) -> all.put(kind + ": " + name, count)));
    return all;
  }

  private List<String> problemsOfAll(RoundClients clients) {
    return Stream.concat(clients.problems().stream(), lastingProblems().stream()).toList();
  }

  /** Takes the round's backups under its faults. Returns the faults, in words. */
  private String strike(int round, long seed, ServiceProbes service, SoakCopies copies, RoundClients clients)
      throws IOException, InterruptedException {
    boolean early = elapsed().compareTo(duration.dividedBy(4)) < 0;
    Duration until = elapsed().plus(roundLength);
    Nemesis nemesis = Nemesis.start(cluster, service, faults, seed, early ? List.of(1, OTHER_LOCALE_NODE) : List.of(1));
    try (nemesis) {
      copies.backUp(round);
      Poll.until(until.minus(elapsed()), LOOK_MILLIS,
          () -> nemesis.failure() != null || !problemsOfAll(clients).isEmpty());
    }
    if (nemesis.failure() != null) throw nemesis.failure();
    for (ChaosNode node : cluster.nodes())
      if (node.hasEndedByItself()) throw new TrialFailed(node.name() + " has ended by itself; see " + node.output());
    requireNone(problemsOfAll(clients));
    return nemesis.struckText();
  }

  private List<String> lastingProblems() {
    return lasting.values().stream().flatMap(side -> side.problems().stream()).toList();
  }

  private static void requireNone(List<String> problems) {
    if (!problems.isEmpty()) throw new TrialFailed(String.join(System.lineSeparator(), problems));
  }

  private void sampleAll(int round, SoakCopies copies) throws IOException, InterruptedException {
    for (ChaosNode node : cluster.nodes()) sample(round, node.name(), node.pid(), node.data());
    sample(round, STANDBY, copies.standbyPid(), copies.standbyData());
  }

  private void sample(int round, String name, long pid, Path data) throws IOException, InterruptedException {
    Path details = Files.createDirectories(plan.folder().resolve("samples"))
        .resolve(data.getFileName() + "-round" + round + ".txt");
    NodeSample sample = NodeSample.take(elapsed(), pid, data, details);
    growth.add(name, sample);
    say("         %-7s %s", name, sample);
  }

  private boolean verdict() {
    say("successes of the rounds' clients: %s", successes);
    growth.table().forEach(out::println);
    problems.addAll(growth.problems());
    problems.forEach(out::println);
    if (problems.isEmpty()) say("%s", growth.passed());
    else
      say("FAILED; data, output of the nodes, samples and histories are in %s; again: %s", plan.folder(), plan.again());
    return problems.isEmpty();
  }

  private Duration elapsed() { return Duration.ofNanos(System.nanoTime() - beganNanos); }

  private void say(String format, Object... arguments) { out.printf(Locale.ROOT, format + "%n", arguments); }
}
