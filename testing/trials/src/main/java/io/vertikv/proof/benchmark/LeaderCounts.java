package io.vertikv.proof.benchmark;

import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PlacementQuestion;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How many regions each store leads.
 *
 * @param byStore has every store, also one that leads nothing
 * @param oracleStore leads placement, and so issues the timestamps
 */
record LeaderCounts(SortedMap<Long, Long> byStore, long oracleStore) {
  /** Reads /placement/stores. Empty if the page is a refusal, or placement still waits for reports. */
  static Optional<LeaderCounts> of(JsonObject page) {
    if (!page.containsKey("stores") || page.containsKey(PlacementQuestion.Answer.AWAITS_REPORTS))
      return Optional.empty();
    SortedMap<Long, Long> byStore = new TreeMap<>();
    for (JsonObject store : NodeQuestions.objects(page, "stores"))
      byStore.put(store.getLong("store"), store.getLong("leaders"));
    return Optional.of(new LeaderCounts(byStore, page.getLong("placementLeader"))).filter(all -> all.regions() > 0);
  }

  long regions() { return byStore.values().stream().mapToLong(count -> count).sum(); }

  /** The store that most requests need: the one that leads all regions, and otherwise the one that issues timestamps. */
  long centralStore() {
    return isGathered() ? Collections.max(byStore.entrySet(), Map.Entry.comparingByValue()).getKey() : oracleStore;
  }

  boolean isGathered() { return byStore.containsValue(regions()); }

  /** Placement follows the regions' leaders some seconds later. Until then each timestamp takes a round trip. */
  boolean isGatheredWithOracle() {
    return byStore.getOrDefault(oracleStore, 0L) == regions();
  }

  /** Each store leads at least half of an equal share. */
  boolean isSpread() {
    return 2 * Collections.min(byStore.values()) * byStore.size() >= regions();
  }

  /** Each store leads at least three quarters of an equal share. */
  boolean isEven() {
    return 4 * Collections.min(byStore.values()) * byStore.size() >= 3 * regions();
  }

  /** The fewest moves of leaders that turn those counts into these. */
  long movesFrom(LeaderCounts earlier) {
    return byStore.entrySet().stream()
        .mapToLong(store -> Math.max(0, store.getValue() - earlier.byStore.getOrDefault(store.getKey(), 0L))).sum();
  }

  @Override
  public String toString() {
    return byStore.entrySet().stream().map(store -> store.getValue() + (store.getKey() == oracleStore ? "*" : ""))
        .collect(Collectors.joining(" + "));
  }
}
