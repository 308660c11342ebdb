package io.vertikv.tikv.pd;

import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.grpc.PageRequest;
import io.vertikv.tikv.resolved.ResolvedTimestamp;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Function;

/** The pages of PD's HTTP API, and of a store's status address, that clients read. */
record PdPages(PdCluster.View view, PdRegions regions, ResolvedTimestamp resolved) {
  static final String API = "/pd/api/v1/";
  private static final long MEBIBYTE = 1 << 20;
  private static final double GIBIBYTE = 1 << 30;

  /** Null: there is no such page. */
  Future<?> answer(PageRequest request) {
    if (!request.method().equals("GET")) return null;
    if (request.path().equals(API + "stores"))
      return regions.cluster().storeFigures().map(figures -> JsonObject.of("count", view.stores().size(), "stores",
          array(view.stores().values(), store -> store(store).put("status", status(figures.get(store.id()))))));
    if (request.path().equals(API + "min-resolved-ts"))
      return Future.<Long>future(polled -> resolved.poll(polled::complete)).map(this::resolvedAt);
    Object page = at(request.path());
    return page != null ? Future.succeededFuture(page) : new PdRegionPages(regions, regions.now()).answer(request);
  }

  /** PD's unit for the size of regions. */
  static long mebibytes(long bytes) { return Math.ceilDiv(bytes, MEBIBYTE); }

  private Object at(String path) {
    return switch (path) {
      case API + "status", API + "version" -> JsonObject.of("version", "v" + PdCluster.VERSION);
      case API + "members" -> JsonObject.of("header", JsonObject.of("cluster_id", view.cluster()), "members",
          array(view.members(), PdPages::member), "leader", member(view.leader()), "etcd_leader",
          member(view.leader()));
      case API + "leader" -> member(view.leader());
      case API + "health" -> array(view.members(), store -> member(store).put("health", store.serves()));
      // BR and the statement BACKUP begin with it.
      case API + "config/cluster-version" ->
        throw CallEnded.unsupported("PD's cluster version, or BR: use `vertikv backup`");
      case API + "config" -> JsonObject.of("replication", JsonObject.of("enable-placement-rules", "false"));
      // TiDB warns every minute unless it finds the interval, even without a log backup.
      case "/config" ->
        JsonObject.of("storage", JsonObject.of("api-version", 1, "enable-ttl", regions.api() == TikvApi.RAW),
            "log-backup", JsonObject.of("enable", false, "max-flush-interval", "3m"));
      default -> null;
    };
  }

  private JsonObject resolvedAt(long ts) {
    JsonObject byStore = new JsonObject();
    for (long store : view.stores().keySet()) byStore.put(Long.toString(store), ts);
    return JsonObject.of("min_resolved_ts", ts, "is_real_time", true, "stores_min_resolved_ts", byStore);
  }

  static <T> JsonArray array(Collection<T> items, Function<T, JsonObject> json) {
    return new JsonArray(items.stream().map(json).toList());
  }

  private static JsonObject member(PdCluster.StoreView store) {
    return JsonObject.of("name", store.name(), "member_id", store.id(), "client_urls", JsonArray.of(store.url()));
  }

  private JsonObject store(PdCluster.StoreView store) {
    return JsonObject.of("store", JsonObject.of("id", store.id(), "address", view.addressOf(store), "status_address",
        view.addressOf(store), "version", PdCluster.VERSION, "state_name",
        store.serves() || store.address() == null ? "Up" : "Disconnected", "labels",
        array(store.labels().entrySet(), label -> JsonObject.of("key", label.getKey(), "value", label.getValue()))));
  }

  /** @param figures null: not known */
  private static JsonObject status(PdCluster.StoreFigures figures) {
    if (figures == null) return new JsonObject();
    return JsonObject.of("capacity", gibibytes(figures.capacityBytes()), "available",
        gibibytes(figures.availableBytes()), "leader_count", figures.leaders(), "region_count", figures.regions(),
        "region_size", mebibytes(figures.regionBytes()), "last_heartbeat_ts",
        Instant.ofEpochMilli(figures.heardMillis()).toString());
  }

  private static String gibibytes(long bytes) { return String.format(Locale.ROOT, "%.2fGiB", bytes / GIBIBYTE); }
}
