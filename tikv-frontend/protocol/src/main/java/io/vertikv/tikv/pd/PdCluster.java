package io.vertikv.tikv.pd;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionRoute;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The port to the cluster, for the clients of one API. Any thread; consumers are told once, on any thread. */
public interface PdCluster {
  /** The release of TiKV and PD that clients are told, some of which choose their calls by it. */
  String VERSION = "8.5.0";

  /**
   * @param address host and port of the API; null: the port is off, or not known yet
   * @param serves  the port is on, and this node reaches the store
   */
  record StoreView(long id, String address, boolean tls, boolean serves, Map<String, String> labels) {
    String url() { return (tls ? "https://" : "http://") + address; }

    String name() { return "vertikv-" + id; }
  }

  /**
   * @param stores       by id; this one is among them, and serves
   * @param oracleLeader the store that gives timestamps; 0: not known
   * @param cutOff       this node has waited for timestamps for seconds
   */
  record View(long cluster, long self, SortedMap<Long, StoreView> stores, long oracleLeader, boolean cutOff) {
    public boolean serves(long store) {
      StoreView known = stores.get(store);
      return known != null && known.serves;
    }

    /** A route may name a store of which this node has not heard yet. */
    StoreView store(long id) {
      return stores.getOrDefault(id, new StoreView(id, null, false, false, Map.of()));
    }

    /** Those that are down too, so that a client with one address can find them later. */
    List<StoreView> members() {
      return stores.values().stream().filter(store -> store.address != null).toList();
    }

    /** Clients ask it for timestamps, so the oracle's store saves them a hop. */
    StoreView leader() {
      return stores.get(serves(oracleLeader) ? oracleLeader : self);
    }

    /** This node stands in for a store without an address, and forwards its calls. */
    String addressOf(StoreView store) {
      return store.address != null ? store.address : stores.get(self).address;
    }
  }

  /** Estimates. */
  record RegionFigures(long bytes, long keys) {}

  /**
   * Estimates for the regions of a range.
   *
   * @param regions how many are included; 0: placement does not answer, or knows none
   * @param withKeys how many of them are not empty
   */
  record RangeFigures(long regions, long withKeys, long bytes, long keys) {}

  /** Of all key spaces. */
  record StoreFigures(long capacityBytes, long availableBytes, long leaders, long regions, long regionBytes,
      long heardMillis) {}

  /** By id, from the last reports to placement, for at most so many regions from the stored row on. Empty if placement does not answer. */
  Future<Map<Long, RegionFigures>> regionFigures(byte[] row, int count);

  /** The figures of all regions with a replica on the store, by id; none if placement does not list them. */
  Future<Map<Long, RegionFigures>> regionFiguresOf(long store);

  /** The summed figures of a range of stored rows with about so many regions. */
  Future<RangeFigures> rangeFigures(KeyRange rows, int count);

  /** The same for all stores. */
  Future<Map<Long, StoreFigures>> storeFigures();

  /** As of a moment ago. */
  View view();

  /** Gives the first of so many consecutive timestamps of one millisecond, all fetched after this call. Waits while the oracle has no leader. */
  void timestamps(int count, LongConsumer first);

  /** A client has been given the route. Unless this store has a replica, it asks others whether the route still holds. */
  void verify(RegionRoute route);

  /**
   * Asks placement to let regions begin at the stored rows. They do so later, and perhaps only some of them.
   *
   * @param refusal gets the reason if asking again is of no use, else null
   */
  void split(List<byte[]> rows, Consumer<String> refusal);
}
