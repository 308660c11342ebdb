package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.merge.MergeState;
import java.util.Optional;
import java.util.Set;

/**
 * Cuts a store off between the freeze and the decision of a merge, and moves its replicas to a spare store. No entry or snapshot then
 * tells the store of the merge, so its right replica must ask. Succeeds only once in a run, because a later move could undo the state.
 */
final class MissedMerge {
  private final SimCluster cluster;
  private final StoreIsolation isolation;
  private boolean done;

  MissedMerge(SimCluster cluster, StoreIsolation isolation) {
    this.cluster = cluster;
    this.isolation = isolation;
  }

  void look() {
    if (done) return;
    for (SimReplica right : cluster.replicas()) {
      MergeState.Frozen frozen = right.executor().merges().mergeState().frozen();
      boolean undecided = frozen != null && right.group().leads() && !cluster.ledger().isMerged(right.region());
      if (undecided && right.group().allHave(frozen.entry().index()) && strike(right, frozen)) return;
    }
  }

  private boolean strike(SimReplica right, MergeState.Frozen frozen) {
    RaftGroup group = right.group();
    Set<Long> stores = group.addresses().stores(group.membership());
    Optional<Long> spare = cluster.nodes().stream().map(SimNode::id).filter(store -> !stores.contains(store))
        .findFirst();
    Optional<Long> victim = Leaders.of(cluster, frozen.left()).flatMap(
        left -> stores.stream().filter(store -> store != left.store().id() && store != right.store().id()).findFirst());
    if (spare.isEmpty() || victim.isEmpty()) return false;
    cluster.trace().note(victim.get(), "is cut off before the merge of", right.region(), 0);
    isolation.begin(victim.get(), () -> cluster.ledger().isMerged(right.region())
        ? replace(victim.get(), spare.get())
        : !right.executor().merges().mergeState().isFrozen());
    return true;
  }

  /** Takes the next step in each region. Returns true when no region has a peer on the victim. */
  private boolean replace(long victim, long spare) {
    ReferenceStore agreed = cluster.ledger().reference();
    done = true;
    for (RegionLedger each : cluster.ledger().all()) {
      if (agreed.addresses(each.region()).peerOn(victim, agreed.membership(each.region())) == 0) continue;
      done = false;
      Leaders.of(cluster, each.region()).ifPresent(leader -> {
        GroupMembers members = new GroupMembers(leader.group(), _ -> cluster.nextId(),
            leader.executor().reconfiguration()::transferLeader);
        if (members.add(spare) instanceof GroupMembers.Progress.Done) members.remove(victim);
      });
    }
    if (done) cluster.trace().note(victim, "has missed a merge and was replaced", spare, 0);
    return done;
  }
}
