package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the store that coordinates a transaction, by the leaders of its units. On the coordinator's loop.
 *
 * <p>A handover costs a round trip, and the transaction then shares a batch with others. It pays only if that whole batch needs no other store. So
 * the choice rests on the <em>main store</em>, which leads most regions of the cluster, and not on two keys that share a store by chance.
 * Under load, writers gain from one coordinator even if its batch needs other stores. With few spread regions that is the <em>collector</em>, the leader
 * with the lowest store id, so that all nodes choose the same one.
 */
final class CoordinatorChoice {
  /** The main store leads at least this percentage of the regions. */
  private static final int MAIN_PERCENT = 75;
  /** The main store is found from a sample, so the cost does not grow with the cluster. */
  private static final int SAMPLED_REGIONS_MAX = 64;
  /** Without a main store, it is hardly chance if one store leads all of so many regions. */
  private static final int SAME_LEADER_REGIONS_MIN = 4;
  private static final int SHARED_REGIONS_MAX = 64;
  /** One node cannot coordinate for more stores than this. */
  private static final int COLLECTED_STORES_MAX = 5;

  private final long ownStore;
  private final Replicas replicas;
  private final RouteCache routes;
  /** The routes from which {@link #mainStore} was found. */
  private RouteMap sampled;
  /** 0: the leaders are spread. */
  private long mainStore;
  /** A region that the collector leads; null: no leader is known. */
  private RegionRoute collected;
  private int leadingStores;

  CoordinatorChoice(long ownStore, Replicas replicas, RouteCache routes) {
    this.ownStore = ownStore;
    this.replicas = replicas;
    this.routes = routes;
  }

  boolean isLedHere(Bytes unit) { return leaderOf(routes.find(unit.array())) == ownStore; }

  /** As far as this store's replica of the anchor's region knows. */
  boolean refusesHandovers(Bytes anchor) {
    RegionRoute route = routes.find(anchor.array());
    LocalReplica replica = route == null ? null : replicas.find(route.region());
    return replica != null && replica.leader().refusesHandovers();
  }

  boolean isMainStoreHere() {
    if (routes.map() != sampled) findMainStore(routes.map());
    return mainStore == ownStore;
  }

  /** Returns one of the units whose leader should coordinate; null: this store should. */
  Bytes unitOfCoordinator(List<Bytes> units) {
    if (isMainStoreHere() || units.isEmpty()) return null;
    return mainStore == 0 ? unitOfSoleLeader(sampled, units) : unitOfMainStore(sampled, units);
  }

  /** True if the leaders are spread over so few regions that a large batch has several members in each. */
  boolean hasFewSpreadRegions() {
    return !isMainStoreHere() && mainStore == 0 && sampled.all().size() <= SHARED_REGIONS_MAX;
  }

  /**
   * Returns a region that the collector leads, which may be this store; null: there is no collector.
   *
   * @param againstConflicts the batches of several coordinators have conflicted, so one coordinator pays with any number of regions
   */
  RegionRoute regionOfCollector(boolean againstConflicts) {
    boolean pays = hasFewSpreadRegions() || againstConflicts && mainStore == 0 && leadingStores <= COLLECTED_STORES_MAX;
    return pays && collected != null && leaderOf(collected) == collected.leaderStore() ? collected : null;
  }

  boolean isOwnStore(long store) { return store == ownStore; }

  private Bytes unitOfMainStore(RouteMap map, List<Bytes> units) {
    Bytes first = null;
    int led = 0;
    for (Bytes unit : units) {
      if (leaderOf(map.find(unit.array())) != mainStore) continue;
      if (led++ == 0) first = unit;
    }
    return 2 * led >= units.size() ? first : null;
  }

  private Bytes unitOfSoleLeader(RouteMap map, List<Bytes> units) {
    if (units.size() < SAME_LEADER_REGIONS_MIN) return null;
    long leader = leaderOf(map.find(units.getFirst().array()));
    if (leader == 0 || leader == ownStore) return null;
    Set<Long> regions = new HashSet<>();
    for (Bytes unit : units) {
      RegionRoute route = map.find(unit.array());
      if (leaderOf(route) != leader) return null;
      regions.add(route.region());
    }
    return regions.size() >= SAME_LEADER_REGIONS_MIN ? units.getFirst() : null;
  }

  /** Reads the leaders in the routes, since each change of them makes a new map. */
  private void findMainStore(RouteMap map) {
    sampled = map;
    mainStore = 0;
    collected = null;
    List<RegionRoute> all = map.all();
    int samples = Math.min(all.size(), SAMPLED_REGIONS_MAX);
    Map<Long, Integer> ledByStore = new HashMap<>();
    for (int i = 0; i < samples; i++) {
      RegionRoute route = all.get((int) ((long) i * all.size() / samples));
      long leader = route.leaderStore();
      if (leader == 0) continue;
      if (collected == null || leader < collected.leaderStore()) collected = route;
      if (100 * ledByStore.merge(leader, 1, Integer::sum) >= MAIN_PERCENT * samples) mainStore = leader;
    }
    leadingStores = ledByStore.size();
  }

  /** 0: the region or its leader is not known. */
  private long leaderOf(RegionRoute route) {
    return route == null ? 0 : replicas.leaderStore(route);
  }
}
