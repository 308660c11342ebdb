package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * A new cluster serves at {@link Feature#FLOOR} for its first seconds, and an upgraded one at its earlier version. Meanwhile it refuses
 * the newer types, commands and settings that a restore would send. Blocks.
 */
public final class RisingVersion {
  /** A store that is down holds the version back until it returns. */
  private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
  private static final long PAUSE_MILLIS = 100;

  private RisingVersion() {}

  /** Returns when the cluster works at the version that all stores support, or after half a minute. Does not wait for a held cluster. */
  public static void await(ClusterLink link) throws IOException {
    long beganNanos = link.runtime().nanoTime();
    while (mayRise(link) && link.runtime().nanoTime() - beganNanos < WAIT_NANOS_MAX) link.runtime().pause(PAUSE_MILLIS);
  }

  private static boolean mayRise(ClusterLink link) throws IOException {
    try {
      JsonObject page = new JsonObject(ReplyParts.text(link.call("PLACEMENT", "GET", "STORES")));
      // Placement learns of a rise before the nodes of a cluster, but after a single node.
      return Math.min(page.getInteger("clusterVersion"), NodeInfo.of(link).clusterVersion()) < supportedByAll(page);
    } catch (Refusal refusal) {
      // Such a user restores no setting of placement, and sees only whether the cluster may be new.
      if (refusal.is(ErrorKind.NO_PERMISSION)) return NodeInfo.of(link).clusterVersion() == Feature.FLOOR;
      if (refusal.isUnknownCommand()) return false;
      throw refusal;
    }
  }

  /** A new cluster has no store on record at first, and then stores whose programs are not known yet. */
  private static int supportedByAll(JsonObject page) {
    return page.getJsonArray("stores").stream().map(JsonObject.class::cast)
        .filter(store -> !store.getString("state").equals("removed"))
        .mapToInt(store -> store.getInteger("clusterVersionMax", Feature.NEWEST)).min().orElse(Feature.NEWEST);
  }
}
