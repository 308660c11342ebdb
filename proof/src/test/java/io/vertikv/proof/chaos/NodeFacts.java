package io.vertikv.proof.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.cluster.NodeState;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for what a node process tells, which may take seconds on a busy machine. */
final class NodeFacts {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private NodeFacts() {}

  /** The id of its store. One call of {@link ChaosNode#state} waits only for a second. */
  static long store(ChaosNode node) {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    Optional<NodeState> state = node.state();
    while (state.isEmpty()) {
      assertTrue(System.nanoTime() - untilNanos < 0, node.name() + " does not answer");
      LockSupport.parkNanos(POLL_NANOS);
      state = node.state();
    }
    return state.orElseThrow().store();
  }
}
