package io.vertikv.server.insight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.driver.RegionHealth;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterSightTest {
  @Test
  void aLargeClusterShowsTheLeaderlessRegionsThatPlacementHasNeverHeardOf() {
    MadeCluster cluster = new MadeCluster(1_200);
    cluster.leaderless = Set.of(7L, 1_100L);
    JsonObject totals = JsonObject.of("bytes", 0, "keys", 0, "states", JsonObject.of("missing-peer", 0),
        "health", JsonObject.of("good", 1_198, "pending", 0, "degraded", 0, "leaderless", 0));
    cluster.regionPages = _ -> JsonObject.of("known", 1_198, "gaps", 2, "totals", totals, "regions", new JsonArray());
    ClusterSight sight = cluster.sight(then -> cluster.placement.all(Map.of("health", "leaderless"), then));
    assertEquals(List.of(7L, 1_100L),
        sight.regions().stream().filter(row -> row.health() == RegionHealth.LEADERLESS).map(RegionRow::id).toList());
    assertEquals(2, sight.count(RegionHealth.LEADERLESS));
    assertEquals(1_200, sight.totals().regions());
  }
}
