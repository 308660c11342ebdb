package io.vertikv.tikv.pd;

import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.grpc.PageRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.Predicate;

/**
 * PD's placement rules and region labels, of which there are none. TiDB lists and deletes them in ordinary DDL and in its garbage
 * collection, which succeeds. A request that would add one is refused.
 */
final class AbsentRules {
  private static final String CONFIG = PdPages.API + "config/";
  private static final String BUNDLE = "GET placement-rule/";
  private static final String DONE = "there are no rules";
  private static final String POLICIES = "placement policies: use `vertikv ctl rules`";
  private static final String TIFLASH = "TiFlash or PD's placement rules";
  private static final String LABELS = "region labels (ATTRIBUTES, imports, and new indexes without deploy/tidb/setup.sql)";
  /** TiDB tries to create this empty group of rules every minute, unless it finds it with this index. */
  private static final int TIFLASH_INDEX = 120;

  private AbsentRules() {}

  /** The JSON value; null: the request is not about rules. @throws CallEnded */
  static Object answer(PageRequest request) {
    if (!request.path().startsWith(CONFIG)) return null;
    String call = request.method() + " " + request.path().substring(CONFIG.length());
    if (call.startsWith(BUNDLE)) return JsonObject.of("group_id", call.substring(BUNDLE.length()));
    if (call.startsWith("GET rules/group/")) return new JsonArray();
    if (call.startsWith("DELETE rule/")) return DONE;
    return switch (call) {
      case "GET placement-rule", "GET rules", "GET region-label/rules", "GET region-label/rules/ids" -> new JsonArray();
      case "GET rule_group/tiflash" -> JsonObject.of("id", "tiflash", "index", TIFLASH_INDEX);
      case "POST placement-rule" -> change(request, bundle -> isEmpty(bundle.getValue("rules")), POLICIES);
      case "POST rules/batch" -> change(request, step -> "del".equals(step.getValue("action")), TIFLASH);
      case "POST rule", "POST rules", "POST rule_group" -> throw CallEnded.unsupported(TIFLASH);
      case "PATCH region-label/rules" -> change(request, patch -> isEmpty(patch.getValue("sets")), LABELS);
      case "POST region-label/rule" -> throw CallEnded.unsupported(LABELS);
      default -> null;
    };
  }

  /** The body is one object, or a list of them. */
  private static String change(PageRequest request, Predicate<JsonObject> addsNothing, String feature) {
    Object body;
    try {
      body = Json.decodeValue(request.body());
    } catch (DecodeException _) {
      throw CallEnded.refused("the body is not JSON");
    }
    if (isEmpty(body)) return DONE;
    for (Object item : body instanceof JsonArray items ? items : JsonArray.of(body))
      if (!(item instanceof JsonObject object && addsNothing.test(object))) throw CallEnded.unsupported(feature);
    return DONE;
  }

  /** Go writes an empty list as null too. */
  private static boolean isEmpty(Object list) {
    return list == null || (list instanceof JsonArray items && items.isEmpty());
  }
}
