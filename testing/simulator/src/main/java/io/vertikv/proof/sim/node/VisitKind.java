package io.vertikv.proof.sim.node;

/** The visited objects that the simulator sees at a store's ports and counters. A pass that uses neither is not seen. */
public enum VisitKind {
  LOOP_TASKS,
  /** Each replica counts once for each event that has touched it; see {@link TouchedScope}. Only sized runs count them. */
  TOUCHED_REPLICAS,
  /** The replicas that a store's background work visits, once a second. */
  VISITED_REPLICAS,
  /** The regions that the placement leader looks at, by its own count. Only sized runs count them. */
  VISITED_REGIONS,
  /** A loop's task reads the monotonic clock, as each tick of a replica does. */
  CLOCK_READS,
  /** A store asks whether it reaches another store, as its passes over replicas and routes do. */
  LINK_CHECKS,
  /** Gets and cursors, except those on snapshots of the engine. */
  ENGINE_READS
}
