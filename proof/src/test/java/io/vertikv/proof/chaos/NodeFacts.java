package io.vertikv.proof.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.cluster.NodeState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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

  /** Another thread copies the output to its file, so the last lines may arrive after the process has ended. */
  static void awaitOutput(ChaosNode node, String text) throws IOException {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    for (String output = output(node); !output.contains(text); output = output(node)) {
      assertTrue(System.nanoTime() - untilNanos < 0, text + " is not in:\n" + output);
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private static String output(ChaosNode node) throws IOException {
    return Files.readString(node.output(), StandardCharsets.ISO_8859_1);
  }
}
