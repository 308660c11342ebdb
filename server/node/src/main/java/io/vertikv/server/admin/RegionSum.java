package io.vertikv.server.admin;

import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.KeyRange;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The reported sizes of the regions of a range, which the placement leader adds up so that it need not list them.
 *
 * @param unmeasured how many of the regions have no size yet
 * @param withKeys how many of the regions are not empty
 */
public record RegionSum(long regions, long unmeasured, long withKeys, long bytes, long keys) {
  public static final RegionSum NONE = new RegionSum(0, 0, 0, 0, 0);
  /** In one answer, which the leader computes on its event loop. */
  static final int REGIONS_MAX = 10_000;

  static RegionSum of(List<RegionEntry> some) {
    return some.stream().map(region -> ofOne(region.bytes(), region.keys())).reduce(NONE, RegionSum::plus);
  }

  private static RegionSum ofOne(long bytes, long keys) {
    return new RegionSum(1, bytes == 0 ? 1 : 0, keys > 0 ? 1 : 0, bytes, keys);
  }

  private RegionSum plus(RegionSum other) {
    return new RegionSum(regions + other.regions, unmeasured + other.unmeasured, withKeys + other.withKeys,
        bytes + other.bytes,
        keys + other.keys);
  }

  JsonObject json() {
    return JsonObject.of("regions", regions, "unmeasured", unmeasured, "withKeys", withKeys, "bytes", bytes, "keys",
        keys);
  }

  /** False: the sum may be a fraction of what the range holds. */
  public boolean isKnown() {
    return regions > 0 && RegionSize.isSumKnown(regions, unmeasured);
  }

  /**
   * Asks for the sum of a range of stored keys, part by part. The result is {@link #NONE} if an answer is missing, or comes from a
   * new leader that has not heard of all regions.
   *
   * @param expected about how many regions the range has; at least 1
   * @param pages gives the body of placement's page {@code regions} for some parameters
   */
  public static Future<RegionSum> fetch(KeyRange range, int expected,
      Function<Map<String, String>, Future<JsonObject>> pages) {
    String to = HexFormat.of().formatHex(range.end());
    String limit = Integer.toString(Math.min(expected, PlacementJson.ROWS_MAX));
    return NONE.plusRest(HexFormat.of().formatHex(range.start()), to,
        from -> pages.apply(Map.of("sum", "true", "from", from, "to", to, "limit", limit)));
  }

  private Future<RegionSum> plusRest(String from, String to, Function<String, Future<JsonObject>> pageFrom) {
    return pageFrom.apply(from).compose(page -> {
      boolean lacksRegions = page.getBoolean("collecting", false) && page.getInteger("gaps", 0) > 0;
      if (lacksRegions || !page.containsKey("sum") && !page.containsKey("regions")) return Future.succeededFuture(NONE);
      Part part = page.containsKey("sum") ? Part.summed(page) : Part.listed(page, to);
      RegionSum sum = plus(part.sum);
      return part.next.isEmpty() || !isBefore(part.next, to)
          ? Future.succeededFuture(sum)
          : sum.plusRest(part.next, to, pageFrom);
    });
  }

  /** Keys are in hex, and an empty end is that of all keys. */
  private static boolean isBefore(String key, String end) {
    return end.isEmpty() || key.compareTo(end) < 0;
  }

  /** @param next where the next part begins; empty: there is none */
  private record Part(RegionSum sum, String next) {
    static Part summed(JsonObject page) {
      JsonObject sum = page.getJsonObject("sum");
      return new Part(
          new RegionSum(sum.getLong("regions"), sum.getLong("unmeasured", 0L), sum.getLong("withKeys"),
              sum.getLong("bytes"),
              sum.getLong("keys")),
          page.getString("next", ""));
    }

    /** An older leader ignores {@code sum}, and perhaps {@code to}. */
    static Part listed(JsonObject page, String to) {
      List<JsonObject> rows = NodeQuestions.objects(page, "regions");
      return new Part(rows.stream().filter(row -> isBefore(row.getString("start"), to))
          .map(row -> ofOne(row.getLong("bytes"), row.getLong("keys"))).reduce(NONE, RegionSum::plus),
          rows.isEmpty() ? "" : rows.getLast().getString("end"));
    }
  }
}
