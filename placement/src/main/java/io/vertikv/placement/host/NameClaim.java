package io.vertikv.placement.host;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.StoreStatus;
import java.util.List;

/**
 * What the placement leader decides when a store asks for a name. A new store replaces the name's holder only if the two never ran at the
 * same time and the holder stays silent. The same goes for a replaced store that returns while its replacement is gone.
 *
 * <p>A replacement changes no Raft group by itself: the new store has its own id, and gets its replicas as a learner.
 */
sealed interface NameClaim {
  /** @param replaces 0: no store */
  record Granted(long replaces) implements NameClaim {}

  /** The store asks again. */
  record Undecided(String reason) implements NameClaim {}

  /** The store does not ask again, so that a later outage of the holder does not hand it the name. */
  record Denied(String reason) implements NameClaim {}

  static NameClaim decide(PlacementRequest.RegisterNamed request, PlacementQueries cluster) {
    ClusterState record = cluster.record();
    List<StoreRecord> holders = record.holdersAgainst(request.store().id(), request.name());
    if (holders.isEmpty()) return new Granted(0);
    StoreStatus holder = cluster.store(holders.getLast().id()).orElseThrow();
    // A heartbeat may have been under way when the asking store started.
    boolean alive = holder.report() != null
        && holder.silentMillis() + StoreReporter.PATIENCE_MILLIS < request.runningMillis();
    if (alive || holders.size() > 1) {
      boolean leaving = record.stores().containsKey(request.store().id());
      return leaving ? new Granted(0) : new Denied(ClusterState.nameInUse(holder.record()));
    }
    long silenceMillis = Math.max(2 * StoreReporter.STORE_MILLIS,
        record.config().get(PlacementSetting.DISCONNECTED_AFTER_MILLIS));
    if (holder.silentMillis() > silenceMillis) return new Granted(holder.record().id());
    return new Undecided("store " + holder.record().id() + " has the name " + request.name()
        + ", and is replaced when it has been silent for " + silenceMillis / 1000 + " s");
  }
}
