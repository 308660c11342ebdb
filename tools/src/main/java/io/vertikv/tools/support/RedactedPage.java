package io.vertikv.tools.support;

import io.vertikv.redis.command.Secrets;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;

/** Redacts every text in a page of the admin port, except in the fields that are known to hold no key. A new field is thus redacted. */
final class RedactedPage {
  private static final Set<String> PLAIN = Set.of("address", "adminAddress", "barrier", "clientAddress", "cluster",
      "health", "id", "keySpaces", "kind", "labelLevels", "leader", "meaning", "name", "on", "page", "role", "rule",
      "scheduler", "setting", "severity", "slots", "state", "status", "summary", "time", "until", "version", "purpose",
      "reason", "catchUp");
  /** The text of other findings may quote an error, a rule's range or a key. */
  private static final Set<String> PLAIN_FINDINGS = Set.of("backup-old", "certificate", "clock-offset", "commands-fail",
      "disk-full", "disk-low", "disk-slow", "disk-stalled", "engine-errors", "far-from-placement",
      "gateway-unreachable",
      "hot-key", "lease-large", "link-down", "loop-busy", "loop-stalled", "mixed-versions", "no-backup", "no-quorum",
      "no-timestamps", "placement-unavailable", "regions-degraded", "regions-leaderless", "regions-pending",
      "replicas-broken", "replicas-missing", "scheduler-paused", "single-store", "slow", "slow-script", "store-drained",
      "store-removing", "store-unreachable", "time-undecided", "write-stall", "writes-late", "writes-stuck",
      "writers-slowed",
      "compaction-debt", "index-misses", "few-open-files", "blob-garbage", "reads-wait");

  private RedactedPage() {}

  static JsonObject of(JsonObject page) {
    if (page.containsKey("severity") && PLAIN_FINDINGS.contains(page.getString("id", ""))) return page;
    JsonObject shown = new JsonObject();
    page.forEach(field -> shown.put(field.getKey(), shown(field.getKey(), field.getValue())));
    return shown;
  }

  private static Object shown(String field, Object value) {
    if (value instanceof JsonObject object) return field.equals("labels") ? object : of(object);
    if (value instanceof JsonArray array) return new JsonArray(array.stream().map(each -> shown(field, each)).toList());
    return value instanceof String text && !text.isEmpty() && !PLAIN.contains(field) ? Secrets.REDACTED : value;
  }
}
