package io.vertikv.proof.sim.sized;

/** The phases of a sized run, in their order. */
public enum SizedPhase {
  /** The stores start and elect leaders, the clients write their first keys, and the cluster becomes quiet. */
  START,
  IDLE,
  READS_ALONE,
  READS_AND_WRITES,
  /** All stores of one zone lose power, while the clients read and write. */
  ZONE_FAILS,
  ZONE_RETURNS,
  /** The clients end and read all their keys, and all replicas become equal. */
  REST
}
