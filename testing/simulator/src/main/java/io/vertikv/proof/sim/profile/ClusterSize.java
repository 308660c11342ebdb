package io.vertikv.proof.sim.profile;

import java.util.List;
import java.util.stream.LongStream;

/** The numbers of stores and regions of a sized run. The stores are dealt to the zones in turn, so each zone has a founder. */
public record ClusterSize(int stores, int regions) {
  /** Each region has one replica in each zone. */
  public static final int ZONES = 3;
  public static final int STORES_MIN = ZONES;
  public static final int STORES_MAX = 100;
  public static final int REGIONS_MAX = 500_000;

  public ClusterSize {
    if (stores < STORES_MIN || stores > STORES_MAX)
      throw new IllegalArgumentException("stores must be from " + STORES_MIN + " to " + STORES_MAX + ": " + stores);
    if (regions < 1 || regions > REGIONS_MAX)
      throw new IllegalArgumentException("regions must be from 1 to " + REGIONS_MAX + ": " + regions);
  }

  /** Another number of stores, each with as many replicas on average. */
  public ClusterSize scaledTo(int otherStores) {
    return new ClusterSize(otherStores, Math.ceilDiv(regions * otherStores, stores));
  }

  /** The stores of a zone, in the order of their ids. Zones count from 0, as in {@link PlacementProfile#labels}. */
  public List<Long> storesIn(int zone) {
    return LongStream.rangeClosed(1, stores).filter(store -> store % ZONES == zone).boxed().toList();
  }
}
