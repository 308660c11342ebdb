package io.vertikv.tikv.pd;

import io.vertikv.tikv.call.RegionMessages;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.txn.region.RegionRoute;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HexFormat;
import java.util.function.Function;

/** The pages of PD's HTTP API, and of a store's status address, that clients read. */
record PdPages(PdCluster.View view, PdRegions regions, ResolvedTimestamp resolved) {
  private static final String API = "/pd/api/v1/";

  /** Null: there is none. */
  Object at(String path) {
    return switch (path) {
      case API + "status", API + "version" -> JsonObject.of("version", "v" + PdCluster.VERSION);
      case API + "members" -> JsonObject.of("header", JsonObject.of("cluster_id", view.cluster()), "members",
          array(view.members(), PdPages::member), "leader", member(view.leader()), "etcd_leader",
          member(view.leader()));
      case API + "leader" -> member(view.leader());
      case API + "health" -> array(view.members(), store -> member(store).put("health", store.serves()));
      case API + "stores" ->
        JsonObject.of("count", view.stores().size(), "stores", array(view.stores().values(), this::store));
      case API + "regions" -> regionsOf(regions.now());
      case API + "min-resolved-ts" -> resolvedAt(resolved.poll());
      case "/config" ->
        JsonObject.of("storage", JsonObject.of("api-version", 1, "enable-ttl", regions.api() == TikvApi.RAW));
      default -> null;
    };
  }

  private JsonObject resolvedAt(long ts) {
    JsonObject byStore = new JsonObject();
    for (long store : view.stores().keySet()) byStore.put(Long.toString(store), ts);
    return JsonObject.of("min_resolved_ts", ts, "is_real_time", true, "stores_min_resolved_ts", byStore);
  }

  private static <T> JsonArray array(Collection<T> items, Function<T, JsonObject> json) {
    return new JsonArray(items.stream().map(json).toList());
  }

  private static JsonObject member(PdCluster.StoreView store) {
    return JsonObject.of("name", store.name(), "member_id", store.id(), "client_urls", JsonArray.of(store.url()));
  }

  private JsonObject store(PdCluster.StoreView store) {
    return JsonObject.of("store", JsonObject.of("id", store.id(), "address", view.addressOf(store), "status_address",
        view.addressOf(store), "version", PdCluster.VERSION, "state_name",
        store.serves() || store.address() == null ? "Up" : "Disconnected"));
  }

  private JsonObject regionsOf(ApiRegions now) {
    HexFormat hex = HexFormat.of().withUpperCase();
    return JsonObject.of("count", now.all().size(), "regions",
        array(now.all(), route -> JsonObject.of("id", route.region(),
            "start_key", hex.formatHex(now.bounds(route).start()), "end_key", hex.formatHex(now.bounds(route).end()),
            "epoch", JsonObject.of("conf_ver", route.epoch().confVersion(), "version", route.epoch().version()),
            "peers", array(route.stores(), store -> peer(route, store)), "leader",
            peer(route, regions.leaderOf(route)))));
  }

  private static JsonObject peer(RegionRoute route, long store) {
    return JsonObject.of("id", RegionMessages.peer(route.region(), store).toMessage().number(1), "store_id", store);
  }
}
