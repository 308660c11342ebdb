package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.store.group.RaftGroup;
import java.util.Comparator;
import java.util.Optional;

/** Finds and replaces the leaders of regions, for {@link AimedFaults}. */
final class Leaders {
  private Leaders() {}

  /** The leader of the highest term, since a deposed leader may not know of its successor. */
  static Optional<SimReplica> of(SimCluster cluster, long region) {
    return cluster.replicas().stream().filter(each -> each.region() == region && each.group().leads())
        .max(Comparator.comparingLong(each -> each.group().term()));
  }

  /** False also for a replica that was closed, or whose store has crashed. */
  static boolean leads(SimCluster cluster, SimReplica replica) {
    return cluster.replica(replica.store().id(), replica.region()) == replica && replica.group().leads();
  }

  /** False if the replica's store has crashed, also if it has started again. */
  static boolean isOnRunningStore(SimCluster cluster, SimReplica replica) {
    return cluster.store(replica.store().id()) == replica.store();
  }

  /** Transfers leadership to any voter that is not on the avoided store. Returns false if no transfer has begun. */
  static boolean transfer(SimReplica leader, long avoidedStore) {
    RaftGroup group = leader.group();
    if (group.isTransferring()) return false;
    for (long store : group.addresses().stores(group.membership())) {
      if (store == avoidedStore || store == leader.store().id()) continue;
      if (group.transferLeader(group.addresses().peerOn(store, group.membership()))) return true;
    }
    return false;
  }
}
