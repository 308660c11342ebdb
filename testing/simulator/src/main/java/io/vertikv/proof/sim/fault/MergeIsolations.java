package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.merge.MergeState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Cuts one store off during a merge. Each merge draws which store misses which step. */
final class MergeIsolations {
  private enum Aim {
    /** A follower misses the freeze, and gets a snapshot of the frozen region. */
    FREEZE,
    /** The left leader confirms no freeze, and does not answer the request to cancel. */
    CANCEL,
    /** A follower misses the merge, and gets a snapshot of the merged region. */
    MERGE,
    NONE
  }

  private final SimCluster cluster;
  private final StoreIsolation isolation;
  private final RandomGenerator random;
  /** By the leader of a right region, until its merge ends. */
  private final Map<SimReplica, Aim> aims = new HashMap<>();

  MergeIsolations(SimCluster cluster, StoreIsolation isolation, RandomGenerator random) {
    this.cluster = cluster;
    this.isolation = isolation;
    this.random = random;
  }

  void look() {
    for (SimReplica right : cluster.scope().touched()) {
      if (!right.group().leads() || !right.executor().merges().isMerging()) {
        aims.remove(right);
        continue;
      }
      long left = cluster.ledger().reference().leftOf(right.executor().region().range());
      SimReplica leftLeader = Leaders.of(cluster, left).orElse(null);
      if (leftLeader == null || leftLeader.executor().merges().mergeState().isFrozen()) continue;
      Aim aim = aims.computeIfAbsent(right, _ -> Aim.values()[random.nextInt(Aim.values().length)]);
      boolean struck = switch (aim) {
        case FREEZE -> missFreeze(right, leftLeader);
        case CANCEL -> missCancel(right, leftLeader);
        case MERGE -> missMerge(right, leftLeader);
        case NONE -> false;
      };
      if (!struck) continue;
      aims.put(right, Aim.NONE);
      return;
    }
  }

  private boolean missFreeze(SimReplica right, SimReplica left) {
    Optional<Long> victim = follower(right, left);
    if (frozen(right) != null || victim.isEmpty()) return false;
    isolation.begin(victim.get(), () -> {
      MergeState.Frozen frozen = frozen(right);
      if (!Leaders.leads(cluster, right) || !right.executor().merges().isMerging()) return true;
      return frozen != null && cutLog(right, frozen.entry().index());
    });
    return true;
  }

  private boolean missCancel(SimReplica right, SimReplica left) {
    MergeState.Frozen frozen = frozen(right);
    if (frozen == null || left.store() == right.store() || right.group().allHave(frozen.entry().index())) return false;
    isolation.begin(left.store().id(), () -> frozen(right) == null);
    right.store().disconnected(left.store().id());
    return true;
  }

  private boolean missMerge(SimReplica right, SimReplica left) {
    MergeState.Frozen frozen = frozen(right);
    Optional<Long> victim = follower(right, left);
    if (frozen == null || victim.isEmpty() || !right.group().allHave(frozen.entry().index())) return false;
    long missedIndex = left.group().status().lastIndex() + 1;
    isolation.begin(victim.get(),
        () -> !Leaders.leads(cluster, left) || cluster.ledger().isMerged(right.region()) && cutLog(left, missedIndex));
    return true;
  }

  /** A store of the right region that leads neither region. */
  private static Optional<Long> follower(SimReplica right, SimReplica left) {
    RaftGroup group = right.group();
    return group.addresses().stores(group.membership()).stream()
        .filter(store -> store != right.store().id() && store != left.store().id()).findFirst();
  }

  /** Takes the next step. Returns true when the log lacks the entry. */
  private static boolean cutLog(SimReplica leader, long index) {
    if (leader.log().firstIndex() > index) return true;
    leader.store().flush();
    leader.store().compact(true);
    return false;
  }

  private static MergeState.Frozen frozen(SimReplica right) { return right.executor().merges().mergeState().frozen(); }
}
