package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Planned transfers of a busy region's leadership, in a simulated cluster that has no other clients. */
class PreloadRunTest {
  private static final int KEYS = 300;
  private static final long WAIT_MILLIS = 500;

  private final QuietCluster quiet = new QuietCluster(1);
  private final SimCluster cluster = quiet.cluster();
  private SimReplica leader;
  private SimReplica next;

  @BeforeEach
  void write() {
    quiet.send(1, IntStream.range(0, KEYS).mapToObj(i -> "SET k" + i + " v").toList()).await();
    quiet.pass(WAIT_MILLIS);
    leader = serving().getFirst();
    next = cluster.replica(leader.store().id() % QuietCluster.STORES + 1, leader.region());
  }

  @AfterEach
  void closeStores() { quiet.close(); }

  private List<SimReplica> serving() {
    return cluster.replicas().stream().filter(replica -> replica.executor().serving()).toList();
  }

  private long preloads() { return cluster.trace().counts().getOrDefault("gets a request of kind PRELOAD", 0L); }

  private void transfer() {
    leader.loop().execute(
        () -> assertTrue(
            leader.store().transferWithPreload(leader, next.group().peer(), WAIT_MILLIS * SimScheduler.MILLI)));
  }

  private static void assertLoaded(SimReplica successor) {
    long rows = successor.executor().runner().stats().rows();
    assertTrue(rows >= KEYS, () -> rows + " rows");
  }

  @Test
  void theTargetHasTheRowsWhenItBeginsToServe() {
    transfer();
    quiet.runUntil(next.executor()::serving);
    assertLoaded(next);
    assertEquals(1, preloads());
  }

  @Test
  void theSuccessorOfAStoppingStoreHasTheRows() {
    cluster.stop(cluster.node(leader.store().id()), () -> {});
    quiet.runUntil(() -> serving().stream().anyMatch(replica -> replica != leader));
    assertLoaded(serving().getFirst());
  }

  @Test
  void anIdleRegionIsTransferredWithoutAPreload() {
    quiet.runUntil(() -> !leader.executor().dependsOnCache());
    transfer();
    quiet.runUntil(next.executor()::serving);
    assertEquals(0, preloads());
  }

  @Test
  void theLeaderServesWhileItWaitsAndWaitsOnlyUntilTheDeadline() {
    next.store().pause(2 * WAIT_MILLIS * SimScheduler.MILLI);
    transfer();
    quiet.pass(WAIT_MILLIS / 2);
    assertFalse(leader.group().isTransferring());
    assertTrue(leader.executor().serving());
    quiet.pass(WAIT_MILLIS);
    assertTrue(leader.group().isTransferring() || !leader.group().leads());
  }

  @Test
  void aTargetThatIsOutOfReachDoesNotStopTheRegion() {
    cluster.network().takeDown(leader.store().id(), next.store().id());
    transfer();
    for (int i = 0; i < 10; i++) {
      quiet.pass(WAIT_MILLIS / 5);
      assertFalse(leader.group().isTransferring());
    }
  }
}
