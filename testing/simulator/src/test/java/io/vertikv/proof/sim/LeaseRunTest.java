package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.TrafficKind;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The cluster's record of retention leases, in a simulated cluster that has no other clients. */
class LeaseRunTest {
  private static final int KEYS = 24;
  private static final byte[] INNER_KEY = {1};

  private QuietCluster quiet;
  private SimCluster cluster;

  private void start(int regions) {
    quiet = new QuietCluster(regions);
    cluster = quiet.cluster();
  }

  @AfterEach
  void closeStores() { quiet.close(); }

  private void writeKeys(long store, String value) {
    for (int i = 0; i < KEYS; i++) quiet.ask(store, "SET k" + i + " " + value);
  }

  private int commitsAfter(long store, long ts) {
    return WireReply.items(WireReply.items(quiet.ask(store, "CHANGES " + ts)).getLast()).size();
  }

  private String refusal(String command) {
    return ((WireReply.Failure) quiet.send(1, List.of(command)).await().getFirst()).message();
  }

  private long entriesOfRegions() { return cluster.ledger().all().stream().mapToLong(RegionLedger::highest).sum(); }

  private long replicasWithChanges() {
    return cluster.replicas().stream().filter(replica -> replica.executor().applied().hasChanges()).count();
  }

  /** The messages about the record for the life of one lease. Its commands are the only requests of their kinds. */
  private long messagesForALease(int regions) {
    start(regions);
    quiet.ask(1, "RETENTION LIST");
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    long entries = entriesOfRegions();
    long before = pushes();
    long ts = WireReply.number(quiet.ask(1, "RETENTION CREATE feed 600 CHANGES SNAPSHOT"));
    cluster.costs().take();
    quiet.ask(2, "RETENTION RENEW feed " + ts);
    assertEquals(1, WireReply.items(quiet.ask(3, "RETENTION LIST")).size());
    assertEquals(1, WireReply.number(quiet.ask(1, "RETENTION DROP feed")));
    assertEquals(0, cluster.costs().take().messages().get(TrafficKind.OPERATIONS));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    assertEquals(entries, entriesOfRegions());
    return pushes() - before;
  }

  private long pushes() { return cluster.trace().counts().getOrDefault("gets a request of kind LEASES", 0L); }

  @Test
  void aLeaseCostsNoEntryOfARegionAndOneMessageForEachStoreAndChange() {
    assertEquals(3L * (QuietCluster.STORES - 1), messagesForALease(16));
    quiet.close();
    assertEquals(3L * (QuietCluster.STORES - 1), messagesForALease(256));
  }

  @Test
  void idleRegionsGiveUpTheirChangesAfterARenewalAndAfterALapseWithoutAnEntry() {
    start(200);
    long ts = WireReply.number(quiet.ask(1, "RETENTION CREATE feed 20 CHANGES"));
    writeKeys(1, "v");
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    assertEquals(KEYS, commitsAfter(2, ts));
    assertTrue(replicasWithChanges() > 0);
    long entries = entriesOfRegions();
    quiet.ask(2, "RETENTION RENEW feed " + WireReply.number(WireReply.items(quiet.ask(2, "CHANGES " + ts)).getFirst()));
    assertTrue(refusal("CHANGES " + ts).startsWith("TOOOLD"));
    quiet.pass(2_500);
    assertEquals(0, replicasWithChanges());
    assertEquals(entries, entriesOfRegions());

    writeKeys(1, "w");
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    assertTrue(replicasWithChanges() > 0);
    quiet.pass(16_000);
    assertEquals(0, replicasWithChanges());
    assertTrue(refusal("RETENTION RENEW feed").startsWith("NOLEASE"));
  }

  @Test
  void aStoreThatWasDownDuringTheCreationLosesNothingWhenItLeads() {
    start(8);
    cluster.crash(cluster.node(3), false);
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    long ts = WireReply.number(quiet.ask(1, "RETENTION CREATE feed 600 CHANGES"));
    writeKeys(1, "v");
    cluster.restart(cluster.node(3));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    for (SimReplica leader : leaders()) {
      long peer = cluster.replica(3, leader.region()).group().peer();
      if (leader.store().id() != 3)
        leader.loop().execute(() -> leader.executor().reconfiguration().transferLeader(peer));
    }
    quiet.runUntil(() -> leaders().stream().filter(leader -> leader.store().id() == 3).count() > 4);
    writeKeys(3, "w");
    assertEquals(2 * KEYS, commitsAfter(3, ts));
  }

