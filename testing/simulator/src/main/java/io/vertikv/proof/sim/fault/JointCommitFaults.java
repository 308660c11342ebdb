package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.random.RandomGenerator;

/**
 * The faults of {@link SimFeature#JOINT_COMMITS}. They strike one region of a replicated joint commit while the others go on, which the failure of a
 * whole store rarely does. Each acts only in a run that has its kinds of fault.
 */
final class JointCommitFaults {
  private static final int PARTS_PER_FAULT = 12;
  /** Beside many workloads, a run has only a few joint commits before its faults end. */
  private static final int PARTS_PER_FAULT_OF_FREE_RUN = 3;
  /** Longer than a part waits for the entries that close and forget it. */
  private static final long LATE_NANOS_MAX = 400 * SimScheduler.MILLI;
  /** A few round trips of a fast network. */
  private static final long SOON_NANOS_MAX = 5 * SimScheduler.MILLI;
  /** Some silences end before an election. */
  private static final long SILENCE_NANOS_MAX = 600 * SimScheduler.MILLI;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private boolean gone;

  JointCommitFaults(SimCluster cluster) {
    this.cluster = cluster;
    random = cluster.profile().swarm().generator(SimFeature.JOINT_COMMITS);
    cluster.faultPoints().onJointPart(this::strike);
  }

  void leave() {
    gone = true;
    cluster.faultPoints().endSilences();
  }

  /** Before the leader proposes its part. */
  private void strike(SimReplica leader) {
    int parts = cluster.profile().swarm().isFree() ? PARTS_PER_FAULT_OF_FREE_RUN : PARTS_PER_FAULT;
    if (gone || random.nextInt(parts) != 0) return;
    long delayNanos = random.nextLong(random.nextBoolean() ? SOON_NANOS_MAX : LATE_NANOS_MAX);
    switch (random.nextInt(4)) {
      case 0 -> silence(leader);
      case 1 -> later(leader, delayNanos, () -> silence(leader));
      case 2 -> later(leader, delayNanos, () -> resign(leader));
      default -> later(leader, delayNanos, () -> crash(leader.store()));
    }
  }

  private void later(SimReplica leader, long delayNanos, Runnable fault) {
    cluster.time().after(delayNanos, () -> {
      if (!gone && Leaders.isOnRunningStore(cluster, leader)) fault.run();
    });
  }

  private void silence(SimReplica leader) {
    if (!cluster.has(SimFeature.MESSAGE_LOSS)) return;
    cluster.acts(SimFeature.MESSAGE_LOSS);
    leader.store().trace("loses the messages of a joint commit in region", leader.region(), 0);
    cluster.faultPoints().silence(leader.store().id(), leader.region(), random.nextLong(SILENCE_NANOS_MAX));
  }

  private void resign(SimReplica leader) {
    if (!cluster.has(SimFeature.FALSE_SUSPICIONS)) return;
    cluster.acts(SimFeature.FALSE_SUSPICIONS);
    leader.store().trace("resigns during a joint commit in region", leader.region(), 0);
    leader.loop().execute(() -> {
      if (leader.group().leads()) leader.group().resign();
    });
  }

  private void crash(SimStore store) {
    if (!cluster.has(SimFeature.CRASHES) || !cluster.nodes().stream().allMatch(SimNode::up)) return;
    cluster.acts(SimFeature.CRASHES);
    store.trace("crashes during a joint commit", 0, 0);
    cluster.crash(cluster.node(store.id()), cluster.has(SimFeature.POWER_CUTS) && random.nextBoolean());
  }
}
