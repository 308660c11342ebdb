package io.vertikv.server.insight;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.driver.RegionHealth;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.txn.region.RegionRoute;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * The cluster as one node sees it at one moment: the last known state of placement, corrected by what the nodes say now. Immutable.
 *
 * @param canaries the answers to {@link CanaryReport#TOPIC}
 * @param regions all of a small cluster; of a large one, those that the page has selected
 * @param stores the rows of /placement/stores by id, with one for each store that only this node knows of
 */
record ClusterSight(long wallMillis, ClusterPulse pulse, NodeQuestions.Answers canaries,
    PlacementCopy.Readings placement, SortedMap<Long, JsonObject> stores,
    List<RegionRow> regions, RegionTotals totals) {
  /**
   * What a node knows without asking.
   *
   * @param addresses  of the stores, its own included
   * @param leaderless regions whose replica here has had no leader for a while
   * @param leaderOf   a region, as its replica here knows it; otherwise 0
   */
  record Local(Map<Long, String> addresses, List<RegionRoute> routes, Set<Long> leaderless,
      LongUnaryOperator leaderOf) {}

  static ClusterSight of(long wallMillis, ClusterPulse pulse, NodeQuestions.Answers canaries,
      PlacementCopy.Readings placement, Local local) {
    PlacementCopy.Regions told = placement.regions().value();
    List<RegionRow> regions = regions(placement.regions(), pulse.down(), local);
    int count = local.routes.size() > PlacementCopy.REGIONS_MAX
        ? Math.max(regions.size(), local.routes.size())
        : regions.size();
    RegionTotals totals = told != null && told.totals() != null
        ? told.totals()
        : RegionTotals.of(regions, count, replicas(placement));
    if (isLargeWithGaps(told)) totals = totals.atLeast(local.routes.size(), local.leaderless.size());
    return new ClusterSight(wallMillis, pulse, canaries, placement, stores(placement.stores().value(), local.addresses),
        regions, totals);
  }

  /** The setting of that name; 0 if it is not known. */
  private static long replicas(PlacementCopy.Readings placement) {
    return activity(placement, "settings").stream()
        .filter(each -> each.getString("setting").equals(PlacementSetting.REPLICAS.label()))
        .mapToLong(each -> each.getLong("value")).findFirst().orElse(0);
  }

  /** @param told null if placement has never answered */
  static SortedMap<Long, JsonObject> stores(JsonObject told, Map<Long, String> addresses) {
    SortedMap<Long, JsonObject> all = new TreeMap<>();
    addresses.forEach(
        (store, address) -> all.put(store, JsonObject.of("store", store, "state", "unknown", "address", address)));
    if (told != null) NodeQuestions.objects(told, "stores").forEach(store -> all.put(store.getLong("store"), store));
    return all;
  }

  /** A new placement leader knows only the regions that have a leader to report them, so the node's own routes fill the gaps. */
  private static List<RegionRow> regions(LastKnown.Reading<PlacementCopy.Regions> told, Set<Long> down, Local local) {
    Map<Long, RegionRow> all = new LinkedHashMap<>();
    if (told.value() != null) told.value().rows().forEach(row -> all.put(row.id(), row));
    boolean large = told.value() != null && told.value().totals() != null;
    boolean lacksRows = large
        ? told.isStale() && all.isEmpty()
        : told.value() == null || told.isStale() || !told.value().complete();
    if (lacksRows)
      local.routes.stream().limit(PlacementCopy.REGIONS_MAX)
          .forEach(route -> all.computeIfAbsent(route.region(), _ -> RegionRow.of(route)));
    if (isLargeWithGaps(told.value()))
      local.routes.stream().filter(route -> local.leaderless.contains(route.region())).limit(PlacementCopy.REGIONS_MAX)
          .forEach(route -> all.computeIfAbsent(route.region(), _ -> RegionRow.of(route)));
    return all.values().stream()
        .map(row -> row.seen(down, local.leaderless.contains(row.id()), local.leaderOf.applyAsLong(row.id()))).toList();
  }

  private static boolean isLargeWithGaps(PlacementCopy.Regions told) {
    return told != null && told.totals() != null && !told.complete();
  }

  long count(RegionHealth health) { return totals.byHealth().get(health); }

  /** Also those that only the replicas of other nodes have noticed. */
  long leaderless() {
    return pulse.answering().values().stream().mapToLong(node -> node.number("leaderless"))
        .reduce(count(RegionHealth.LEADERLESS), Math::max);
  }

  /** Placement's last warnings about too few copies and about work that it cannot do; none from an older release. */
  List<JsonObject> warnings() {
    JsonObject told = placement.stores().value();
    return told == null || !told.containsKey("warnings") ? List.of() : NodeQuestions.objects(told, "warnings");
  }

  /** The ids of the stores that match and are not removed. */
  List<Long> storesWith(Predicate<JsonObject> test) {
    return stores.values().stream().filter(store -> !store.getString("state").equals("removed")).filter(test)
        .map(store -> store.getLong("store")).toList();
  }

  /** Those that this node does not reach, or from which placement hears nothing. */
  List<Long> unreachable() {
    Set<String> silent = placement.stores().isStale() ? Set.of() : Set.of("disconnected", "down");
    return storesWith(
        store -> pulse.down().contains(store.getLong("store")) || silent.contains(store.getString("state")));
  }

  /** Whether canary writes were committed, and each store that may lead regions has reported on its own. */
  boolean areWritesConfirmed() {
    return canaries.given().values().stream().map(CanaryReport::of).anyMatch(CanaryReport::committed)
        && storesWith(store -> !canaries.given().containsKey(store.getLong("store"))).stream()
            .allMatch(this::isGateway);
  }

  boolean isGateway(long store) { return stores.get(store).getBoolean("gateway", false); }

  /** A list of the pages operators, schedulers and config; empty if placement has never answered. */
  List<JsonObject> activity(String field) {
    return activity(placement, field);
  }

  private static List<JsonObject> activity(PlacementCopy.Readings placement, String field) {
    JsonObject told = placement.activity().value();
    return told == null ? List.of() : NodeQuestions.objects(told, field);
  }
}
