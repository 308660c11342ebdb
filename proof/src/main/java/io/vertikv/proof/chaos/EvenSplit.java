package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Cuts the key space of a new cluster before a trial begins. */
public final class EvenSplit {
  private static final long NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
  private static final int LOOK_MILLIS = 100;

  private EvenSplit() {}

  /** For a single node. */
  public static void into(int regions, int adminPort) throws IOException, InterruptedException {
    long untilNanos = System.nanoTime() + NANOS_MAX;
    try (AdminPort admin = new AdminPort(adminPort)) {
      while (new JsonObject(admin.page("/placement/regions")).getJsonArray("regions", new JsonArray())
          .size() < regions) {
        if (System.nanoTime() - untilNanos > 0) throw new ChaosFailed("there are no " + regions + " regions in time");
        admin.change("regions/split?even=" + regions);
        Thread.sleep(LOOK_MILLIS);
      }
    }
  }

  /** Into so many regions by slots, with leaders on all nodes. */
  public static void into(int regions, ChaosCluster cluster, int replicas) throws InterruptedException {
    long untilNanos = System.nanoTime() + NANOS_MAX;
    while (PlacementView.of(cluster.nodes(), replicas).map(PlacementView::regions).orElse(0) < regions) {
      if (System.nanoTime() - untilNanos > 0) throw new ChaosFailed("there are no " + regions + " regions in time");
      try (AdminPort admin = cluster.nodes().getFirst().admin()) {
        admin.change("regions/split?even=" + regions);
      } catch (IOException unanswered) {
        // Placement has no leader yet, or regions have not reported.
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }
}
