package io.vertikv.server.insight;

import io.vertikv.placement.driver.RegionCondition;
import io.vertikv.placement.driver.RegionHealth;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.server.admin.PageQuery;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sums over all regions of the cluster.
 *
 * @param bytes null while too many regions have no size, and the same for the keys
 * @param underReplicated the regions that have fewer replicas than are asked for
 */
record RegionTotals(int regions, Long bytes, Long keys, Map<RegionHealth, Long> byHealth, long underReplicated) {
  /** As placement counts them, from a page of /placement/regions; null if the leader is of an older release. */
  static RegionTotals of(JsonObject page) {
    JsonObject totals = page.getJsonObject("totals");
    if (totals == null) return null;
    boolean measured = totals.getBoolean("measured", true);
    return new RegionTotals(page.getInteger("known"), measured ? totals.getLong("bytes") : null,
        measured ? totals.getLong("keys") : null,
        byHealth(health -> totals.getJsonObject("health").getLong(PageQuery.word(health))),
        totals.getJsonObject("states").getLong(PageQuery.word(RegionCondition.MISSING_PEER)));
  }

  /**
   * From the rows, which have this node's newer knowledge of stores and leaders.
   *
   * @param regions more than the rows if this node knows more routes than it shows
   * @param standard the setting {@code replicas}
   */
  static RegionTotals of(List<RegionRow> rows, int regions, long standard) {
    return new RegionTotals(regions, sum(rows, RegionRow::bytes), sum(rows, RegionRow::keys),
        byHealth(health -> rows.stream().filter(row -> row.health() == health).count()),
        rows.stream().filter(row -> row.lacksVoters(standard)).count());
  }

  /** Raises the counts to what a node knows. They are not added up, because placement may have counted the same regions. */
  RegionTotals atLeast(int knownRegions, long leaderless) {
    return new RegionTotals(Math.max(regions, knownRegions), bytes, keys,
        byHealth(health -> Math.max(byHealth.get(health), health == RegionHealth.LEADERLESS ? leaderless : 0)),
        underReplicated);
  }

  private static Map<RegionHealth, Long> byHealth(ToLongFunction<RegionHealth> count) {
    return Stream.of(RegionHealth.values()).collect(Collectors.toUnmodifiableMap(health -> health, count::applyAsLong));
  }

  private static Long sum(List<RegionRow> rows, ToLongFunction<RegionRow> figure) {
    List<RegionRow> measured = rows.stream().filter(row -> row.bytes() > 0).toList();
    boolean known = !measured.isEmpty() && RegionSize.isSumKnown(rows.size(), rows.size() - measured.size());
    return known ? measured.stream().mapToLong(figure).sum() : null;
  }
}
