package io.vertikv.proof.chaos.busy;

import io.vertikv.proof.chaos.KeyLeaders;
import io.vertikv.proof.chaos.busy.BusyLoad.Group;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * A script that never ends runs on one of three nodes, while clients of all nodes use keys of several regions. Those of its region have to wait, and are
 * told BUSY after a while; nobody else is to notice. When it is killed all go on.
 */
public final class BusyTrial {
  private static final int NODES = 3;
  private static final int REGIONS = 6;
  /** On a machine where nodes get no processor for seconds they lose their offices, script or no script. */
  private static final int TRIES_MAX = 3;
  private static final int CALM_SECONDS = 3;
  private static final int SPREAD_SECONDS_MAX = 120;
  private static final int WELL_SECONDS = 30;
  private static final int LOOK_MILLIS = 50;
  /** Longer than any script may run. */
  private static final int ANSWER_MILLIS = 90_000;
  private static final String ENDLESS = "while true do end";
  private static final String KILLED = "ERR Script killed by user";
  /** They would change whose node a region is on while that is measured. */
  private static final List<String> MOVING = List.of("split", "hot-regions", "balance-leaders",
      "balance-regions");
  /** With two regions for each node, one of which runs the script. */
  private static final Shape SHAPE = Shape.PRODUCTION.withRegions(REGIONS);

  /**
   * @param seconds how long the script runs, and how long clients are measured before
   * @param thresholdMillis the nodes' {@code busy-reply-threshold}, less than that
   * @param pauseMillis so much longer than before others may wait
   */
  record Plan(int seconds, int thresholdMillis, int pauseMillis) {}

  private final ChaosCluster cluster;
  private final Plan plan;
  private final PrintWriter out;
  /** What the client of the last script was told. */
  private WireReply end;

  private BusyTrial(ChaosCluster cluster, Plan plan, PrintWriter out) {
    this.cluster = cluster;
    this.plan = plan;
    this.out = out;
  }

  /** True when nobody but clients of the script's region has noticed it. */
  static boolean run(Path folder, Plan plan, PrintWriter out) throws IOException, InterruptedException {
    List<String> settings = List.of("--sync", "always", "--server-busy-reply-threshold", plan.thresholdMillis + "ms");
    try (ChaosCluster cluster = ChaosCluster.of(SHAPE, NODES, Main.class, folder, settings)) {
      cluster.start();
      cluster.spreadLeaders();
      try {
        return new BusyTrial(cluster, plan, out).run();
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      }
    }
  }

  private boolean run() throws IOException, InterruptedException {
    for (int i = 0; i < TRIES_MAX; i++) {
      schedulers("resume");
      awaitSpread();
      schedulers("pause");
      TimeUnit.SECONDS.sleep(CALM_SECONDS);
      KeyLeaders leaders = awaitSpread();
      BusyReport report = measure(leaders);
      report.lines().forEach(out::println);
      if (!KeyLeaders.of(cluster.nodes(), REGIONS).equals(Optional.of(leaders))) {
        say("regions have got other leaders meanwhile: that tells nothing of the script; once more");
        continue;
      }
      List<String> problems = report.problems(plan.pauseMillis);
      boolean wasKilled = end instanceof WireReply.Failure(String why) && why.startsWith(KILLED);
      if (!wasKilled) problems.add("the script was answered " + end);
      problems.forEach(problem -> say("FAILED: %s", problem));
      return problems.isEmpty();
    }
    throw new ChaosFailed("regions have got other leaders whenever a script ran");
  }

  private void schedulers(String wish) throws IOException, InterruptedException {
    try (AdminPort admin = cluster.node(0).admin()) {
      for (String scheduler : MOVING) admin.change("schedulers/" + wish + "?name=" + scheduler);
    }
  }

