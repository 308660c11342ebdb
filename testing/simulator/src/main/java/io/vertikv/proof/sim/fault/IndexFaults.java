package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimIndexStorage;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.random.RandomGenerator;

/** In half of the runs with search, the files of indexes are damaged; in half, their disks fail at times. */
public final class IndexFaults {
  private static final int LOOK_MILLIS_MAX = 400;
  private static final int FAILING_MILLIS_MAX = 100;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final boolean damages;
  private final boolean fails;
  private boolean gone;

  public IndexFaults(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    damages = random.nextBoolean();
    fails = random.nextBoolean();
    if (cluster.has(SimFeature.SEARCH) && !cluster.profile().swarm().focused()) later();
  }

  public void leave() { gone = true; }

  private void later() {
    cluster.time().after(random.nextLong(LOOK_MILLIS_MAX * SimScheduler.MILLI), () -> {
      if (gone) return;
      SimNode node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
      if (node.up()) strike(node.store().front().search().storage());
      later();
    });
  }

  private void strike(SimIndexStorage storage) {
    if (damages && random.nextBoolean()) storage.damageOne();
    if (fails && random.nextBoolean()) storage.failFor(random.nextLong(FAILING_MILLIS_MAX * SimScheduler.MILLI));
  }
}
