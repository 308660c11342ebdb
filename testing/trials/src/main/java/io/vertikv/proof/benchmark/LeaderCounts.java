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

  /** The store that leads most regions. */
  long leadingStore() { return Collections.max(byStore.entrySet(), Map.Entry.comparingByValue()).getKey(); }

  boolean isGathered() { return byStore.get(leadingStore()) == regions(); }

  /** Each store leads at least half of an equal share. */
  boolean isSpread() { return 2 * Collections.min(byStore.values()) * byStore.size() >= regions(); }

  @Override
  public String toString() {
    return byStore.entrySet().stream().map(store -> store.getValue() + (store.getKey() == oracleStore ? "*" : ""))
        .collect(Collectors.joining(" + "));
  }
}
