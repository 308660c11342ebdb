package io.vertikv.proof.chaos.cluster;

import io.vertikv.proof.run.Poll;
import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes up to thousands of regions, and waits until placement has spread them. Asks the first node, and never for a list of all
 * regions. All methods block.
 */
public final class EvenRegions {
  private static final int SPLIT_MINUTES_MAX = 20;
  private static final int SPREAD_MINUTES_MAX = 10;
  private static final int LOOK_MILLIS = 500;
  /** By how much a store may differ from the mean. A difference of one is always allowed. */
  private static final double TOLERANCE = 0.1;

  private final ChaosCluster cluster;
  private final int regions;

  public EvenRegions(ChaosCluster cluster, int regions) {
    this.cluster = cluster;
    this.regions = regions;
  }

  /** Splits the key space into regions of equal numbers of slots. */
  public void split() throws InterruptedException {
    try (AdminPort admin = cluster.node(0).admin()) {
      await("there are " + regions + " regions", SPLIT_MINUTES_MAX, () -> {
        if (known() >= regions) return true;
        try {
          admin.change("regions/split?even=" + regions);
        } catch (HttpTimeoutException busy) {
          // A node that splits thousands of regions may answer late. The request can be repeated.
        }
        return false;
      });
    } catch (IOException failed) {
      throw new ChaosFailed("the split into " + regions + " regions failed", failed);
    }
  }

  /** The number of regions that placement knows; 0 if it does not answer. */
  public long known() throws InterruptedException {
    return page("regions?limit=1").map(page -> page.getLong("known")).orElse(0L);
  }

  /** Keeps the leaders from gathering, and waits until each node has its share of them and of the replicas. */
  public void awaitSpread() throws IOException, InterruptedException {
    cluster.spreadLeaders();
    await("leaders and replicas are spread", SPREAD_MINUTES_MAX, this::isSpread);
  }

  /** Waits until placement moves nothing. */
  public void awaitNoOperators() throws InterruptedException {
    await("no operator runs", SPREAD_MINUTES_MAX,
        () -> page("operators?limit=1").map(page -> page.getJsonArray("running")).filter(all -> all.isEmpty())
            .isPresent());
  }

  private boolean isSpread() throws InterruptedException {
    List<JsonObject> stores = page("stores").map(page -> NodeQuestions.objects(page, "stores")).orElse(List.of());
    if (stores.size() < cluster.nodes().size()) return false;
    long replicas = stores.stream().mapToLong(store -> store.getLong("regions")).sum();
    return stores.stream().allMatch(store -> isNear(store.getLong("leaders"), (double) regions / stores.size())
        && isNear(store.getLong("regions"), (double) replicas / stores.size()));
  }

  private static boolean isNear(long count, double mean) {
    return Math.abs(count - mean) <= Math.max(1, TOLERANCE * mean);
  }

  /** Empty if the node does not answer in time. A refusal is a page without the usual fields. */
  private Optional<JsonObject> page(String path) throws InterruptedException {
    try (AdminPort admin = cluster.node(0).admin()) {
      return Optional.of(new JsonObject(admin.page("/placement/" + path)));
    } catch (IOException unanswered) {
      return Optional.empty();
    }
  }

  private static <E extends Exception> void await(String goal, int minutes, Poll.Condition<E> reached)
      throws E, InterruptedException {
    if (!Poll.until(Duration.ofMinutes(minutes), LOOK_MILLIS, reached))
      throw new ChaosFailed("not reached in " + minutes + " minutes: " + goal);
  }
}
