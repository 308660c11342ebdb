package io.vertikv.placement.host;

import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.StoreStatus;

/**
 * The placement leader's judgement of whether a store does its part, so that another one may be stopped.
 *
 * @param quietMillis for how long no report has told the leader of a region that it did not know
 */
record StoreReadiness(PlacementQueries cluster, PlacementVoters placement, long quietMillis) {
  /** Each living store finds a new leader with its next heartbeat. The ranges that are still unknown after that have no leader. */
  static final long QUIET_MILLIS_MAX = 2 * StoreReporter.STORE_MILLIS;

  /** Empty: nothing. Learners are left out, because no majority depends on them. */
  String waitsFor(long id) {
    StoreStatus store = cluster.store(id).orElseThrow();
    if (store.record().gateway()) return "";
    if (cluster.collecting() && quietMillis < QUIET_MILLIS_MAX)
      return "placement is waiting for the reports of all regions";
    for (StoreRecord other : cluster.record().stores().values()) {
      String unfinished = other.id() == id || other.life() == StoreLife.REMOVED ? "" : takingOver(store, other);
      if (!unfinished.isEmpty()) return unfinished;
    }
    int lagging = cluster.laggingVoters(id);
    if (lagging > 0) return "catching up in " + regions(lagging);
    return placement.votes(id) && !placement.follows(id) ? "catching up in the placement group" : "";
  }

  /** Without a name only the address hints at a predecessor, which is enough to wait for it, but not to remove it. */
  private String takingOver(StoreStatus store, StoreRecord other) {
    StoreRecord own = store.record();
    if (!own.life().stays()) return "";
    if (!own.name().isEmpty() && own.name().equals(other.name()) && other.life() == StoreLife.REMOVING)
      return "replacing store " + other.id() + ", which still has replicas of " + replicasOn(other);
    boolean isNew = own.id() > other.id() && (own.life() == StoreLife.PREPARING || store.share().peers() == 0);
    boolean unnamed = own.name().isEmpty() || other.name().isEmpty();
    if (!isNew || !unnamed || !own.addresses().store().equals(other.addresses().store())) return "";
    if (peersOn(other) == 0 && !placement.votes(other.id())) return "";
    return "store " + other.id() + " had this address and still has replicas of " + replicasOn(other)
        + (other.life().stays()
            ? ": start it, or if it is lost, run `vertikv ctl stores remove " + other.id() + " --yes`"
            : "");
  }

  private String replicasOn(StoreRecord store) {
    return regions(peersOn(store)) + (placement.votes(store.id()) ? " and the placement group" : "");
  }

  private int peersOn(StoreRecord store) { return cluster.store(store.id()).orElseThrow().share().peers(); }

  private static String regions(int count) { return count + (count == 1 ? " region" : " regions"); }
}
