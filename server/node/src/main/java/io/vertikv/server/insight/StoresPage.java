package io.vertikv.server.insight;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The page "stores": what placement has on record of each store, and what its node says of itself. */
final class StoresPage {
  private StoresPage() {}

  /** @param addresses of the stores that this node knows of */
  static JsonObject of(LastKnown.Reading<JsonObject> placement, Map<Long, String> addresses, ClusterPulse pulse,
      long nowNanos) {
    JsonArray rows = new JsonArray();
    ClusterSight.stores(placement.value(), addresses).forEach((store, row) -> {
      ClusterPulse.Heard heard = pulse.nodes().get(store);
      rows.add(row.copy().put("answers", addresses.containsKey(store) && !pulse.down().contains(store)).put("node",
          heard == null ? null : node(heard, nowNanos)));
    });
    JsonObject told = Objects.requireNonNullElseGet(placement.value(), JsonObject::new);
    return JsonObject.of("placementLeader", placement.isStale() ? null : told.getLong("placementLeader"),
        "clusterVersion",
        told.getInteger("clusterVersion"), "placement", placement.age(), "missing", pulse.answers().missingJson(),
        "stores", rows, "layout", placement.isStale() ? null : told.getJsonObject("layout"));
  }

  private static JsonObject node(ClusterPulse.Heard heard, long nowNanos) {
    NodePulse pulse = heard.pulse();
    Rates rates = heard.rates();
    return new JsonObject().put("ageMillis", TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - heard.atNanos())))
        .put("ready", pulse.notReady().isEmpty()).put("notReady", new JsonArray(pulse.notReady()))
        .put("catchUp", pulse.text("catchUp"))
        .put("startedAt", pulse.startedAt()).put("clients", pulse.number("clients"))
        .put("leaderless", pulse.number("leaderless")).put("commands", rates.shown(Rates.Counter.COMMANDS))
        .put("reads", rates.shown(Rates.Counter.READS)).put("writes", rates.shown(Rates.Counter.WRITES))
        .put("p99Millis", rates.latencyMillis(0.99)).put("busy", pulse.number("busyPercent") / 100.0)
        .put("indexes", new JsonArray(pulse.objects("indexes")))
        .put(EngineReport.FIELD, pulse.json().getJsonObject(EngineReport.FIELD));
  }
}
