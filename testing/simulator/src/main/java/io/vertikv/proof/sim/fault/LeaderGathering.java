package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.group.RaftGroup;

/** Gathers the leaders on one store, in a run without placement. The other stores then hand their operations over, and that store commits them jointly. */
final class LeaderGathering {
  /** Every run has this store among its founders. */
  private static final long MAIN_STORE = 1;
  private static final long INTERVAL_NANOS = 50 * SimScheduler.MILLI;

  private final SimCluster cluster;
  private long nextNanos;

  LeaderGathering(SimCluster cluster) { this.cluster = cluster; }

  void look() {
    if (cluster.time().nowNanos() < nextNanos) return;
    nextNanos = cluster.time().nowNanos() + INTERVAL_NANOS;
    for (SimReplica each : cluster.replicas()) {
      RaftGroup group = each.group();
      if (!group.leads() || group.isTransferring() || each.store().id() == MAIN_STORE) continue;
      long peer = group.addresses().peerOn(MAIN_STORE, group.membership());
      if (peer == 0 || !group.transferLeader(peer)) continue;
      if (cluster.has(SimFeature.LEADER_TRANSFERS)) cluster.acts(SimFeature.LEADER_TRANSFERS);
    }
  }
}
