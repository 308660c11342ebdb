package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.store.engine.EngineBatch;
import java.util.Collection;
import java.util.List;

/** The part of the cluster that the checks look at after a step. The lists are those of the last {@link #look}. */
public sealed interface CheckScope permits WholeScope, TouchedScope {
  /** Finds what the events since the last look may have changed. */
  void look();

  /** Whether the scope has all stores and regions. */
  boolean isWhole();

  /** Whether a check that is too costly for each look at the whole cluster is due at its look with this number. */
  boolean isDue(int looks, int every);

  /** The replicas that may have changed. */
  List<SimReplica> touched();

  /** The regions in the scope, without the merged ones. They include those of {@link #touched}. */
  Collection<RegionLedger> regions();

  /** All running replicas of the regions in the scope. */
  List<SimReplica> related();

  /** The running replicas of one region in the scope. */
  List<SimReplica> replicasOf(long region);

  /** The running replicas of the whole cluster, whatever the scope is. */
  List<SimReplica> all();

  /** The machines on which a store may have changed. */
  Collection<SimNode> nodes();

  /** The machines on which a replica may be new, or have another range. */
  Collection<SimNode> nodesWithNewRanges();

  // ---- what the ports report

  /** A loop of the machine has a turn. */
  default void turned(SimNode node) {}

  default void opened(SimReplica replica) {}

  /** The store's replica of the group, if it has one, takes part in the running event. */
  default void touch(SimStore store, long group) {}

  /** The store writes the batch to its engine. */
  default void written(SimStore store, EngineBatch batch) {}
}
