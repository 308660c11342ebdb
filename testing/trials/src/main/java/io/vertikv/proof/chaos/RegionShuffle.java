package io.vertikv.proof.chaos;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Moves leaders and replicas while other faults come and go, and counts the changes that placement reports. A rule keeps all replicas off
 * one node, which changes from time to time, so the cluster needs one node more than a region has replicas.
 */
final class RegionShuffle {
  private static final int STEPS_PER_RULE = 20;

  /** @param stores of the voters */
  private record Placed(long leader, List<Long> stores) {}

  private final ChaosCluster cluster;
  private final Random random;
  private final Map<Long, Placed> regions = new HashMap<>();
  private int steps;
  private int leaderChanges;
  private int moves;

  /** Before the nodes start. */
  RegionShuffle(ChaosCluster cluster, long seed) {
    this.cluster = cluster;
    random = new Random(seed);
    for (ChaosNode node : cluster.nodes()) node.configure("--store-labels", "node=n" + node.index());
  }

  /** Asks any node for the transfer of one leader, and waits for no result. Returns false if that node does not answer. */
  boolean step() throws InterruptedException {
    try (AdminPort admin = cluster.node(random.nextInt(cluster.nodes().size())).admin()) {
      JsonArray rows = new JsonObject(admin.page("/placement/regions")).getJsonArray("regions", new JsonArray());
      if (rows.isEmpty()) return false;
      for (int i = 0; i < rows.size(); i++) note(rows.getJsonObject(i));
      long region = rows.getJsonObject(random.nextInt(rows.size())).getLong("region");
      List<Long> stores = regions.get(region).stores;
      admin.changeOnce("regions/transfer?id=" + region + "&store=" + stores.get(random.nextInt(stores.size())));
      if (steps % STEPS_PER_RULE == 0)
        admin.changeOnce(
            "rules/put?name=away&all=true&force=true&on=node!%3Dn" + steps / STEPS_PER_RULE % cluster.nodes().size());
      steps++;
      return true;
    } catch (IOException | DecodeException unanswered) {
      return false;
    }
  }

  private void note(JsonObject row) {
    JsonArray peers = row.getJsonArray("peers");
    Placed now = new Placed(row.getLong("leaderStore"), IntStream.range(0, peers.size()).mapToObj(peers::getJsonObject)
        .filter(peer -> !peer.getString("role").equals("learner")).map(peer -> peer.getLong("store")).toList());
    Placed before = regions.put(row.getLong("region"), now);
    if (before == null) return;
    if (before.leader != now.leader) leaderChanges++;
    if (!before.stores.containsAll(now.stores)) moves++;
  }

  int leaderChanges() {
    return leaderChanges;
  }

  int moves() {
    return moves;
  }
}
