package io.vertikv.server.insight;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PlacementQuestion;
import io.vertikv.server.admin.StillLoop;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Three stores as the first one sees them, with answers that a test makes up. */
final class MadeCluster {
  static final long NOW = 1_800_000_000_000L;

  final StillLoop loop = new StillLoop();
  final PlacementCopy placement = new PlacementCopy(loop, this::look);
  /** The pulses of the nodes that answer. */
  final SortedMap<Long, JsonObject> nodes = new TreeMap<>();
  final SortedMap<Long, NodeQuestions.Absence> missing = new TreeMap<>();
  final SortedMap<Long, JsonObject> canaries = new TreeMap<>();
  final List<JsonObject> stores = new ArrayList<>();
  final List<JsonObject> regions = new ArrayList<>();
  final List<RegionRoute> routes = new ArrayList<>();
  final JsonArray schedulers = new JsonArray();
  final JsonArray warnings = new JsonArray();
  final JsonArray history = new JsonArray();
  /** Answers that the leader has yet to send, if it is slow. */
  final List<Runnable> late = new ArrayList<>();
  /** The regions whose replica on the first store has no leader. */
  Set<Long> leaderless = Set.of();
  boolean slow;
  boolean led = true;
  boolean olderLeader;
  int questions;
  /** Answers for /placement/regions in place of the made regions; may be null. */
  Function<Map<String, String>, JsonObject> regionPages;
  private ClusterPulse pulse = ClusterPulse.NONE;

  /** Region i + 1 has i keys, and is led by store 1 + i % 3. */
  MadeCluster(int regionCount) {
    for (long store = 1; store <= 3; store++) {
      nodes.put(store, JsonObject.of("lastBackupAt", NOW));
      canaries.put(store, new CanaryReport(true, 0, 0).json());
      stores.add(JsonObject.of("store", store, "state", "serving", "address", "node" + store));
    }
    for (int i = 0; i < regionCount; i++) {
      KeyRange range = new KeyRange(edge(i, regionCount), edge(i + 1, regionCount));
      JsonArray peers = new JsonArray();
      for (long store = 1; store <= 3; store++)
        peers.add(JsonObject.of("store", store, "role", "voter", "health", "good"));
      regions.add(JsonObject.of("region", i + 1, "start", HexFormat.of().formatHex(range.start()), "end",
          HexFormat.of().formatHex(range.end()), "leaderStore", 1 + i % 3, "bytes", 100, "keys", i, "load", 0, "peers",
          peers));
      routes.add(new RegionRoute(i + 1, range, new RegionEpoch(1, 1), 1 + i % 3, List.of(1L, 2L, 3L)));
    }
  }

  private static byte[] edge(int i, int count) {
    return i == 0 || i == count ? new byte[0] : RedisKeys.slot(0, i).start();
  }

  private void look(String page, Map<String, String> parameters, long patienceMillis,
      Consumer<PlacementQuestion.Answer> then) {
    questions++;
    Runnable answer = () -> then.accept(led
        ? new PlacementQuestion.Answer(200, page(page, parameters))
        : new PlacementQuestion.Answer(503, JsonObject.of("error", "no placement leader is known")));
    if (slow) late.add(answer);
    else answer.run();
  }

  private JsonObject page(String page, Map<String, String> parameters) {
    if (page.equals("regions") && regionPages != null) return regionPages.apply(parameters);
    return switch (page) {
      case "stores" ->
        JsonObject.of("stores", new JsonArray(stores), "placementLeader", 1, "warnings", warnings).copy();
      case "operators" -> JsonObject.of("running", new JsonArray(), "history", history).copy();
      case "schedulers" -> JsonObject.of("collecting", false, "schedulers", schedulers).copy();
      case "rules" -> JsonObject.of("rules", new JsonArray());
      case "config" -> JsonObject.of("settings", JsonArray.of(JsonObject.of("setting", "replicas", "value", 3)));
      default -> JsonObject.of("gaps", 0, "regions", new JsonArray(regions.stream()
          .filter(region -> olderLeader || region.getString("start").compareTo(parameters.get("from")) >= 0)
          .limit(olderLeader ? 1_000 : Long.parseLong(parameters.get("limit"))).toList()));
    };
  }

  void lose(long store) {
    nodes.remove(store);
    canaries.remove(store);
    missing.put(store, NodeQuestions.Absence.NOT_CONNECTED);
  }

  /** One interval passes. */
  ClusterPulse pulse() { return pulse(Set.of()); }

  ClusterPulse pulse(Set<Long> skipped) {
    loop.pass(ClusterPulse.INTERVAL_MILLIS);
    SortedMap<Long, JsonObject> given = new TreeMap<>();
    nodes.forEach((store, json) -> given.put(store, json.copy().put("nanos", loop.nanoTime())));
    given.keySet().removeAll(skipped);
    pulse = pulse.next(new NodeQuestions.Answers(given, new TreeMap<>(missing)), skipped, loop.nanoTime());
    return pulse;
  }

  /** Fails if the page would have to wait. */
  ClusterSight sight() {
    return sight(placement::all);
  }

  ClusterSight sight(Consumer<Consumer<PlacementCopy.Readings>> read) {
    pulse();
    List<PlacementCopy.Readings> told = new ArrayList<>();
    read.accept(told::add);
    return ClusterSight.of(NOW, pulse, new NodeQuestions.Answers(canaries, missing), told.getFirst(),
        new ClusterSight.Local(Map.of(1L, "node1", 2L, "node2", 3L, "node3"), routes, leaderless, _ -> 0));
  }
}
