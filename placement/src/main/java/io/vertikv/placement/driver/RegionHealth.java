package io.vertikv.placement.driver;

/** How well a region is, for the console. The best comes first. */
public enum RegionHealth {
  GOOD,
  /** A replica is catching up. */
  PENDING,
  /** A replica is broken, or its store does not answer. */
  DEGRADED,
  /** Half or more of the voters are on stores that do not answer, or the leader's store has stopped leading the region. */
  LEADERLESS
}
