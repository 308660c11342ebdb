package io.vertikv.server.insight;

import io.vertikv.resp.session.stats.HotKey;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.store.bytes.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a node says of itself: the answer to the topic "pulse", which {@link OwnPulse} writes. Counters are totals since the process started, so
 * that any node can ask at its own pace. The JSON must not be changed.
 */
record NodePulse(JsonObject json) {
  static final String TOPIC = "pulse";

  /** Tells one run of the process from the next. */
  long startedAt() { return json.getLong("startedAt", 0L); }

  /** On that process' monotonic clock. */
  long nanos() { return json.getLong("nanos", 0L); }

  long count(Rates.Counter counter, int index) {
    JsonArray values = json.getJsonArray(counter.field);
    return values == null || index >= values.size() ? 0 : values.getLong(index);
  }

  /** 0 if the node does not tell it. */
  long number(String field) { return json.getLong(field, 0L); }

  String text(String field) { return json.getString(field, ""); }

  List<JsonObject> objects(String field) { return NodeQuestions.objects(json, field); }

  /** The readiness checks that fail, each with its reason. */
  List<String> notReady() {
    return json.getJsonArray("notReady", new JsonArray()).stream().map(String::valueOf).toList();
  }

  /** True if the node knows that a restore of the whole cluster has not finished. */
  boolean isRestoring() {
    return json.getBoolean("restoring", false);
  }

  /** The details of the store's conditions, by label; none from an older release. */
  Map<String, Object> conditions() {
    return json.getJsonObject("conditions", new JsonObject()).getMap();
  }

  Stream<HotKey> hotKeys() {
    return objects("hotKeys").stream()
        .map(key -> new HotKey(key.getInteger("db"), Bytes.of(Base64.getDecoder().decode(key.getString("name"))),
            key.getBoolean("cut"), key.getInteger("slot"), key.getDouble("reads"), key.getDouble("writes")));
  }

  static JsonObject encode(HotKey key) {
    return JsonObject.of("db", key.db(), "name", Base64.getEncoder().encodeToString(key.name().array()), "cut",
        key.cut(),
        "slot", key.slot(), "reads", key.reads(), "writes", key.writes());
  }
}
