package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.ledger.FoundedRegion;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The regions with which a sized run begins. They are written to the stores' engines before the stores start, because splits and moves would
 * take far longer than the run.
 */
final class RegionLayout {
  /** A Redis key's place in its database is its slot, followed by a position of this many bits. */
  private static final int POSITION_BITS = Integer.SIZE;
  private static final long PLACES = (long) KeyHash.SLOTS << POSITION_BITS;

  private RegionLayout() {}

  /** The regions divide database 0 evenly. The first region is on the founders, as the product expects. */
  static List<FoundedRegion> spread(ClusterSize size) {
    List<List<Long>> zones = IntStream.range(0, ClusterSize.ZONES).mapToObj(size::storesIn).toList();
    // One split into all regions would leave this epoch.
    RegionEpoch epoch = new RegionEpoch(RegionEpoch.FIRST.version() + size.regions() - 1,
        RegionEpoch.FIRST.confVersion());
    List<FoundedRegion> regions = new ArrayList<>();
    for (int i = 0; i < size.regions(); i++) {
      KeyRange range = new KeyRange(border(i, size.regions()), border(i + 1, size.regions()));
      regions.add(new FoundedRegion(id(i), new RegionRecord(range, epoch), stores(i, zones)));
    }
    return regions;
  }

  private static long id(int number) {
    return number == 0 ? StoreGroups.FIRST_REGION : SimCluster.IDS_OF_PLACEMENT - number;
  }

  /** The first key of the region with this number; empty at both ends of the key space. */
  private static byte[] border(int number, int regions) {
    if (number == 0 || number == regions) return new byte[0];
    long place = PLACES / regions * number;
    return RedisKeys.databaseFrom(0, (int) (place >>> POSITION_BITS), place % (1L << POSITION_BITS)).start();
  }

  /** The stores of a zone take turns. After each pass the zones shift against each other, so a store shares regions with many others. */
  private static List<Long> stores(int number, List<List<Long>> zones) {
    List<Long> stores = new ArrayList<>();
    for (int zone = 0; zone < zones.size(); zone++) {
      List<Long> members = zones.get(zone);
      int pass = number / members.size();
      stores.add(members.get((number + zone * pass) % members.size()));
    }
    return stores;
  }

  /** Writes each region to the engines of its stores, durably. */
  static void install(List<FoundedRegion> regions, SimCluster cluster) {
    Map<Long, EngineBatch> batches = new TreeMap<>();
    for (FoundedRegion region : regions)
      for (long store : region.stores()) region.put(batches.computeIfAbsent(store, _ -> new EngineBatch()));
    batches.forEach((store, batch) -> {
      cluster.node(store).engine().write(batch);
      cluster.node(store).engine().flush();
    });
  }
}
