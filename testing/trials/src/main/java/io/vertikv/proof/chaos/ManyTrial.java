package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.cluster.EvenRegions;
import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.tools.Main;
import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What thousands of regions on three stores cost: memory and CPU while nothing is done, how long until all of them are served
 * again when a store is killed, and how long that store, and then all of them, take to serve again. One key of each region is written
 * every time.
 */
public final class ManyTrial {
  private static final int NODES = 3;
  private static final int CALM_SECONDS = 30;
  private static final int IDLE_SECONDS = 30;
  private static final int ANSWER_MILLIS = 120_000;
  private static final int TRIES_MAX = 20;
  private static final double MIB = 1 << 20;
  /** The trial makes its own regions, and times that. */
  private static final Shape SHAPE = Shape.PRODUCTION.withRegions(1);

  private final ChaosCluster cluster;
  private final int regions;
  private final EvenRegions layout;
  private final PrintWriter out;
  private final List<String> keys;

  private ManyTrial(ChaosCluster cluster, int regions, PrintWriter out) {
    this.cluster = cluster;
    this.regions = regions;
    this.layout = new EvenRegions(cluster, regions);
    this.out = out;
    this.keys = keys(regions);
  }

  /** True when every write was taken in the end. */
  public static boolean run(Path folder, int regions, PrintWriter out) throws IOException, InterruptedException {
    try (ChaosCluster cluster = ChaosCluster.of(SHAPE, NODES, Main.class, folder, List.of("--sync", "always"))) {
      cluster.start();
      try {
        new ManyTrial(cluster, regions, out).run();
        return true;
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      }
    }
  }

  /** One for each region, when they are split evenly by slots. */
  private static List<String> keys(int regions) {
    TreeMap<Integer, String> bySlot = new TreeMap<>();
    for (int i = 0; bySlot.size() < KeyHash.SLOTS; i++)
      bySlot.putIfAbsent(KeyHash.slot(Integer.toString(i).getBytes(StandardCharsets.UTF_8)), Integer.toString(i));
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < regions; i++) keys.add(bySlot.get((int) ((long) KeyHash.SLOTS * i / regions)));
    return keys;
  }

  private void run() throws IOException, InterruptedException {
    List<ChaosNode> nodes = cluster.nodes();
    TimeUnit.SECONDS.sleep(CALM_SECONDS);
    List<ProcessUsage> before = usage();
    idle("1 region");
    long beganNanos = System.nanoTime();
    layout.split();
    say("%,d regions after %.1f s", layout.known(), seconds(beganNanos));
    say("a write to each region through %s: %.2f s", nodes.getFirst().name(), write(nodes.getFirst()));
    spread();
    write(nodes.getFirst());
    TimeUnit.SECONDS.sleep(CALM_SECONDS);
    List<ProcessUsage> after = usage();
    for (int i = 0; i < nodes.size(); i++) {
      long more = after.get(i).residentBytes() - before.get(i).residentBytes();
      say("%s: %.0f MiB resident, %.0f MiB before: %,d bytes for each region", nodes.get(i).name(),
          after.get(i).residentBytes() / MIB, before.get(i).residentBytes() / MIB, more / regions);
    }
    idle(regions + " regions");
    failover(nodes.getLast(), nodes.getFirst());
    restart(nodes.getLast());
    restartAll();
  }

  private List<ProcessUsage> usage() {
    return cluster.nodes().stream().map(node -> ProcessUsage.of(node.pid())).toList();
  }

  private void idle(String when) throws InterruptedException {
    List<ProcessUsage> from = usage();
    long fromNanos = System.nanoTime();
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    double nanos = System.nanoTime() - fromNanos;
    List<ProcessUsage> to = usage();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < from.size(); i++)
      text.append(" %.1f %%".formatted(100 * (to.get(i).cpuNanos() - from.get(i).cpuNanos()) / nanos));
    say("%s, idle: CPU of the nodes%s of a core", when, text);
  }

  private void spread() throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    layout.awaitSpread();
    say("leaders are spread over the stores after %.1f s", seconds(beganNanos));
  }

  /** Seconds until a write to each region was acknowledged; what is refused is tried again. */
  private double write(ChaosNode through) throws IOException {
    long beganNanos = System.nanoTime();
    List<String> left = keys;
    try (LoadSession session = RespSession.within(ANSWER_MILLIS, Credentials.APP).open(through.redisPort())) {
      for (int tries = 0; !left.isEmpty(); tries++) {
        List<List<String>> commands = left.stream().map(key -> List.of("SET", key, "value")).toList();
        List<WireReply> answers = session.ask(commands);
        List<String> refused = new ArrayList<>();
        for (int i = 0; i < answers.size(); i++)
          if (answers.get(i) instanceof WireReply.Failure) refused.add(left.get(i));
        if (!refused.isEmpty())
          say("  %d of %d writes are refused: %s", refused.size(), left.size(),
              answers.stream().filter(WireReply.Failure.class::isInstance).findFirst().orElseThrow());
        if (tries == TRIES_MAX) throw new ChaosFailed(refused.size() + " regions take no write");
        left = refused;
      }
    }
    return seconds(beganNanos);
  }

  private void failover(ChaosNode dying, ChaosNode through) throws IOException, InterruptedException {
    dying.kill();
    say("%s is killed: a write to each region through %s was acknowledged after %.2f s", dying.name(), through.name(),
        write(through));
  }

  private void restart(ChaosNode node) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    node.start();
    node.awaitReady();
    say("%s is started again: ready after %.2f s, and a write to each region through it took %.2f s more", node.name(),
        seconds(beganNanos), write(node));
  }

  /** Nobody knows a leader then, and all elect at the same time. */
  private void restartAll() throws IOException, InterruptedException {
    for (ChaosNode node : cluster.nodes()) node.kill();
    long beganNanos = System.nanoTime();
    for (ChaosNode node : cluster.nodes()) node.start();
    for (ChaosNode node : cluster.nodes()) node.awaitReady();
    say("all are killed and started again: they answer after %.2f s, and a write to each region through %s took %.2f s more",
        seconds(beganNanos), cluster.node(0).name(), write(cluster.node(0)));
  }

  private static double seconds(long sinceNanos) {
    return (System.nanoTime() - sinceNanos) / (double) TimeUnit.SECONDS.toNanos(1);
  }

  private void say(String format, Object... arguments) {
    out.printf(Locale.ROOT, format + "%n", arguments);
  }
}
