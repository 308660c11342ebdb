package io.vertikv.server.admin;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.check.CheckResult;
import io.vertikv.txn.region.check.ConsistencyChecks;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;

/**
 * {@code POST /check?region=ID&ticket=N} checks a region at the node that leads it. A check can take minutes, so the
 * client repeats the request with the same ticket, a number of its choice, while the result is {@code running}.
 */
public final class CheckPage {
  private static final String TOPIC = "check";
  private static final int TICKETS_MAX = 256;
  private static final String RUNNING = "running";
  private final ConsistencyChecks checks;
  /** The latest checks that this node was asked for. Used only on the home loop. */
  private final SequencedMap<Ticket, JsonObject> results = new LinkedHashMap<>();

  private record Ticket(long region, long number) {}

  private CheckPage(ConsistencyChecks checks) { this.checks = checks; }

  /** Before the node starts. */
  public static void serve(AdminBackend admin, ConsistencyChecks checks, RouteCache routes, Loop home) {
    CheckPage page = new CheckPage(checks);
    admin.questions().serve(TOPIC, (question, answer) -> answer.accept(page.local(question)));
    admin.post("/check", request -> {
      JsonObject question = JsonObject.of("region", number(request, "region"), "ticket", number(request, "ticket"));
      Promise<AdminPage> reply = Promise.promise();
      RegionRoute route = routes.map().region(question.getLong("region"));
      home.execute(() -> ask(admin.questions(), route == null ? List.of() : route.stores(), question,
          result -> reply.complete(AdminPage.json(result))));
      return reply.future();
    });
  }

  /** Asks the stores of the region's route, and all stores only if the route is so old that none of those leads. */
  static void ask(NodeQuestions questions, List<Long> replicas, JsonObject question, Consumer<JsonObject> then) {
    Set<Long> skipped = new HashSet<>(questions.connected());
    replicas.forEach(skipped::remove);
    questions.askAllBut(skipped, TOPIC, question, some -> {
      if (skipped.isEmpty() || some.given().values().stream().anyMatch(answer -> answer.containsKey("result")))
        then.accept(best(some));
      else questions.askAll(TOPIC, question, all -> then.accept(best(all)));
    });
  }

  private static long number(AdminRequest request, String name) {
    return request.parameter(name).filter(text -> text.matches("\\d{1,18}")).map(Long::valueOf)
        .orElseThrow(() -> new IllegalArgumentException(name + "= must be a whole number of at most 18 digits"));
  }

  /** Empty unless this node leads the region or has begun this check. */
  private JsonObject local(JsonObject question) {
    Ticket ticket = new Ticket(question.getLong("region", 0L), question.getLong("ticket", 0L));
    if (!results.containsKey(ticket) && checks.leads(ticket.region)) {
      results.put(ticket, json(RUNNING, ""));
      if (results.size() > TICKETS_MAX) results.pollFirstEntry();
      checks.check(ticket.region, result -> results.replace(ticket,
          json(result.outcome().label(), result.detail()).put("version", checks.rangeVersion(ticket.region))));
    }
    return results.getOrDefault(ticket, new JsonObject());
  }

  /** After a change of leader two nodes have the ticket; the one with a finding counts. */
  private static JsonObject best(NodeQuestions.Answers all) {
    String notChecked = CheckResult.Outcome.NOT_CHECKED.label();
    String missing = all.missing().isEmpty() ? "" : "; no answer from stores " + all.missing().keySet();
    return all.given().values().stream().filter(answer -> answer.containsKey("result"))
        .min(Comparator.comparingInt(answer -> List.of(RUNNING, notChecked).indexOf(answer.getString("result"))))
        .orElse(json(notChecked, "no node leads it" + missing));
  }

  private static JsonObject json(String result, String detail) {
    return JsonObject.of("result", result, "detail", detail);
  }
}
