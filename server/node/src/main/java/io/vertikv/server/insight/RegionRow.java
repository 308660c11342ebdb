package io.vertikv.server.insight;

import io.vertikv.placement.driver.RegionHealth;
import io.vertikv.redis.keyspace.KeySpace;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PageQuery;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionRoute;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * A region in the console's table. Sizes and load are {@link #UNKNOWN} if placement has not told them.
 *
 * @param wanted replicas, by its rule or the settings; may be {@link #UNKNOWN} too
 */
record RegionRow(long id, KeyRange range, long leader, long bytes, long keys, long load, List<Replica> replicas,
    long wanted, boolean oneKey) {
  static final long UNKNOWN = -1;

  /** Role and health are the words of /placement/regions. */
  record Replica(long store, String role, String health) {
    boolean votes() { return !role.equals("learner"); }

    boolean isDown() { return health.equals("down"); }
  }

  /** From a row of /placement/regions. */
  static RegionRow of(JsonObject json) {
    List<Replica> replicas = NodeQuestions.objects(json, "peers").stream()
        .map(peer -> new Replica(peer.getLong("store"),
            peer.getString("role").intern(), peer.getString("health").intern()))
        .toList();
    KeyRange range = new KeyRange(HexFormat.of().parseHex(json.getString("start")),
        HexFormat.of().parseHex(json.getString("end")));
    return new RegionRow(json.getLong("region"), range, json.getLong("leaderStore"), json.getLong("bytes"),
        json.getLong("keys"), json.getLong("load"), replicas, json.getLong("replicas", UNKNOWN),
        json.getBoolean("oneKey", false));
  }

  static RegionRow of(RegionRoute route) {
    return new RegionRow(route.region(), route.range(), route.leaderStore(), UNKNOWN, UNKNOWN, UNKNOWN,
        route.stores().stream().map(store -> new Replica(store, "voter", "good")).toList(), UNKNOWN, false);
  }

  /**
   * Corrects the row by what this node sees, which is newer.
   *
   * @param leaderless  this store's replica has had no leader for a while
   * @param localLeader as that replica knows it; 0 if it does not, or if there is none
   */
  RegionRow seen(Set<Long> down, boolean leaderless, long localLeader) {
    List<Replica> now = down.isEmpty()
        ? replicas
        : replicas.stream().map(each -> down.contains(each.store) ? new Replica(each.store, each.role, "down") : each)
            .toList();
    long voters = replicas.stream().filter(Replica::votes).count();
    long lost = replicas.stream().filter(each -> each.votes() && down.contains(each.store)).count();
    // A leader that this store's replica hears from may reach stores that this one does not.
    boolean ledElsewhere = localLeader != 0 && !down.contains(localLeader) && lost < voters - 1;
    boolean none = leaderless || voters > 0 && 2 * lost >= voters && !ledElsewhere;
    return new RegionRow(id, range, none ? 0 : localLeader != 0 ? localLeader : leader, bytes, keys, load, now,
        wanted, oneKey);
  }

  /** @param standard the setting {@code replicas} */
  boolean lacksVoters(long standard) {
    return replicas.stream().filter(Replica::votes).count() < (wanted == UNKNOWN ? standard : wanted);
  }

  RegionHealth health() {
    if (leader == 0) return RegionHealth.LEADERLESS;
    if (replicas.stream().anyMatch(Replica::isDown)) return RegionHealth.DEGRADED;
    return replicas.stream().allMatch(each -> each.health.equals("good")) ? RegionHealth.GOOD : RegionHealth.PENDING;
  }

  JsonObject json() {
    String slots = ClusterMap.Range.of(range, leader, List.of()).map(its -> its.first() + "-" + its.last()).orElse("");
    List<JsonObject> peers = replicas.stream()
        .map(each -> JsonObject.of("store", each.store, "role", each.role, "health", each.health)).toList();
    return JsonObject.of("region", id, "slots", slots, "leaderStore", leader, "bytes", known(bytes), "keys",
        known(keys),
        "load", known(load), "health", PageQuery.word(health()), "peers", new JsonArray(peers))
        .put("oneKey", oneKey)
        .put("keySpaces", new JsonArray(KeySpaces.ALL.stream().filter(space -> space.units().possibleIn(range) != null)
            .map(KeySpace::title).toList()));
  }

  private static Long known(long figure) { return figure == UNKNOWN ? null : figure; }
}
