package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How long a restore waits for a cluster's version. */
class RisingVersionTest {
  private static long waitedMillis(int version, RespReply stores) throws IOException {
    CannedServer server = new CannedServer(
        request -> request.name().equals("INFO") ? RespReply.bulk("vertikv_cluster_version:" + version) : stores);
    RisingVersion.await(new ClusterLink(server));
    return TimeUnit.NANOSECONDS.toMillis(server.runtime().nanoTime());
  }

  private static RespReply withOldStore(String state) {
    return RespReply.bulk(JsonObject.of("clusterVersion", Feature.FLOOR, "stores",
        List.of(Map.of("state", "serving"), Map.of("state", state, "clusterVersionMax", Feature.FLOOR))).encode());
  }

  @Test
  void aStoreThatWasRemovedDoesNotHoldTheVersion() throws IOException {
    assertEquals(0, waitedMillis(Feature.FLOOR, withOldStore("serving")));
    assertEquals(30_000, waitedMillis(Feature.FLOOR, withOldStore("removed")));
  }

  @Test
  void aUserWhoMayNotSeeTheStoresWaitsOnlyForAClusterThatMayBeNew() throws IOException {
    assertEquals(30_000, waitedMillis(Feature.FLOOR, RespReply.error("NOPERM no")));
    assertEquals(0, waitedMillis(Feature.FLOOR + 1, RespReply.error("NOPERM no")));
  }
}