  /** Every node leads something, and one of them two regions. */
  private KeyLeaders awaitSpread() throws InterruptedException {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SPREAD_SECONDS_MAX);
    while (true) {
      Optional<KeyLeaders> leaders = KeyLeaders.of(cluster.nodes(), REGIONS);
      if (leaders.isPresent() && cluster.nodes().stream().allMatch(node -> leaders.get().ledBy(node) > 0))
        return leaders.get();
      if (System.nanoTime() - untilNanos > 0) throw new ChaosFailed("some node does not lead any region");
      Thread.sleep(LOOK_MILLIS);
    }
  }

  private BusyReport measure(KeyLeaders leaders) throws IOException, InterruptedException {
    String key = leaders.byKey().keySet().stream().filter(each -> leaders.ledBy(leaders.of(each)) > 1).findFirst()
        .orElseThrow();
    ChaosNode busy = leaders.of(key);
    try (BusyLoad load = new BusyLoad()) {
      for (ChaosNode node : cluster.nodes()) {
        for (String its : leaders.byKey().keySet()) {
          boolean sameNode = node == busy || leaders.of(its) == busy;
          Group group = its.equals(key) ? Group.SAME_REGION : sameNode ? Group.SAME_NODE : Group.ELSEWHERE;
          load.add(group, node.redisPort(), its);
        }
      }
      say("%d clients of %d nodes use %d regions; %s leads %d of them, and runs the script in one", load.clients(),
          NODES, REGIONS, busy.name(), leaders.ledBy(busy));
      TimeUnit.SECONDS.sleep(CALM_SECONDS);
      long calmNanos = System.nanoTime();
      TimeUnit.SECONDS.sleep(plan.seconds);
      long beganNanos = System.nanoTime();
      runScript(busy, key);
      long endedNanos = System.nanoTime();
      awaitAll(load, endedNanos);
      return new BusyReport(load.asked().stream().filter(each -> each.sentNanos() - calmNanos > 0).toList(),
          beganNanos, endedNanos);
    }
  }

  /** Until it is killed, by a client of another node. */
  private void runScript(ChaosNode busy, String key) throws IOException, InterruptedException {
    FutureTask<WireReply> script = new FutureTask<>(() -> ask(busy, "EVAL", ENDLESS, "1", key));
    Thread.ofPlatform().daemon().name("endless").start(script);
    TimeUnit.SECONDS.sleep(plan.seconds);
    long killedNanos = System.nanoTime();
    while (!script.isDone()) {
      WireReply killed = ask(cluster.node((busy.index() + 1) % NODES), "SCRIPT", "KILL");
      // A leader that has lost its office lets go of it, and the next one runs it from its start.
      if (System.nanoTime() - killedNanos > TimeUnit.SECONDS.toNanos(WELL_SECONDS))
        throw new ChaosFailed("the script does not end; SCRIPT KILL was answered " + killed);
      Thread.sleep(LOOK_MILLIS);
    }
    try {
      end = script.get();
      say("the script has ended %d ms after SCRIPT KILL", millisSince(killedNanos));
    } catch (ExecutionException lost) {
      throw new ChaosFailed("the client of the script has lost its connection", lost);
    }
  }

  private static WireReply ask(ChaosNode node, String... words) throws IOException {
    try (RespWire wire = Credentials.APP.connect(node.redisPort(), ANSWER_MILLIS)) {
      return wire.ask(words);
    }
  }

  private void awaitAll(BusyLoad load, long endedNanos) throws InterruptedException {
    if (!Poll.until(Duration.ofSeconds(WELL_SECONDS), LOOK_MILLIS, () -> load.allServedSince(endedNanos)))
      throw new ChaosFailed("some client is not served again " + WELL_SECONDS + " s after the script has ended");
    say("all clients were served again %d ms after that", millisSince(endedNanos));
  }

  private static long millisSince(long nanos) { return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos); }

  private void say(String format, Object... arguments) {
    out.printf(Locale.ROOT, format + "%n", arguments);
  }
}
