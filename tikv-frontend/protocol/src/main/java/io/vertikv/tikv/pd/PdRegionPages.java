package io.vertikv.tikv.pd;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionMessages;
import io.vertikv.tikv.grpc.PageRequest;
import io.vertikv.tikv.pd.PdCluster.RangeFigures;
import io.vertikv.tikv.pd.PdCluster.RegionFigures;
import io.vertikv.txn.region.RegionRoute;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** PD's pages on regions: this node's routes, with the sizes that placement knows. Any thread. */
record PdRegionPages(PdRegions regions, ApiRegions now) {
  private static final String BY_ID = PdPages.API + "region/id/";
  private static final String BY_STORE = PdPages.API + "regions/store/";
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final RegionFigures UNREPORTED = new RegionFigures(0, 0);
  /** PD's default. */
  private static final int USUAL_LIMIT = 16;

  /** Null: there is no such page. */
  Future<?> answer(PageRequest request) {
    String path = request.path();
    if (path.startsWith(BY_ID)) {
      List<RegionRoute> found = now.withIds(Long.parseLong(path.substring(BY_ID.length())));
      return figures(found).map(figures -> found.isEmpty() ? new JsonObject() : region(found.getFirst(), figures));
    }
    if (path.startsWith(BY_STORE)) {
      long store = Long.parseLong(path.substring(BY_STORE.length()));
      return regions.cluster().regionFiguresOf(store).map(figures -> ofStore(store, figures));
    }
    return switch (path) {
      case PdPages.API + "regions" -> list(now.all());
      case PdPages.API + "regions/key" -> {
        String limit = request.parameter("limit");
        yield list(scan(request, "key", PdRegions.scanLimit(limit.isEmpty() ? USUAL_LIMIT : Integer.parseInt(limit))));
      }
      case PdPages.API + "stats/region" -> {
        List<RegionRoute> found = scan(request, "start_key", 0);
        KeyRange rows = new KeyRange(found.getFirst().range().start(), found.getLast().range().end());
        yield regions.cluster().rangeFigures(rows, found.size()).map(figures -> totals(found, figures));
      }
      default -> null;
    };
  }

  private List<RegionRoute> scan(PageRequest request, String start, int limit) {
    List<RegionRoute> found = now
        .scan(List.of(new KeyRange(request.parameter(start).getBytes(StandardCharsets.ISO_8859_1),
            request.parameter("end_key").getBytes(StandardCharsets.ISO_8859_1))), limit);
    if (found == null) throw new CallEnded(new CallResult.Undetermined(PdRegions.MISSING));
    return found;
  }

  private Future<Map<Long, RegionFigures>> figures(List<RegionRoute> neighbours) {
    if (neighbours.isEmpty()) return Future.succeededFuture(Map.of());
    return regions.cluster().regionFigures(neighbours.getFirst().range().start(), neighbours.size());
  }

  private Future<JsonObject> list(List<RegionRoute> neighbours) {
    return figures(PdRegions.listable(neighbours)).map(figures -> list(neighbours, figures));
  }

  /** Placement names the store's regions. Only while it does not are all routes searched. */
  private JsonObject ofStore(long store, Map<Long, RegionFigures> figures) {
    List<RegionRoute> candidates = figures.isEmpty()
        ? now.all()
        : now.withIds(figures.keySet().stream().mapToLong(id -> id).toArray());
    return list(candidates.stream().filter(route -> route.stores().contains(store)).toList(), figures);
  }

  private JsonObject list(List<RegionRoute> routes, Map<Long, RegionFigures> figures) {
    return JsonObject.of("count", routes.size(), "regions", PdPages.array(routes, route -> region(route, figures)));
  }

  private JsonObject region(RegionRoute route, Map<Long, RegionFigures> figures) {
    RegionFigures its = figures.getOrDefault(route.region(), UNREPORTED);
    KeyRange bounds = now.bounds(route);
    return JsonObject.of("id", route.region(), "start_key", HEX.formatHex(bounds.start()), "end_key",
        HEX.formatHex(bounds.end()), "epoch",
        JsonObject.of("conf_ver", route.epoch().confVersion(), "version", route.epoch().version()), "peers",
        PdPages.array(route.stores(), store -> peer(route, store)), "leader", peer(route, regions.leaderOf(route)),
        "approximate_size", PdPages.mebibytes(its.bytes()), "approximate_keys", its.keys());
  }

  private static JsonObject peer(RegionRoute route, long store) {
    return JsonObject.of("id", RegionMessages.peer(route.region(), store).toMessage().number(1), "store_id", store);
  }

  private JsonObject totals(List<RegionRoute> routes, RangeFigures figures) {
    // ANALYZE would sample every row of a table that seems empty.
    if (figures.regions() == 0)
      throw new CallEnded(new CallResult.Undetermined("placement does not know the sizes yet"));
    return JsonObject.of("count", routes.size(), "empty_count", Math.max(0, routes.size() - figures.withKeys()),
        "storage_size", PdPages.mebibytes(figures.bytes()), "storage_keys", figures.keys(), "store_leader_count",
        counts(routes.stream().map(regions::leaderOf)), "store_peer_count",
        counts(routes.stream().flatMap(route -> route.stores().stream())));
  }

  private static JsonObject counts(Stream<Long> stores) {
    JsonObject counts = new JsonObject();
    stores.map(String::valueOf).forEach(store -> counts.put(store, counts.getLong(store, 0L) + 1));
    return counts;
  }
}
