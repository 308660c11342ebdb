package io.vertikv.server.insight;

import io.vertikv.transfer.job.JobsStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The page "backups": the last backup, the retention leases, and replication from and to Redis, of all nodes. */
final class BackupsPage {
  private BackupsPage() {}

  static JsonObject of(ClusterPulse pulse) {
    return JsonObject.of("lastBackupAt", pulse.lastBackupAt() == 0 ? null : pulse.lastBackupAt(), "leases",
        new JsonArray(leases(pulse)), "following", new JsonArray(ofAll(pulse, "following").toList()), "replicas",
        new JsonArray(ofAll(pulse, "replicas").toList()), "missing", pulse.answers().missingJson(), "standby",
        standby(pulse).orElse(null), "standbys", new JsonArray(standbys(pulse)));
  }

  /** Also the page /jobs of the admin port. @param lastBackupAt of any backup, also of one that was no job; 0: none is known */
  static JsonObject jobs(JobsStatus status, long lastBackupAt) {
    JsonObject json = status.toJson().put("history", status.historyJson());
    return json.put("lastBackupAt", Math.max(lastBackupAt, json.getLong("lastBackupAt")));
  }

  /** The newest {@link JobsStatus#scheduleJson} that a node has told; without fields if none has. */
  static JsonObject schedule(ClusterPulse pulse) {
    return pulse.answering().values().stream().map(node -> node.json().getJsonObject("backupSchedule"))
        .filter(Objects::nonNull)
        .max(Comparator.comparingLong(told -> told.getLong("number"))).orElseGet(JsonObject::new);
  }

  /** Each standby of this cluster once, with the least lag that a node has seen. */
  private static List<JsonObject> standbys(ClusterPulse pulse) {
    Map<String, JsonObject> byId = new TreeMap<>();
    ofAll(pulse, "standbys").sorted(Comparator.comparingLong(standby -> standby.getLong("lagMillis")))
        .forEach(standby -> byId.putIfAbsent(standby.getString("id"), standby));
    return List.copyOf(byId.values());
  }

  /** As the node sees it that knows the latest position; empty at a primary. */
  static Optional<JsonObject> standby(ClusterPulse pulse) {
    return pulse.answering().values().stream().map(node -> node.json().getJsonObject("standby"))
        .filter(Objects::nonNull)
        .max(Comparator.comparingLong(role -> role.getLong("appliedTs")));
  }

  /** Each lease once, as of the store where it is nearest to its limit. */
  static List<JsonObject> leases(ClusterPulse pulse) {
    Map<String, JsonObject> byName = new LinkedHashMap<>();
    ofAll(pulse, "leases").sorted(Comparator.comparingDouble(BackupsPage::shareOfLimit).reversed())
        .forEach(lease -> byName.putIfAbsent(lease.getString("name"), lease));
    return List.copyOf(byName.values());
  }

  static double shareOfLimit(JsonObject lease) {
    long bytesMax = lease.getLong("bytesMax");
    return bytesMax <= 0 ? 0 : lease.getDouble("bytes") / bytesMax;
  }

  private static Stream<JsonObject> ofAll(ClusterPulse pulse, String field) {
    return pulse.answering().entrySet().stream()
        .flatMap(node -> node.getValue().objects(field).stream().map(row -> row.copy().put("store", node.getKey())));
  }
}
