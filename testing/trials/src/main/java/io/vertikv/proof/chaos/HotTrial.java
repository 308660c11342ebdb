package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/**
 * All load is on a range that one node leads; the others are idle. Its region is split by load, and the parts' leaders move,
 * until every node does its share. Not one request may fail meanwhile.
 */
public final class HotTrial {
  private static final int NODES = 3;
  private static final int REPLICAS = 3;
  private static final int LOOK_MILLIS = 1_000;
  private static final int REPORT_SECONDS = 10;
  private static final int BEFORE_SECONDS = 20;
  private static final int AFTER_SECONDS = 20;
  private static final int MINUTES_MAX = 10;
  /** What a node leads differs from the mean by no more. */
  private static final double EVEN = 0.35;
  /** A region that bears a tenth of what this machine's slowest disk lets through is worth a split here. */
  private static final long SPLIT_LOAD = 1 << 20;
  private static final long HOT_LOAD_MIN = 64 << 10;
  private static final List<String> SPREADING = List.of("split", "hot-regions");
  /** The load must split the first region. */
  private static final Shape SHAPE = Shape.PRODUCTION.withRegions(1);

  private final ChaosCluster cluster;
  private final HotLoad load;
  private final PrintWriter out;
  private long shownDone;
  private long shownNanos = System.nanoTime();

  private HotTrial(ChaosCluster cluster, HotLoad load, PrintWriter out) {
    this.cluster = cluster;
    this.load = load;
    this.out = out;
  }

  /** True when every node has its share in the end, and no request has failed. */
  public static boolean run(Path folder, int clients, PrintWriter out) throws IOException, InterruptedException {
    try (ChaosCluster cluster = ChaosCluster.of(SHAPE, NODES, Main.class, folder, List.of("--sync", "always"))) {
      cluster.start();
      cluster.spreadLeaders();
      HotLoad load = HotLoad.start(cluster.nodes(), clients);
      try {
        new HotTrial(cluster, load, out).run();
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      } finally {
        load.stop();
      }
      load.problems().forEach(problem -> out.println("FAILED: " + problem));
      return load.problems().isEmpty();
    }
  }

  private void run() throws IOException, InterruptedException {
    try (AdminPort admin = cluster.node(0).admin()) {
      for (String scheduler : SPREADING) admin.change("schedulers/pause?name=" + scheduler);
      admin.change("config?split-load=" + SPLIT_LOAD + "&hot-load-min=" + HOT_LOAD_MIN);
      TimeUnit.SECONDS.sleep(BEFORE_SECONDS);
      show("before");
      for (String scheduler : SPREADING) admin.change("schedulers/resume?name=" + scheduler);
    }
    long beganNanos = System.nanoTime();
    for (int looks = 1; !isSpread(); looks++) {
      if (System.nanoTime() - beganNanos > TimeUnit.MINUTES.toNanos(MINUTES_MAX))
        throw new ChaosFailed("the load is not spread after " + MINUTES_MAX + " minutes");
      if (looks % REPORT_SECONDS == 0) show("");
      Thread.sleep(LOOK_MILLIS);
    }
    say("every node leads its share, after %d s", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos));
    show("");
    TimeUnit.SECONDS.sleep(AFTER_SECONDS);
    show("after");
  }

  private Optional<PlacementView> view() throws InterruptedException {
    return PlacementView.of(cluster.nodes(), REPLICAS);
  }

  private boolean isSpread() throws InterruptedException {
    PlacementView view = view().orElse(null);
    if (view == null || !view.known() || view.shares().size() < NODES) return false;
    double mean = view.shares().values().stream().mapToLong(PlacementView.Share::load).average().orElse(0);
    return mean > 0
        && view.shares().values().stream().allMatch(share -> Math.abs(share.load() - mean) <= EVEN * mean);
  }

  /** Requests a second since this was last shown, and what each node leads of the load. */
  private void show(String when) throws InterruptedException {
    long nowNanos = System.nanoTime();
    long done = load.done();
    double perSecond = (done - shownDone) * (double) TimeUnit.SECONDS.toNanos(1) / (nowNanos - shownNanos);
    shownDone = done;
    shownNanos = nowNanos;
    StringJoiner shares = new StringJoiner(", ");
    PlacementView view = view().orElseThrow(() -> new ChaosFailed("placement does not answer"));
    long total = Math.max(1, view.shares().values().stream().mapToLong(PlacementView.Share::load).sum());
    view.shares().forEach((store, share) -> shares.add("store %d: %d regions led, %d %%".formatted(store,
        share.leaders(), 100 * share.load() / total)));
    say("%-6s %,7.0f requests/s, %d regions; %s", when, perSecond, view.regions(), shares);
  }

  private void say(String format, Object... arguments) {
    out.printf(Locale.ROOT, format + "%n", arguments);
  }
}
