package io.vertikv.server.insight;

import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Reason;
import io.vertikv.server.admin.PageQuery;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The page "operators": what placement does and why, in plain words. A word of a newer leader that is not known here is shown as it is. */
final class OperatorsPage {
  private OperatorsPage() {}

  static JsonObject of(ClusterSight sight) {
    LastKnown.Reading<JsonObject> told = sight.placement().activity();
    boolean collecting = told.value() != null && told.value().getBoolean("collecting");
    long askedAt = sight.wallMillis() - told.ageMillis();
    return JsonObject.of("placement", told.age(), "collecting",
        collecting, "rules", told.value() == null ? null : told.value().getJsonArray("rules"),
        "running", operators(sight.activity("running"), askedAt), "recent",
        operators(sight.activity("history").reversed(), askedAt), "schedulers",
        new JsonArray(sight.activity("schedulers").stream().map(each -> scheduler(each, collecting)).toList()));
  }

  private static JsonArray operators(List<JsonObject> all, long askedAt) {
    return new JsonArray(all.stream().limit(PlacementCopy.OPERATORS_MAX).map(each -> operator(each, askedAt)).toList());
  }

  /** A leader of an older release tells neither times nor what is done. */
  private static JsonObject operator(JsonObject told, long askedAt) {
    String kind = told.getString("kind");
    Long ageMillis = told.getLong("ageMillis");
    return JsonObject.of("operator", told.getLong("operator"), "region", told.getLong("region"), "kind", kind, "what",
        told.getString("what", kind), "why",
        explained(OperatorKind.values(), kind, OperatorsPage::cause) + ": " + told.getString("reason"),
        "steps", told.getInteger("steps"), "done", told.getInteger("done"), "status", told.getString("status"),
        "startedAt",
        ageMillis == null ? null : askedAt - ageMillis, "tookMillis", told.getLong("tookMillis"));
  }

  /** The counts are totals since the leader was elected, so reasons that have ended are left out. */
  private static JsonObject scheduler(JsonObject told, boolean collecting) {
    JsonObject counts = told.getJsonObject("notBecause");
    List<JsonObject> reasons = counts.fieldNames().stream()
        .filter(reason -> collecting || !reason.equals(Reason.COLLECTING.label()))
        .filter(reason -> !told.getBoolean("runs") || !reason.equals(Reason.PAUSED.label()))
        .sorted(Comparator.<String, Long>comparing(counts::getLong).reversed())
        .map(reason -> JsonObject.of("reason", reason, "count", counts.getLong(reason), "text",
            explained(Reason.values(), reason, OperatorsPage::meaning)))
        .toList();
    String name = told.getString("scheduler");
    return JsonObject.of("scheduler", name, "runs", told.getBoolean("runs"), "started", told.getLong("started"),
        "purpose",
        explained(SchedulerName.values(), name, OperatorsPage::purpose), "idleBecause", new JsonArray(reasons));
  }

  private static <E extends Enum<E>> String explained(E[] known, String word, Function<E, String> text) {
    return Stream.of(known).filter(each -> PageQuery.word(each).equals(word)).findFirst().map(text).orElse(word);
  }

  private static String cause(OperatorKind kind) {
    return switch (kind) {
      case REPLICA -> "The replicas need repair";
      case EVICT -> "A store must give up its leaders";
      case SPLIT -> "The region is too large or too busy";
      case HOT -> "Load is uneven";
      case LEADER -> "Leaders are gathered or spread";
      case REGION -> "Data is uneven";
      case MERGE -> "The region is small";
      case ADMIN -> "Manual";
    };
  }

  private static String purpose(SchedulerName name) {
    return switch (name) {
      case REPLICA_REPAIR -> "Replaces lost and broken replicas, and keeps their number and spread.";
      case EVICT_LEADERS -> "Moves leaders away from drained stores.";
      case EVICT_SLOW_STORE -> "Moves leaders away from a store that is slow.";
      case SPLIT -> "Splits regions that are too large or too busy.";
      case HOT_REGIONS -> "Spreads busy regions over the stores, unless the leaders are gathered.";
      case BALANCE_LEADERS -> "Gathers the leaders on one store, or gives each store about as many.";
      case BALANCE_REGIONS -> "Gives each store about as much data.";
      case MERGE -> "Joins small neighbouring regions.";
    };
  }

  private static String meaning(Reason reason) {
    return switch (reason) {
      case PAUSED -> "The scheduler is paused.";
      case COLLECTING -> "The placement leader has not heard from every region yet.";
      case NOTHING_TO_DO -> "There is nothing to do.";
      case BALANCED -> "The differences are within the tolerance.";
      case NO_REGION -> "The store has no region that could move.";
      case NO_TARGET -> "No other store is up, has room and meets the rules.";
      case NO_GAIN -> "A move would not help enough.";
      case LESS_ISOLATED -> "A move would bring replicas closer together.";
      case REGION_BUSY -> "Another operator is working on the region.";
      case REGION_UNHEALTHY -> "A replica of the region is down or behind.";
      case OPERATOR_LIMIT -> "The limit of running operators is reached.";
      case ADDING_LIMIT -> "The target store is receiving as many replicas as it may.";
      case ADD_RATE -> "The target store has reached its limit of new replicas per minute.";
      case REMOVE_RATE -> "The store has reached its limit of removed replicas per minute.";
      case UNSAFE -> "The change could lose the quorum.";
      case NO_IDS -> "Ids are being reserved.";
      case NO_SUCH_REGION -> "The region is not known.";
      case ONE_HOT_KEY -> "The load is on one key or a few, which a split would not divide.";
      case ONE_KEY -> "The region holds one key, which is never divided.";
      case NOT_MERGEABLE -> "The neighbours are too large, too busy or too new to be merged.";
      case PINNED -> "An administrator has split the region from its neighbour.";
      case ANOTHER_SLOW_STORE -> "Most stores are slow, so the cluster is overloaded.";
    };
  }
}