  /** Runs a task of a node below cluster version 25 at one region. */
  private RespReply runAt(SimReplica leader, RegionTask task, byte[] from) {
    RespReply[] reply = {null};
    boolean[] done = {false};
    leader.loop().execute(() -> {
      leader.executor().submit(new RegionOperation() {
        @Override
        public Mode mode() { return Mode.WRITE; }

        @Override
        public void keys(Consumer<byte[]> each) {}

        @Override
        public void run(Tx tx) {
          try {
            reply[0] = task.run(tx, from);
          } catch (CommandError refused) {
            reply[0] = RespReply.error(refused.text());
          }
        }

        @Override
        public void completed() { done[0] = true; }

        @Override
        public void failed(RegionFailure failure) { throw new AssertionError(failure); }
      });
      leader.executor().flush();
    });
    quiet.runUntil(() -> done[0]);
    return reply[0];
  }

  private List<SimReplica> leaders() {
    return cluster.replicas().stream().filter(replica -> replica.executor().serving()).toList();
  }

  private long grantInAllRegions(String name, long millis) {
    long ts = WireReply.number(WireReply.items(quiet.ask(1, "RETENTION TIMELINE")).getFirst());
    RegionTask grant = new RegionTask.Grant(
        new RetentionLease(Bytes.utf8(name), Set.of(RetentionLease.Kind.CHANGES), ts, millis, 0));
    for (SimReplica leader : leaders()) assertEquals(RespReply.OK, runAt(leader, grant, INNER_KEY));
    return WireReply.number(WireReply.items(quiet.ask(1, "RETENTION TIMELINE")).getFirst());
  }

  @Test
  void theRecordAdoptsTheRegionsLeasesAndOutlastsTheirOwnTime() {
    start(8);
    long ts = grantInAllRegions("feed", 10_000);
    grantInAllRegions("half-dropped", 600_000);
    SimReplica first = quiet.leaderOf(new byte[0]);
    runAt(first, new RegionTask.Drop(Bytes.utf8("half-dropped")), new byte[0]);
    writeKeys(1, "v");
    for (int i = 0; i < 4; i++) {
      quiet.ask(2, "RETENTION RENEW feed");
      quiet.pass(4_000);
    }
    assertEquals(1, WireReply.items(quiet.ask(3, "RETENTION LIST")).size());
    assertEquals(KEYS, commitsAfter(3, ts));

    RegionTask late = new RegionTask.Renew(Bytes.utf8("feed"), 0);
    assertEquals(RespReply.error(RegionTask.SEALED.text()), runAt(quiet.leaderOf(new byte[0]), late, new byte[0]));
    writeKeys(1, "w");
    for (SimReplica leader : leaders()) assertEquals(RespReply.OK, runAt(leader, late, INNER_KEY));
    assertEquals(2 * KEYS, commitsAfter(3, ts));
    assertEquals(1, WireReply.number(quiet.ask(1, "RETENTION DROP feed")));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    assertEquals(0, replicasWithChanges());
    assertTrue(cluster.replicas().stream().anyMatch(replica -> replica.executor().applied().leases().isEmpty()));
  }

  @Test
  void aSnapshotOutlastsAFlushOnlyUnderItsLease() {
    start(8);
    writeKeys(1, "v");
    long ts = WireReply.number(quiet.ask(1, "RETENTION CREATE both 600 CHANGES SNAPSHOT"));
    quiet.ask(1, "RETENTION CREATE feed 600 CHANGES");
    writeKeys(2, "w");
    quiet.ask(2, "FLUSHALL");
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    String scan = "SNAPSHOT SCAN-KEPT " + ts + " 0 ";
    quiet.ask(3, scan + "both");
    assertTrue(refusal(scan + "feed").startsWith("TOOOLD"));
    quiet.ask(2, "RETENTION DROP both");
    assertTrue(refusal(scan + "both").startsWith("TOOOLD"));
  }
}
