package io.vertikv.server.insight;

import io.vertikv.server.admin.PageQuery;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The page "overview": whether the cluster is well, and its totals. */
final class OverviewPage {
  private OverviewPage() {}

  static JsonObject of(ClusterSight sight) {
    List<Diagnosis.Symptom> symptoms = Diagnosis.of(sight);
    long problems = symptoms.stream().filter(each -> each.severity() != Diagnosis.Severity.INFO).count();
    String status = problems == 0 ? "ok" : PageQuery.word(symptoms.getFirst().severity());
    return JsonObject.of("status", status, "summary", summary(sight, symptoms, status, problems), "findings",
        new JsonArray(symptoms.stream().map(Diagnosis.Symptom::json).toList()), "totals", totals(sight), "placement",
        sight.placement().stores().age(), "missing", sight.pulse().answers().missingJson());
  }

  private static String summary(ClusterSight sight, List<Diagnosis.Symptom> symptoms, String status, long problems) {
    if (problems == 0)
      return sight.areWritesConfirmed() ? "All is well." : "No problem is known, but not all stores confirm writes.";
    if (sight.leaderless() > 0)
      return sight.leaderless() >= sight.totals().regions() ? "Not serving." : "Some keys are not served.";
    if (symptoms.stream().anyMatch(each -> each.id().equals(Diagnosis.WRITES_STUCK))) return "Writes do not commit.";
    if (symptoms.stream().anyMatch(each -> each.id().equals(Diagnosis.RESTORE_UNFINISHED)))
      return "Not serving until the restore has finished.";
    String needed = Diagnosis.counted(problems, "problem") + (problems == 1 ? " needs" : " need") + " attention";
    return status.equals("critical") ? needed + " now." : "Serving, but " + needed + ".";
  }

  private static JsonObject totals(ClusterSight sight) {
    Rates rates = sight.pulse().rates();
    int stores = sight.storesWith(_ -> true).size();
    return new JsonObject().put("stores", stores).put("storesUp", stores - sight.unreachable().size())
        .put("regions", sight.totals().regions()).put("leaderless", sight.leaderless())
        .put("bytes", sight.totals().bytes()).put("keys", sight.totals().keys())
        .put("clients", sight.pulse().clients()).put("operators", sight.activity("running").size())
        .put("commands", rates.shown(Rates.Counter.COMMANDS)).put("reads", rates.shown(Rates.Counter.READS))
        .put("writes", rates.shown(Rates.Counter.WRITES)).put("errors", rates.shown(Rates.Counter.ERRORS))
        .put("p50Millis", rates.latencyMillis(0.5)).put("p99Millis", rates.latencyMillis(0.99));
  }
}
