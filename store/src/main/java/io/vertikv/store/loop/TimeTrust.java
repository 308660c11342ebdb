package io.vertikv.store.loop;

/** How far a node can rely on its wall time. */
public enum TimeTrust {
  /** The node has started and is about to compare its clock. Nothing may expire, lapse or get a timestamp by it. */
  UNKNOWN,
  /** The time could not be compared with a majority's, or another node's is much later. The time is used, but a region's time does not fall back to it. */
  UNCONFIRMED,
  /** It is the time of the cluster, or of a single node. */
  CONFIRMED
}
