package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.GrowthSettings;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.random.RandomGenerator;

/**
 * A single node's way to a cluster, under the run's faults: it is killed and started as a founder, changes the settings of placement, and
 * then the other stores join one by one. Discovery is not modelled here; {@code FormationTest} simulates it.
 */
public final class SimGrowth {
  private static final int LOOK_MILLIS_MAX = 60;
  /** Most runs are longer, so their stores join while there are still faults. */
  private static final int SINGLE_STEPS_MAX = 12_000;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final long singleSteps;
  private boolean single;

  SimGrowth(SimCluster cluster) {
    this.cluster = cluster;
    random = cluster.profile().swarm().generator(SimFeature.GROWTH);
    singleSteps = random.nextInt(SINGLE_STEPS_MAX);
    single = cluster.has(SimFeature.SINGLE_NODE) || cluster.has(SimFeature.GROWTH);
    if (cluster.has(SimFeature.GROWTH)) later();
  }

  boolean isSingle() { return single; }

  boolean isPreparing() { return cluster.has(SimFeature.GROWTH) && cluster.nodes().size() == 1; }

  /** Whether all stores of the run exist. */
  public boolean isComplete() { return cluster.nodes().size() >= cluster.profile().stores; }

  /** Restarts the single node as a founder, if that is still to come in this run. */
  void found() {
    if (!single || !cluster.has(SimFeature.GROWTH)) return;
    SimNode node = cluster.node(1);
    if (node.up()) cluster.crash(node, cluster.has(SimFeature.POWER_CUTS) && random.nextBoolean());
    single = false;
    cluster.trace().note(node.id(), "becomes a cluster", 0, 0);
    if (!cluster.isCalm()) cluster.restart(node);
  }

  private void later() {
    cluster.time().after(random.nextLong(LOOK_MILLIS_MAX * SimScheduler.MILLI), () -> {
      SimStore founder = cluster.store(1);
      if (single && cluster.time().steps() >= singleSteps) found();
      else if (!isPreparing()) join();
      else if (!single && founder != null) prepare(founder.placement());
      if (!isComplete()) later();
    });
  }

  private void prepare(SimPlacement placement) {
    placement.overview()
        .ifPresent(overview -> GrowthSettings.next(overview.record()).ifPresentOrElse(placement::propose, this::join));
  }

  private void join() {
    cluster.acts(SimFeature.GROWTH);
    cluster.addStore(random);
  }
}
