package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.report.Traffic;
import java.util.OptionalInt;

/** The clients of a run seldom overload a store, so at times the stores report a drawn load of their loops. Each store bears the share of the regions that it leads. */
public final class SimUsage {
  private final SimCluster cluster;
  private OptionalInt fixedPermille = OptionalInt.empty();

  SimUsage(SimCluster cluster) { this.cluster = cluster; }

  /** From here on the only load is one that keeps the loops of a store that leads all {@link #gatherable} regions busy for this share of the time. */
  public void fix(int permille) {
    fixedPermille = OptionalInt.of(permille);
  }

  StoreUsage of(SimStore store, StoreUsage measured) {
    if (fixedPermille.isPresent()) return new StoreUsage(share(store, fixedPermille.getAsInt()), 0, 0, Traffic.NONE);
    if (cluster.isCalm() || !cluster.profile().placement().isOverloaded(cluster.time().nowNanos())) return measured;
    return new StoreUsage(share(store, StoreUsage.FULL), measured.workersPermille(), measured.cachePermille(),
        measured.misses());
  }

  /** How many regions the store leads once the leaders have gathered on it. */
  public long gatherable(SimStore store) {
    return cluster.ledger().all().size() - heldByPause(store.replicas().oracle().oracle().cluster(), store.id());
  }

  /** Only {@code evict-leaders} moves the leaders of a drained store, so they stay while an operator has paused that scheduler. */
  public boolean isHeldByPause(ClusterState record, long store) {
    return !cluster.profile().placement().evictsLeaders() && record.stores().get(store) instanceof StoreRecord known
        && known.draining();
  }

  /**
   * The number of leaders that {@linkplain #isHeldByPause stay}.
   *
   * @param except a store whose leaders are not counted; 0: none
   */
  public long heldByPause(ClusterState record, long except) {
    return record.stores().keySet().stream().filter(store -> store != except && isHeldByPause(record, store))
        .map(cluster::node).filter(SimNode::up).mapToLong(node -> led(node.store())).sum();
  }

  public static long led(SimStore store) {
    return store.replicas().all().stream().filter(replica -> replica.group().leads()).count();
  }

  private int share(SimStore store, int permille) {
    return Math.clamp(permille * led(store) / Math.max(1, gatherable(store)), 0, StoreUsage.FULL);
  }
}
