package io.vertikv.server.core;

import java.util.stream.Stream;

/** What this store's replicas know of their leaders. No method visits all replicas. Any thread. */
public interface ReplicaLeaders {
  /** Where the region is led, as far as its replica here knows; 0: that is not known. */
  long leaderOf(long region);

  /** How many regions are led here. */
  int led();

  /** The regions of which no leader is known, by id. A replica that holds nothing yet need not know. */
  Stream<LeaderlessRegion> leaderless();

  /** True when there is no replica here that holds anything. */
  boolean isBare();
}
