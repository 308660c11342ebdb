package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.random.RandomGenerator;

/**
 * Lets the work of loops pile up between their turns, as on a loaded server. An idle loop takes each request alone, so that a region's batch hardly ever
 * has the operations of several clients.
 */
public final class BusyLoops {
  private static final long PASS_NANOS_MIN = 200 * SimScheduler.MICRO;
  private static final long PASS_NANOS_MAX = 2 * SimScheduler.MILLI;

  private final SimCluster cluster;

  public BusyLoops(SimCluster cluster) {
    this.cluster = cluster;
    if (!cluster.has(SimFeature.BUSY_LOOPS)) return;
    RandomGenerator random = cluster.profile().swarm().generator(SimFeature.BUSY_LOOPS);
    for (SimNode node : cluster.nodes()) node.ailments().turnEvery(random.nextLong(PASS_NANOS_MIN, PASS_NANOS_MAX));
    cluster.acts(SimFeature.BUSY_LOOPS);
  }

  /** Ends the load, for good. */
  public void leave() {
    for (SimNode node : cluster.nodes()) node.ailments().turnEvery(0);
  }
}
