package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The stop of a simulated store that leads several busy regions. */
class PacedStopTest {
  private static final int REGIONS = 9;
  private static final int KEYS = 400 * REGIONS;
  /** Much longer than a transfer, and shorter than the time between two. */
  private static final long STEP_MILLIS = 400;

  private static long leading(List<SimReplica> replicas) {
    return replicas.stream().filter(replica -> replica.group().leads()).count();
  }

  @Test
  void busyRegionsLeaveOneAfterTheOtherAndAllBeforeTheStop() {
    try (QuietCluster quiet = new QuietCluster(REGIONS)) {
      SimCluster cluster = quiet.cluster();
      quiet.send(1, IntStream.range(0, KEYS).mapToObj(i -> "SET k" + i + " v").toList()).await();
      List<SimReplica> busy = cluster.replicas().stream().filter(replica -> replica.executor().dependsOnCache())
          .collect(Collectors.groupingBy(replica -> replica.store().id())).values().stream()
          .max(Comparator.comparingInt(List::size)).orElseThrow();
      assertTrue(busy.size() >= 3, () -> busy.size() + " busy regions");

      AtomicBoolean stopped = new AtomicBoolean();
      cluster.stop(cluster.node(busy.getFirst().store().id()), () -> {
        assertEquals(0, leading(busy));
        stopped.set(true);
      });
      quiet.pass(STEP_MILLIS);
      assertTrue(leading(busy) >= busy.size() - 1, () -> leading(busy) + " of " + busy.size() + " are left");
      quiet.runUntil(stopped::get);
    }
  }
}
