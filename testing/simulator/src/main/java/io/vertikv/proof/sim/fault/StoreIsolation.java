package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.function.BooleanSupplier;

/** Cuts one store off from all others until the others have done something without it, or until a deadline. */
final class StoreIsolation {
  /** Enough for an election, or for a snapshot and a few changes of peers. */
  private static final long NANOS_MAX = 1_000_000_000;
  private static final long WORK_INTERVAL_NANOS = 2_000_000;

  private final SimCluster cluster;
  private long store;
  /** The one store that it still reaches; 0: none. */
  private long companion;
  /** Null: no store is cut off. */
  private BooleanSupplier work;
  private long deadlineNanos;
  private long nextWorkNanos;

  StoreIsolation(SimCluster cluster) { this.cluster = cluster; }

  boolean isActive() { return work != null; }

  /** @param meanwhile takes the next step at the other stores, and returns true when the store may return */
  void begin(long isolated, BooleanSupplier meanwhile) {
    beginWith(isolated, 0, meanwhile);
  }

  /** As {@link #begin}, but the link to one other store stays. */
  void beginWith(long isolated, long reached, BooleanSupplier meanwhile) {
    cluster.acts(SimFeature.AIMED_FAULTS);
    store = isolated;
    companion = reached;
    work = meanwhile;
    nextWorkNanos = cluster.time().nowNanos();
    deadlineNanos = nextWorkNanos + NANOS_MAX;
    cut();
  }

  /** After each step of an active isolation. */
  void look() {
    long nowNanos = cluster.time().nowNanos();
    // The nemesis heals all cuts now and then.
    cut();
    if (nowNanos < nextWorkNanos) return;
    nextWorkNanos = nowNanos + WORK_INTERVAL_NANOS;
    if (nowNanos < deadlineNanos && !work.getAsBoolean()) return;
    work = null;
    cluster.network().heal();
  }

  private void cut() {
    for (SimNode other : cluster.nodes()) {
      if (other.id() == store || other.id() == companion) continue;
      cluster.network().cut(store, other.id());
      cluster.network().cut(other.id(), store);
    }
  }
}
