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
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.tikv.TikvBankLoad;
import io.vertikv.proof.tikv.TikvCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Runs rounds of clients, faults and backups on one cluster, and samples the nodes at the end of each round, when they are well and idle.
 * The searchers, the subscribers and the probes of service stay for the whole run; the {@link RoundClients} are new in each round.
 *
 * <p>A restart hides a leak, so node 1 is never killed, and node 3 only in the first quarter of the run. Node 3 has the other locale, so it
 * must both read its files again and live long. Node 2 takes the remaining kills. All other faults hit any node.
 */
final class SoakTrial {
  private static final int OTHER_LOCALE_NODE = 2;
  /** The second round is the first that deletes data, and that leaves its backup to a job. */
  private static final int ROUNDS_MIN = 2;
  private static final int SEARCH_CLIENTS = 4;
  private static final int SEARCH_REQUESTS_PER_SECOND = 40;
  private static final Duration PROBE_PAUSE = Duration.ofSeconds(2);
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(1);
  private static final int LOOK_MILLIS = 100;

  private final TrialPlan plan;
  private final Duration duration;
  private final Duration roundLength;
  private final PrintWriter out;
  private final ChaosCluster cluster;
  private final TikvCluster tikv;
  private final List<Integer> sqlPorts;
  /** A full disk needs a file system of its own, whose files would count as memory. */
  private final List<FaultKind> faults = new ArrayList<>(
      Stream.of(FaultKind.values()).filter(kind -> kind != FaultKind.DISK_FULL && kind != FaultKind.ALL_DOWN).toList());
  private final Map<String, SideLoad> lasting = new LinkedHashMap<>();
  private final Map<String, Long> successes = new LinkedHashMap<>();
  private final Map<String, NodeSeries> series = new LinkedHashMap<>();
  private long beganNanos;

  private SoakTrial(TrialPlan plan, Duration duration, Duration roundLength, PrintWriter out, ChaosCluster cluster)
      throws IOException {
    this.plan = plan;
    this.duration = duration;
    this.roundLength = roundLength;
    this.out = out;
    this.cluster = cluster;
    tikv = new TikvCluster(cluster);
    sqlPorts = cluster.serveSql();
  }

  /** True when all held. @param roundLength how long the faults of one round go on */
  static boolean run(TrialPlan plan, Duration duration, Duration roundLength, PrintWriter out)
      throws IOException, InterruptedException {
    // The shape's lease is never renewed, and would keep every change. The backups and the standby take leases of their own.
    try (ChaosCluster cluster = ChaosCluster.of(plan.shape().withoutLease(), plan.nodes(), plan.mainClass(),
        plan.folder(),
        plan.with(SoakNodes.SETTINGS).with(TikvBankLoad.SETTINGS).settings())) {
      return new SoakTrial(plan, duration, roundLength, out, cluster).run();
    }
  }

  private boolean run() throws InterruptedException {
    say("soak, seed %d, in %s", plan.load().seed(), plan.folder());
    List<String> problems = new ArrayList<>();
    try (SoakCopies copies = new SoakCopies(cluster, plan.folder())) {
      startCluster();
      SearchClients search = fillIndexes();
      beginCopies(copies);
      playRounds(search, copies);
      say("%s", copies.compareStandby());
      say("%s", copies.compareRestored());
      say("%s", ReplicaComparison.run(cluster, plan.nodes()));
    } catch (TrialFailed | IOException failed) {
      problems.add(failed.toString());
    } finally {
      lasting.values().forEach(SideLoad::abandon);
    }
    return verdict(problems);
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
    SplittableRandom seeds = new SplittableRandom(plan.load().seed());
    beganNanos = System.nanoTime();
    try (ServiceProbes service = new ServiceProbes(cluster, PROBE_PAUSE)) {
      awaitService(service);
      int round = 0;
      do {
        playRound(++round, seeds.nextLong(), service, copies);
        search.forgetReplacedWrites();
        copies.awaitStandby();
        for (ChaosNode node : cluster.nodes()) sample(node.name(), node.pid(), node.data());
        sample("standby", copies.standbyPid(), copies.standbyData());
      } while (round < ROUNDS_MIN || elapsed().compareTo(duration) < 0);
      say("longest gap in service at a healthy node: %s", service.longestGap());
    }
    for (SideLoad side : lasting.values()) say("%s", side.finish());
    requireNone(lastingProblems());
  }

  private void playRound(int round, long seed, ServiceProbes service, SoakCopies copies)
      throws IOException, InterruptedException {
    try (RoundClients clients = new RoundClients(plan, sqlPorts)) {
      clients.deleteData(cluster);
      clients.start(cluster.endpoints(), tikv, seed);
      String struck = strike(round, seed, service, copies, clients);
      awaitService(service);
      awaitSuccesses(clients);
      requireNone(clients.finish());
      clients.successes().forEach((name, count) -> successes.merge(name, count, Long::sum));
      // The faults may have ended between a merge and its split.
      if (plan.shape().regions() > 1) cluster.split(plan.shape().regions());
      say("%5d s  round %d held; faults: %s", elapsed().toSeconds(), round, struck);
    }
  }

  /** Requires a new success of each kind of client, so that none can get stuck unnoticed in a long run. */
  private void awaitSuccesses(RoundClients clients) throws InterruptedException {
    Map<String, Long> waiting = successesOfAll(clients);
    boolean served = Poll.until(RECOVERY_MAX, LOOK_MILLIS, () -> {
      Map<String, Long> present = successesOfAll(clients);
      waiting.entrySet().removeIf(kind -> present.get(kind.getKey()) > kind.getValue());
      return waiting.isEmpty();
    });
    requireNone(problemsOfAll(clients));
    if (!served) throw new TrialFailed("these clients have no success after the faults: " + waiting.keySet());
  }

  private Map<String, Long> successesOfAll(RoundClients clients) {
    Map<String, Long> all = clients.successes();
    lasting.forEach((name, side) -> all.put(name, side.successes()));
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

  private void sample(String name, long pid, Path data) throws IOException, InterruptedException {
    NodeSample sample = NodeSample.take(elapsed(), pid, data);
    series.computeIfAbsent(name, NodeSeries::new).add(sample);
    say("         %-7s %s", name, sample);
  }

  private boolean verdict(List<String> problems) {
    say("successes of the rounds' clients: %s", successes);
    boolean judged = series.values().stream().anyMatch(NodeSeries::hasJudgedLife);
    for (NodeSeries node : series.values()) {
      node.table().forEach(out::println);
      problems.addAll(node.problems());
    }
    if (problems.isEmpty() && !judged && duration.compareTo(LeakRule.SPAN_MIN.multipliedBy(2)) >= 0)
      problems.add("the rounds were too few to judge growth; lower --round-seconds");
    problems.forEach(out::println);
    if (!problems.isEmpty())
      say("FAILED; data, output of the nodes and histories are in %s; again: %s", plan.folder(), plan.again());
    else if (judged) say("everything held");
    else
      say("the histories and copies held; the run was too short to judge growth, which needs %d minutes and %d rounds",
          LeakRule.SPAN_MIN.toMinutes(), LeakRule.SAMPLES_MIN);
    return problems.isEmpty();
  }

  private Duration elapsed() { return Duration.ofNanos(System.nanoTime() - beganNanos); }

  private void say(String format, Object... arguments) { out.printf(Locale.ROOT, format + "%n", arguments); }
}
