package io.vertikv.server.admin;

import static io.vertikv.server.admin.PageQuery.word;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.GcBarrier;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.RegionCondition;
import io.vertikv.placement.driver.RegionHealth;
import io.vertikv.placement.driver.ReplicaWarning;
import io.vertikv.placement.driver.SchedulerStatus;
import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorStatus;
import io.vertikv.placement.operator.OperatorTable;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.scheduler.LayoutStatus;
import io.vertikv.placement.scheduler.Obstacle;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.version.ClusterUpgrade;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.store.bytes.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the placement leader knows, as JSON. */
public final class PlacementJson {
  /** Rows of one answer. */
  public static final int ROWS_MAX = 1_000;

  private PlacementJson() {}

  static JsonObject stores(PlacementQueries overview, ClusterUpgrade upgrade) {
    JsonArray all = new JsonArray();
    for (StoreStatus store : overview.stores()) {
      JsonObject json = store(store).put("broken", overview.brokenReplicas(store.record().id()));
      upgrade.versionOf(overview.record(), store.record().id()).ifPresent(version -> json
          .put("version", version.release()).put("clusterVersionMax", version.newest()));
      all.add(json);
    }
    return new JsonObject().put("collecting", overview.collecting())
        .put("clusterVersion", overview.record().versions().cluster())
        .put("heldBackBy", new JsonArray(List.copyOf(upgrade.heldBackBy(overview.record())))).put("stores", all)
        .put("layout", layout(overview.layout()));
  }

  private static JsonObject layout(LayoutStatus status) {
    JsonObject json = JsonObject.of("leaders", status.label(), "text", status.text());
    if (status.plan().isGathered()) json.put("store", status.plan().leading());
    if (status.plan().successor() != 0) json.put("successor", status.plan().successor());
    status.cause().ifPresent(cause -> json.put("cause", cause.label()));
    status.leftMillis().ifPresent(millis -> json.put("changesInMillis", millis));
    return json;
  }

  private static JsonObject store(StoreStatus status) {
    StoreRecord record = status.record();
    JsonObject labels = new JsonObject();
    record.labels().values().forEach(labels::put);
    JsonObject json = new JsonObject().put("store", record.id()).put("name", record.name())
        .put("state", word(status.state())).put("gateway", record.gateway())
        .put("draining", record.draining()).put("address", record.addresses().store())
        .put("adminAddress", record.addresses().admin()).put("clientAddress", record.addresses().resp())
        .put("labels", labels).put("leaders", status.share().leaders()).put("regions", status.share().peers())
        .put("bytes", status.share().bytes()).put("load", status.share().leaderLoad())
        .put("silentMillis", status.silentMillis());
    StoreReport report = status.report();
    return report == null
        ? json
        : json.put("disk", new JsonObject().put("capacity", report.disk().capacity()).put("used", report.disk().used())
            .put("available", report.disk().available())).put("slowScore", report.condition().slowScore())
            .put("snapshots", report.condition().busySnapshots());
  }

  /** Empty: none with this id, or at this key. */
  public static Optional<JsonObject> regions(PlacementQuestion question, PlacementQueries overview) {
    if (question.parameter("id").isPresent())
      return overview.region(question.number("id")).map(region -> one(region, overview));
    if (question.parameter("key").isPresent()) {
      byte[] key = question.parameter("key").get().getBytes(StandardCharsets.UTF_8);
      return overview.regionAt(Bytes.of(RedisKeys.header(0, key))).map(region -> one(region, overview));
    }
    if (question.flag("sum")) return Optional.of(sum(question, overview));
    int limit = limit(question, ROWS_MAX);
    // One more shows whether the list goes on, and where.
    List<RegionEntry> found = some(question, overview, limit + 1);
    JsonArray rows = new JsonArray();
    found.stream().limit(limit)
        .forEach(region -> rows.add(region(region, overview).put("replicas", overview.demanded(region))));
    boolean more = found.size() > limit;
    JsonObject page = new JsonObject().put("known", overview.regionCount()).put("gaps", overview.gaps())
        .put("collecting", overview.collecting()).put("more", more).put("totals", totals(overview))
        .put("regions", rows);
    if (more && storeOf(question) != null) page.put("next", Long.toString((long) skipped(question) + limit));
    else if (more && question.parameter("hot").isEmpty()) page.put("next", hex(found.getLast().region().start()));
    return Optional.of(page);
  }

