package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which stores vote in the placement group and in each region, and so what the loss of some stores must cost. */
record ReplicaLayout(Set<Long> placementVoters, List<Region> regions) {
  record Region(int firstSlot, int lastSlot, Set<Long> voters) {
    boolean has(int slot) { return firstSlot <= slot && slot <= lastSlot; }
  }

  /** From the pages /cluster and /placement/regions of a cluster whose regions all begin at slots. */
  static ReplicaLayout of(JsonObject clusterPage, JsonObject regionsPage) {
    JsonObject placement = NodeQuestions.objects(clusterPage, "groups").stream()
        .filter(group -> group.getString("name").equals("placement")).findFirst()
        .orElseThrow(() -> new TrialFailed("/cluster does not list the placement group"));
    Set<Long> placementVoters = NodeQuestions.objects(placement, "members").stream()
        .filter(member -> member.getBoolean("votes")).map(member -> member.getLong("store"))
        .collect(Collectors.toSet());
    List<Region> regions = NodeQuestions.objects(regionsPage, "regions").stream().map(ReplicaLayout::region).toList();
    if (regions.isEmpty()) throw new TrialFailed("placement lists no regions: " + regionsPage);
    return new ReplicaLayout(placementVoters, regions);
  }

  private static Region region(JsonObject row) {
    String[] slots = row.getString("slots").split("-", 2);
    return new Region(Integer.parseInt(slots[0]), Integer.parseInt(slots[1]),
        NodeQuestions.objects(row, "peers").stream().filter(peer -> peer.getString("role").equals("voter"))
            .map(peer -> peer.getLong("store")).collect(Collectors.toSet()));
  }

  /** The regions that have no majority without these stores. */
  List<Region> lostWithout(Set<Long> stores) {
    return regions.stream().filter(region -> !keepsMajority(region.voters, stores)).toList();
  }

  /**
   * The two stores whose loss takes the majority of most regions. The placement group must keep its own, because no write is served
   * without timestamps.
   */
  Set<Long> worstPair() {
    List<Long> stores = regions.stream().flatMap(region -> region.voters.stream()).distinct().sorted().toList();
    List<Set<Long>> pairs = new ArrayList<>();
    for (int i = 0; i < stores.size(); i++)
      for (int j = i + 1; j < stores.size(); j++) pairs.add(Set.of(stores.get(i), stores.get(j)));
    return pairs.stream().filter(pair -> keepsMajority(placementVoters, pair))
        .max(Comparator.comparingInt(pair -> lostWithout(pair).size()))
        .orElseThrow(() -> new TrialFailed("the placement group would not survive the loss of any two stores"));
  }

  private static boolean keepsMajority(Set<Long> voters, Set<Long> lost) {
    return 2 * voters.stream().filter(voter -> !lost.contains(voter)).count() > voters.size();
  }
}
