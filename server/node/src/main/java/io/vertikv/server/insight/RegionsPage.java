package io.vertikv.server.insight;

import io.vertikv.placement.driver.RegionHealth;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.server.admin.PageQuery;
import io.vertikv.store.bytes.KeyRange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The page "regions": filters, sorts and cuts the table. In a large cluster, placement first selects the regions of the table. */
final class RegionsPage {
  private static final long ROWS_DEFAULT = 50;
  private static final long ROWS_MAX = 500;
  private static final HexFormat HEX = HexFormat.of();

  private enum Sort { SLOT, ID, BYTES, KEYS, LOAD, LEADER }

  private RegionsPage() {}

  static JsonObject of(ClusterSight sight, PageQuery query) {
    long offset = query.number("offset", 0, Long.MAX_VALUE).orElse(0L);
    long limit = query.number("limit", 1, ROWS_MAX).orElse(ROWS_DEFAULT);
    List<RegionRow> matching = sight.regions().stream().filter(filter(query)).sorted(order(query)).toList();
    JsonObject counts = new JsonObject();
    for (RegionHealth health : RegionHealth.values()) counts.put(PageQuery.word(health), sight.count(health));
    PlacementCopy.Regions told = sight.placement().regions().value();
    return JsonObject
        .of("total", sight.totals().regions(), "matching", matching.size(), "offset", offset, "limit", limit,
            "complete", told != null && told.complete(), "counts", counts, "placement",
            sight.placement().regions().age(),
            "regions", new JsonArray(matching.stream().skip(offset).limit(limit).map(RegionRow::json).toList()))
        .put("cut", told != null && told.cut()).put("next", told == null ? null : told.next());
  }

  /** The parameters of /placement/regions that select what the query may match, by its narrowest filter. */
  static Map<String, String> selection(PageQuery query) {
    Optional<Long> id = query.number("id", 1, Long.MAX_VALUE);
    if (id.isPresent()) return Map.of("region", id.get().toString());
    Optional<byte[]> key = key(query);
    if (key.isPresent()) return Map.of("from", HEX.formatHex(key.get()), "to", HEX.formatHex(key.get()) + "00");
    Optional<KeyRange> slot = slot(query);
    String from = query.text("from").orElse(slot.map(range -> HEX.formatHex(range.start())).orElse(""));
    if (!from.chars().allMatch(HexFormat::isHexDigit))
      throw new IllegalArgumentException("from must be the value of next in a page");
    if (slot.isPresent()) return Map.of("from", from, "to", HEX.formatHex(slot.get().end()));
    Optional<Long> leader = query.number("leader", 0, Long.MAX_VALUE);
    if (leader.orElse(-1L) == 0) return Map.of("from", from, "health", "leaderless");
    if (leader.isPresent()) return Map.of("from", from, "leader", leader.get().toString());
    Optional<Long> store = query.number("store", 1, Long.MAX_VALUE);
    if (store.isPresent()) return Map.of("from", from, "store", store.get().toString());
    String health = health(query);
    if (!health.equals("any") && !health.equals("good")) return Map.of("from", from, "health", health);
    return sort(query) == Sort.LOAD && !isAscending(query) ? Map.of("hot", "any") : Map.of("from", from);
  }

  private static Sort sort(PageQuery query) { return query.choice("sort", List.of(Sort.values()), PageQuery::word); }

  private static boolean isAscending(PageQuery query) {
    return query.choice("order", List.of("asc", "desc"), word -> word).equals("asc");
  }

  private static Optional<KeyRange> slot(PageQuery query) {
    return query.number("slot", 0, KeyHash.SLOTS - 1).map(slot -> RedisKeys.slot(0, slot.intValue()));
  }

  private static Optional<byte[]> key(PageQuery query) {
    return query.text("key").map(key -> RedisKeys.header(0, key.getBytes(StandardCharsets.UTF_8)));
  }

  private static String health(PageQuery query) {
    return query.choice("health", List.of("any", "unwell", "good", "pending", "degraded", "leaderless"), word -> word);
  }

  private static Comparator<RegionRow> order(PageQuery query) {
    Comparator<RegionRow> order = switch (sort(query)) {
      case SLOT -> (one, other) -> Arrays.compareUnsigned(one.range().start(), other.range().start());
      case ID -> Comparator.comparingLong(RegionRow::id);
      case BYTES -> Comparator.comparingLong(RegionRow::bytes);
      case KEYS -> Comparator.comparingLong(RegionRow::keys);
      case LOAD -> Comparator.comparingLong(RegionRow::load);
      case LEADER -> Comparator.comparingLong(RegionRow::leader);
    };
    return (isAscending(query) ? order : order.reversed()).thenComparingLong(RegionRow::id);
  }

  private static Predicate<RegionRow> filter(PageQuery query) {
    List<Predicate<RegionRow>> all = new ArrayList<>();
    query.number("id", 1, Long.MAX_VALUE).ifPresent(id -> all.add(row -> row.id() == id));
    query.number("leader", 0, Long.MAX_VALUE).ifPresent(store -> all.add(row -> row.leader() == store));
    query.number("store", 1, Long.MAX_VALUE)
        .ifPresent(store -> all.add(row -> row.replicas().stream().anyMatch(each -> each.store() == store)));
    slot(query).ifPresent(slot -> all.add(row -> row.range().overlaps(slot)));
    key(query).ifPresent(key -> all.add(row -> row.range().contains(key)));
    String health = health(query);
    if (health.equals("unwell")) all.add(row -> row.health() != RegionHealth.GOOD);
    else if (!health.equals("any")) all.add(row -> PageQuery.word(row.health()).equals(health));
    return all.stream().reduce(_ -> true, Predicate::and);
  }
}
