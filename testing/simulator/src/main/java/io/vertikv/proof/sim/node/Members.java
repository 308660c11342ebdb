package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import java.util.List;
import java.util.function.Predicate;

/** The nodes that belong to a cluster, by the records of all running stores. */
public final class Members {
  private Members() {}

  /** A removed store may run, but it reports that it is not ready, and is not told of a new cluster version. So it owes clients nothing. */
  public static List<SimNode> notRemoved(SimCluster cluster) {
    return select(cluster, life -> life != StoreLife.REMOVED);
  }

  /** Nor on their way out. */
  public static List<SimNode> staying(SimCluster cluster) {
    return select(cluster, StoreLife::stays);
  }

  private static List<SimNode> select(SimCluster cluster, Predicate<StoreLife> wanted) {
    if (!cluster.profile().placement().present()) return cluster.living();
    return cluster.living().stream().filter(node -> cluster.living().stream().filter(SimNode::up).allMatch(other -> {
      StoreRecord record = other.store().replicas().oracle().oracle().cluster().stores().get(node.id());
      return record == null ? !cluster.programs().isRefused(node) : wanted.test(record.life());
    })).toList();
  }
}