  private static JsonObject sum(PlacementQuestion question, PlacementQueries overview) {
    int most = RegionSum.REGIONS_MAX;
    List<RegionEntry> found = overview.regionsWithin(key(question, "from"), key(question, "to"), most + 1);
    JsonObject page = JsonObject.of("sum", RegionSum.of(found.subList(0, Math.min(most, found.size()))).json(),
        "collecting",
        overview.collecting(), "gaps", overview.gaps());
    return found.size() > most ? page.put("next", hex(found.getLast().region().start())) : page;
  }

  /** Of all regions, whichever are listed. */
  private static JsonObject totals(PlacementQueries overview) {
    JsonObject states = new JsonObject();
    overview.regionCounts().forEach((condition, count) -> states.put(word(condition), count));
    JsonObject health = new JsonObject();
    for (RegionHealth each : RegionHealth.values()) health.put(word(each), overview.count(each));
    return JsonObject.of("bytes", overview.totalSize().bytes(), "keys", overview.totalSize().keys(), "measured",
        overview.isTotalSizeKnown(), "states", states, "health", health);
  }

  /** The parameter that selects the regions of a store; null if there is none. */
  private static String storeOf(PlacementQuestion question) {
    return Stream.of("leader", "store").filter(name -> question.parameter(name).isPresent()).findFirst().orElse(null);
  }

  /** A store's regions have no order of keys, so {@code from} is a position in their list. */
  private static int skipped(PlacementQuestion question) {
    return question.parameter("from").orElse("").isEmpty() ? 0 : question.number("from", 0, Integer.MAX_VALUE);
  }

  private static List<RegionEntry> some(PlacementQuestion question, PlacementQueries overview, int limit) {
    if (question.parameter("region").isPresent()) return overview.region(question.number("region")).stream().toList();
    String ofStore = storeOf(question);
    if (ofStore != null) {
      long store = question.number(ofStore);
      return overview.regionsOf(store, skipped(question), limit).stream()
          .filter(region -> ofStore.equals("store") || region.leader().store() == store).toList();
    }
    if (question.parameter("hot").isPresent()) return overview.hottest(switch (question.parameter("hot").get()) {
      case "write" -> RegionEntry::writeLoad;
      case "any" -> RegionEntry::load;
      default -> RegionEntry::readLoad;
    }, limit);
    Bytes from = key(question, "from");
    if (question.parameter("state").isPresent()) {
      String state = question.parameter("state").get();
      for (RegionCondition each : RegionCondition.values())
        if (word(each).equals(state)) return overview.regions(each, from, limit);
      throw new IllegalArgumentException("there is no state " + state);
    }
    if (question.parameter("health").isPresent())
      return overview.regions(healths(question.parameter("health").get()), from, limit);
    return overview.regionsWithin(from, key(question, "to"), limit);
  }

  private static Bytes key(PlacementQuestion question, String name) {
    String digits = question.parameter(name).orElse("");
    if (digits.length() % 2 != 0 || !digits.chars().allMatch(HexFormat::isHexDigit))
      throw new IllegalArgumentException(name + "=" + digits + ": must be a key in hexadecimal digits");
    return Bytes.of(HexFormat.of().parseHex(digits));
  }

  private static Set<RegionHealth> healths(String wanted) {
    Set<RegionHealth> found = EnumSet.complementOf(EnumSet.of(RegionHealth.GOOD));
    found.removeIf(each -> !wanted.equals("unwell") && !word(each).equals(wanted));
    if (found.isEmpty())
      throw new IllegalArgumentException("health must be one of unwell, pending, degraded, leaderless");
    return found;
  }

  private static int limit(PlacementQuestion question, int most) {
    return question.parameter("limit").isEmpty() ? most : question.number("limit", 1, most);
  }

  private static JsonObject one(RegionEntry region, PlacementQueries overview) {
    return region(region, overview).put("explain", new JsonArray(overview.explain(region.id())));
  }

  private static JsonObject region(RegionEntry region, PlacementQueries overview) {
    JsonArray peers = new JsonArray();
    for (RegionPeer peer : region.peers().list()) {
      String health = region.health().down().contains(peer.id())
          ? "down"
          : region.health().pending().contains(peer.id()) ? "pending" : "good";
      peers.add(new JsonObject().put("peer", peer.id()).put("store", peer.store()).put("role", word(peer.role()))
          .put("health", health));
    }
    return new JsonObject().put("region", region.id()).put("slots", slots(region.region()))
        .put("start", hex(region.region().start()))
        .put("end", hex(region.region().end())).put("version", region.epoch().version())
        .put("confVersion", region.epoch().confVersion()).put("leaderStore", region.leader().store())
        .put("term", region.term()).put("bytes", region.bytes()).put("keys", region.keys())
        .put("load", region.load()).put("pinned", overview.record().pins().contains(region.region().start()))
        .put("oneKey", region.holdsOneKey()).put("peers", peers);
  }

