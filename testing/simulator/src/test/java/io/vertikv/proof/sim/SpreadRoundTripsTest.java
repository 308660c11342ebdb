package io.vertikv.proof.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lone client's script on two keys, in a simulated cluster whose stores lead one of the keys a, b and c each. */
class SpreadRoundTripsTest {
  private static final int REGIONS = 8;
  /** Much longer than all else that a command waits for, so the time of a command counts its round trips. */
  private static final long ROUND_TRIP_MILLIS = 40;
  private static final List<String> TAGS = List.of("a", "b", "c");

  private final QuietCluster quiet = new QuietCluster(REGIONS);
  private final SimCluster cluster = quiet.cluster();
  private long oracle;
  private int keysUsed;

  @BeforeEach
  void spreadLeaders() {
    oracle = cluster.nodes().stream().filter(SimNode::leadsPlacement).findFirst().orElseThrow().id();
    for (long store = 1; store <= QuietCluster.STORES; store++) lead(tagAt(store), store);
    for (SimNode node : cluster.nodes()) cluster.network().delay(node.id(), ROUND_TRIP_MILLIS * SimScheduler.MILLI / 4);
    for (long store = 1; store <= QuietCluster.STORES; store++) quiet.ask(store, "MSET a 0 b 0 c 0");
    rest();
  }

  private void lead(String tag, long store) {
    byte[] key = RedisKeys.slot(0, KeyHash.slot(tag.getBytes(UTF_8))).start();
    for (SimReplica leader = quiet.leaderOf(key); leader.store().id() != store; leader = quiet.leaderOf(key)) {
      leader.group().transferLeader(leader.group().addresses().peerOn(store, leader.group().membership()));
      rest();
    }
  }

  @AfterEach
  void closeStores() { quiet.close(); }

  /** Lets the last transaction delete its records. */
  private void rest() { quiet.pass(10 * ROUND_TRIP_MILLIS); }

  private static long after(long store) { return store % QuietCluster.STORES + 1; }

  private static String tagAt(long store) { return TAGS.get((int) store - 1); }

  private String newKeyAt(long store) { return "{" + tagAt(store) + "}" + keysUsed++; }

  private static String script(String first, String second) {
    return "EVAL redis.call('INCR',KEYS[1])return(redis.call('INCR',KEYS[2])) 2 " + first + " " + second;
  }

  private long roundTrips(long node, String command) {
    long beganNanos = cluster.time().nowNanos();
    quiet.ask(node, command);
    return (cluster.time().nowNanos() - beganNanos) / (ROUND_TRIP_MILLIS * SimScheduler.MILLI);
  }

  /** The round trips of so many scripts in a row, for each node and pair of leaders. */
  private List<Long> roundTripsOfAllPairs(int scripts) {
    List<Long> counts = new ArrayList<>();
    for (long node = 1; node <= QuietCluster.STORES; node++) {
      for (long leader = 1; leader <= QuietCluster.STORES; leader++) {
        for (int i = 0; i < scripts; i++)
          counts.add(roundTrips(node, script(newKeyAt(leader), newKeyAt(after(leader)))));
        rest();
      }
    }
    return counts;
  }

  @Test
  void aScriptTakesThreeRoundTripsAtEachNode() {
    assertEquals(Collections.nCopies(9, 3L), roundTripsOfAllPairs(1));
  }

  /** A prewrite waits for the oracle if the entries of earlier commits have used up the timestamps below its own. */
  @Test
  void theCommitsOfEarlierScriptsSeldomDelayAScript() {
    List<Long> counts = roundTripsOfAllPairs(10);
    assertTrue(Collections.frequency(counts, 3L) >= counts.size() * 95 / 100, counts::toString);
  }

  @Test
  void aScriptTakesThreeRoundTripsWhileHistoryIsKept() {
    quiet.send(oracle, List.of("BEGIN READONLY")).await();
    assertEquals(Collections.nCopies(9, 3L), roundTripsOfAllPairs(1));
  }

  @Test
  void aReadDoesNotWaitForTheTimestampOfAnotherWrite() {
    long leader = after(oracle);
    // The key d lies in a fourth region.
    lead("d", leader);
    rest();
    Pipeline write = quiet.send(leader, List.of("SET " + newKeyAt(leader) + " 1"));
    quiet.pass(ROUND_TRIP_MILLIS / 10);
    String readsOnly = "EVAL_RO return(redis.call('MGET',KEYS[1],KEYS[2])) 2 " + tagAt(leader) + " d";
    assertEquals(0, roundTrips(leader, readsOnly));
    assertFalse(write.isAnswered());
  }

  /**
   * Returns what a snapshot sees of a script's key. The snapshot begins after the leaders have requested their timestamps, and before the prewrites
   * arrive.
   */
  private WireReply seenBySnapshotBeforePrewrite(boolean readAtLeader) {
    long leader = after(oracle);
    String key = tagAt(leader);
    // Later snapshots need no round while this one is open.
    quiet.send(oracle, List.of("BEGIN READONLY")).await();
    Pipeline script = quiet.send(oracle, List.of(script(key, tagAt(after(leader)))));
    quiet.pass(ROUND_TRIP_MILLIS * 5 / 4);
    Pipeline snapshot = quiet.send(oracle, List.of("BEGIN READONLY"));
    snapshot.await();
    if (readAtLeader) assertEquals(new WireReply.Text("0"), quiet.ask(leader, "GET " + key));
    script.await();
    snapshot.append(List.of("GET " + key));
    return snapshot.await().getLast();
  }

  @Test
  void aSnapshotMaySeeAScriptThatPrewritesAfterItsBeginning() {
    assertEquals(new WireReply.Text("1"), seenBySnapshotBeforePrewrite(false));
  }

  @Test
  void aSnapshotDoesNotSeeAScriptThatALaterReadHasMissed() {
    assertEquals(new WireReply.Text("0"), seenBySnapshotBeforePrewrite(true));
  }
}
