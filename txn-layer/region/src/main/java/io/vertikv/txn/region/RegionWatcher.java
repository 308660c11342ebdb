package io.vertikv.txn.region;

/** Hears, on the region's loop, what the region is, who leads it and whether this replica serves it. */
public interface RegionWatcher {
  RegionWatcher NONE = new RegionWatcher() {};

  /** Another range, epoch or membership is applied here. */
  default void changed() {}

  /** The store whose replica leads; 0 when that is not known. Not always a change. */
  default void leader(long store) {}

  /** Whether this replica, as a leader, would refuse the prewrites of handed-over operations. Not always a change. */
  default void refusesHandovers(boolean refuses) {}

  /** This replica is about to run its first operation. */
  default void begins() {}

  /** It runs none any more. */
  default void ends() {}
}
