package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.txn.coordinate.step.StepWindow;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** SWAPDB in a simulated cluster with more regions than a transaction has steps under way. */
@Tag("slow")
class WideTransactionRunTest {
  private static final int REGIONS = StepWindow.STEPS_MAX + 100;
  private static final int KEYS = 200;
  private static final WireReply OK = new WireReply.Text("OK");

  private final QuietCluster quiet = new QuietCluster(REGIONS);

  @BeforeEach
  void fill() { quiet.send(1, IntStream.range(0, KEYS).mapToObj("SET k%d v"::formatted).toList()).await(); }

  @AfterEach
  void closeStores() { quiet.close(); }

  private List<SimReplica> closedLeaders() {
    return quiet.cluster().replicas().stream()
        .filter(each -> each.executor().serving() && each.executor().runner().isClosed()).toList();
  }

  private void assertKeysIn(int db, long store) {
    List<WireReply> replies = quiet.send(store, List.of("SELECT " + db, "DBSIZE", "SET k0 w")).await();
    assertEquals(List.of(OK, new WireReply.Number(KEYS), OK), replies);
  }

  @Test
  void itCommitsWhilePlacementAsksForItsLeaders() {
    Pipeline swap = quiet.send(1, List.of("SWAPDB 0 1"));
    while (closedLeaders().isEmpty()) quiet.pass(1);
    SimReplica closed = closedLeaders().getFirst();
    for (long store = 1; store <= QuietCluster.STORES; store++) {
      long peer = closed.group().addresses().peerOn(store, closed.group().membership());
      assertFalse(closed.executor().reconfiguration().transferUnlessClosed(peer));
    }
    assertEquals(List.of(OK), swap.await());
    assertKeysIn(1, 2);
  }

  /** Returns the attempts that a transaction has lost, when a region that it has closed changes its leader. */
  private long lossesAtLeaderChange(List<String> commands, WireReply last) {
    Pipeline pipeline = quiet.send(1, commands);
    while (closedLeaders().size() < 2) quiet.passMicros(100);
    SimReplica closed = closedLeaders().stream().filter(each -> each.executor().region().range().start().length > 0)
        .findFirst().orElseThrow();
    assertTrue(LongStream.rangeClosed(1, QuietCluster.STORES)
        .map(store -> closed.group().addresses().peerOn(store, closed.group().membership()))
        .anyMatch(closed.executor().reconfiguration()::transferLeader));
    assertEquals(last, pipeline.await().getLast());
    return quiet.cluster().node(1).store().transactions().conflicts.sum();
  }

  @Test
  void aRegionInWhichNothingWasReadMayChangeItsLeader() {
    assertEquals(0, lossesAtLeaderChange(List.of("SWAPDB 0 1"), OK));
    assertKeysIn(1, 2);
  }

  @Test
  void aRegionThatWasCountedMayNotChangeItsLeader() {
    WireReply replies = new WireReply.Items(List.of(new WireReply.Number(KEYS), OK));
    assertEquals(1, lossesAtLeaderChange(List.of("MULTI", "DBSIZE", "SWAPDB 0 1", "EXEC"), replies));
    assertKeysIn(1, 2);
  }

  @Test
  void theLastingClosuresOfALostCoordinatorEnd() {
    Pipeline swap = quiet.send(1, List.of("SWAPDB 0 1"));
    while (closedLeaders().size() < StepWindow.STEPS_MAX + 50 && !swap.isAnswered()) quiet.passMicros(100);
    assertFalse(swap.isAnswered());
    quiet.cluster().network().cut(1, 2);
    quiet.cluster().network().cut(1, 3);
    quiet.pass(10_000);
    int lasting = closedLeaders().size();
    assertTrue(lasting > 0 && lasting <= REGIONS - StepWindow.STEPS_MAX, lasting + " regions are closed");
    quiet.pass(25_000);
    assertEquals(List.of(), closedLeaders());
    assertKeysIn(0, 2);
  }
}
