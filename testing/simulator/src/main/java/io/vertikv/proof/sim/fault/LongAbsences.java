package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.List;
import java.util.random.RandomGenerator;

/** Kills one store after the other, and keeps it down while the others write much. The run's other faults go on meanwhile. */
final class LongAbsences {
  private static final int PRESENT_MILLIS_MAX = 400;
  private static final int ABSENT_MILLIS_MIN = 200;
  private static final int ABSENT_MILLIS_MAX = 1_000;

  private final SimCluster cluster;
  private final RandomGenerator random;
  /** Null between two absences. */
  private SimNode absent;
  private long nextChangeNanos;

  LongAbsences(SimCluster cluster) {
    this.cluster = cluster;
    random = cluster.profile().swarm().generator(SimFeature.LONG_ABSENCES);
    changeAfter(random.nextInt(PRESENT_MILLIS_MAX));
  }

  boolean keepsDown(SimNode node) { return node == absent; }

  void look() {
    if (!cluster.has(SimFeature.LONG_ABSENCES) || cluster.time().nowNanos() < nextChangeNanos) return;
    if (absent == null) begin();
    else end();
  }

  private void begin() {
    List<SimNode> up = cluster.nodes().stream().filter(SimNode::up).toList();
    if (up.size() < 2) return;
    absent = up.get(random.nextInt(up.size()));
    cluster.acts(SimFeature.LONG_ABSENCES);
    cluster.crash(absent, false);
    changeAfter(random.nextInt(ABSENT_MILLIS_MIN, ABSENT_MILLIS_MAX));
  }

  private void end() {
    cluster.trace().note(absent.id(),
        cluster.retainedLogs().hasAbandoned() ? "may return after logs were cut" : "may return to whole logs", 0, 0);
    absent = null;
    changeAfter(random.nextInt(PRESENT_MILLIS_MAX));
  }

  private void changeAfter(int millis) { nextChangeNanos = cluster.time().nowNanos() + millis * SimScheduler.MILLI; }
}
