package io.vertikv.proof.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.group.RaftGroup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Early timestamps while the oracle skips none: a new placement leader starts ahead of its clock, and only counts until the clock has caught up. One
 * store leads the keys a and b, a second one leads c, and the third has the oracle.
 */
class DenseTimestampsTest {
  private static final int REGIONS = 8;
  /** More writers would wait for the batches in flight on their loop. */
  private static final int WRITERS = 4;
  /** Long enough for each writer to get a batch and entries of its own. */
  private static final long STAGGER_MILLIS = 12;
  private static final long DELAY_MILLIS = (WRITERS + 1) * STAGGER_MILLIS;
  private static final String INCREMENT_ALL = "EVAL redis.call('INCR','c')redis.call('INCR','b')"
      + "return(redis.call('INCR','a')) 3 a b c";

  private final QuietCluster quiet = new QuietCluster(REGIONS);
  private final SimCluster cluster = quiet.cluster();
  private final long formerOracle = cluster.nodes().stream().filter(SimNode::leadsPlacement).findFirst().orElseThrow()
      .id();
  private final long oracle = after(formerOracle);
  private final long far = after(oracle);
  private int keysUsed;

  private static long after(long store) { return store % QuietCluster.STORES + 1; }

  @AfterEach
  void closeStores() { quiet.close(); }

  private void lead(String tag, long store) {
    byte[] key = RedisKeys.slot(0, KeyHash.slot(tag.getBytes(UTF_8))).start();
    while (quiet.leaderOf(key).store().id() != store) transfer(quiet.leaderOf(key).group(), store);
  }

  private void transfer(RaftGroup group, long store) {
    group.transferLeader(group.addresses().peerOn(store, group.membership()));
    quiet.pass(200);
  }

  private void delayFarStore(long millis) { cluster.network().delay(far, millis * SimScheduler.MILLI); }

  private List<String> overwrite() { return List.of("MSET {a}" + keysUsed + " 1 {b}" + keysUsed++ + " 1"); }

  /** Each commit and each deletion of a record takes the next timestamp of its region, and none of the oracle. */
  @Test
  void aSnapshotSeesAScriptAlthoughManyTransactionsHaveEndedBetweenItsReadAndItsPrewrite() {
    lead("a", formerOracle);
    lead("b", formerOracle);
    lead("c", far);
    // Later snapshots need no round while this one is open.
    quiet.send(oracle, List.of("BEGIN READONLY")).await();
    transfer(cluster.store(formerOracle).replicas().oracle().group(), oracle);
    // After a first write they write blindly. Reads would make the regions drop their early timestamps.
    List<Pipeline> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(quiet.send(far, overwrite()));
      writers.getLast().await();
    }
    quiet.pass(DELAY_MILLIS);

    delayFarStore(DELAY_MILLIS);
    for (Pipeline writer : writers) {
      writer.append(overwrite());
      quiet.pass(STAGGER_MILLIS);
    }
    quiet.pass(DELAY_MILLIS);
    // All writers are prepared. They end while the script waits for its read of c.
    delayFarStore(2 * DELAY_MILLIS);
    Pipeline script = quiet.send(oracle, List.of(INCREMENT_ALL));
    quiet.pass(1);
    delayFarStore(0);
    assertEquals(List.of(new WireReply.Number(1)), script.await());

    assertEquals(new WireReply.Text("1"), quiet.send(oracle, List.of("BEGIN READONLY", "GET a")).await().getLast());
  }
}
