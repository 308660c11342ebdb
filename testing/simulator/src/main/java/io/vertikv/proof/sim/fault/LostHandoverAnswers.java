package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.txn.route.Handover;
import java.util.random.RandomGenerator;

/**
 * Breaks the connections on which handovers have come, before or after their commits.
 * Some handovers also reach the coordinator late, when their senders have asked the region again.
 */
final class LostHandoverAnswers {
  private static final int HANDOVERS_PER_BREAK = 3;
  /** A few round trips of a fast network. */
  private static final long BREAK_AFTER_NANOS_MAX = 5 * SimScheduler.MILLI;
  /** Longer than a sender waits before it asks again. */
  private static final long LATE_NANOS_MAX = 60 * SimScheduler.MILLI;

  private final SimCluster cluster;
  private final RandomGenerator random;

  LostHandoverAnswers(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Returns how much later the handover reaches the store's coordinator; 0: at once. */
  long strike(SimStore receiver, Handover handover) {
    if (random.nextInt(HANDOVERS_PER_BREAK) != 0) return 0;
    long from = handover.originOf(handover.members().getFirst()).store();
    cluster.time().after(random.nextLong(BREAK_AFTER_NANOS_MAX), () -> {
      SimStore sender = cluster.store(from);
      if (sender == null) return;
      sender.trace("loses the connection of a handover", receiver.id(), handover.members().size());
      sender.connectionsBroke(receiver.id());
    });
    return random.nextBoolean() ? 0 : random.nextLong(LATE_NANOS_MAX);
  }
}
