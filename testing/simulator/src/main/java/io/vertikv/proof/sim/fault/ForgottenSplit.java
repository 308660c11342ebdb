package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.store.raftlog.StoredMark;
import io.vertikv.store.region.Region;
import java.util.Arrays;

/**
 * Kills a follower that has the log of a child region, before the parent's log says that the split is committed. The parent then gets
 * another leader, which does not know what the follower has, and cuts its log. So the follower is sent a snapshot from after the split.
 */
final class ForgottenSplit {
  private final SimCluster cluster;
  private final StoreIsolation isolation;

  ForgottenSplit(SimCluster cluster, StoreIsolation isolation) {
    this.cluster = cluster;
    this.isolation = isolation;
  }

  void look() {
    for (SimReplica child : cluster.replicas()) {
      StoredMark begins = child.log().mark();
      boolean madeBySplit = begins.index() > 0 && begins.term() == 0;
      if (!madeBySplit) continue;
      for (SimReplica parent : child.store().replicas().all()) {
        if (parent.group().leads() || parent.log().state().commit() >= begins.index() || !isParent(parent, child))
          continue;
        strike(parent);
        return;
      }
    }
  }

  /** True only for the first child, and only until either region changes again. */
  private static boolean isParent(SimReplica parent, SimReplica child) {
    Region left = parent.executor().region();
    Region right = child.executor().region();
    return !parent.isEmpty() && left.epoch().version() == right.epoch().version()
        && Arrays.equals(left.range().end(), right.range().start());
  }

  private void strike(SimReplica parent) {
    long store = parent.store().id();
    long region = parent.region();
    long term = parent.group().term();
    long lastIndex = parent.log().lastIndex();
    cluster.crash(cluster.node(store), false);
    isolation.begin(store,
        () -> Leaders.of(cluster, region).map(leader -> cutLog(leader, store, term, lastIndex)).orElse(false));
  }

  /** Takes the next step. Returns true when a leader of a later term lacks the entries that the victim needs. */
  private boolean cutLog(SimReplica leader, long victim, long term, long lastIndex) {
    if (leader.group().term() <= term) {
      Leaders.transfer(leader, victim);
      return false;
    }
    if (leader.log().firstIndex() > lastIndex + 1) {
      cluster.trace().note(victim, "needs a snapshot from after a split", leader.region(), 0);
      return true;
    }
    leader.store().flush();
    leader.store().compact(true);
    return false;
  }
}