  /** Those of database 0 that begin there; empty: the region lies within a slot, or is of other databases. */
  private static String slots(RegionDescriptor region) {
    return ClusterMap.Range.of(region.range(), ClusterMap.NOBODY, List.of())
        .map(found -> found.first() + "-" + found.last()).orElse("");
  }

  private static String hex(Bytes key) { return HexFormat.of().formatHex(key.array()); }

  /** {@code limit} keeps the newest of the history. */
  static JsonObject operators(PlacementQuestion question, PlacementQueries overview) {
    int skipped = Math.max(0, overview.history().size() - limit(question, OperatorTable.HISTORY_MAX));
    return new JsonObject().put("running", operators(overview.operators(), overview.nowMillis()))
        .put("history", operators(overview.history().stream().skip(skipped).toList(), overview.nowMillis()));
  }

  private static JsonArray operators(Collection<Operator> operators, long nowMillis) {
    JsonArray all = new JsonArray();
    for (Operator operator : operators) {
      boolean runs = operator.status() == OperatorStatus.RUNNING;
      all.add(new JsonObject().put("operator", operator.id()).put("region", operator.region())
          .put("kind", word(operator.kind())).put("wish", operator.wish().toString())
          .put("what", operator.wish().text())
          .put("steps", operator.steps().size()).put("done", operator.done())
          .put("status", word(operator.status())).put("reason", operator.reason())
          .put("ageMillis", nowMillis - operator.createdMillis())
          .put("tookMillis", runs ? null : operator.endedMillis() - operator.createdMillis()));
    }
    return all;
  }

  static JsonObject schedulers(PlacementQueries overview) {
    JsonArray all = new JsonArray();
    for (SchedulerStatus status : overview.schedulers()) {
      JsonObject reasons = new JsonObject();
      status.reasons().forEach((reason, count) -> reasons.put(reason.label(), count));
      all.add(new JsonObject().put("scheduler", status.name().label()).put("runs", status.runs())
          .put("started", status.proposed()).put("notBecause", reasons));
    }
    return new JsonObject().put("collecting", overview.collecting()).put("regionVisits", overview.regionVisits())
        .put("schedulers", all);
  }

  static JsonObject config(PlacementQueries overview) {
    JsonArray all = new JsonArray();
    overview.settings().forEach((setting, value) -> all.add(new JsonObject().put("setting", setting.label())
        .put("value", value).put("default", setting.standard()).put("least", setting.least())
        .put("most", setting.most()).put("meaning", setting.meaning())));
    return new JsonObject().put("version", overview.record().config().version())
        .put("labelLevels", new JsonArray(overview.record().config().labelLevels())).put("settings", all);
  }

  /** Adds the warnings to a page or to the answer to a change. */
  static JsonObject warned(JsonObject body, List<ReplicaWarning> warnings) {
    return body.put("warnings", new JsonArray(warnings.stream().map(
        each -> JsonObject.of("id", each.kind().label(), "text", each.text(), "action", each.action())).toList()));
  }

  /** Adds the obstacles to the warnings of a page, so that older consoles and older {@code ctl} show them too. */
  static JsonObject withObstacles(JsonObject page, List<Obstacle> obstacles) {
    JsonArray warnings = new JsonArray().addAll(page.getJsonArray("warnings", new JsonArray()));
    for (Obstacle each : obstacles)
      warnings.add(JsonObject.of("id", Obstacle.WARNING_ID, "text", each.text(), "action", each.action(), "task",
          each.task().label(), "cause", each.cause().label(), "stores", new JsonArray(each.stores())));
    return page.put("warnings", warnings);
  }

  static JsonObject barriers(ClusterState record) {
    JsonArray all = new JsonArray();
    for (GcBarrier barrier : record.barriers().values()) {
      all.add(new JsonObject().put("barrier", barrier.name()).put("timestamp", barrier.ts())
          .put("time", Instant.ofEpochMilli(Timestamps.millis(barrier.ts())).toString())
          .put("until", Instant.ofEpochMilli(barrier.untilMillis()).toString()));
    }
    return new JsonObject().put("barriers", all);
  }

  public static JsonObject timestamp(long ts) {
    long millis = Timestamps.millis(ts);
    return new JsonObject().put("timestamp", ts).put("time", Instant.ofEpochMilli(millis).toString())
        .put("millis", millis).put("logical", Timestamps.logical(ts));
  }
}
